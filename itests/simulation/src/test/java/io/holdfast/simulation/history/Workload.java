package io.holdfast.simulation.history;

import io.holdfast.model.PinMode;
import io.holdfast.model.Times;
import io.holdfast.simulation.runtime.EventLoop;
import io.holdfast.simulation.world.Machine;
import io.holdfast.simulation.world.World;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Draws the operations and faults of a history. Each history uses a random subset of the kinds of its {@link Theme}: a rare race is more
 * likely if few things compete for the same pin.
 */
final class Workload {
    private final World world;
    private final EventLoop loop;
    private final List<Promise> promises;
    private final PinCalls pins;
    private final List<Runnable> operations;
    private final List<Consumer<Machine>> faults;
    private final double faultShare;
    private boolean isOver;

    /** Those who call the cluster. */
    record Callers(PinCalls pins, RequestCalls requests, Operator operator) {}

    Workload(Theme theme, World world, List<Promise> promises, Callers callers, Faults allFaults) {
        this.world = world;
        this.loop = world.loop();
        this.promises = promises;
        this.pins = callers.pins();
        this.operations = operations(theme, callers.requests(), callers.operator());
        this.faults = some(allFaults.kinds(theme));
        this.faultShare = faults.isEmpty() ? 0 : loop.pick(List.of(0.1, 0.3, 0.5));
    }

    private List<Runnable> operations(Theme theme, RequestCalls requests, Operator operator) {
        Runnable pin = () -> pins.pin(plain(), pins.options());
        Runnable move = () -> pins.pin(plain(), PinCalls.on(pins.member()));
        Runnable importLine = () -> pins.importLine(plain());
        Runnable patch = () -> pins.patch(pinned());
        List<Runnable> always = switch (theme) {
            case MIXED -> loop.chance(0.5) ? List.of(this::add) : List.of(this::add, () -> requests.add(any()));
            case MOVES -> List.of(this::add, this::thereAndBack, this::thereAndBack, move);
            case DEPARTURES -> List.of(this::add, operator::join, operator::join, operator::remove);
        };
        List<Runnable> perhaps = switch (theme) {
            case MIXED -> List.of(this::add, pin, move, this::thereAndBack, importLine, patch, this::unpinAndRegret,
                    () -> pins.pin(plain(), pins.options().withMode(PinMode.DIRECT).withExpireAt(Times.ZERO)),
                    () -> pins.unpin(pinned()), () -> pins.restore(likely(promise -> !isPinned(promise))),
                    () -> withOther(pinned(), pins::update), () -> requests.add(any()), () -> requests.remove(requested()),
                    () -> withOther(requested(), requests::replace), operator::drain, operator::rebalance, operator::join,
                    operator::remove);
            case MOVES -> List.of(pin, importLine, patch, this::unpinAndRegret, this::unpinAndRegret);
            case DEPARTURES -> List.of(pin, importLine, patch, operator::drain, () -> withOther(pinned(), pins::update));
        };
        return Stream.concat(always.stream(), some(perhaps).stream()).toList();
    }

    /** Leaves out about half of the kinds, and makes some others more frequent. */
    private <T> List<T> some(List<T> kinds) {
        List<T> chosen = new ArrayList<>();
        kinds.forEach(kind -> chosen.addAll(Collections.nCopies(loop.pick(List.of(0, 0, 0, 1, 1, 3)), kind)));
        return chosen;
    }

    /** Adds most of the contents, makes a random number of steps, and then runs the task. */
    void run(Runnable atEnd) {
        promises.stream().filter(promise -> loop.chance(0.7)).forEach(this::add);
        loop.after(500, () -> run(loop.between(20, 60), atEnd));
    }

    private void run(int steps, Runnable atEnd) {
        if (steps == 0) {
            isOver = true;
            atEnd.run();
            return;
        }
        if (loop.chance(faultShare)) {
            loop.pick(faults).accept(loop.pick(world.machines()));
        } else {
            loop.pick(operations).run();
        }
        loop.after(loop.between(0, loop.pick(List.of(50, 50, 500, 500, 2_000, 2_000, 12_000))), () -> run(steps - 1, atEnd));
    }

    private Promise any() {
        return loop.pick(promises);
    }

    /** Usually a content for which the call makes sense. */
    private Promise likely(Predicate<Promise> fits) {
        List<Promise> fitting = promises.stream().filter(fits).toList();
        return fitting.isEmpty() || loop.chance(0.05) ? any() : loop.pick(fitting);
    }

    private Promise plain() {
        return likely(promise -> !promise.content.isSharded());
    }

    private Promise pinned() {
        return likely(this::isPinned);
    }

    private boolean isPinned(Promise promise) {
        return world.log().pinset().get(promise.content.root()).isPresent();
    }

    private Promise requested() {
        return likely(promise -> !promise.requests.isEmpty());
    }

    private void add() {
        add(any());
    }

    private void add(Promise promise) {
        pins.add(promise, promise.content.isSharded() && loop.chance(0.95));
    }

    private void withOther(Promise first, BiConsumer<Promise, Promise> operation) {
        Promise second = loop.pick(promises.stream().filter(other -> other != first).toList());
        if (second != null) {
            operation.accept(first, second);
        }
    }

    /** Brings content back while its unpins are still on their way. */
    private void unpinAndRegret() {
        Promise promise = pinned();
        pins.unpin(promise);
        soon(loop.between(10, loop.pick(List.of(100, 3_000))), loop.chance(0.6) ? () -> add(promise) : () -> pins.restore(promise));
    }

    private void soon(long millis, Runnable step) {
        loop.after(millis, () -> {
            if (!isOver) {
                step.run();
            }
        });
    }

    /** Moves a pin to and fro between two or three peers, about as fast as they fetch, confirm and release. */
    private void thereAndBack() {
        List<Machine> stops = List.of(pins.member(), pins.member(), pins.member()).subList(0, loop.between(2, 3));
        Promise promise = plain();
        int pace = loop.pick(List.of(60, 200, 600, 2_500));
        long at = 0;
        for (int i = loop.between(3, 6); i > 0; i--) {
            Machine stop = stops.get(i % stops.size());
            soon(at, () -> pins.pin(promise, PinCalls.on(stop)));
            at += loop.between(0, pace);
        }
    }
}
