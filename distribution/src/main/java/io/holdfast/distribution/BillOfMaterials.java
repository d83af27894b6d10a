package io.holdfast.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.NullMarked;

/**
 * Writes NOTICE, licenses/ and the CycloneDX SBOM from the exported jars and {@code libraries.txt}.
 *
 * <p>Maven's dependency graph cannot serve as the source: it has jars that the resolver leaves out, and lacks the libraries in native code.
 * The build runs this source file in the folder {@code distribution}.
 */
@NullMarked
public final class BillOfMaterials {
    private static final Path LIST = Path.of("src/licenses/libraries.txt");
    private static final Path EXPORT = Path.of("target/export");
    private static final Pattern LICENSE_FILE = Pattern.compile(".*(LICENSE|NOTICE)(?!.*\\.class)[^/]*");

    private final List<Library> libraries = new ArrayList<>();
    private final ObjectNode sbom = JsonNodeFactory.instance.objectNode();

    /** An entry of the list, with the places where the library was found and the paths of its licence texts. */
    private record Library(String entry, Set<String> places, Set<String> texts) {
        List<String> all(String key) {
            return entry.lines().filter(line -> line.startsWith(key + " ")).map(line -> line.substring(key.length() + 1)).toList();
        }

        String one(String key) {
            return all(key).stream().findFirst().orElseThrow(() -> invalid("expected a line '" + key + "' in:\n" + entry));
        }

        List<String[]> rows(String key, int words) {
            List<String[]> rows = all(key).stream().map(line -> line.split(" +")).toList();
            if (rows.stream().anyMatch(row -> row.length != words)) {
                throw invalid("expected " + words + " words after '" + key + "' in:\n" + entry);
            }
            return rows;
        }
    }

    private BillOfMaterials(String version) throws IOException {
        for (String entry : Files.readString(LIST).replaceAll("(?m)^#.*\\R", "").strip().split("(\\r?\\n){2,}")) {
            libraries.add(new Library(entry, new TreeSet<>(), new TreeSet<>()));
        }
        // No serial number and no timestamp: a rebuild must give the same bytes.
        sbom.put("bomFormat", "CycloneDX").put("specVersion", "1.6").put("version", 1);
        sbom.putObject("metadata").set("component",
                component("pkg:maven/io.holdfast/holdfast@" + version, "Apache-2.0").put("type", "application"));
    }

    /** Takes the version of Holdfast as its argument. */
    public static void main(String[] args) throws IOException, NoSuchAlgorithmException {
        BillOfMaterials bill = new BillOfMaterials(args[0]);
        bill.addJars(EXPORT.resolve("node"), "bundles/");
        bill.addJars(EXPORT.resolve("lib"), "lib/");
        bill.addImagePrograms();
        bill.writeNotice(args[0]);
        write("licenses/origins.txt", Files.readAllBytes(LIST.resolveSibling("origins.txt")));
        write("sbom.cdx.json", (bill.sbom.toPrettyString() + "\n").getBytes(UTF_8));
    }

    private void addJars(Path folder, String shippedIn) throws IOException, NoSuchAlgorithmException {
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.filter(f -> f.toString().endsWith(".jar")).sorted().toList()) {
                String location = shippedIn + file.getFileName();
                String[] name = file.getFileName().toString().replaceFirst("\\.jar$", "").split("-(?=\\d)", 2);
                try (ZipFile jar = new ZipFile(file.toFile())) {
                    ObjectNode component = describeJar(jar, location, name[0], name[1]);
                    byte[] hash = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file));
                    component.putArray("hashes").addObject().put("alg", "SHA-256").put("content", HexFormat.of().formatHex(hash));
                    add(sbom, component, location);
                    addPacked(component, jar, location, name[0]);
                }
            }
        }
    }

    private ObjectNode describeJar(ZipFile jar, String location, String artifact, String version) throws IOException {
        if (jar.getEntry(ownPom(artifact)) != null) {
            return component("pkg:maven/io.holdfast/" + artifact + "@" + version, "Apache-2.0");
        }
        for (Library library : libraries) {
            for (String[] row : library.rows("jar", 2)) {
                if (artifact.matches(row[1])) {
                    copyTexts(library, jar, artifact, "");
                    return found(library, "pkg:maven/" + row[0] + "/" + artifact + "@" + version, location);
                }
            }
        }
        throw invalid("found " + location + ", expected a library with the line 'jar <group> " + artifact + "'");
    }

    private void addPacked(ObjectNode parent, ZipFile jar, String location, String artifact) throws IOException {
        for (Library library : libraries) {
            for (String[] row : library.rows("in", 3)) {
                if (!artifact.equals(row[0])) {
                    continue;
                }
                String path = row[1];
                if (jar.stream().noneMatch(entry -> entry.getName().startsWith(path))) {
                    throw invalid("expected " + path + " in " + location + ", found no such entry");
                }
                copyTexts(library, jar, artifact, path);
                add(parent, found(library, withVersion(row[2], jar, artifact), location), location + "!/" + path);
            }
        }
    }

    private void addImagePrograms() {
        for (Library library : libraries) {
            library.rows("image", 2).forEach(row -> library.places().add(row[1] + " in the container image, as " + row[0]));
        }
    }

    private static String withVersion(String purl, ZipFile jar, String artifact) throws IOException {
        Matcher property = Pattern.compile("\\$\\{(.+)}").matcher(purl);
        if (!property.find()) {
            return purl;
        }
        ZipEntry pom = jar.getEntry(ownPom(artifact));
        String own = pom == null ? "" : new String(jar.getInputStream(pom).readAllBytes(), UTF_8);
        String poms = own + Files.readString(Path.of("../pom.xml"));
        Matcher value = Pattern.compile("<" + Pattern.quote(property.group(1)) + ">([^<$]+)<").matcher(poms);
        if (!value.find()) {
            throw invalid("found " + property.group() + ", expected a property of the pom of " + artifact + " or of the root pom");
        }
        return purl.replace(property.group(), value.group(1));
    }

    private static String ownPom(String artifact) {
        return "META-INF/maven/io.holdfast/" + artifact + "/pom.xml";
    }

    /** Copies the licence files of the whole jar, and those below the library's path. */
    private static void copyTexts(Library library, ZipFile jar, String artifact, String path) throws IOException {
        for (ZipEntry entry : jar.stream().toList()) {
            String name = entry.getName().replace("META-INF/", "");
            if ((!name.contains("/") || name.startsWith(path)) && LICENSE_FILE.matcher(name).matches()) {
                String text = "licenses/" + artifact + "/" + name.replace('/', '-');
                write(text, jar.getInputStream(entry).readAllBytes());
                library.texts().add(text);
            }
        }
    }

    private static ObjectNode found(Library library, String purl, String location) {
        library.places().add(purl + " in " + location);
        ObjectNode component = component(purl, library.one("license"));
        component.putArray("externalReferences").addObject().put("type", "website").put("url", library.one("source"));
        return component;
    }

    private static ObjectNode component(String purl, String license) {
        String[] nameAndVersion = purl.split("@");
        String[] names = nameAndVersion[0].split("/");
        ObjectNode component = JsonNodeFactory.instance.objectNode().put("type", "library");
        if (names.length == 3) {
            component.put("group", names[1]);
        }
        component.put("name", names[names.length - 1]);
        if (nameAndVersion.length == 2) {
            component.put("version", nameAndVersion[1]);
        }
        component.put("purl", purl).putArray("licenses").addObject().put("expression", license);
        return component;
    }

    private static void add(ObjectNode parent, ObjectNode component, String location) {
        component.putObject("evidence").putArray("occurrences").addObject().put("location", location);
        parent.withArrayProperty("components").add(component);
    }

    private void writeNotice(String version) throws IOException {
        List<String> lines = new ArrayList<>(List.of("Holdfast " + version + " is licensed under the Apache License 2.0: see LICENSE.",
                "It contains the libraries below. sbom.cdx.json lists those of the archive in the CycloneDX format.",
                "licenses/origins.txt names the original of each licence text.",
                "The scripts and style sheets in javadoc/ come from the JDK: see javadoc/legal/."));
        for (Library library : libraries.stream().filter(shipped -> !shipped.places().isEmpty()).toList()) {
            for (String text : library.all("text")) {
                write("licenses/" + text, Files.readAllBytes(LIST.resolveSibling("texts").resolve(text)));
                library.texts().add("licenses/" + text);
            }
            lines.addAll(List.of("", library.one("library")));
            library.all("notice").forEach(notice -> lines.add("  " + notice));
            lines.addAll(List.of("  Licence: " + library.one("license"), "  Source:  " + library.one("source")));
            library.places().forEach(place -> lines.add("  Shipped: " + place));
            library.texts().forEach(text -> lines.add("  Text:    " + text));
        }
        write("NOTICE", (String.join("\n", lines) + "\n").getBytes(UTF_8));
    }

    private static void write(String name, byte[] content) throws IOException {
        Path file = EXPORT.resolve("legal").resolve(name);
        Files.createDirectories(file.getParent());
        Files.write(file, content);
    }

    private static IllegalStateException invalid(String problem) {
        return new IllegalStateException("distribution/" + LIST + ": " + problem);
    }
}
