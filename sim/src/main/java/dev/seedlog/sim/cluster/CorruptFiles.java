package dev.seedlog.sim.cluster;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.log.file.CorruptionMarker;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.record.BatchCursor;
import dev.seedlog.simworld.disk.SimDisk;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds corrupt logs on simulated disks. A log counts as corrupt if a fault has changed its bytes or if the broker has
 * marked it as corrupt.
 */
public final class CorruptFiles {

    private CorruptFiles() {
    }

    /** Whether the broker has marked a log as corrupt. The directory may be null. */
    public static boolean isMarked(SimDisk disk, @Nullable String directory) {
        return directory != null && disk.names(directory, false).stream().map(CorruptionMarker::of)
                .anyMatch(marker -> marker != null && !marker.equals(CorruptionMarker.INCOMPLETE));
    }

    /** Whether the broker has skipped corrupt batches when it rebuilt a log's producer state. */
    public static boolean isMarkedUnreplayed(SimDisk disk, String directory) {
        return disk.names(directory, false).stream().map(CorruptionMarker::of)
                .anyMatch(marker -> marker != null && marker.kind() == CorruptionMarker.Kind.UNREPLAYED);
    }

    /** Whether the broker knows that a log has lost records, and the controller may not know yet. */
    public static boolean isMarkedIncomplete(SimDisk disk, String directory) {
        return disk.names(directory, false).stream().map(CorruptionMarker::of)
                .anyMatch(CorruptionMarker.INCOMPLETE::equals);
    }

    /** Whether the broker's log for the partition contains corrupt bytes or is marked as corrupt. */
    public static boolean isCorrupt(ServerNode server, TopicPartition partition) {
        SimDisk disk = server.node().disk();
        String directory = server.directoryOf(partition);
        if (isMarked(disk, directory)) {
            return true;
        }
        return directory != null && ReplicaLog.segments(disk, directory).stream()
                .anyMatch(name -> disk.isCorrupt(directory + "/" + name));
    }

    /**
     * Like {@link #isCorrupt}, but ignores deleted records. Corrupt batches below the log start offset stay in their
     * segment until the whole segment is deleted, and no replica can send them again.
     */
    public static boolean needsRepair(ServerNode server, TopicPartition partition) {
        SimDisk disk = server.node().disk();
        String directory = server.directoryOf(partition);
        if (directory == null) {
            return false;
        }
        // Reading the checkpoint for every intact log would take quadratic time.
        LongSupplier startOffset = () -> CheckpointFiles.offset(disk, directory, LogFileNames.LOG_STARTS, partition);
        return isMarked(disk, directory) || ReplicaLog.segments(disk, directory).stream()
                .map(name -> directory + "/" + name).filter(disk::isCorrupt)
                .anyMatch(
                        path -> disk.isCorruptFrom(path, bytesBelow(startOffset.getAsLong(), disk.soundContent(path))));
    }

    /** The size of a segment's batches that end before an offset. */
    private static long bytesBelow(long offset, byte[] segment) {
        long sizeBytes = 0;
        BatchCursor cursor = ReplicaLog.batches(segment);
        while (cursor.next() == BatchCursor.Step.BATCH && cursor.batch().nextOffset() <= offset) {
            sizeBytes += cursor.batch().sizeBytes();
        }
        return sizeBytes;
    }

    /** All replicas with corrupt records that are not deleted. */
    public static List<String> corruptReplicas(ServerCluster cluster) {
        List<String> corrupted = new ArrayList<>();
        cluster.metadata().newest().topics().byId().values().forEach(topic -> topic.partitions().forEach(
                (number, assigned) -> {
                    TopicPartition partition = new TopicPartition(topic.name(), number);
                    assigned.replicas().stream().flatMap(broker -> cluster.broker(broker).stream())
                            .filter(server -> needsRepair(server, partition))
                            .forEach(server -> corrupted.add(partition + " of broker " + server.id()));
                }));
        return corrupted;
    }
}
