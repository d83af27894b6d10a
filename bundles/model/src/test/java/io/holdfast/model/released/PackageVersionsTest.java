package io.holdfast.model.released;

import static org.assertj.core.api.Assertions.assertThat;

import aQute.bnd.osgi.Jar;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class PackageVersionsTest {
    private static final Path RELEASED = Path.of("src/test/resources/released/fb189d5/model.jar");

    @Test
    void theVersionsOfThisBuildFollowItsChanges() throws Exception {
        assertThat(PackageVersions.faults(Path.of("target/classes"), RELEASED)).isEmpty();
    }

    @Test
    void anAdditionNeedsAHigherMinorVersion() throws Exception {
        try (Jar current = new Jar(RELEASED.toFile()); Jar released = new Jar(RELEASED.toFile())) {
            released.remove("io/holdfast/model/PinPath.class");
            assertThat(PackageVersions.faults(current, released)).singleElement().asString()
                    .startsWith("io.holdfast.model has version 1.3.0").contains("expected @Version(\"1.4.0\")", "PinPath");
        }
    }

    @Test
    void aReleasedPackageStays() throws Exception {
        try (Jar current = new Jar(RELEASED.toFile()); Jar released = new Jar(RELEASED.toFile())) {
            current.getDirectories().keySet().stream().filter(d -> d.endsWith("/msgpack")).toList()
                    .forEach(d -> current.getDirectory(d).keySet().stream().toList().forEach(current::remove));
            assertThat(PackageVersions.faults(current, released))
                    .contains("io.holdfast.model.msgpack was released and is no longer exported");
        }
    }
}
