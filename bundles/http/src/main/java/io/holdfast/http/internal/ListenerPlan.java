package io.holdfast.http.internal;

import static io.holdfast.http.internal.ListenerSections.HTTP;
import static io.holdfast.http.internal.ListenerSections.METRICS;
import static io.holdfast.http.internal.ListenerSections.PINSVC;
import static io.holdfast.http.internal.ListenerSections.PROXY;
import static io.holdfast.http.internal.ListenerSections.REST;

import io.holdfast.http.internal.access.AccessConfig;
import io.holdfast.http.internal.access.AccessSettings;
import io.holdfast.http.internal.access.ListenerAccess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * All listeners of one configuration, with their access rules. The front applies a plan as a whole, so an address never meets the rules of
 * another configuration.
 *
 * @param rules       the passwords and web sites, by slot
 * @param publicSlots the slots that let everybody in
 * @param hasOwnHost  whether the REST API has its own libp2p host
 */
@NullMarked
record ListenerPlan(List<FrontSettings> settings, Map<String, AccessSettings> rules, Set<String> publicSlots, List<String> allowedHosts,
        boolean hasOwnHost) {
    static final List<String> SLOTS = List.of("rest", "pinsvc", "proxy", "gateway", "metrics");
    static final ListenerPlan NONE = new ListenerPlan(List.of(), Map.of(), Set.of(), List.of(), false);

    /** @throws IllegalArgumentException if any section is unusable; names the key, the value and what was expected */
    static ListenerPlan of(ListenerSections sections, Path folder) {
        return of(sections, folder, problem -> {
            throw problem;
        });
    }

    /**
     * Leaves out the pinning service or the proxy if its section is unusable.
     *
     * @param skipped is told the reason
     * @throws IllegalArgumentException if another section is unusable
     */
    static ListenerPlan of(ListenerSections sections, Path folder, Consumer<IllegalArgumentException> skipped) {
        FrontConfig front = sections.read(FrontConfig.class, REST, HTTP, METRICS);
        List<FrontSettings> settings = new ArrayList<>(List.of(FrontSettings.of(front, folder)));
        Map<String, AccessSettings> rules = new HashMap<>(Map.of("rest", AccessSettings.of(sections.read(AccessConfig.class, REST))));
        if (sections.has(PINSVC)) {
            try {
                rules.put("pinsvc", AccessSettings.of(sections.read(AccessConfig.class, PINSVC)));
                settings.add(FrontSettings.of(sections.read(PinsvcConfig.class, PINSVC), folder));
            } catch (IllegalArgumentException e) {
                skipped.accept(new IllegalArgumentException("api.pinsvcapi: " + e.getMessage(), e));
            }
        }
        if (sections.has(PROXY)) {
            try {
                settings.add(FrontSettings.of(sections.read(ProxyConfig.class, PROXY)));
            } catch (IllegalArgumentException e) {
                skipped.accept(new IllegalArgumentException("api.ipfsproxy: " + e.getMessage(), e));
            }
        }
        return new ListenerPlan(settings, rules, Set.of("proxy", "gateway", "metrics"), List.of(front.allowed__hosts()),
                front.libp2p__listen__multiaddress().length > 0);
    }

    /** Each address with its settings, in the order of the configuration. */
    Map<Address, FrontSettings> addresses() {
        Map<Address, FrontSettings> all = new LinkedHashMap<>();
        settings.forEach(section -> section.addresses().forEach(address -> all.put(address, section)));
        return all;
    }

    boolean listens(String slot) {
        return addresses().keySet().stream().anyMatch(address -> address.slot().equals(slot));
    }

    /** Replaces the rules of all slots. A slot without an address gets none: the defaults of an absent section must not open it. */
    void registerRules(ListenerAccess access) {
        access.allowHosts(allowedHosts);
        for (String slot : SLOTS) {
            if (publicSlots.contains(slot)) {
                access.allowAll(slot);
            } else {
                access.set(slot, listens(slot) ? rules.get(slot) : null);
            }
        }
    }
}
