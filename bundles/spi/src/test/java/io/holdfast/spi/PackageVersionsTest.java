package io.holdfast.spi;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.released.PackageVersions;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class PackageVersionsTest {
    @Test
    void theVersionsOfThisBuildFollowItsChanges() throws Exception {
        assertThat(PackageVersions.faults(Path.of("target/classes"), Path.of("src/test/resources/released/fb189d5/spi.jar"))).isEmpty();
    }
}
