package io.holdfast.transfer.internal.backup;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.transfer.internal.backup.LocationTable.Place;
import io.holdfast.transfer.internal.copy.BlockChecks;
import io.holdfast.transfer.internal.copy.BlockingCalls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Reads single blocks from the CAR files of a backup folder, and checks their hashes. Changes nothing there. Thread-safe; calls block. */
final class BackupBlocks implements AutoCloseable {
    private final List<Path> cars;
    private final LocationTable table;
    private final Consumer<String> onDamage;
    private final Set<Path> reported = ConcurrentHashMap.newKeySet();

    private BackupBlocks(List<Path> cars, LocationTable table, Consumer<String> onDamage) {
        this.cars = cars;
        this.table = table;
        this.onDamage = onDamage;
    }

    /**
     * Opens the blocks of a backup.
     *
     * @param folder   a folder of backups, or one backup in it
     * @param onDamage is told once of each damaged or missing CAR file
     */
    static BackupBlocks ofBackup(Path folder, Path scratch, Consumer<String> onDamage) throws IOException {
        Path backup = BackupFolder.find(folder);
        List<Path> listed = BackupFolder.listedCars(backup);
        BackupBlocks blocks = ofFolder(BackupFolder.rootOf(backup), scratch, onDamage);
        listed.stream().filter(car -> !Files.exists(car)).forEach(car -> blocks.report(car, car + " is missing"));
        return blocks;
    }

    static BackupBlocks ofFolder(Path root, Path scratch, Consumer<String> onDamage) throws IOException {
        List<Path> cars = BackupFolder.cars(root);
        LocationTable table = new LocationTable(scratch, cars.stream().mapToLong(car -> locations(car).size()).sum());
        try {
            // newest first: a later file may replace a damaged block
            for (int car = cars.size() - 1; car >= 0; car--) {
                for (BlockLocation location : locations(cars.get(car))) {
                    table.add(location, car);
                }
            }
        } catch (IOException | RuntimeException e) {
            table.close();
            throw e;
        }
        return new BackupBlocks(cars, table, onDamage);
    }

    private static List<BlockLocation> locations(Path car) {
        BlockingCalls.checkInterrupt();
        return CarIndex.read(BackupFolder.indexOf(car)).orElseGet(() -> CarIndex.scan(car));
    }

    /** Returns the block, or throws {@code NotFound} with the reason. */
    ByteBuffer read(Cid cid) {
        String problem = "it is not in the backup";
        for (Place place : places(cid)) {
            Path car = cars.get(place.car());
            try {
                return BlockChecks.checked(cid, read(car, place.location()));
            } catch (NoSuchFileException e) {
                problem = car + " is missing";
            } catch (IOException e) {
                BlockingCalls.checkInterrupt();
                problem = car + " is unreadable: " + e.getMessage();
            } catch (ClusterException e) {
                problem = car + " is damaged: the block at byte " + place.location().offset() + " does not match its hash";
            }
            report(car, problem);
        }
        throw new ClusterException.NotFound(problem);
    }

    /** Whether an index lists this block. It may still be damaged. */
    boolean lists(Cid cid) {
        return !places(cid).isEmpty();
    }

    private List<Place> places(Cid cid) {
        try {
            return table.find(BlockLocation.keyOf(cid));
        } catch (IOException e) {
            BlockingCalls.checkInterrupt();
            throw new UncheckedIOException(e);
        }
    }

    private static ByteBuffer read(Path car, BlockLocation location) throws IOException {
        try (FileChannel file = FileChannel.open(car)) {
            ByteBuffer block = CarIndex.readAt(file, location.offset(), location.length());
            if (block.remaining() < location.length()) {
                throw new IOException("found " + file.size() + " bytes, expected at least " + (location.offset() + location.length()));
            }
            return block;
        }
    }

    private void report(Path car, String problem) {
        if (reported.add(car)) {
            onDamage.accept(problem);
        }
    }

    @Override
    public void close() throws IOException {
        table.close();
    }
}
