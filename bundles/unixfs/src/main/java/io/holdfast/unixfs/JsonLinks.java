package io.holdfast.unixfs;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import io.holdfast.model.Cid;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds links in a dag-json block: objects such as {@code {"/":"bafy..."}}. Source: the IPLD dag-json specification. */
@NullMarked
final class JsonLinks {
    static final int DAG_JSON = 0x0129;

    private static final String RESERVED = "/";
    private static final int MAX_DEPTH = 1024;
    private static final JsonFactory FACTORY = new JsonFactoryBuilder().disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH).build()).build();

    private JsonLinks() {}

    private interface Reader<T> {
        T read(JsonParser in) throws IOException;
    }

    private static <T> T read(ByteBuffer block, Reader<T> reader) {
        byte[] bytes = new byte[block.remaining()];
        block.slice().get(bytes);
        // a shared factory would keep the field names of all blocks
        try (JsonParser in = FACTORY.copy().createParser(bytes)) {
            if (in.nextToken() == null) {
                throw new MalformedBlockException("malformed dag-json: it is empty");
            }
            return reader.read(in);
        } catch (IOException e) {
            throw new MalformedBlockException("malformed dag-json: " + e.getMessage(), e);
        }
    }

    /** Passes on the bytes of each link's CID, in order. */
    static void scan(ByteBuffer block, Consumer<ByteBuffer> links) {
        read(block, in -> {
            for (JsonToken t = in.currentToken(); t != null; t = in.nextToken()) {
                if (t == JsonToken.FIELD_NAME && in.currentName().equals(RESERVED) && in.nextToken() == JsonToken.VALUE_STRING) {
                    links.accept(ByteBuffer.wrap(cid(in.getText()).toBytes()));
                }
            }
            return links;
        });
    }

    private static Cid cid(String text) {
        try {
            return Cid.parse(text);
        } catch (IllegalArgumentException e) {
            throw new MalformedBlockException("malformed dag-json link: " + e.getMessage(), e);
        }
    }

    /** Follows names through objects and lists. */
    static IpldPlace follow(ByteBuffer block, List<String> names) {
        return read(block, in -> {
            for (int found = 0;; found++) {
                @Nullable
                JsonToken inner = in.currentToken() == JsonToken.START_OBJECT ? in.nextToken() : null;
                if (inner == JsonToken.FIELD_NAME && in.currentName().equals(RESERVED)) {
                    return in.nextToken() == JsonToken.VALUE_STRING ? IpldPlace.link(cid(in.getText()), found)
                            : IpldPlace.value(found, names.size());
                }
                if (found == names.size() || inner == null && in.currentToken() != JsonToken.START_ARRAY) {
                    return IpldPlace.value(found, names.size());
                }
                if (!(inner != null ? key(in, names.get(found)) : element(in, names.get(found)))) {
                    return IpldPlace.missing(found);
                }
            }
        });
    }

    /** Goes to the value of this key; the parser stands on the first one. */
    private static boolean key(JsonParser in, String name) throws IOException {
        while (in.currentToken() == JsonToken.FIELD_NAME) {
            boolean found = in.currentName().equals(name);
            in.nextToken();
            if (found) {
                return true;
            }
            in.skipChildren();
            in.nextToken();
        }
        return false;
    }

    private static boolean element(JsonParser in, String name) throws IOException {
        long left = IpldPlace.index(name, Long.MAX_VALUE);
        while (left >= 0 && in.nextToken() != JsonToken.END_ARRAY) {
            if (left-- == 0) {
                return true;
            }
            in.skipChildren();
        }
        return false;
    }
}
