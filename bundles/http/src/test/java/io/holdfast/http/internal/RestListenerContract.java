package io.holdfast.http.internal;

import io.holdfast.spi.part.Parts;
import io.holdfast.testkit.api.ApiContract;

/** The contract of an Api of the REST listener, on the real front. */
public abstract class RestListenerContract extends ApiContract {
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
