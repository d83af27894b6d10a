package io.holdfast.simulation.world;

import io.holdfast.spi.state.State;
import io.holdfast.spi.store.OrderedStore;
import io.holdfast.spi.store.OrderedStores;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;

/** Builds and binds the product's components by reflection, as Declarative Services does on a node. */
final class Components {
    private Components() {}

    /**
     * Calls the constructor that takes a configuration.
     *
     * @param settings the keys that differ from their defaults, by the names of their methods
     * @param services each parameter gets the first one of its type
     */
    static <T> T create(Class<T> type, Map<String, Object> settings, Object... services) {
        Constructor<?> constructor = Stream.of(type.getConstructors())
                .filter(c -> Stream.of(c.getParameterTypes()).anyMatch(Class::isAnnotation)).findFirst().orElseThrow();
        Object[] arguments = Stream.of(constructor.getParameterTypes()).map(wanted -> wanted.isAnnotation() ? keys(wanted, settings)
                : Stream.of(services).filter(wanted::isInstance).findFirst()
                        .orElseThrow(() -> new IllegalStateException(type + " needs a " + wanted + ", which the simulation lacks")))
                .toArray();
        return type.cast(reflect(() -> constructor.newInstance(arguments)));
    }

    private static Object keys(Class<?> type, Map<String, Object> settings) {
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
                (proxy, key, none) -> settings.getOrDefault(key.getName(), key.getDefaultValue()));
    }

    /** The product's State in these stores. */
    static State openState(OrderedStores stores) {
        State state = (State) reflect(() -> {
            Constructor<?> constructor = Class.forName("io.holdfast.state.internal.StoreState").getDeclaredConstructor(OrderedStore.class);
            constructor.setAccessible(true);
            return constructor.newInstance(stores.open("state"));
        });
        call(state, "index");
        return state;
    }

    /** Calls a method that need not be public. */
    static Object call(Object component, String name, Object... arguments) {
        Method method = Stream.of(component.getClass().getDeclaredMethods())
                .filter(m -> m.getName().equals(name) && m.getParameterCount() == arguments.length).findFirst()
                .orElseThrow(() -> new IllegalStateException(component.getClass() + " has no method " + name));
        method.setAccessible(true);
        return reflect(() -> method.invoke(component, arguments));
    }

    /** The same service, but the method of this name is answered by the function, which gets the arguments. */
    static <T> T replacing(Class<T> type, T service, String name, Function<Object[], Object> answer) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> method.getName()
                .equals(name) ? answer.apply(arguments) : reflect(() -> method.invoke(service, arguments))));
    }

    private static Object reflect(Callable<Object> call) {
        try {
            return call.call();
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException unchecked ? unchecked : new IllegalStateException(e.getCause());
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
