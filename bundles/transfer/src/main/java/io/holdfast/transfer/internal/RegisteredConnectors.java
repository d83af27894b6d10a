package io.holdfast.transfer.internal;

import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.part.PartView;
import io.holdfast.spi.part.Parts;
import io.holdfast.transfer.internal.copy.BlockingCalls;
import io.holdfast.transfer.internal.switching.ConnectorVariants;
import java.util.Comparator;
import java.util.Optional;
import org.osgi.framework.BundleContext;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;

/** Finds connectors in the service registry. A connector is a delayed component, so it runs for as long as anybody holds its service. */
final class RegisteredConnectors implements ConnectorVariants {
    private final BundleContext context;
    private final Parts parts;

    RegisteredConnectors(BundleContext context, Parts parts) {
        this.context = context;
        this.parts = parts;
    }

    @Override
    public String serving() {
        return parts.view().stream().filter(part -> part.name().equals("ipfs")).map(PartView::serving).findFirst().orElse("");
    }

    @Override
    public boolean shareStore(String one, String other) {
        return resource(one).isPresent() && resource(one).equals(resource(other));
    }

    private Optional<Object> resource(String variant) {
        return find(variant).map(reference -> reference.getProperty(Parts.RESOURCE));
    }

    private Optional<ServiceReference<IpfsConnector>> find(String variant) {
        try {
            return context.getServiceReferences(IpfsConnector.class, null).stream()
                    .filter(reference -> variant.equals(reference.getProperty(Parts.VARIANT))).max(Comparator.naturalOrder());
        } catch (InvalidSyntaxException e) {
            throw new IllegalStateException("there is no filter", e);
        }
    }

    @Override
    public OpenConnector open(String variant) {
        ServiceReference<IpfsConnector> reference = find(variant)
                .orElseThrow(() -> BlockingCalls.outage("the connector '" + variant + "' is not installed"));
        IpfsConnector service = context.getService(reference);
        if (service == null) {
            throw BlockingCalls.outage("the connector '" + variant + "' does not start; the log says why");
        }
        return new OpenConnector() {
            @Override
            public IpfsConnector service() {
                return service;
            }

            @Override
            public boolean isStale() {
                return reference.getBundle() == null;
            }

            @Override
            public void close() {
                context.ungetService(reference);
            }
        };
    }
}
