package dev.seedlog.log;

import dev.seedlog.log.producer.ProducerStates;
import dev.seedlog.log.producer.SnapshotFiles;
import dev.seedlog.log.segment.SegmentList;

/**
 * The parts of a log that mirror its files. Recovery fills them, and the log then owns them.
 *
 * @param snapshots the files of the producer snapshots
 */
public record LogContents(SegmentList segments, LeaderEpochs epochs, ProducerStates producers, SnapshotFiles snapshots,
        DamagedRanges damage) {

    /** Contents without a segment. Their owner must have the damage {@linkplain DamagedRanges#track track} it. */
    public static LogContents empty(LogLocation location) {
        SegmentList segments = new SegmentList();
        return new LogContents(segments, new LeaderEpochs(), new ProducerStates(),
                new SnapshotFiles(location.context().disk(), location.directory()),
                new DamagedRanges(location, segments));
    }
}
