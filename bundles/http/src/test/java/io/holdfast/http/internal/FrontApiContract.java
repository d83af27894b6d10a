package io.holdfast.http.internal;

import io.holdfast.spi.part.Parts;
import io.holdfast.testkit.api.ApiContract;

/** The contract of an Api on the real front, by default on the REST listener. */
public abstract class FrontApiContract extends ApiContract {
    @Override
    protected Front front(Parts parts) {
        TestFront front = new TestFront(parts, slot());
        return new Front() {
            @Override
            public String address() {
                return front.address();
            }

            @Override
            public void close() {
                front.close();
            }
        };
    }

    @Override
    protected String slot() {
        return "rest";
    }
}
