package dev.seedlog.log.recovery;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.log.LogContents;
import dev.seedlog.log.LogLocation;
import dev.seedlog.log.RecoveredState;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.log.epoch.LeaderEpochCache;
import dev.seedlog.log.integrity.CorruptRanges;
import dev.seedlog.log.integrity.Inventory;
import dev.seedlog.log.integrity.LogKind;
import dev.seedlog.log.integrity.LogView;
import dev.seedlog.log.io.LogContext;
import dev.seedlog.log.producer.SnapshotFiles;
import dev.seedlog.log.segment.Segment;
import dev.seedlog.log.segment.SegmentList;
import dev.seedlog.log.segment.SegmentSummary;
import dev.seedlog.record.RecordBatch;
import org.jspecify.annotations.Nullable;

/**
 * The mutable, partially built state of a log during recovery. The recovery steps fill it in, and it is finally
 * converted to a {@link RecoveredState}, where the fields are documented.
 */
final class RecoveringLog implements LogView {

    final LogContext context;
    final TopicPartition partition;
    final String directory;
    final LogKind kind;
    final LogConfig config;
    final LogContents contents;
    final SegmentList segments;
    final LeaderEpochCache epochs;
    final SnapshotFiles snapshots;
    final CorruptRanges corruption;
    Uuid topicId = Uuid.ZERO;
    /** Null if the inventory is lost or Kafka has used the log since. Permitted gaps and checksums are then unknown. */
    @Nullable Inventory inventory;
    long epochsChecksum = Inventory.NO_CHECKSUM;
    /** The epochs in the leader epoch checkpoint, including those of lost records. Empty if it is not trusted. */
    LeaderEpochCache checkpointedEpochs = new LeaderEpochCache();
    /** The offset below which the leader epochs have been verified against the inventory's checksum. */
    long epochsCheckedBelow;
    /** From this offset on, the epochs may have been rebuilt without batches that an operator has restored since. */
    long epochsRebuiltFrom = Long.MAX_VALUE;
    long gapsBelow = Long.MAX_VALUE;
    long logStartOffset;
    long compactedBelow;
    long highWatermark;
    long logEndOffset;
    /** See {@link LogRecovery#setReplicated}. */
    boolean isReplicated;

    RecoveringLog(LogLocation location, LogConfig config) {
        this.context = location.context();
        this.partition = location.partition();
        this.directory = location.directory();
        this.kind = location.kind();
        this.config = config;
        this.contents = LogContents.empty(location);
        this.segments = contents.segments();
        this.epochs = contents.epochs();
        this.snapshots = contents.snapshots();
        this.corruption = contents.corruption();
        corruption.track(this);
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

    @Override
    public long gapsBelow() {
        return gapsBelow;
    }

    @Override
    public int certainEpochOf(long offset) {
        return isEpochChecked(offset) && offset < epochsRebuiltFrom ? epochs.epochOf(offset) : -1;
    }

    /** Rebuilt epochs apply too: the rebuild has seen every real batch that follows bytes that are still corrupt. */
    @Override
    public boolean hasWrongEpochAfterCorruption(RecordBatch batch) {
        int epoch = isEpochChecked(batch.lastOffset()) ? checkpointedEpochs.epochOf(batch.lastOffset()) : -1;
        return epoch >= 0 && epoch != batch.partitionLeaderEpoch();
    }

    private boolean isEpochChecked(long offset) {
        return offset >= Math.max(gapsBelow, logStartOffset) && offset < epochsCheckedBelow;
    }

    /** The summary of a segment in the inventory; null if there is none. */
    @Nullable SegmentSummary summaryOf(Segment segment) {
        return inventory == null ? null : inventory.summaryOf(segment.baseOffset());
    }

    RecoveredState toState(long recoveryPoint, RecoveredState.Unflushed unflushed) {
        RecoveredState.Offsets offsets = new RecoveredState.Offsets(logStartOffset, compactedBelow,
                Math.min(gapsBelow, logEndOffset), highWatermark, recoveryPoint, logEndOffset);
        return new RecoveredState(topicId, contents, inventory, epochsChecksum, offsets, unflushed);
    }
}
