package io.holdfast.ipfs.embedded.internal;

import io.holdfast.spi.store.OrderedStore;
import io.holdfast.spi.store.OrderedStores;
import io.holdfast.spi.store.WriteBatch;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.concurrent.CountDownLatch;

/** Knows whether a crash now would undo something that was written; can let a write wait. */
final class UnsyncedWrites implements OrderedStores {
    private final OrderedStores stores;
    private volatile boolean any;
    private volatile Held held;
    private volatile OrderedStore opened;

    /** A write that has come and waits until it is let go. */
    record Held(CountDownLatch came, CountDownLatch letGo) {
    }

    UnsyncedWrites(OrderedStores stores) {
        this.stores = stores;
    }

    boolean any() {
        return any;
    }

    /** The store that was opened last. */
    OrderedStore opened() {
        return opened;
    }

    /** Holds the next synced write. */
    Held hold() {
        held = new Held(new CountDownLatch(1), new CountDownLatch(1));
        return held;
    }

    private void pass(boolean sync) throws IOException {
        Held waiting = held;
        if (waiting != null && sync) {
            held = null;
            waiting.came().countDown();
            try {
                waiting.letGo().await();
            } catch (InterruptedException e) {
                throw new IOException(e);
            }
        }
    }

    @Override
    public String variant() {
        return stores.variant();
    }

    @Override
    public OrderedStore open(String name) throws IOException {
        OrderedStore store = stores.open(name);
        opened = store;
        InvocationHandler calls = (proxy, method, args) -> {
            boolean writes = method.getName().equals("write");
            if (writes) {
                pass((boolean) args[1]);
            }
            try {
                Object result = method.invoke(store, args);
                if (writes) {
                    any = !(boolean) args[1] && (any || !((WriteBatch) args[0]).isEmpty());
                }
                return result;
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        };
        return (OrderedStore) Proxy.newProxyInstance(OrderedStore.class.getClassLoader(), new Class<?>[] {OrderedStore.class}, calls);
    }
}
