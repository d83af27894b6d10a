package io.holdfast.itest.smoke;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.itest.Distribution;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/** The archive has its manuals, and a notice and an SBOM entry for each library. No test starts a node. */
class ArchiveContentIT {
    private static final Pattern FOREIGN_CODE = Pattern
            .compile("(?!io/holdfast/|module-info).*\\.(class|jar|so|dylib|jnilib|dll|wasm)|ui/lib/.*[^/]");

    private final Path home = Distribution.get().home();

    @Test
    void containsTheManuals() {
        assertThat(List.of("CHANGELOG.md", "docs/configuration.md", "javadoc/index.html", "javadoc/io/holdfast/model/Cid.html",
                "javadoc/io/holdfast/spi/tracker/PinTracker.html", "javadoc/io/holdfast/testkit/api/ApiContract.html"))
                .allSatisfy(file -> assertThat(home.resolve(file)).isNotEmptyFile());
        assertThat(home.resolve("docs/images")).isDirectoryContaining("glob:**.png");
    }

    @Test
    void theSbomListsEveryJarOfTheNodeWithItsHash() throws Exception {
        try (Stream<Path> files = Stream.concat(Files.list(home.resolve("bundles")), Files.list(home.resolve("lib")))) {
            assertThat(jars().stream().map(jar -> home.resolve(location(jar)))).containsExactlyInAnyOrderElementsOf(files.toList());
        }
        for (Map<String, Object> jar : jars()) {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(home.resolve(location(jar))));
            assertThat(list(jar, "hashes")).containsExactly(Map.of("alg", "SHA-256", "content", HexFormat.of().formatHex(hash)));
        }
    }

    @Test
    void theSbomListsAllForeignCodeInOurBundles() throws IOException {
        for (Map<String, Object> jar : jars().stream().filter(ArchiveContentIT::isOurs).toList()) {
            List<String> listed = list(jar, "components").stream().map(ArchiveContentIT::location).toList();
            assertThat(entries(jar).filter(FOREIGN_CODE.asMatchPredicate()).map(entry -> location(jar) + "!/" + entry)
                    .filter(entry -> listed.stream().noneMatch(entry::startsWith)).limit(5))
                    .as("code without an 'in' line in distribution/src/licenses/libraries.txt").isEmpty();
        }
    }

    @Test
    void theSbomListsEveryMavenArtifactThatAJarDeclares() throws IOException {
        for (Map<String, Object> jar : jars()) {
            List<String> declared = entries(jar).filter(entry -> entry.endsWith("/pom.properties")).toList();
            assertThat(withPacked(jar).map(part -> "META-INF/maven/" + part.get("group") + "/" + part.get("name") + "/pom.properties"))
                    .as(location(jar)).containsAll(declared);
        }
    }

    @Test
    void everyLibraryHasANoticeAndALicenceText() throws IOException {
        List<String> notices = List.of(Files.readString(home.resolve("NOTICE")).split("\n\n"));
        assertThat(jars().stream().flatMap(ArchiveContentIT::withPacked).filter(part -> !isOurs(part))).isNotEmpty().allSatisfy(library -> {
            Stream<Path> texts = notices.stream().filter(notice -> notice.contains(library.get("purl") + " in ")).flatMap(String::lines)
                    .filter(line -> line.startsWith("  Text:")).map(line -> home.resolve(line.replace("Text:", "").strip()));
            assertThat(texts).as("licence texts in NOTICE").isNotEmpty().allSatisfy(text -> assertThat(text).isNotEmptyFile());
        });
    }

    @Test
    void theSbomHasTheVersionsThatTheJarsDeclare() throws IOException {
        for (Map<String, Object> jar : jars()) {
            List<String> listed = withPacked(jar).map(part -> part.get("name") + "@" + part.get("version")).toList();
            for (String entry : entries(jar).toList()) {
                if (entry.endsWith("/pom.properties")) {
                    assertThat(listed).contains(property(jar, entry, "artifactId") + "@" + property(jar, entry, "version"));
                } else if (entry.endsWith("/conscrypt.properties")) {
                    assertThat(listed).contains("boringssl@" + property(jar, entry, "org.conscrypt.boringssl.version"));
                }
            }
        }
    }

    @Test
    void everyNativeLibraryHasAVersion() throws IOException {
        assertThat(jars().stream().flatMap(ArchiveContentIT::withPacked).filter(part -> location(part).matches(".*!.*/lib[^/]+")))
                .isNotEmpty().allSatisfy(library -> assertThat(library).containsKey("version"));
    }

    @Test
    void everyLicenceTextHasAnOrigin() throws IOException {
        Path origins = home.resolve("licenses/origins.txt");
        try (Stream<Path> files = Files.list(origins.getParent())) {
            assertThat(files.filter(file -> Files.isRegularFile(file) && !file.equals(origins))).isNotEmpty()
                    .allSatisfy(text -> assertThat(origins).content().contains("\n" + text.getFileName() + " "));
        }
    }

    @Test
    void theNoticeCreditsProgramsFromOtherImages() throws IOException {
        String dockerfile = Files.readString(home.resolve("conf/Dockerfile"));
        assertThat(Pattern.compile("COPY --from=(\\S+) (\\S+)").matcher(dockerfile).results()).isNotEmpty()
                .allSatisfy(copy -> assertThat(home.resolve("NOTICE")).content().contains(copy.group(1), copy.group(2)));
    }

    private String property(Map<String, Object> jar, String entry, String key) throws IOException {
        try (ZipFile zip = new ZipFile(home.resolve(location(jar)).toFile())) {
            Properties properties = new Properties();
            properties.load(zip.getInputStream(zip.getEntry(entry)));
            return properties.getProperty(key);
        }
    }

    private List<Map<String, Object>> jars() throws IOException {
        return list(new Yaml().load(Files.readString(home.resolve("sbom.cdx.json"))), "components");
    }

    private Stream<String> entries(Map<String, Object> jar) throws IOException {
        try (ZipFile zip = new ZipFile(home.resolve(location(jar)).toFile())) {
            return zip.stream().map(ZipEntry::getName).toList().stream();
        }
    }

    private static Stream<Map<String, Object>> withPacked(Map<String, Object> jar) {
        return Stream.concat(Stream.of(jar), list(jar, "components").stream());
    }

    private static boolean isOurs(Map<String, Object> component) {
        return "io.holdfast".equals(component.get("group"));
    }

    private static String location(Map<String, Object> component) {
        return (String) list(component.get("evidence"), "occurrences").get(0).get("location");
    }

    @SuppressWarnings("unchecked")
    private static List<Map<String, Object>> list(Object parent, String key) {
        return ((Map<String, List<Map<String, Object>>>) parent).getOrDefault(key, List.of());
    }
}
