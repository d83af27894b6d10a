package io.holdfast.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The launcher keeps the files that it did not create. */
class ForeignFilesTest {
    @TempDir
    Path folder;

    private Path plant(String name) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.writeString(folder.resolve(name), "mine");
    }

    @Test
    void anExportRefusesOtherFilesFoldersAndLinksToThem() throws IOException {
        Path notes = plant("notes");
        for (Path target : List.of(notes, folder, Files.createSymbolicLink(folder.resolve("link"), notes),
                Files.createSymbolicLink(folder.resolve("broken"), Path.of("none")))) {
            assertThatThrownBy(() -> new ExportFile(target)).hasMessageContaining(target + ", which is not an export");
        }
        assertThat(notes).hasContent("mine");
    }

    @Test
    void anExportKeepsAFileThatAppearsMeanwhile() throws IOException {
        try (ExportFile export = new ExportFile(folder.resolve("pins"))) {
            plant("pins");
            assertThatThrownBy(export::commit).hasMessageContaining("not an export");
        }
        assertThat(folder.toFile().list()).containsExactly("pins");
    }

    @Test
    void aRestoreRefusesToReuseAForeignFolder() throws IOException {
        Path notes = plant("restore.new/notes");
        Restoration restoration = new Restoration(folder);
        assertThatThrownBy(() -> restoration.begin(folder)).hasMessageContaining("move it away");
        restoration.giveUp();
        assertThat(notes).exists();
    }

    @Test
    void onlyClassArchivesAreRemovedFromTheCache() throws IOException {
        List<Path> kept = List.of(plant("classes-2024/notes"), plant("classes-list.txt"), plant("training/plan"));
        Path old = plant("classes-0.1.0-17.0.1.jsa");
        new ClassArchive(folder.resolve("classes-0.2.0-17-1.jsa"), new Home(folder)).removeOthersFrom(folder);
        assertThat(kept).allMatch(Files::exists);
        assertThat(old).doesNotExist();
    }
}
