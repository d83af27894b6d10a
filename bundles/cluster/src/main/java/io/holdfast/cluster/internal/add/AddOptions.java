package io.holdfast.cluster.internal.add;

import io.holdfast.model.ClusterException;
import io.holdfast.spi.cluster.AddParams;
import io.holdfast.spi.cluster.DagOptions;
import io.holdfast.unixfs.CidForm;
import io.holdfast.unixfs.DagShape;
import io.holdfast.unixfs.EntryAttributes;
import io.holdfast.unixfs.ImportOptions;

/** What an add asks for, as far as it can be had. */
public final class AddOptions {
    private AddOptions() {}

    /**
     * The importer's options.
     *
     * @throws ClusterException.Invalid for what cannot be honoured
     */
    public static ImportOptions of(AddParams p) {
        if (p.shard()) {
            refuse(p.local(), "local", "false with shard=true: each shard goes to the peers that are to hold it");
            refuse(p.noPin(), "no-pin", "false with shard=true: only its pins tell where content is that is in shards");
        }
        refuse(p.noCopy() && p.shard(), "nocopy", "false with shard=true: only the daemon beside this peer can refer to the files");
        refuse(p.noCopy() && isCar(p), "nocopy", "false with format=car: a daemon cannot refer to the blocks in a CAR file");
        isOther("format", p.format(), "unixfs", "car");
        try {
            DagOptions dag = p.dag();
            CidForm cids = new CidForm(p.cidVersion(), CidForm.hashOf(p.hash()), dag.inlineLimit());
            refuse(p.noCopy() && cids.inlineLimit() >= 0, "nocopy", "false with inline=true or hash=identity: they copy content into CIDs");
            DagShape shape = new DagShape(isOther("layout", p.layout(), "balanced", "trickle"), dag.maxFileLinks(), dag.maxDirectoryLinks(),
                    dag.maxHamtFanout());
            return new ImportOptions(p.chunker(), cids, p.rawLeaves() || p.noCopy(), shape, EntryAttributes.NONE, p.wrap(), p.progress());
        } catch (IllegalArgumentException e) {
            throw new ClusterException.Invalid(e.getMessage());
        }
    }

    /** Whether the upload is a CAR file. */
    static boolean isCar(AddParams p) {
        boolean isCar = isOther("format", p.format(), "unixfs", "car");
        if (isCar && p.wrap()) {
            throw new ClusterException.Invalid("cannot wrap a CAR file upload: expected wrap-with-directory=false");
        }
        return isCar;
    }

    private static boolean isOther(String parameter, String value, String usual, String other) {
        if (!value.isEmpty() && !value.equals(usual) && !value.equals(other)) {
            throw new ClusterException.Invalid("parameter " + parameter + ": found '" + value + "', expected " + usual + " or " + other);
        }
        return value.equals(other);
    }

    private static void refuse(boolean wrong, String parameter, String expected) {
        if (wrong) {
            throw new ClusterException.Invalid("parameter " + parameter + ": found 'true', expected " + expected);
        }
    }
}
