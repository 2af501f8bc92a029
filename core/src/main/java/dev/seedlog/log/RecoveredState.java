package dev.seedlog.log;

import dev.seedlog.base.Uuid;
import dev.seedlog.log.file.LogOffsets;
import dev.seedlog.log.producer.ProducerSnapshot;
import dev.seedlog.log.segment.Segment;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a recovery, from which {@link LogLocation#open} makes a log.
 *
 * @param topicId the topic's id, or {@link Uuid#ZERO} if the directory does not have it
 * @param contents the contents, with at least one segment
 * @param inventory the inventory in its file; null if the file is corrupt or lost
 * @param epochsChecksum the checksum of the leader epochs in their file, if recovery has believed them
 */
public record RecoveredState(Uuid topicId, LogContents contents, @Nullable Inventory inventory, long epochsChecksum,
        Offsets offsets, Unflushed unflushed) {

    /**
     * The offsets of the log.
     *
     * @param compactedBelow compaction may have removed records below this offset
     * @param gapsBelow see {@link LogView#gapsBelow}
     * @param recoveryPoint the records below it are flushed; {@link LogOffsets#NOT_KNOWN} if the checkpoint is lost
     */
    public record Offsets(long logStartOffset, long compactedBelow, long gapsBelow, long highWatermark,
            long recoveryPoint, long logEndOffset) {

        /** The offsets of a new log. */
        static final Offsets EMPTY = new Offsets(0, 0, 0, 0, 0, 0);
    }

    /**
     * The parts that may not be durable, and that the log's next flush must cover.
     *
     * @param directoryMayBeNew whether the directory's own name and the topic id are among them
     * @param afterKill whether the last process may have left files and names that it did not flush
     * @param sealedSegments the segments before the active one that recovery has checked
     * @param snapshots the producer snapshots that recovery has rebuilt
     */
    public record Unflushed(boolean directoryMayBeNew, boolean afterKill, List<Segment> sealedSegments,
            List<ProducerSnapshot> snapshots) {
    }
}
