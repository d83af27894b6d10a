package io.holdfast.bitswap.internal;

import io.holdfast.testkit.exchange.BlockExchangeContract;
import io.holdfast.testkit.exchange.ExchangePeer;
import io.holdfast.testkit.host.FakeNetwork;

/** Over a network in memory. */
class FakeHostExchangeTest extends BlockExchangeContract {
    private final FakeNetwork network = new FakeNetwork();

    @Override
    protected ExchangePeer start() {
        return ExchangeOver.on(network);
    }

    @Override
    protected int maxInFlight() {
        return 8 << 20;
    }
}
