package dev.seedlog.specs.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.record.BatchCursor;
import dev.seedlog.sim.cluster.ReplicaLog;
import dev.seedlog.simworld.disk.SimDisk;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The files of one replica on a simulated disk. */
public record ReplicaFiles(SimDisk disk, String directory) {

    private record Place(String path, int position, int sizeBytes) {
    }

    /** Flips a bit of the batch at an offset, and returns the action that restores it. */
    public Runnable flip(long offset, int positionInBatch) {
        Place batch = placeOf(offset);
        return disk.media().rot(batch.path, batch.position + positionInBatch, 0x10);
    }

    /** Replaces the batch at an offset by zeros. */
    public void zero(long offset) {
        Place batch = placeOf(offset);
        disk.media().zero(batch.path, batch.position, batch.sizeBytes);
    }

    /** Makes the sector unreadable in which the batch at an offset begins. */
    public void breakSector(long offset) {
        Place batch = placeOf(offset);
        disk.media().breakSector(batch.path, batch.position);
    }

    public int batchBytes(long offset) {
        return placeOf(offset).sizeBytes;
    }

    private Place placeOf(long offset) {
        for (String name : ReplicaLog.segments(disk, directory)) {
            BatchCursor cursor = ReplicaLog.batches(disk.soundContent(directory + "/" + name));
            while (cursor.next() == BatchCursor.Step.BATCH) {
                if (cursor.batch().baseOffset() == offset) {
                    return new Place(directory + "/" + name, cursor.batch().bufferOffset(), cursor.batch().sizeBytes());
                }
            }
        }
        throw new AssertionError(directory + " has no batch at offset " + offset);
    }

    /** The offsets of all records. */
    public Set<Long> offsets() {
        return ReplicaLog.read(disk, directory, 0).records().keySet();
    }

    /** The keys that have a value after a replay of the log. */
    public Set<String> liveKeys() {
        Set<String> keys = new TreeSet<>();
        ReplicaLog.forEachRecord(disk, directory, 0, record -> {
            String key = new String(requireNonNull(record.key()).toByteArray(), UTF_8);
            if (record.hasValue()) {
                keys.add(key);
            } else {
                keys.remove(key);
            }
        });
        return keys;
    }

    /** Whether no segment has corrupt bytes. */
    public boolean isWhole() {
        return ReplicaLog.segments(disk, directory).stream().noneMatch(name -> disk.isCorrupt(directory + "/" + name));
    }

    public List<String> names() {
        return disk.names(directory, false);
    }

    public long quarantinedBytes() {
        return names().stream().filter(name -> name.endsWith(LogFileNames.STRAY))
                .mapToLong(name -> disk.size(directory + "/" + name)).sum();
    }
}
