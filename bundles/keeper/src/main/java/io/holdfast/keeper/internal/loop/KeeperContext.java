package io.holdfast.keeper.internal.loop;

import io.holdfast.keeper.internal.store.CopyStore;
import org.jspecify.annotations.NullMarked;

/** What all parts of the keeper share. */
@NullMarked
public record KeeperContext(KeeperPeer peer, KeeperLoop loop, CopyStore store, CidActivity activity) {}
