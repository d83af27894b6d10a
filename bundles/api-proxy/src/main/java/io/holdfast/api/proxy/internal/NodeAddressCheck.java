package io.holdfast.api.proxy.internal;

import io.holdfast.spi.node.ConfigurationCheck;
import java.util.Map;
import org.osgi.service.component.annotations.Component;

/** Stops a change of the configuration if the proxy could not use its {@code node_multiaddress}. */
@Component
public final class NodeAddressCheck implements ConfigurationCheck {
    @Override
    public void check(Map<String, Map<String, Object>> configuration) {
        if (configuration.getOrDefault("io.holdfast.api.ipfsproxy", Map.of()).get("node_multiaddress") instanceof String address) {
            NodeAddress.parse(address, false);
        }
    }
}
