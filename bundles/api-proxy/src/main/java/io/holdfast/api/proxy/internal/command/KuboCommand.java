package io.holdfast.api.proxy.internal.command;

import static io.holdfast.api.proxy.internal.command.KuboOption.flag;
import static io.holdfast.api.proxy.internal.command.KuboOption.number;
import static io.holdfast.api.proxy.internal.command.KuboOption.text;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The commands of kubo that concern the cluster, with their options. Options that only kubo's client reads, such as {@code quiet}, are not
 * listed. Source: kubo 0.43, core/commands.
 */
@NullMarked
public enum KuboCommand {
    ADD("add", Shared.PROVIDE, flag("pin"), text("pin-name"), flag("only-hash").or("n"), flag("wrap-with-directory").or("w"),
            flag("progress").or("p"), flag("silent"), flag("trickle").or("t"), text("chunker").or("s"), text("hash"), number("cid-version"),
            flag("raw-leaves"), flag("inline"), number("inline-limit"), number("max-file-links"), number("max-directory-links"),
            number("max-hamt-fanout"), flag("nocopy"), flag("preserve-mode"), flag("preserve-mtime"), flag("recursive").or("r"),
            flag("hidden").or("H"), flag("local").or("L"), flag("stream-channels"),
            flag("empty-dirs").or("E").only(true, "the cluster keeps empty directories"),
            flag("fscache").only(false, "the cluster does not read kubo's filestore"),
            text("to-files").refusing(path -> true, "none: the cluster has no MFS. Use files/cp afterwards"),
            Shared.MODE, number("mtime").refusing(time -> !time.equals("0"), Shared.NO_TIME),
            number("mtime-nsecs").refusing(time -> !time.equals("0"), Shared.NO_TIME)),
    /** Takes more paths from the body. */
    PIN_ADD("pin/add", Shared.FETCH, flag("recursive").or("r"), text("name").or("n"), flag("progress")),
    /** Takes more paths from the body. */
    PIN_RM("pin/rm", List.of(), flag("recursive").or("r")),
    /** Takes the old path and the new one. */
    PIN_UPDATE("pin/update", Shared.FETCH, flag("unpin")),
    /** Lists the pinset, or the pins of its paths. */
    PIN_LS("pin/ls", List.of(), text("name").or("n"), flag("names"), flag("stream").or("s"),
            text("type").or("t").refusing("indirect"::equals, "direct, recursive or all: the pinset has no indirect pins")),
    /** Sums the repositories of all peers. */
    REPO_STAT("repo/stat", List.of()),
    /** Runs on all peers. */
    REPO_GC("repo/gc", List.of(), flag("stream-errors"), flag("silent")),
    /** Kubo runs it, and checks the other options. */
    BLOCK_PUT("block/put", List.of(), flag("pin")),
    /** Kubo runs it, and checks the other options. */
    DAG_PUT("dag/put", List.of(), flag("pin")),
    /** Kubo runs it, and checks the other options. */
    DAG_IMPORT("dag/import", List.of(), flag("pin-roots"), flag("local-only"));

    private final String path;
    @SuppressWarnings("ImmutableEnumChecker")
    private final List<KuboOption> options;

    /** Parts of the table. The constants of an enum cannot read its own static fields. */
    private static final class Shared {
        static final String NO_TIME = "none. To store the times of files, use preserve-mtime";
        static final String OWN_SCHEDULE = "each daemon announces content by its own settings";
        static final String FETCHES = "the peers fetch what they lack";
        /** Kubo means the mode of the files, and IPFS Cluster that of the pin. */
        static final KuboOption MODE = text("mode").refusing(mode -> !List.of("", "0", "recursive", "direct").contains(mode),
                "recursive or direct. To store the modes of files, use preserve-mode");
        static final List<KuboOption> GLOBAL = List.of(text("cid-base"), flag("upgrade-cidv0-in-output"), text("timeout"),
                text("encoding").or("enc").refusing(encoding -> !encoding.equalsIgnoreCase("json"), "json"));
        static final List<KuboOption> PROVIDE = List.of(flag("fast-provide-dag").only(false, OWN_SCHEDULE),
                flag("fast-provide-wait").only(false, OWN_SCHEDULE));
        static final List<KuboOption> FETCH = Stream
                .concat(PROVIDE.stream(), Stream.of(flag("offline").only(false, FETCHES), flag("local").or("L").only(false, FETCHES)))
                .toList();
    }

    KuboCommand(String path, List<KuboOption> shared, KuboOption... own) {
        this.path = path;
        this.options = Stream.of(Shared.GLOBAL, shared, List.of(own)).flatMap(List::stream).toList();
    }

    static @Nullable KuboCommand at(String path) {
        return Arrays.stream(values()).filter(command -> command.path.equals(path)).findAny().orElse(null);
    }

    /** The option with this long or short name; null if there is none. */
    @Nullable
    KuboOption option(String name) {
        return options.stream().filter(option -> option.hasName(name)).findAny().orElse(null);
    }

    /** Whether kubo stores the content, and the cluster only pins it. */
    public boolean isRunByKubo() {
        return this == BLOCK_PUT || this == DAG_PUT || this == DAG_IMPORT;
    }
}
