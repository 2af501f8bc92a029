package dev.seedlog.log;

import dev.seedlog.base.Uuid;
import dev.seedlog.log.file.LogOffsets;
import dev.seedlog.log.integrity.Inventory;
import dev.seedlog.log.integrity.LogView;
import dev.seedlog.log.producer.ProducerSnapshot;
import dev.seedlog.log.segment.Segment;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of log recovery, which {@link PartitionLog#open} turns into an open log.
 *
 * @param topicId the topic's id, or {@link Uuid#ZERO} if the directory does not record a topic id
 * @param contents the recovered log contents, with at least one segment
 * @param inventory the segment list read from disk; null if the file is corrupt or missing
 * @param epochsChecksum the checksum of the leader epoch checkpoint, if recovery trusted that file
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
     * Describes the recovered data that may not be durable yet and must be included in the log's next flush.
     *
     * @param directoryMayBeNew whether the partition directory's own entry and the topic id file need flushing
     * @param afterKill whether the previous process may have left unflushed file contents or directory entries
     * @param sealedSegments the inactive segments that recovery has scanned
     * @param snapshots the producer snapshots that recovery has rebuilt
     */
    public record Unflushed(boolean directoryMayBeNew, boolean afterKill, List<Segment> sealedSegments,
            List<ProducerSnapshot> snapshots) {
    }
}
