package io.holdfast.chaos.content;

import io.holdfast.itest.content.Block;
import io.holdfast.itest.content.ContentPeer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** Alters or erases blocks on one peer, but only while each item with that block has a good, pinned copy of it on another peer. */
record BlockDamage(Site site, Items items, Random random) {
    private static final int MAX_BLOCKS = 4;
    /** Right after a change, a peer may still report a copy that it is about to release. */
    private static final Duration QUIET = Duration.ofSeconds(2);

    /** Returns the number of damaged blocks. */
    int inflict(ContentPeer victim) throws IOException {
        List<Block> blocks =
                new ArrayList<>(victim.files().intact(items.all().stream().flatMap(i -> i.promised().of(i.sample).stream()).toList()));
        Collections.shuffle(blocks, random);
        int damaged = 0;
        for (int i = 0; i < blocks.size() && damaged < MAX_BLOCKS; i++) {
            damaged += tryDamage(victim, blocks.get(i)) ? 1 : 0;
        }
        return damaged;
    }

    private boolean tryDamage(ContentPeer victim, Block block) throws IOException {
        List<Item> owners = owners(block);
        List<Item> locked = owners.stream().takeWhile(item -> item.lock.tryLock()).toList();
        try {
            // while all owners are locked, no client can derive another one
            if (!locked.equals(owners(block)) || !isSafe(victim, block, owners)) {
                return false;
            }
            boolean alters = random.nextBoolean();
            boolean isDone = alters ? victim.files().alter(block) : victim.files().erase(block);
            if (isDone) {
                owners.forEach(item -> item.damaged(block + (alters ? " altered on " : " erased on ") + victim));
            }
            return isDone;
        } finally {
            locked.forEach(item -> item.lock.unlock());
        }
    }

    private List<Item> owners(Block block) {
        return items.all().stream().filter(item -> item.sample.blocks().contains(block)).toList();
    }

    private boolean isSafe(ContentPeer victim, Block block, List<Item> owners) {
        if (owners.stream().anyMatch(item -> item.isInDoubt() || item.isHeld() || !item.isQuietFor(QUIET))) {
            return false;
        }
        try {
            Pinset pinset = Pinset.of(victim);
            for (Item item : owners) {
                if (item.promised().of(item.sample).contains(block) && !hasOtherCopy(victim, block, pinset.parts(item))) {
                    return false;
                }
            }
            return true;
        } catch (IOException e) {
            Journal.log("no damage to " + block + ", because its copies are unknown: " + e);
            return false;
        }
    }

    private boolean hasOtherCopy(ContentPeer victim, Block block, List<Pinset.Part> parts) throws IOException {
        for (Pinset.Part part : parts) {
            if (part.blocks().contains(block) && !part.pin().isMoving()) {
                for (ContentPeer holder : part.pin().holders(site.peers())) {
                    if (holder != victim && isPinned(holder, part.pin()) && !holder.held(List.of(block)).isEmpty()) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    private static boolean isPinned(ContentPeer peer, Pinset.Entry pin) throws IOException {
        return peer.rest("GET", "/pins/" + pin.cid() + "?local=true&consistent=true").text().contains("\"status\":\"pinned\"");
    }
}
