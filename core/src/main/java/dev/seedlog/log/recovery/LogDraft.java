package dev.seedlog.log.recovery;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.log.DamagedRanges;
import dev.seedlog.log.LeaderEpochs;
import dev.seedlog.log.LogContents;
import dev.seedlog.log.LogLocation;
import dev.seedlog.log.RecoveredState;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.producer.SnapshotFiles;
import dev.seedlog.log.segment.LogContext;
import dev.seedlog.log.segment.SegmentList;
import java.util.List;

/**
 * A log as far as recovery knows it. The steps of one recovery fill it in, and it ends as a {@link RecoveredState},
 * which describes the fields.
 */
final class LogDraft {

    final LogContext context;
    final TopicPartition partition;
    final String directory;
    final LogConfig config;
    final LogContents contents;
    final SegmentList segments;
    final LeaderEpochs epochs;
    final SnapshotFiles snapshots;
    final DamagedRanges damage;
    Uuid topicId = Uuid.ZERO;
    List<Long> listedSegments = List.of();
    boolean incomplete;
    long missingFrom = RecoveredState.Offsets.NOTHING_MISSING;
    long logStartOffset;
    long compactedBelow;
    long highWatermark;
    long logEndOffset;

    LogDraft(LogLocation location, LogConfig config) {
        this.context = location.context();
        this.partition = location.partition();
        this.directory = location.directory();
        this.config = config;
        this.contents = LogContents.empty(location, () -> logStartOffset);
        this.segments = contents.segments();
        this.epochs = contents.epochs();
        this.snapshots = contents.snapshots();
        this.damage = contents.damage();
    }

    /** Whether this is a copy for another log directory that has not replaced the log yet. */
    boolean isCopy() {
        return directory.endsWith(LogFileNames.FUTURE_DIRECTORY);
    }

    /** The log start before any segments vanished. */
    long originalStartOffset() {
        return missingFrom == RecoveredState.Offsets.NOTHING_MISSING ? logStartOffset : missingFrom;
    }

    RecoveredState toState(long recoveryPoint, RecoveredState.Unflushed unflushed) {
        RecoveredState.Offsets offsets = new RecoveredState.Offsets(missingFrom, logStartOffset, compactedBelow,
                highWatermark, recoveryPoint, logEndOffset);
        return new RecoveredState(topicId, contents, listedSegments, offsets, incomplete, unflushed);
    }
}
