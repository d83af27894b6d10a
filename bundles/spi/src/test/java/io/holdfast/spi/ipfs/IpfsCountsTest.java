package io.holdfast.spi.ipfs;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.PinMode;
import io.holdfast.spi.metric.Histogram;
import io.holdfast.spi.metric.MetricSink;
import io.holdfast.spi.stream.Feeds;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Test;

class IpfsCountsTest implements MetricSink {
    private final List<Double> gauges = new ArrayList<>();

    @Test
    void theNumberOfPinsIsAbsentUntilTheFirstCompleteList() {
        IpfsCounts counts = new IpfsCounts();
        counts.collect(this);
        assertThat(gauges).isEmpty();
        counts.list(Feeds.of(List.of()), EnumSet.allOf(PinMode.class)).next(1).toCompletableFuture().join();
        counts.changed(2);
        counts.collect(this);
        assertThat(gauges).containsExactly(2.0);
    }

    @Override
    public void gauge(String name, String help, double value, String... labels) {
        gauges.add(value);
    }

    @Override
    public void counter(String name, String help, double value, String... labels) {
        // not of interest
    }

    @Override
    public void histogram(String name, String help, Histogram value, String... labels) {
        // not of interest
    }
}
