package io.holdfast.deploy.internal;

import java.io.File;
import org.apache.felix.fileinstall.ArtifactInstaller;
import org.jspecify.annotations.NullMarked;
import org.osgi.framework.Constants;
import org.osgi.service.component.annotations.Component;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports settings files in a deploy folder. It outranks File Install's own handler, which would apply them unchecked. */
@NullMarked
@Component(property = Constants.SERVICE_RANKING + ":Integer=100")
public final class IgnoredSettingsFiles implements ArtifactInstaller {
    private static final Logger LOG = LoggerFactory.getLogger(IgnoredSettingsFiles.class);

    @Override
    public boolean canHandle(File file) {
        return file.getName().endsWith(".cfg") || file.getName().endsWith(".config");
    }

    @Override
    public void install(File file) {
        LOG.warn("{} is ignored: expected a jar. Put the settings of a plug-in into holdfast.plugins.<name> of service.json", file);
    }

    @Override
    public void update(File file) {
        install(file);
    }

    @Override
    public void uninstall(File file) {
        // nothing was applied
    }
}
