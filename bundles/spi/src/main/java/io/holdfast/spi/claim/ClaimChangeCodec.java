package io.holdfast.spi.claim;

import io.holdfast.model.Multiaddr;
import io.holdfast.model.PeerId;
import io.holdfast.model.PinMode;
import io.holdfast.spi.consensus.Reallocation;
import io.holdfast.spi.request.PinRequest;
import io.holdfast.spi.request.RequestChange;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Encodes a {@link ClaimChange} as one letter and the components of its record, in order. Logs hold this form, so it never changes. */
@NullMarked
final class ClaimChangeCodec {
    private ClaimChangeCodec() {}

    static byte[] encode(ClaimChange change) {
        FieldWriter out = new FieldWriter();
        if (change instanceof ClaimChange.Put put) {
            out.tag('p').pin(put.pin());
        } else if (change instanceof ClaimChange.Remove remove) {
            out.tag('u').cid(remove.cid()).time(remove.at());
        } else if (change instanceof ClaimChange.Replace replace) {
            out.tag('y').cid(replace.cid()).cid(replace.by()).time(replace.at());
        } else if (change instanceof ClaimChange.Expire expire) {
            out.tag('e').cid(expire.cid()).time(expire.at());
        } else if (change instanceof ClaimChange.Request request) {
            write(out.tag('q'), request.change()).time(request.at());
        } else if (change instanceof ClaimChange.Patch patch) {
            write(out.tag('a').cid(patch.cid()), patch.patch()).optional(patch.move(), move -> write(out, move));
        } else if (change instanceof ClaimChange.Restore restore) {
            out.tag('r').cid(restore.cid()).pin(restore.own());
        } else {
            writeUpkeep(out, change);
        }
        return out.toBytes();
    }

    private static void writeUpkeep(FieldWriter out, ClaimChange change) {
        if (change instanceof ClaimChange.LinkParts link) {
            out.tag('l').set(link.set()).list(link.parts(), out::cid);
        } else if (change instanceof ClaimChange.CompleteUpload complete) {
            out.tag('c').pin(complete.root());
        } else if (change instanceof ClaimChange.UpdatePart follow) {
            out.tag('f').cid(follow.part());
        } else if (change instanceof ClaimChange.ReleasePart release) {
            out.tag('x').set(release.set()).cid(release.part()).time(release.at());
        } else if (change instanceof ClaimChange.FinishTask finish) {
            out.tag('d').set(finish.set()).number(finish.generation());
        } else if (change instanceof ClaimChange.TrimTrash trim) {
            out.tag('t').time(trim.at());
        } else if (change instanceof ClaimChange.Enable) {
            out.tag('b');
        } else {
            throw new IllegalStateException("no encoding for " + change.getClass());
        }
    }

    static ClaimChange decode(ByteBuffer bytes) {
        FieldReader in = new FieldReader(bytes);
        int kind = in.tag();
        ClaimChange change = switch (kind) {
            case 'p' -> new ClaimChange.Put(in.pin());
            case 'u' -> new ClaimChange.Remove(in.cid(), in.time());
            case 'y' -> new ClaimChange.Replace(in.cid(), in.cid(), in.time());
            case 'e' -> new ClaimChange.Expire(in.cid(), in.time());
            case 'q' -> new ClaimChange.Request(request(in), in.time());
            case 'a' -> new ClaimChange.Patch(in.cid(), patch(in), in.optional(ClaimChangeCodec::move));
            case 'r' -> new ClaimChange.Restore(in.cid(), in.unlessAbsent(FieldReader::pin));
            case 'l' -> new ClaimChange.LinkParts(in.set(), in.list(FieldReader::cid));
            case 'c' -> new ClaimChange.CompleteUpload(in.pin());
            case 'f' -> new ClaimChange.UpdatePart(in.cid());
            case 'x' -> new ClaimChange.ReleasePart(in.set(), in.cid(), in.time());
            case 'd' -> new ClaimChange.FinishTask(in.set(), in.number());
            case 't' -> new ClaimChange.TrimTrash(in.time());
            case 'b' -> new ClaimChange.Enable();
            default ->
                throw new IllegalArgumentException("found a change of claims of kind " + kind + ", which this version does not know");
        };
        in.end();
        return change;
    }

    private static FieldWriter write(FieldWriter out, RequestChange change) {
        return out.text(change.removed()).bytes(change.added() == null ? null : change.added().encode()).pin(change.pin());
    }

    private static RequestChange request(FieldReader in) {
        return new RequestChange(in.unlessAbsent(FieldReader::text), in.unlessAbsent(field -> PinRequest.decode(field.bytes())),
                in.unlessAbsent(FieldReader::pin));
    }

    private static FieldWriter write(FieldWriter out, PinPatch patch) {
        return out.text(patch.name()).count(patch.replicationMin()).count(patch.replicationMax())
                .optional(patch.mode(), mode -> out.count(mode.depth()))
                .optional(patch.expireAt(), at -> out.number(at.getEpochSecond()))
                .texts(patch.metadata())
                .optional(patch.origins(), origins -> out.list(origins, origin -> out.text(origin.toString())));
    }

    private static PinPatch patch(FieldReader in) {
        return new PinPatch(in.unlessAbsent(FieldReader::text), in.count(), in.count(),
                in.optional(field -> PinMode.ofDepth(field.count())),
                in.optional(field -> Instant.ofEpochSecond(field.number())),
                in.texts(),
                in.optional(field -> field.list(origin -> Multiaddr.parse(origin.text()))));
    }

    private static void write(FieldWriter out, Reallocation move) {
        out.cid(move.cid()).list(move.from(), peer -> out.bytes(peer.toBytes())).list(move.to(), peer -> out.bytes(peer.toBytes()))
                .texts(move.marks());
    }

    private static Reallocation move(FieldReader in) {
        return new Reallocation(in.cid(), peers(in), peers(in), in.texts());
    }

    private static List<PeerId> peers(FieldReader in) {
        return in.list(peer -> PeerId.ofBytes(peer.bytes()));
    }
}
