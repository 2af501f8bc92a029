package dev.seedlog.replica.follower;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Invariant;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.event.LogEvent.DeletionCause;
import dev.seedlog.env.event.TierEvent;
import dev.seedlog.log.EpochEnd;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.RangeRepair;
import dev.seedlog.log.RemoteLog;
import dev.seedlog.log.append.AppendStatus;
import dev.seedlog.log.producer.ProducerSnapshot;
import dev.seedlog.record.BatchCursor;
import dev.seedlog.record.RecordBatch;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A partition that this broker follows, in one leader epoch. It appends what the leader sends and truncates what
 * diverges.
 *
 * <p>Invariants: the fetch offset is the log end offset, and everything before it is held by this replica. So there is
 * no fetch during a truncation, nor, with flushed acknowledgements, before the log is flushed. The log is only
 * truncated to offsets from the current leader, never to this broker's own high watermark. A log with damage is fetched
 * at its first damaged range instead ({@link FollowerRepair}), unless that {@linkplain #deferRepair is deferred}.
 */
public final class FollowedPartition {

    private static final Logger LOG = LoggerFactory.getLogger(FollowedPartition.class);
    private static final long UNKNOWN = -1;

    private final Uuid topicId;
    private final PartitionLog log;
    private final int leaderEpoch;
    private final boolean beganInSync;
    private final BatchCursor cursor = new BatchCursor();
    private PartitionFetchState state = PartitionFetchState.FETCHING;
    private @Nullable BufferSlice appendAfterTruncation;
    /** The state with which an emptied log continues, until it is durable. */
    private @Nullable ProducerSnapshot restartProducers;
    private boolean isInstallingProducers;
    /** Null unless the log has damage. */
    private @Nullable FollowerRepair repair;
    /** The repair that has failed at the leader's damage, until the leader responds to it without an error. */
    private @Nullable FollowerRepair deferredRepair;
    private long leaderHighWatermark = UNKNOWN;
    private long leaderStartOffset = UNKNOWN;
    /** The records below this offset are in the object store. It is only known during a repair. */
    private long leaderLocalStartOffset = UNKNOWN;
    /** The offsets that the leader has for this partition, if it is in the fetch session. */
    private boolean inSession;
    private long sessionOffset;
    private int sessionLastEpoch;
    private long sessionHighWatermark;
    private long sessionStartOffset;
    private long retryAtNanos;
    private boolean throttled;
    private boolean gapped;

    /**
     * Starts to follow the leader of an epoch. Queued appends must have been written.
     *
     * @param inSync whether the replica is in the ISR at the start of the epoch
     */
    public FollowedPartition(Uuid topicId, PartitionLog log, int leaderEpoch, boolean inSync) {
        this.beganInSync = inSync;
        this.topicId = topicId;
        this.log = log;
        this.leaderEpoch = leaderEpoch;
        if (!log.isAppendable()) {
            state = PartitionFetchState.TRUNCATING;
        } else if (log.leaderEpochs().latestEpoch() < 0 && log.logEndOffset() > log.highWatermark()) {
            // Without leader epochs, only committed records are known to be equal to the leader's.
            truncateTo(log.highWatermark());
        } else {
            // Removes the epochs in which this broker was the leader and appended nothing.
            log.truncateTo(log.logEndOffset());
        }
        beginRepair();
        flushIfItCounts();
    }

    private void beginRepair() {
        deferredRepair = null;
        RangeRepair first = RangeRepair.ofFirstRange(log);
        repair = first == null ? null : new FollowerRepair(log, first);
    }

    /**
     * Continues at the log end, because the leader cannot read what the repair needs, and knows no whole ISR member.
     * The replica then rejoins the ISR with its damage, so that the partition stays writable.
     *
     * @return false if there is no repair, the log is not compacted, or it lacks more than damaged batches
     */
    boolean deferRepair() {
        if (repair == null || !log.config().compacts() || !log.damage().isOnlyOfBytes()) {
            return false;
        }
        deferredRepair = repair;
        repair = null;
        return true;
    }

    /** Repeats the fetch at which a deferred repair has failed. The replica stays in the ISR if it fails again. */
    void retryRepair() {
        if (deferredRepair != null && state == PartitionFetchState.FETCHING) {
            repair = deferredRepair;
        }
    }

    boolean isRepairDeferred() {
        return deferredRepair != null;
    }

    /** The repair of the log's damage; null without damage, and if it is deferred. */
    @Nullable FollowerRepair repair() {
        return repair;
    }

    /** The offset of the next fetch. */
    long fetchOffset() {
        return repair == null ? log.logEndOffset() : repair.fetchOffset();
    }

    private void flushIfItCounts() {
        if (state == PartitionFetchState.FETCHING && isFlushing()) {
            log.requestFlush();
        }
    }

    public Uuid topicId() {
        return topicId;
    }

    /** The partition number. */
    public int partition() {
        return log.partition().partition();
    }

    public PartitionLog log() {
        return log;
    }

    public int leaderEpoch() {
        return leaderEpoch;
    }

    PartitionFetchState state() {
        return state;
    }

    void become(PartitionFetchState next) {
        Invariant.check(state.next().contains(next), "replica-follower-state", log.partition(),
                "follower state changed from " + state + " to " + next);
        state = next;
    }

    /** Whether the partition can be fetched. */
    boolean isReady() {
        return state == PartitionFetchState.FETCHING && !throttled && !isFlushing()
                && (repair == null || repair.isFetching());
    }

    /** Whether the partition waits for a flush or a truncation. */
    boolean isAtDisk() {
        return state == PartitionFetchState.TRUNCATING || state == PartitionFetchState.FETCHING && isFlushing();
    }

    /** Whether the replication throttle excludes the partition from fetches. */
    boolean isThrottled() {
        return throttled;
    }

    void setThrottled(boolean hold) {
        throttled = hold;
    }

    /**
     * Whether this replica has all committed records that it knows of. Before the first response, whether it was in the
     * ISR at the start of the epoch.
     */
    boolean isInSync() {
        return leaderHighWatermark == UNKNOWN ? beganInSync : log.logEndOffset() >= leaderHighWatermark;
    }

    /** The number of committed records that this replica lacks, as far as it knows. */
    long lag() {
        return leaderHighWatermark == UNKNOWN ? 0 : Math.max(0, leaderHighWatermark - log.logEndOffset());
    }

    /** Whether the log has to be flushed before the next fetch. */
    boolean isFlushing() {
        return log.config().flushesAcknowledged() && log.flushedEndOffset() < log.logEndOffset();
    }

    /** The epoch of the record before the fetch offset, or -1. A repair at the log start names the first epoch. */
    int lastEpoch() {
        return repair == null ? log.leaderEpochs().latestEpoch()
                : log.leaderEpochs().epochOf(Math.max(fetchOffset() - 1, log.logStartOffset()));
    }

    boolean inSession() {
        return inSession;
    }

    /** Whether the leader's offsets for this partition are outdated. */
    boolean movedInSession() {
        return !inSession || sessionOffset != fetchOffset() || sessionLastEpoch != lastEpoch()
                || sessionHighWatermark != log.highWatermark() || sessionStartOffset != log.logStartOffset();
    }

    void setInSession() {
        inSession = true;
        sessionOffset = fetchOffset();
        sessionLastEpoch = lastEpoch();
        sessionHighWatermark = log.highWatermark();
        sessionStartOffset = log.logStartOffset();
    }

    void outOfSession() {
        inSession = false;
    }

    /** Whether the response to the current fetch continues this log. */
    boolean isServedBySession() {
        return inSession && state == PartitionFetchState.FETCHING && sessionOffset == fetchOffset();
    }

    long retryAtNanos() {
        return retryAtNanos;
    }

    void backOffUntil(long nanos) {
        become(PartitionFetchState.BACKING_OFF);
        retryAtNanos = nanos;
    }

    /**
     * Queues fetched batches, which the end of the turn writes. {@link #setLeaderOffsets} has the offsets of
     * the same response.
     *
     * <p>The leader has checked the offset and the epoch of the first batch only. So the batches end before another
     * epoch, and before a gap without a reason. The next fetch begins there.
     *
     * @param leaderGapsBelow the offset below which the leader's log has gaps for a reason
     * @return an error message
     */
    @Nullable String append(BufferSlice records, long leaderGapsBelow) {
        int lengthBytes = 0;
        long end = fetchOffset();
        long gapsBelow = 0;
        int epoch = -1;
        cursor.wrap(records.buffer(), records.offset(), records.lengthBytes());
        BatchCursor.Step step = cursor.next();
        for (; step == BatchCursor.Step.BATCH; step = cursor.next()) {
            RecordBatch batch = cursor.batch();
            boolean isFirst = lengthBytes == 0;
            // With a later epoch, the leader has been replaced and follows another broker already.
            if (batch.partitionLeaderEpoch() > leaderEpoch || !isFirst && batch.partitionLeaderEpoch() != epoch) {
                break;
            }
            if (!batch.isCrcValid() || batch.baseOffset() < (isFirst ? 0 : end) || batch.lastOffsetDelta() < 0
                    || batch.recordCount() < 0 || batch.partitionLeaderEpoch() < 0) {
                return "the batch at " + batch.baseOffset() + " is damaged";
            }
            if (batch.baseOffset() > Math.max(end, leaderGapsBelow)) {
                if (isFirst) {
                    return "it has no offsets from " + end + " to before " + batch.baseOffset();
                }
                break;
            }
            gapsBelow = batch.baseOffset() > end ? batch.baseOffset() : gapsBelow;
            epoch = batch.partitionLeaderEpoch();
            end = batch.nextOffset();
            lengthBytes += batch.sizeBytes();
        }
        gapped = false;
        if (step == BatchCursor.Step.CORRUPT) {
            return cursor.problem();
        }
        if (repair != null) {
            deferredRepair = null;
            repair.take(records.slice(0, lengthBytes), leaderHighWatermark, leaderGapsBelow);
        } else if (gapsBelow > log.gapsBelow()) {
            // Otherwise the next start would take the gap for a loss. The batches are fetched again.
            become(PartitionFetchState.TRUNCATING);
            log.allowGapsBelow(leaderGapsBelow);
        } else if (lengthBytes > 0) {
            gapped = gapsBelow > 0 && !log.config().compacts();
            return appendWhole(records.slice(0, lengthBytes));
        }
        return null;
    }

    /** Whether the last append left a gap in a log without compaction. */
    boolean isGapped() {
        return gapped;
    }

    private @Nullable String appendWhole(BufferSlice batches) {
        cursor.wrap(batches.buffer(), batches.offset(), batches.lengthBytes()).next();
        RecordBatch first = cursor.batch();
        boolean nothingInFront = first.baseOffset() <= Math.max(leaderStartOffset, log.logStartOffset());
        if (isWithin(first, log.logEndOffset()) && nothingInFront) {
            // This log ends within the first batch, and nothing precedes that batch in the leader's log. So this log
            // has to start with the batch. Its own records belong to a former leader or were deleted.
            appendAfterTruncation = BufferSlice.of(batches.toByteArray());
            log.truncateFullyAndStartAt(first.baseOffset());
            become(PartitionFetchState.TRUNCATING);
            return null;
        }
        AppendStatus status = log.appendAsFollower(batches.buffer(), batches.offset(), batches.lengthBytes()).status();
        return status == AppendStatus.APPENDED ? null
                : "the batch at " + first.baseOffset() + " does not continue a log that ends at " + log.logEndOffset();
    }

    private static boolean isWithin(RecordBatch batch, long offset) {
        return batch.baseOffset() < offset && offset < batch.nextOffset();
    }

    /** Records the leader's offsets. They are applied after the records of the same response are written. */
    void setLeaderOffsets(long highWatermark, long startOffset) {
        leaderHighWatermark = highWatermark;
        leaderStartOffset = startOffset;
        RemoteLog remote = log.tiers().remote();
        if (remote != null) {
            remote.onLeaderStart(startOffset);
        }
    }

    void setLeaderLocalStart(long offset) {
        leaderLocalStartOffset = offset;
    }

    /** Whether this log is empty, and lacks the producers of earlier records that the object store has. */
    boolean lacksProducers() {
        return leaderStartOffset < log.logEndOffset() && log.tiers().lacksProducers();
    }

    /** Whether this log has the record before an offset, and it is of this leader epoch. */
    boolean continues(long offset, int epochBefore) {
        return epochBefore >= 0 && offset <= log.logEndOffset()
                && log.leaderEpochs().epochOf(offset - 1) == epochBefore;
    }

    /** Removes all records, because the object store has them. The log starts at the snapshot, with its producers. */
    void restartAt(ProducerSnapshot producers) {
        log.probes().hit("tier.follower.restarted");
        log.probes().report(LOG, new TierEvent.SkippedUploaded(log.partition(), producers.offset()));
        restartProducers = producers;
        truncateFullyAndStartAt(producers.offset());
    }

    /** Applies the leader's high watermark and log start offset, after the records are written. */
    void applyLeaderOffsets() {
        // During a repair, the records after the fetch offset may still diverge from the leader's.
        long committedEnd = repair == null ? leaderHighWatermark : Math.min(leaderHighWatermark, repair.agreedOffset());
        if (committedEnd > log.highWatermark()) {
            log.highWatermark(committedEnd);
        }
        long startOffset = Math.max(leaderStartOffset, leaderLocalStartOffset);
        if (state == PartitionFetchState.FETCHING && startOffset > log.logStartOffset()) {
            log.deleteRecordsBefore(Math.min(startOffset, log.highWatermark()), DeletionCause.START_OF_SOURCE);
        }
    }

    /**
     * Truncates the log where it diverges from the leader's.
     *
     * <p>A leader drops the epochs of deleted records. If the logs diverge at its start or before, nothing below the
     * start is kept: it may differ, and after a crash this broker could return it to consumers.
     *
     * @param leaders the largest epoch in the leader's log up to this log's last epoch, and its end offset. If this log
     *     does not have that epoch, the next fetch returns an earlier one.
     */
    void truncate(EpochEnd leaders, long leadersStartOffset) {
        EpochEnd own = log.endOffsetFor(leaders.epoch());
        long end;
        if (own.epoch() < 0) {
            end = leaders.endOffset();
        } else if (own.epoch() == leaders.epoch()) {
            end = Math.min(own.endOffset(), leaders.endOffset());
        } else {
            end = own.endOffset();
        }
        if (end <= leadersStartOffset && log.logStartOffset() < leadersStartOffset) {
            truncateFullyAndStartAt(leadersStartOffset);
        } else {
            truncateTo(end);
        }
    }

    /**
     * Truncates the log. There is no fetch until the truncation is durable. If it fails, the directory goes offline.
     */
    void truncateTo(long endOffset) {
        PartitionFetchState next =
                log.truncateTo(endOffset) ? PartitionFetchState.TRUNCATING : PartitionFetchState.FETCHING;
        if (state != PartitionFetchState.FAILED && state != next) {
            become(next);
        }
    }

    /** Removes all records, because the leader's log starts after the end of this one. */
    void truncateFullyAndStartAt(long offset) {
        log.truncateFullyAndStartAt(offset);
        if (state != PartitionFetchState.FAILED) {
            become(PartitionFetchState.TRUNCATING);
        }
    }

    /** The truncation, or the permission for gaps, is durable. */
    void onAppendable() {
        if (state != PartitionFetchState.TRUNCATING || isInstallingProducers) {
            return;
        }
        if (restartProducers != null) {
            // With a record but without the snapshot, a restarted broker would not notice what it lacks.
            isInstallingProducers = true;
            log.tiers().installProducers(restartProducers, () -> isInstallingProducers = false);
            restartProducers = null;
            return;
        }
        become(PartitionFetchState.FETCHING);
        if (deferredRepair == null || repair != null) {
            beginRepair();
        }
        if (appendAfterTruncation != null) {
            BufferSlice batches = appendAfterTruncation;
            appendAfterTruncation = null;
            log.appendAsFollower(batches.buffer(), batches.offset(), batches.lengthBytes());
        }
        flushIfItCounts();
    }

    @Override
    public String toString() {
        return log.partition().topic() + "-" + partition() + " in epoch " + leaderEpoch;
    }
}
