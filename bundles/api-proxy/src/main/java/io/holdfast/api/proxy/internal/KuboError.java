package io.holdfast.api.proxy.internal;

import io.holdfast.api.engine.ErrorForm;
import io.holdfast.api.engine.Failure;
import io.holdfast.api.engine.Texts;

/** Errors as kubo gives them. Its clients take a 404 for a command that does not exist, so what is not found is a 500, too. */
final class KuboError implements ErrorForm {
    @Override
    public String body(Failure failure) {
        return "{\"Message\":" + Texts.quote(failure.message()) + ",\"Code\":0,\"Type\":\"error\"}\n";
    }

    @Override
    public int status(Failure failure) {
        return failure.status() == 400 || failure.status() == 403 || failure.status() > 500 ? failure.status() : 500;
    }
}
