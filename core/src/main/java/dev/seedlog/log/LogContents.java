package dev.seedlog.log;

import dev.seedlog.log.epoch.LeaderEpochCache;
import dev.seedlog.log.integrity.CorruptRanges;
import dev.seedlog.log.producer.ProducerStateManager;
import dev.seedlog.log.producer.SnapshotFiles;
import dev.seedlog.log.segment.SegmentList;

/**
 * The in-memory structures that represent a log's files. Recovery populates them and hands them over to the log.
 *
 * @param snapshots the producer snapshot files
 */
public record LogContents(SegmentList segments, LeaderEpochCache epochs, ProducerStateManager producers,
        SnapshotFiles snapshots,
        CorruptRanges corruption) {

    /** Creates contents with no segments. The owning log must register itself with {@link CorruptRanges#track}. */
    public static LogContents empty(LogLocation location) {
        SegmentList segments = new SegmentList();
        return new LogContents(segments, new LeaderEpochCache(), new ProducerStateManager(),
                new SnapshotFiles(location.context().disk(), location.directory()),
                new CorruptRanges(location.context(), location.partition(), segments));
    }
}
