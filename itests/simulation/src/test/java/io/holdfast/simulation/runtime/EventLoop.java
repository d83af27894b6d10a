package io.holdfast.simulation.runtime;

import java.time.Instant;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;

/**
 * Simulated time, and the one thread on which a whole cluster runs. Tasks run in the order of their times, and all chance comes from one
 * seeded generator, so a seed determines the history.
 *
 * <p>A task that blocks runs the loop further from inside its call, until it can go on.
 */
public final class EventLoop {
    /** The time of day at which each history begins. */
    public static final Instant START = Instant.parse("2027-01-04T12:00:00Z");

    /** Ten times what the longest history needs. */
    private static final long MAX_TASKS = 2_000_000;

    private static EventLoop current;

    private final PriorityQueue<Task> tasks = new PriorityQueue<>();
    private final Random random;
    private final Trace trace = new Trace(this);
    private final SimulatedProcess outside = new SimulatedProcess(this, "world");
    private SimulatedProcess running = outside;
    private long now;
    private long sequence;
    private String failure;
    private boolean hasEnded;

    private record Task(long at, long number, SimulatedProcess owner, Runnable work) implements Comparable<Task> {
        @Override
        public int compareTo(Task other) {
            return at != other.at ? Long.compare(at, other.at) : Long.compare(number, other.number);
        }
    }

    /** Unwinds a blocked task whose process has died. */
    static final class Killed extends Error {
        Killed() {
            super(null, null, false, false);
        }
    }

    /** Begins a history. The product's classes use this loop from now on. */
    public EventLoop(long seed) {
        random = new Random(new SplittableRandom(seed).nextLong());
        current = this;
    }

    static EventLoop current() {
        return current;
    }

    /** Milliseconds since the history began. */
    public long now() {
        return now;
    }

    public Instant instant() {
        return START.plusMillis(now);
    }

    public Trace trace() {
        return trace;
    }

    public Random random() {
        return random;
    }

    public boolean chance(double probability) {
        return random.nextDouble() < probability;
    }

    /** A random number from {@code min} to {@code max}, both included. */
    public int between(int min, int max) {
        return min + random.nextInt(max - min + 1);
    }

    /** A random element; null if there is none. */
    public <T> T pick(List<T> choices) {
        return choices.isEmpty() ? null : choices.get(random.nextInt(choices.size()));
    }

    /** Runs a task that belongs to no peer, after this many milliseconds. */
    public void after(long millis, Runnable work) {
        schedule(outside, millis, work);
    }

    void schedule(SimulatedProcess owner, long millis, Runnable work) {
        tasks.add(new Task(now + Math.max(0, millis), sequence++, owner, work));
    }

    /** The process whose code is running. */
    public SimulatedProcess running() {
        return running;
    }

    void runAs(SimulatedProcess process, Runnable work) {
        SimulatedProcess before = running;
        running = process;
        try {
            work.run();
        } catch (Killed expected) {
            // the task ends with its process
        } catch (RuntimeException e) {
            if (process.isAlive()) {
                fail(process + " has thrown " + Trace.describe(e));
            }
        } finally {
            running = before;
        }
    }

    /** Runs tasks until the history ends. */
    public void run() {
        while (!hasEnded) {
            step();
        }
    }

    /** Blocks the running task until the condition holds. */
    void await(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            step();
            if (hasEnded || !running.isAlive()) {
                throw new Killed();
            }
        }
    }

    private void step() {
        Task next = tasks.remove();
        now = next.at;
        if (sequence > MAX_TASKS) {
            fail("the peers never come to rest: " + next.owner + " runs " + next.work);
        }
        if (next.owner.isAlive()) {
            runAs(next.owner, next.work);
        }
    }

    public void end() {
        hasEnded = true;
    }

    /** Ends the history with this failure, unless it has ended. */
    public void fail(String why) {
        if (!hasEnded) {
            failure = why;
            end();
        }
    }

    /** Null if the history has passed. */
    public String failure() {
        return failure;
    }

    /** Differs between two histories unless they are the same, step by step. */
    public long fingerprint() {
        return sequence * 31 + trace.fingerprint();
    }
}
