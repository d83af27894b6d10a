package io.holdfast.http.internal;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The certificates of the open listeners. Takes up renewed files; connections that are open go on. One thread at a time. */
@NullMarked
final class Certificates {
    private static final Logger LOG = LoggerFactory.getLogger(Certificates.class);

    /** One for each listener, even if listeners share their certificate files. */
    private final List<InUse> inUse = new ArrayList<>();

    private static final class InUse {
        private final Tls tls;
        private final SslContextFactory.Server factory;
        private String stamp;

        InUse(Tls tls, SslContextFactory.Server factory, String stamp) {
            this.tls = tls;
            this.factory = factory;
            this.stamp = stamp;
        }
    }

    /** For a new listener, which must start before the next {@link #renew}. */
    SslContextFactory.Server load(Tls tls) throws IOException, GeneralSecurityException {
        String stamp = tls.stamp();
        SslContextFactory.Server factory = tls.load();
        inUse.add(new InUse(tls, factory, stamp));
        return factory;
    }

    /** To be called every now and then. */
    void renew() {
        inUse.removeIf(used -> !used.factory.isStarted());
        inUse.forEach(used -> {
            Tls tls = used.tls;
            try {
                String now = tls.stamp();
                if (!now.equals(used.stamp)) {
                    used.stamp = now;
                    KeyStore store = tls.store();
                    used.factory.reload(factory -> factory.setKeyStore(store));
                    LOG.info("the certificate in {} is in use now", tls.certificate());
                }
            } catch (Exception e) {
                // Jetty's reload throws any
                LOG.warn("the certificate has changed, but cannot be used; the former one stays: {}", e.getMessage());
            }
        });
    }
}
