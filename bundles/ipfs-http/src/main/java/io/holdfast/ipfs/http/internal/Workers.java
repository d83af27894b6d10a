package io.holdfast.ipfs.http.internal;

import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The threads for callbacks, DAG walks, name lookups and timers. They end when idle. */
final class Workers implements AutoCloseable {
    private final ThreadPoolExecutor callbacks = pool("holdfast-ipfs-http-callback", 2);
    private final ThreadPoolExecutor walks = pool("holdfast-ipfs-http-walk", 2);
    private final ThreadPoolExecutor lookups = pool("holdfast-ipfs-http-lookup", 1);

    private final ScheduledThreadPoolExecutor timer = timer("holdfast-ipfs-http-supply");

    private static ThreadFactory named(String name) {
        return task -> {
            Thread t = new Thread(task, name);
            t.setDaemon(true);
            t.setContextClassLoader(ClassLoader.getSystemClassLoader());
            return t;
        };
    }

    private static ScheduledThreadPoolExecutor timer(String name) {
        ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, named(name));
        timer.setKeepAliveTime(10, TimeUnit.SECONDS);
        timer.allowCoreThreadTimeOut(true);
        timer.setRemoveOnCancelPolicy(true);
        return timer;
    }

    private static ThreadPoolExecutor pool(String name, int threads) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(threads, threads, 10, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), named(name));
        pool.allowCoreThreadTimeOut(true);
        // after the end the last outcomes are still told, on whatever thread has them
        pool.setRejectedExecutionHandler((task, p) -> task.run());
        return pool;
    }

    Executor callbacks() {
        return callbacks;
    }

    Executor lookups() {
        return lookups;
    }

    /** For the walks that hash whole DAGs. */
    Executor walks() {
        return walks;
    }

    /** One thread. */
    ScheduledExecutorService timer() {
        return timer;
    }

    @Override
    public void close() {
        timer.shutdownNow();
        callbacks.shutdown();
        lookups.shutdownNow();
        walks.shutdown();
        try {
            callbacks.awaitTermination(500, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        callbacks.shutdownNow();
    }
}
