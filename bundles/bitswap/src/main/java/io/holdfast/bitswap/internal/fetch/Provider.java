package io.holdfast.bitswap.internal.fetch;

import io.holdfast.bitswap.internal.message.Message;
import io.holdfast.bitswap.internal.message.Message.Kind;
import io.holdfast.bitswap.internal.message.MessageEncoder;
import io.holdfast.bitswap.internal.transport.MessageSender;
import io.holdfast.model.Cid;
import io.holdfast.model.Multihash;
import io.holdfast.model.PeerId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A member that is asked for blocks. On the event loop. */
final class Provider {
    /** Go's peers forget what they are asked for beyond this. Source: boxo, bitswap, engine.go. */
    private static final int MAX_ASKED = 1024;
    private static final int PRIORITY = 1;

    final PeerId peer;
    /** Seconds without a sign of life while it should answer. */
    int quiet;
    private final MessageSender sender;
    private final Map<Multihash, Want> asked = new LinkedHashMap<>();
    private List<Message.Want> unsent = new ArrayList<>();
    private boolean isSending;

    Provider(PeerId peer, MessageSender sender) {
        this.peer = peer;
        this.sender = sender;
    }

    int load() {
        return asked.size();
    }

    List<Want> wants() {
        return List.copyOf(asked.values());
    }

    boolean isFull() {
        return asked.size() >= MAX_ASKED;
    }

    void ask(Want want) {
        if (asked.isEmpty()) {
            quiet = 0;
        }
        want.asked = this;
        asked.put(want.hash(), want);
        say(want.cid, Kind.BLOCK);
    }

    /** It has answered, or need not any more. */
    void settled(Want want, boolean isCancelled) {
        want.asked = null;
        asked.remove(want.hash());
        if (isCancelled) {
            say(want.cid, Kind.CANCEL);
        }
    }

    private void say(Cid cid, Kind kind) {
        unsent.add(new Message.Want(cid, PRIORITY, kind, kind == Kind.BLOCK));
        flush();
    }

    /** What comes while a message is on its way goes into the next one. */
    private void flush() {
        if (!isSending && !unsent.isEmpty()) {
            isSending = true;
            List<Message.Want> all = unsent;
            unsent = new ArrayList<>();
            sender.send(MessageEncoder.encode(Message.ofWants(all)), () -> {
                isSending = false;
                flush();
            });
        }
    }

    /** Forgets all that was asked; gives it. */
    List<Want> forget() {
        List<Want> all = wants();
        asked.clear();
        unsent.clear();
        isSending = false;
        quiet = 0;
        all.forEach(w -> w.asked = null);
        return all;
    }

    void close() {
        sender.close();
    }
}
