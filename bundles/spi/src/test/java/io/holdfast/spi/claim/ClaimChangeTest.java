package io.holdfast.spi.claim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.model.Cid;
import io.holdfast.model.Multiaddr;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinMode;
import io.holdfast.model.PinOptions;
import io.holdfast.model.PinProto;
import io.holdfast.model.Times;
import io.holdfast.spi.consensus.Reallocation;
import io.holdfast.spi.request.PinRequest;
import io.holdfast.spi.request.RequestChange;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClaimChangeTest {
    private static final Cid CID = Cid.parse("bafkqaaa");
    private static final Cid OTHER = Cid.ofRaw(new byte[1]);
    private static final PeerId PEER = PeerId.parse("12D3KooWM6CgA9iBFZmcYAHA6A2qvbAxqfkmrYiRQuz3XEsk4Ksv");
    private static final Instant AT = Instant.ofEpochMilli(258);
    private static final Pin PIN = PinProto.decode(PinProto.encode(Pin.of(CID, PinOptions.DEFAULT.withName("n"))), null);

    @Test
    void everyKindIsReadAsItWasWritten() {
        ShardSet set = new ShardSet(CID, OTHER);
        PinRequest request = new PinRequest("id", CID, "n", List.of(), Map.of("k", "v"), AT);
        PinPatch patch = new PinPatch("", 1, 2, PinMode.RECURSIVE, Times.ZERO, Map.of("k", ""), List.of(Multiaddr.parse("/ip4/127.0.0.1")));
        List<ClaimChange> changes = List.of(new ClaimChange.Put(PIN), new ClaimChange.Remove(CID, AT),
                new ClaimChange.Replace(CID, OTHER, AT), new ClaimChange.Expire(CID, AT),
                new ClaimChange.Request(RequestChange.replace("old", request, PIN), AT),
                new ClaimChange.Request(RequestChange.remove("old"), AT), new ClaimChange.Patch(CID, PinPatch.NONE, null),
                new ClaimChange.Patch(CID, patch, new Reallocation(CID, List.of(), List.of(PEER), Map.of())),
                new ClaimChange.Restore(CID, PIN), new ClaimChange.Restore(CID, null), new ClaimChange.LinkParts(set, List.of(CID, OTHER)),
                new ClaimChange.CompleteUpload(PIN), new ClaimChange.UpdatePart(CID), new ClaimChange.ReleasePart(set, OTHER, AT),
                new ClaimChange.FinishTask(set, 7), new ClaimChange.TrimTrash(AT), new ClaimChange.Enable());

        assertThat(changes).allSatisfy(change -> assertThat(ClaimChange.decode(ByteBuffer.wrap(change.encode()))).isEqualTo(change));
        assertThat(changes.stream().map(Object::getClass).distinct()).hasSize(ClaimChange.class.getPermittedSubclasses().length);
    }

    @Test
    void anUnpinKeepsItsBytes() {
        assertThat(HexFormat.of().formatHex(new ClaimChange.Remove(CID, AT).encode()))
                .isEqualTo("75" + "0000000401550000" + "0000000000000102");
    }

    @Test
    void otherBytesAreRefused() {
        byte[] whole = new ClaimChange.Replace(CID, OTHER, AT).encode();
        for (int length = 0; length <= whole.length + 1; length++) {
            ByteBuffer wrong = ByteBuffer.wrap(length == whole.length ? new byte[] {'?'} : Arrays.copyOf(whole, length));
            assertThatThrownBy(() -> ClaimChange.decode(wrong)).isInstanceOf(IllegalArgumentException.class);
        }
    }
}
