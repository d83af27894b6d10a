package io.holdfast.state.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.spi.store.OrderedStore;
import io.holdfast.spi.store.OrderedStores;
import io.holdfast.spi.store.WriteBatch;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the State remembers of its records never changes what a snapshot shows. */
class RecentRecordsTest {
    private static final int KEYS = 6;

    @TempDir
    Path data;

    private final Random random = new Random(1);
    private final List<View> views = new ArrayList<>();
    /** The records that the store has. */
    private TreeMap<Byte, byte[]> stored = new TreeMap<>();
    private TreeMap<Byte, byte[]> next = stored;
    private OrderedStores stores;
    private StoreState state;

    private record View(OrderedStore.Snapshot records, TreeMap<Byte, byte[]> expected) {}

    @BeforeEach
    void open() throws IOException {
        stores = TestStores.MVSTORE.start(data);
        OrderedStore store = stores.open("state");
        Class<?>[] types = {OrderedStore.class};
        state = new StoreState((OrderedStore) Proxy.newProxyInstance(getClass().getClassLoader(), types, (proxy, method, args) -> {
            boolean isWrite = !next.equals(stored) && List.of("write", "clear").contains(method.getName());
            try {
                if (isWrite) {
                    read();
                }
                return method.invoke(store, args);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            } finally {
                if (isWrite && next.isEmpty() == method.getName().equals("clear")) {
                    stored = next;
                    read();
                }
            }
        }));
    }

    @AfterEach
    void close() throws IOException {
        views.forEach(view -> view.records().close());
        state.close();
        TestStores.MVSTORE.stop(stores);
    }

    @Test
    void snapshotsFromBeforeDuringAndAfterWritesShowTheirOwnMoment() throws IOException {
        for (int step = 1; step <= 500; step++) {
            if (step % 100 == 0) {
                next = new TreeMap<>();
                state.clear();
            } else {
                change(step);
            }
            stored = next;
            read();
        }
    }

    private void change(int step) {
        byte key = (byte) random.nextInt(KEYS);
        next = new TreeMap<>(stored);
        WriteBatch records = new WriteBatch();
        if (random.nextInt(3) > 0 && next.size() > 1) {
            next.remove(key);
            records.delete(new byte[] {key});
        } else {
            byte[] value = new byte[random.nextInt(4) == 0 ? 1000 : 4];
            random.nextBytes(value);
            next.put(key, value);
            records.put(new byte[] {key}, value);
        }
        state.apply(List.of(), records, step, false);
    }

    private void read() throws IOException {
        views.add(new View(state.records().orElseThrow(), stored));
        if (views.size() > 5) {
            views.remove(random.nextInt(views.size())).records().close();
        }
        for (int i = 0; i < 10; i++) {
            View view = views.get(random.nextInt(views.size()));
            byte key = (byte) random.nextInt(KEYS);
            assertThat(view.records().get(new byte[] {key})).isEqualTo(view.expected().get(key));
            try (OrderedStore.Cursor range = view.records().range(new byte[] {key}, new byte[] {(byte) (key + 1)})) {
                assertThat(range.next()).isEqualTo(view.expected().containsKey(key));
            }
        }
    }
}
