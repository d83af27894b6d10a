package io.holdfast.deploy.internal;

import io.holdfast.spi.part.PartView;
import io.holdfast.spi.part.Parts;
import io.holdfast.spi.state.State;
import io.holdfast.spi.store.OrderedStores;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.wiring.FrameworkWiring;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Moves the pinset out of a bundle before its removal. Once a bundle is stopping, a failed copy can no longer keep it. */
@NullMarked
final class PinsetHandover {
    private static final Logger LOG = LoggerFactory.getLogger(PinsetHandover.class);
    private static final String STATE = "state";

    /** A State that leaves with the bundle. The ranking tells it from another one of the same name. */
    private record Leaving(String variant, int ranking) {}

    private final Parts parts;
    private final List<Leaving> leaving;

    private PinsetHandover(Parts parts, List<Leaving> leaving) {
        this.parts = parts;
        this.leaving = leaving;
    }

    /** Finds the States and stores of this bundle, and of the bundles that import its packages. */
    static PinsetHandover from(Bundle bundle, BundleContext context, Parts parts) {
        FrameworkWiring wiring = context.getBundle(Constants.SYSTEM_BUNDLE_LOCATION).adapt(FrameworkWiring.class);
        List<ServiceReference<?>> services = wiring.getDependencyClosure(List.of(bundle)).stream()
                .filter(b -> b.getState() != Bundle.UNINSTALLED)
                .flatMap(b -> Stream.ofNullable(b.getRegisteredServices())).flatMap(Stream::of).toList();
        List<Leaving> leaving = new ArrayList<>();
        for (ServiceReference<?> ref : services) {
            List<String> types = List.of((String[]) ref.getProperty(Constants.OBJECTCLASS));
            int ranking = ref.getProperty(Constants.SERVICE_RANKING) instanceof Integer i ? i : 0;
            if (types.contains(State.class.getName()) && ref.getProperty(Parts.VARIANT) instanceof String variant) {
                leaving.add(new Leaving(variant, ranking));
            } else if (types.contains(OrderedStores.class.getName()) && context.getService(ref) instanceof OrderedStores stores) {
                leaving.add(new Leaving(stores.variant(), ranking));
                context.ungetService(ref);
            }
        }
        return new PinsetHandover(parts, leaving);
    }

    /**
     * Runs the removal when the bundle no longer holds the pinset. Blocks for as long as the copy takes.
     *
     * @return false if no other State took the pinset; the removal has not run then
     */
    boolean moveThen(Runnable removal) {
        // a copy into this bundle may be under way
        if (!leaving.isEmpty() && !succeeds(parts.settled())) {
            return false;
        }
        // without the operator's choice, the configured or the best ranked State takes over
        if (!holdsPinset() || (succeeds(parts.use(STATE, null)) && !holdsPinset())) {
            removal.run();
            return true;
        }
        for (String next : successors()) {
            if (succeeds(parts.use(STATE, next))) {
                removal.run();
                withdrawChoice(next);
                return true;
            }
        }
        return false;
    }

    /** Lets configuration and ranking decide again, unless an operator has switched meanwhile. */
    private void withdrawChoice(String chosen) {
        if (succeeds(parts.settled()) && variants().anyMatch(v -> v.serving() && v.name().equals(chosen))) {
            succeeds(parts.use(STATE, null));
        }
    }

    private boolean holdsPinset() {
        return variants().anyMatch(v -> v.serving() && leaving.contains(new Leaving(v.name(), v.ranking())));
    }

    /** Best first. A ranking of 0 or less means: only if an operator asks for it. */
    private List<String> successors() {
        return variants().filter(v -> v.ranking() > 0).map(PartView.Variant::name).distinct()
                .filter(name -> leaving.stream().noneMatch(l -> l.variant().equals(name))).toList();
    }

    private Stream<PartView.Variant> variants() {
        return parts.view().stream().filter(part -> part.name().equals(STATE)).flatMap(part -> part.variants().stream());
    }

    private static boolean succeeds(CompletionStage<Void> step) {
        try {
            step.toCompletableFuture().get();
            return true;
        } catch (ExecutionException e) {
            // the parts bundle has logged the cause
            LOG.debug("the pinset was not moved", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return false;
    }
}
