package dev.seedlog.log;

import dev.seedlog.log.producer.ProducerStates;
import dev.seedlog.log.producer.SnapshotFiles;
import dev.seedlog.log.segment.SegmentList;

/**
 * The in-memory structures that represent a log's files. Recovery populates them and hands them over to the log.
 *
 * @param snapshots the producer snapshot files
 */
public record LogContents(SegmentList segments, LeaderEpochs epochs, ProducerStates producers, SnapshotFiles snapshots,
        DamagedRanges damage) {

    /** Creates contents with no segments. The owning log must register itself with {@link DamagedRanges#track}. */
    public static LogContents empty(LogLocation location) {
        SegmentList segments = new SegmentList();
        return new LogContents(segments, new LeaderEpochs(), new ProducerStates(),
                new SnapshotFiles(location.context().disk(), location.directory()),
                new DamagedRanges(location, segments));
    }
}
