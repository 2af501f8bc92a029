package dev.seedlog.sim.oracle.replica;

import dev.seedlog.record.BatchCursor;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.sim.cluster.ReplicaLog;
import dev.seedlog.simworld.disk.SimDisk;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks that it is safe to delete a quarantined file (a file that the broker removed from a log but kept on disk) once
 * the broker believes it has fetched the file's records again. Every byte of the file must belong to a committed batch
 * that the log also contains, with the same offsets, leader epoch and checksum. The log's copy must be flushed, so that
 * it survives a power failure.
 */
final class QuarantineCheck {

    private QuarantineCheck() {
    }

    private record Batch(long baseOffset, long nextOffset, int leaderEpoch, long crc) {
        private static Batch of(RecordBatch batch) {
            return new Batch(batch.baseOffset(), batch.nextOffset(), batch.partitionLeaderEpoch(), batch.crc());
        }
    }

    /** Describes why a file must stay; null if it may be deleted. */
    static @Nullable String violation(SimDisk disk, String directory, String name, long highWatermark) {
        Set<Batch> durable = durableBatches(disk, directory);
        byte[] content = disk.content(directory + "/" + name);
        long leftBytes = content.length;
        for (BatchCursor cursor = ReplicaLog.batches(content); cursor.next() == BatchCursor.Step.BATCH;) {
            Batch batch = Batch.of(cursor.batch());
            if (!durable.contains(batch)) {
                return "its log has not flushed offset " + batch.baseOffset + " of epoch " + batch.leaderEpoch;
            }
            if (batch.nextOffset > highWatermark) {
                return "offset " + (batch.nextOffset - 1) + " is not committed";
            }
            leftBytes -= cursor.batch().sizeBytes();
        }
        return leftBytes == 0 ? null : "its last " + leftBytes + " bytes are not a batch";
    }

    private static Set<Batch> durableBatches(SimDisk disk, String directory) {
        Set<Batch> batches = new HashSet<>();
        for (String segment : ReplicaLog.segments(disk, directory)) {
            String path = directory + "/" + segment;
            BatchCursor cursor =
                    ReplicaLog.batches(Arrays.copyOf(disk.soundContent(path), disk.durableContent(path).length));
            while (ReplicaLog.isNext(cursor, 0)) {
                batches.add(Batch.of(cursor.batch()));
            }
        }
        return batches;
    }
}
