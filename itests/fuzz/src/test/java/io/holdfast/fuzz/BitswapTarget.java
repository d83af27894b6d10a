package io.holdfast.fuzz;

import static io.holdfast.fuzz.Checks.require;
import static io.holdfast.fuzz.Checks.requireEqual;
import static io.holdfast.fuzz.Checks.unlessRefused;

import com.google.protobuf.CodedInputStream;
import io.holdfast.bitswap.internal.message.Message;
import io.holdfast.bitswap.internal.message.MessageDecoder;
import io.holdfast.bitswap.internal.message.MessageEncoder;
import io.holdfast.model.Cid;
import io.holdfast.model.Multihash;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A bitswap message survives a round trip, and each of its blocks matches its CID. */
final class BitswapTarget implements FuzzTarget {
    @Override
    public List<byte[]> seeds() {
        byte[] data = {1, 2, 3};
        List<Message> messages = new ArrayList<>();
        for (Message.Kind kind : Message.Kind.values()) {
            messages.add(new Message(List.of(new Message.Want(SeedValues.V0, 7, kind, true)), true, List.of(), List.of()));
        }
        Stream<Cid> usual = Stream.of("sha2-256", "sha3-512", "blake2b-256").map(hash -> SeedValues.cidOf(Cid.RAW, hash, data));
        Cid longest = Cid.v1(Cid.RAW, Multihash.hash(Multihash.codeOf("blake3"), 128, ByteBuffer.wrap(data)));
        Stream.concat(usual, Stream.of(longest))
                .forEach(cid -> messages.add(Message.ofAnswers(List.of(new Message.Block(cid, ByteBuffer.wrap(data))), List.of())));
        messages.add(Message.ofAnswers(List.of(), List.of(new Message.Presence(SeedValues.V1, false))));
        return messages.stream().map(BitswapTarget::encode).toList();
    }

    @Override
    public boolean check(byte[] input) throws IOException {
        Message message = unlessRefused(IOException.class, () -> MessageDecoder.decode(input)).orElse(null);
        if (message == null) {
            return false;
        }
        for (Message.Block block : message.blocks()) {
            require(block.cid().size() < 256, "a computed CID is short");
            require(block.cid().multihash().verify(block.data()) != Multihash.Verdict.DIFFERS, "a block matches its CID");
        }
        requireEqual(MessageDecoder.decode(encode(message)), message);
        return true;
    }

    private static byte[] encode(Message message) {
        try {
            return CodedInputStream.newInstance(MessageEncoder.encode(message)).readByteArray();
        } catch (IOException e) {
            throw new AssertionError("expected a message behind its length", e);
        }
    }
}
