package io.holdfast.consensus.raft.internal;

import io.holdfast.spi.node.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds the {@link PeersFile} to a raft folder of version 0.1.0. Runs when the bundle starts, before the node chooses its consensus. */
@NullMarked
@Component(immediate = true, service = {})
public final class PeersFileUpgrade {
    private static final Logger LOG = LoggerFactory.getLogger(PeersFileUpgrade.class);

    private final Path folder;

    /** Does not wait for the {@link Node} service, because another consensus can start as soon as that is registered. */
    @Activate
    public PeersFileUpgrade(BundleContext context) {
        folder = Path.of(Objects.requireNonNullElse(context.getProperty(Node.DATA), ".")).resolve(LogLocation.DEFAULT);
    }

    @Activate
    void start() {
        try {
            if (Files.isDirectory(folder)) {
                new RaftFolder(folder, 0).addPeersFile();
            }
        } catch (IOException | RuntimeException e) {
            LOG.warn("cannot read the members from the raft log in {}: {}", folder, e.getMessage());
        }
    }
}
