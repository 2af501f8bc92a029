package dev.seedlog.log.recovery;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.log.DamagedRanges;
import dev.seedlog.log.LeaderEpochs;
import dev.seedlog.log.LogContents;
import dev.seedlog.log.LogKind;
import dev.seedlog.log.LogLocation;
import dev.seedlog.log.LogView;
import dev.seedlog.log.RecoveredState;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.log.producer.SnapshotFiles;
import dev.seedlog.log.segment.LogContext;
import dev.seedlog.log.segment.SegmentList;
import java.util.List;

/**
 * A log as far as recovery knows it. The steps of one recovery fill it in, and it ends as a {@link RecoveredState},
 * which describes the fields.
 */
final class LogDraft implements LogView {

    final LogContext context;
    final TopicPartition partition;
    final String directory;
    final LogKind kind;
    final LogConfig config;
    final LogContents contents;
    final SegmentList segments;
    final LeaderEpochs epochs;
    final SnapshotFiles snapshots;
    final DamagedRanges damage;
    Uuid topicId = Uuid.ZERO;
    List<Long> listedSegments = List.of();
    long logStartOffset;
    long compactedBelow;
    long highWatermark;
    long logEndOffset;

    LogDraft(LogLocation location, LogConfig config) {
        this.context = location.context();
        this.partition = location.partition();
        this.directory = location.directory();
        this.kind = location.kind();
        this.config = config;
        this.contents = LogContents.empty(location);
        this.segments = contents.segments();
        this.epochs = contents.epochs();
        this.snapshots = contents.snapshots();
        this.damage = contents.damage();
        damage.track(this);
    }

    @Override
    public String directory() {
        return directory;
    }

    @Override
    public LogKind kind() {
        return kind;
    }

    @Override
    public long logStartOffset() {
        return logStartOffset;
    }

    @Override
    public long logEndOffset() {
        return logEndOffset;
    }

    @Override
    public boolean isClosed() {
        return false;
    }

    RecoveredState toState(long recoveryPoint, RecoveredState.Unflushed unflushed) {
        RecoveredState.Offsets offsets = new RecoveredState.Offsets(logStartOffset, compactedBelow, highWatermark,
                recoveryPoint, logEndOffset);
        return new RecoveredState(topicId, contents, listedSegments, offsets, unflushed);
    }
}
