package io.holdfast.fuzz;

import static io.holdfast.fuzz.Checks.require;
import static io.holdfast.fuzz.Checks.requireEqual;
import static io.holdfast.fuzz.Checks.requireSameForAnySplit;
import static io.holdfast.fuzz.Checks.unlessRefused;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.holdfast.api.engine.add.ContentType;
import io.holdfast.api.engine.add.Entry;
import io.holdfast.api.engine.add.MultipartParser;
import io.holdfast.model.ClusterException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A multipart body has the same parts for any split, content arrives unchanged, and no path leaves the upload. */
final class MultipartTarget implements FuzzTarget {
    private static final String BOUNDARY = "-b-b";
    private static final String DELIMITER = "\r\n--" + BOUNDARY;

    private record Part(Map<String, String> head, String content) {}

    @Override
    public List<byte[]> seeds() {
        String disposition = "Content-Disposition: form-data; ";
        String file =
                part(disposition + "name=\"file?mode=0644&mtime=17000000000000000&mtime-nsecs=5\"; filename=\"d%2Fa+b\"", "one\r\n---b");
        String directory = part(disposition + "filename*=UTF-8''%C3%A4/../d\r\nContent-Type: application/x-directory", "");
        String symlink = part(disposition + "filename=\"a\\\"b\"\nContent-Type: application/symlink", "target");
        String end = DELIMITER + "--\r\n";
        return SeedValues.utf8(file.strip() + end, "preamble" + directory + file + end, symlink + end);
    }

    private static String part(String head, String content) {
        return DELIMITER + "\r\n" + head + "\r\n\r\n" + content;
    }

    @Override
    public boolean check(byte[] input) {
        String text = new String(input, ISO_8859_1);
        unlessRefused(ClusterException.Invalid.class, () -> ContentType.boundary("multipart/mixed; boundary=" + text));
        checkAsContent(text.replace(DELIMITER, "\r\n"));
        Optional<List<Part>> parts = requireSameForAnySplit(input, MultipartTarget::parts);
        for (Part part : parts.orElse(List.of())) {
            unlessRefused(IllegalArgumentException.class, () -> Entry.of(part.head()).path())
                    .ifPresent(
                            path -> require(!path.startsWith("/") && !("/" + path + "/").contains("/../"), "a path stays in the upload"));
        }
        return parts.isPresent();
    }

    private static void checkAsContent(String content) {
        if (!("\r\n" + content).contains(DELIMITER)) {
            byte[] body = (part("a: b", content) + DELIMITER + "--").getBytes(ISO_8859_1);
            requireEqual(parts(Checks.split(body, 30)), List.of(new Part(Map.of("a", "b"), content)));
        }
    }

    private static List<Part> parts(List<byte[]> pieces) {
        MultipartParser parser = new MultipartParser(BOUNDARY);
        List<Part> parts = new ArrayList<>();
        StringBuilder content = new StringBuilder();
        for (byte[] piece : pieces) {
            parser.feed(piece, 0, piece.length);
            for (MultipartParser.Event event = parser.next(); event != MultipartParser.Event.MORE; event = parser.next()) {
                if (event == MultipartParser.Event.DATA) {
                    content.append(ISO_8859_1.decode(parser.data()));
                } else if (event == MultipartParser.Event.PART_END) {
                    parts.add(new Part(parser.head(), content.toString()));
                    content.setLength(0);
                }
            }
        }
        parser.end();
        return parts;
    }
}
