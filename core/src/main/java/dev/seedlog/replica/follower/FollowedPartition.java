package dev.seedlog.replica.follower;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Invariant;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.event.LogEvent.DeletionCause;
import dev.seedlog.env.event.ReplicaEvent;
import dev.seedlog.env.event.TierEvent;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.RemoteLog;
import dev.seedlog.log.append.AppendStatus;
import dev.seedlog.log.epoch.EpochEnd;
import dev.seedlog.log.producer.ProducerSnapshot;
import dev.seedlog.log.tier.TieredLog;
import dev.seedlog.record.BatchCursor;
import dev.seedlog.record.RecordBatch;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replicates one partition from its leader for one leader epoch. It appends the fetched batches, and truncates the
 * local log where it diverges from the leader's log.
 *
 * <p>A fetch is also an acknowledgement: the leader treats the fetch offset as proof that this replica holds all
 * earlier records. The partition is therefore not fetched while a crash could undo a change such as a truncation.
 * {@link PartitionFetchState} has a state for each such wait. A fetch also waits for a flush that
 * {@code flush.messages} or {@code seedlog.fsync.acks} requires.
 *
 * <p>For example, a former leader has records from epoch 3 up to offset 12, and fetches at 12. The new leader responds
 * that epoch 3 ends at 10. The partition stays in TRUNCATING until the truncation is durable, and then fetches at 10. A
 * log with leader epochs is never truncated to its own high watermark, which may lag behind the committed records
 * (KIP-101).
 *
 * <p>{@link AppendableBatches} decides which batches in a response are valid. While a repair is active, its
 * {@link RepairProgress} chooses the fetch offset and receives the batches instead of the log.
 */
public final class FollowedPartition {

    /**
     * Used for Kafka leaders, which do not report where their log has offset gaps. Any gap is then accepted, and
     * repairing a compacted log by truncation refetches the entire log.
     */
    static final long GAPS_UNKNOWN = Long.MAX_VALUE;
    /** Indicates that one of the leader's offsets is unknown. */
    static final long UNKNOWN = -1;

    private static final Logger LOG = LoggerFactory.getLogger(FollowedPartition.class);

    private final Uuid topicId;
    private final PartitionLog log;
    private final int leaderEpoch;
    private final boolean beganInSync;
    private final RepairProgress repair;
    /** Whether the partition is fetching, or what it is waiting for. */
    private PartitionFetchState state = PartitionFetchState.FETCHING;
    /** In RESTARTING_AT_BATCH, the batches with which the log will start. */
    private @Nullable BufferSlice restartBatches;
    /** In RESTARTING_AT_SNAPSHOT, the producer state with which the log will start. */
    private @Nullable ProducerSnapshot restartProducers;
    /** In BACKING_OFF, the end of the wait. */
    private long retryAtNanos;
    /** The high watermark in the leader's last response, or {@link #UNKNOWN}. */
    private long leaderHighWatermark = UNKNOWN;
    /** The log start offset in the leader's last response, or {@link #UNKNOWN}. */
    private long leaderStartOffset = UNKNOWN;
    /** The leader's log end offset at the last lookup, or {@link #UNKNOWN}. It only grows within a leader epoch. */
    private long leaderEndOffset = UNKNOWN;
    /** Null unless the partition is in the fetch session. */
    private @Nullable SessionPosition sessionPosition;
    /** Set while the replication throttle excludes the partition from fetches. */
    private boolean throttled;

    /**
     * Starts to follow the leader of an epoch. Queued appends must have been written.
     *
     * @param inSync whether the replica is in the ISR at the start of the epoch
     * @param repair the replica's repair state, which no other fetcher may be using
     */
    public FollowedPartition(Uuid topicId, PartitionLog log, int leaderEpoch, boolean inSync, RepairProgress repair) {
        this.beganInSync = inSync;
        this.topicId = topicId;
        this.log = log;
        this.leaderEpoch = leaderEpoch;
        this.repair = repair;
        if (!log.isAppendable()) {
            state = PartitionFetchState.TRUNCATING;
        } else if (log.leaderEpochs().latestEpoch() < 0 && log.logEndOffset() > log.highWatermark()) {
            // Without leader epochs, only committed records are known to match the leader's log.
            truncateTo(log.highWatermark());
        } else {
            // Removes the epochs in which this broker was the leader and appended nothing.
            log.truncateTo(log.logEndOffset());
        }
        repair.restartFetch(log);
        flushIfAcksRequireIt();
    }

    RepairProgress repair() {
        return repair;
    }

    /** The offset of the next fetch. */
    long fetchOffset() {
        return repair.isActive() ? repair.fetchOffset() : log.logEndOffset();
    }

    private void flushIfAcksRequireIt() {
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

    /**
     * Changes the state unless the partition has failed. A disk error in a preceding call fails the partition
     * synchronously, by taking its directory offline.
     */
    private void becomeUnlessFailed(PartitionFetchState next) {
        if (state != PartitionFetchState.FAILED) {
            become(next);
        }
    }

    /** Whether the partition can be fetched. */
    boolean isReady() {
        return state == PartitionFetchState.FETCHING && !throttled && !isFlushing() && !repair.isWaitingForLog();
    }

    /** Whether the partition waits for the local disk. */
    boolean isWaitingForDisk() {
        return state.isWaitingForDisk() || (state == PartitionFetchState.FETCHING && isFlushing());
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

    /** The number of committed records that this replica is missing, as far as it knows. */
    long lag() {
        return leaderHighWatermark == UNKNOWN ? 0 : Math.max(0, leaderHighWatermark - log.logEndOffset());
    }

    /** Whether a repair's next fetch may be at the leader's log end offset, where the response is empty. */
    boolean mayRepairBeAtLeadersEnd() {
        return repair.isActive() && repair.fetchOffset() >= Math.max(leaderHighWatermark, leaderEndOffset);
    }

    /** Remembers the result of a lookup, so that a repair does not repeat the lookup after each empty response. */
    void setLeaderEndOffset(long offset) {
        leaderEndOffset = offset;
    }

    /** Whether the log has to be flushed before the next fetch. */
    boolean isFlushing() {
        return log.isFlushRequired();
    }

    /**
     * The epoch of the record before the fetch offset, or -1. A repair at the log start uses the first epoch. If the
     * leader has deleted that record, a repair uses the latest epoch, which the leader can still verify.
     */
    int lastEpoch() {
        return repair.isActive() && !isFetchingAfterDeletedRecords(leaderStartOffset)
                ? log.leaderEpochs().epochOf(Math.max(fetchOffset() - 1, log.logStartOffset()))
                : log.leaderEpochs().latestEpoch();
    }

    private boolean isFetchingAfterDeletedRecords(long responseStartOffset) {
        return fetchOffset() == responseStartOffset && log.logStartOffset() < responseStartOffset;
    }

    private SessionPosition position() {
        return new SessionPosition(fetchOffset(), lastEpoch(), log.highWatermark(), log.logStartOffset());
    }

    /** Whether the position stored in the leader's fetch session is out of date. */
    boolean movedInSession() {
        return !position().equals(sessionPosition);
    }

    void setInSession() {
        sessionPosition = position();
    }

    void outOfSession() {
        sessionPosition = null;
    }

    /**
     * Whether the partition is still fetching at the offset stored in the fetch session, so that the response applies
     * to this log.
     */
    boolean isServedBySession() {
        return state == PartitionFetchState.FETCHING && sessionPosition != null
                && sessionPosition.fetchOffset() == fetchOffset();
    }

    long retryAtNanos() {
        return retryAtNanos;
    }

    void backOffUntil(long nanos) {
        become(PartitionFetchState.BACKING_OFF);
        retryAtNanos = nanos;
    }

    /**
     * Queues fetched batches, to be written at the end of the event loop iteration. Call {@link #setLeaderOffsets} with
     * the same response first.
     *
     * @param leaderGapsBelow the offset below which the leader's log may have legitimate gaps, or {@link #GAPS_UNKNOWN}
     * @return the reason why the response is rejected; otherwise null
     */
    @Nullable String append(BufferSlice records, long leaderGapsBelow) {
        AppendableBatches valid =
                AppendableBatches.check(records, fetchOffset(), leaderEpoch, leaderGapsBelow, new BatchCursor());
        if (valid.problem() != null) {
            return valid.problem();
        }
        BufferSlice batches = records.slice(0, valid.lengthBytes());
        if (repair.isActive()) {
            repair.take(batches, leaderHighWatermark, leaderGapsBelow);
        } else if (valid.gapsBelow() > log.gapsBelow()) {
            // Record that gaps are expected first. Otherwise recovery would mistake the gap for lost records.
            // These batches are dropped, and fetched again afterwards.
            become(PartitionFetchState.ALLOWING_GAPS);
            log.allowGapsBelow(leaderGapsBelow != GAPS_UNKNOWN ? leaderGapsBelow
                    : Math.max(valid.gapsBelow(), leaderHighWatermark));
        } else if (valid.lengthBytes() > 0) {
            String problem = appendWhole(batches);
            if (problem == null && valid.gapsBelow() > 0 && !log.config().compacts()) {
                // A gap in a log that is not compacted is a violation in the simulator.
                log.probes().hit("replica.gap");
            }
            return problem;
        }
        return null;
    }

    private @Nullable String appendWhole(BufferSlice batches) {
        assert !repair.isActive() : "a corrupt log must be repaired before it grows";
        RecordBatch first = new RecordBatch().wrap(batches.buffer(), batches.offset());
        boolean nothingInFront = first.baseOffset() <= Math.max(leaderStartOffset, log.logStartOffset());
        if (isWithin(first, log.logEndOffset()) && nothingInFront) {
            // This log ends within the first batch, and nothing precedes that batch in the leader's log. So this log
            // has to start with the batch. Its own records belong to a former leader or were deleted.
            restartBatches = BufferSlice.of(batches.toByteArray());
            log.truncateFullyAndStartAt(first.baseOffset());
            becomeUnlessFailed(PartitionFetchState.RESTARTING_AT_BATCH);
            return null;
        }
        AppendStatus status = log.appendAsFollower(batches.buffer(), batches.offset(), batches.lengthBytes()).status();
        if (first.baseOffset() < leaderHighWatermark) {
            log.producers().onBacklogCopied(Math.min(leaderHighWatermark, log.queuedEndOffset()));
        }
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
        RemoteLog remote = log.remote();
        if (remote != null) {
            remote.onLeaderStart(startOffset);
        }
    }

    /**
     * Applies the offset up to which all replicas have compacted. Returns false if the log is too old to be continued.
     * A repair then replaces the log, and the response must be ignored.
     */
    boolean tryFollowCompaction(long compactedByAllBelow, long expiredBelow) {
        if (repair.isActive() || log.expiration().tryFollow(compactedByAllBelow, expiredBelow)) {
            return true;
        }
        log.probes().report(LOG, new ReplicaEvent.FoundOutdatedLog(log.partition(), log.extent()));
        log.corruption().setOutdated(true);
        return false;
    }

    /** Whether the log has no records, and its last deleted record is from an epoch that the metadata has lost. */
    boolean isEmptyAndAheadOfLeader() {
        return log.logStartOffset() == log.logEndOffset() && log.leaderEpochs().latestEpoch() > leaderEpoch;
    }

    /** Whether this log is empty and is missing the producer state for earlier records in the object store. */
    boolean isMissingProducerState() {
        return leaderStartOffset < log.logEndOffset() && log.isMissingProducerState();
    }

    /** Whether this log contains the record just before {@code offset}, with the given leader epoch. */
    boolean continues(long offset, int epochBefore) {
        return epochBefore >= 0 && offset > log.logStartOffset() && offset <= log.logEndOffset()
                && log.leaderEpochs().epochOf(offset - 1) == epochBefore;
    }

    /** Removes all local records, because the object store has them, and restarts the log from a producer snapshot. */
    void restartAt(ProducerSnapshot producers, int epochBefore) {
        log.probes().hit("tier.follower.restarted");
        log.probes().report(LOG, new TierEvent.SkippedUploaded(log.partition(), producers.offset()));
        restartProducers = producers;
        log.truncateFullyAndStartAt(producers.offset(), epochBefore);
        becomeUnlessFailed(PartitionFetchState.RESTARTING_AT_SNAPSHOT);
    }

    /** Applies the leader's high watermark and log start offset, after the records are written. */
    void applyLeaderOffsets() {
        long committedEnd = Math.min(leaderHighWatermark, repair.maxHighWatermark());
        if (committedEnd > log.highWatermark()) {
            log.highWatermark(committedEnd);
        }
        long startOffset = Math.max(leaderStartOffset, repair.uploadedBelow());
        boolean mayDelete = state == PartitionFetchState.FETCHING || state == PartitionFetchState.BACKING_OFF;
        if (mayDelete && startOffset > log.logStartOffset()) {
            log.deleteRecordsBefore(Math.min(startOffset, log.highWatermark()), DeletionCause.START_OF_SOURCE);
        }
    }

    /**
     * Truncates the log where it diverges from the leader's.
     *
     * <p>A leader drops the epochs of deleted records. If the logs diverge at or before the leader's log start offset,
     * all records below that offset are removed too. They may have diverged, and after a crash this broker could return
     * them to consumers.
     *
     * @param divergingEpoch the largest epoch in the leader's log up to this log's last epoch, and its end offset. If
     *     this log does not have that epoch, the next fetch returns an earlier epoch.
     */
    void truncate(EpochEnd divergingEpoch, long responseStartOffset) {
        if (isFetchingAfterDeletedRecords(responseStartOffset) && lastEpoch() != log.leaderEpochs().latestEpoch()) {
            // The leader mistook a repair's fetch offset for the log end. The later records may be committed, and this
            // replica may be in the ISR, so it keeps them and fetches again with the latest epoch.
            leaderStartOffset = responseStartOffset;
            return;
        }
        EpochEnd own = log.endOffsetFor(divergingEpoch.epoch());
        long end;
        if (own.epoch() < 0) {
            end = divergingEpoch.endOffset();
        } else if (own.epoch() == divergingEpoch.epoch()) {
            end = Math.min(own.endOffset(), divergingEpoch.endOffset());
        } else {
            end = own.endOffset();
        }
        if (end <= responseStartOffset && log.logStartOffset() < responseStartOffset) {
            truncateFullyAndStartAt(responseStartOffset, -1);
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
        if (state != next) {
            becomeUnlessFailed(next);
        }
    }

    /** Removes all records, because the leader's log start offset is beyond the local log end offset. */
    void truncateFullyAndStartAt(long offset, int epochBefore) {
        log.truncateFullyAndStartAt(offset, epochBefore);
        becomeUnlessFailed(PartitionFetchState.TRUNCATING);
    }

    /** Ends the current wait for the disk, once a truncation or a new limit for offset gaps is durable. */
    void onAppendable() {
        switch (state) {
            case TRUNCATING, ALLOWING_GAPS -> resumeFetching(BufferSlice.EMPTY);
            case RESTARTING_AT_BATCH -> {
                BufferSlice batches = requireNonNull(restartBatches);
                restartBatches = null;
                resumeFetching(batches);
            }
            case RESTARTING_AT_SNAPSHOT -> {
                ProducerSnapshot producers = requireNonNull(restartProducers);
                restartProducers = null;
                become(PartitionFetchState.INSTALLING_PRODUCERS);
                // The log calls onAppendable() again after the callback, which then resumes fetching.
                TieredLog.of(log).installProducers(producers, () -> becomeUnlessFailed(PartitionFetchState.TRUNCATING));
            }
            case FETCHING, INSTALLING_PRODUCERS, LOCATING, BACKING_OFF, FAILED -> {
            }
        }
    }

    private void resumeFetching(BufferSlice firstBatches) {
        assert log.isAppendable() : "the truncation is not durable";
        become(PartitionFetchState.FETCHING);
        // A truncation may have removed a corrupt range.
        repair.restartFetch(log);
        if (firstBatches.lengthBytes() > 0) {
            log.appendAsFollower(firstBatches.buffer(), firstBatches.offset(), firstBatches.lengthBytes());
        }
        flushIfAcksRequireIt();
    }

    @Override
    public String toString() {
        return log.partition().topic() + "-" + partition() + " in epoch " + leaderEpoch;
    }
}
