package dev.seedlog.replica.leader;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Invariant;
import dev.seedlog.base.Nanos;
import dev.seedlog.env.event.LogEvent.DeletionCause;
import dev.seedlog.env.event.ReplicaEvent;
import dev.seedlog.log.LogRead;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.log.producer.ProducerEntry;
import dev.seedlog.log.tier.TieredLog;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.replica.metrics.TopicMeter;
import dev.seedlog.replica.served.ServedPartition;
import dev.seedlog.replica.served.WaitList;
import dev.seedlog.replica.served.Waiter;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.AlterPartitionRequest.BrokerState;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leader of a partition. It decides when a record is committed: when each in-sync replica has it. The high
 * watermark is the first offset for which that does not hold yet. Consumers read up to it, and acks=all waits for it.
 *
 * <p>Followers send no acknowledgements. A fetch at an offset proves that the follower has all records before it
 * ({@link #followerFetched}). With the ISR [1, 2, 3] and {@code min.insync.replicas=2}:
 *
 * <pre>
 * event                             ends of 1, 2, 3   high watermark
 * leader 1 appends offsets 5 to 7   8  5  5           5
 * follower 2 fetches at 8           8  8  5           5
 * follower 3 lags for too long      8  8  5           5   the leader proposes the ISR [1, 2]
 * the controller commits that ISR   8  8              8   the producer gets its response
 * </pre>
 *
 * <p>The leader may not remove a lagging follower from the ISR by itself, because the controller could still elect that
 * follower. For the same reason a follower is proposed for the ISR only when it has reached both the high watermark and
 * the start of this epoch. A new leader's high watermark may be behind the previous leader's high watermark, so a
 * follower that has only reached the new high watermark may still be missing committed records (KAFKA-7128).
 *
 * <p>{@link LeaderAppender} appends the batches, {@link InSyncReplicas} tracks the followers, and {@link IsrProposer}
 * sends ISR changes to the controller.
 *
 * <p>Invariant: log start offset &lt;= high watermark &lt;= log end offset, and the high watermark never decreases
 * within an epoch.
 */
public final class PartitionLeader extends ServedPartition {

    private static final Logger LOG = LoggerFactory.getLogger(PartitionLeader.class);
    /**
     * How long a follower counts as corrupt after its fetch hit a corrupt range in this log. A follower that is still
     * corrupt retries more often than this.
     */
    private static final long KNOWN_CORRUPT_NANOS = Nanos.ofSeconds(30);

    private final PartitionLog log;
    private final LeaderContext context;
    private final TransactionVerifications verifications;
    /** The ISR and follower progress. Replaced in each leader epoch. */
    private InSyncReplicas replicas;
    /** The log end offset when this broker started to lead in the current epoch. */
    private long epochStartOffset;
    private final WaitList waiters = new WaitList();
    private final LeaderAppender appender;
    private final IsrProposer proposer;
    private final LowDiskSpacePolicy diskSpace;
    /** The latest topic configuration. */
    private TopicSettings settings;
    /** The error for requests after the leadership has ended; null until then. */
    private @Nullable ErrorCode end;

    /** Starts the leader epoch. */
    public PartitionLeader(PartitionLog log, PartitionImage image, TopicSettings settings, LeaderContext context) {
        super(log, image.leaderEpoch());
        this.log = log;
        this.settings = settings;
        this.context = context;
        this.verifications = new TransactionVerifications(log.producers());
        this.appender = context.appender();
        this.proposer = new IsrProposer(this, log, context);
        this.diskSpace = new LowDiskSpacePolicy(this, log, context);
        begin(image);
        if (log.isFlushRequired()) {
            log.requestFlush();
        }
        proposer.confirmReassignment();
    }

    private void begin(PartitionImage image) {
        assert image.leader() == context.brokerId() : "another broker was elected";
        assert log.isAppendable() : "a leader epoch cannot start during a truncation";
        replicas = new InSyncReplicas(context, image, context.isrChanges());
        epochStartOffset = log.logEndOffset();
        log.beginEpoch(image.leaderEpoch());
        advanceHighWatermark();
    }

    /**
     * Whether ListOffsets may return the high watermark as the end offset. At the start of an epoch the high watermark
     * may be lower than a value that clients have already seen, and the end offset must not decrease (KIP-207).
     */
    public boolean isEndOffsetKnown() {
        return highWatermark() >= epochStartOffset;
    }

    /** The log end offset at which this leader has begun its epoch. */
    public long epochStartOffset() {
        return epochStartOffset;
    }

    /** The topic's configuration. */
    public TopicSettings settings() {
        return settings;
    }

    TransactionVerifications verifications() {
        return verifications;
    }

    /** Handles replicas that are low on disk space. */
    public LowDiskSpacePolicy diskSpace() {
        return diskSpace;
    }

    IsrProposer proposer() {
        return proposer;
    }

    /** The ISR and the followers of the current leader epoch. */
    InSyncReplicas replicas() {
        return replicas;
    }

    /** Whether this leader epoch has ended on this broker. */
    public boolean isEpochEnded() {
        return end != null;
    }

    /** The error with which the epoch ended. */
    @Nullable ErrorCode ended() {
        return end;
    }

    /**
     * Validates a producer's batch, assigns offsets and queues it, to be written at the end of the event loop
     * iteration.
     *
     * @param batch the records in the receive buffer, which is changed in place
     * @return {@link AppendOutcome#UNFINISHED} if the batch has to go to {@link DeferredAppends}
     */
    public AppendOutcome append(BufferSlice batch, Acks acks, short produceVersion) {
        return append(batch, acks, produceVersion, null);
    }

    /**
     * Appends a batch as {@link #append(BufferSlice, Acks, short)} does.
     *
     * @param verification allows this batch to start a transaction; null if the batch needed no verification
     */
    public AppendOutcome append(BufferSlice batch, Acks acks, short produceVersion,
            @Nullable TransactionVerification verification) {
        return appender.append(this, batch, acks, produceVersion, verification);
    }

    /** Whether the records are transactional, according to their batch header, which has not been validated yet. */
    public boolean isTransactional(BufferSlice records) {
        return appender.isTransactional(records);
    }

    /**
     * The transaction verification that a producer's records must wait for; null if they can be appended or rejected
     * immediately.
     *
     * @param hasOwnEpoch whether each transaction of the producer has an epoch of its own (KIP-890, part 2)
     */
    public @Nullable TransactionVerification verificationOf(BufferSlice records, boolean hasOwnEpoch) {
        return appender.verificationOf(this, records, hasOwnEpoch);
    }

    /**
     * The transaction verification that a local coordinator's records must wait for; null if the producer already has
     * an open transaction in this partition.
     */
    public @Nullable TransactionVerification verificationOf(long producerId, short producerEpoch, boolean hasOwnEpoch) {
        return appender.verificationOf(this, producerId, producerEpoch, hasOwnEpoch);
    }

    /**
     * Appends the marker that ends a producer's transaction. The result is final, and visible to consumers, once the
     * high watermark has passed the marker. A marker recognized as a duplicate is not appended again, and its outcome
     * has no base offset. If the {@link ProducerBudget} rejects an unknown producer, the marker is appended without the
     * producer id.
     */
    public AppendOutcome endTransaction(TransactionMarker marker) {
        return appender.endTransaction(this, marker);
    }

    /**
     * Whether the ISR has at least {@code min.insync.replicas} members; otherwise acks=all fails with
     * NOT_ENOUGH_REPLICAS. As in Kafka, a value above the replication factor means all replicas.
     */
    public boolean hasMinInsyncReplicas() {
        return replicas.committedCount() >= minInsyncReplicas();
    }

    /** The state of the ISR, for metrics. */
    public IsrStatus isrStatus() {
        return replicas.status(minInsyncReplicas());
    }

    int minInsyncReplicas() {
        return replicas.effectiveMinIsr(settings.minInsyncReplicas());
    }

    /** Re-appends a committed transaction marker that was lost along with the end of the log. */
    public void restoreMarker(ProducerEntry producer, boolean isCommit) {
        if (isEpochEnded()) {
            // The log directory failed while an earlier marker was written.
            return;
        }
        appender.appendMarker(this, new TransactionMarker(producer.producerId(), producer.epoch(), isCommit,
                Math.max(0, producer.coordinatorEpoch()), 0));
    }

    /**
     * Checks the {@link ProducerBudget} before a coordinator appends for a producer. Returns the rejection, or null.
     */
    public @Nullable AppendOutcome admitProducer(long producerId) {
        return appender.admitProducer(this, producerId);
    }

    /** Appends a batch of a coordinator on this node. */
    public AppendOutcome appendInternal(BufferSlice batch) {
        return appender.appendInternal(this, batch);
    }

    /**
     * Finds batches for a follower, up to the log end offset. Batches that are not in memory are prefetched.
     *
     * @throws LogDirectoryOffline if the log's directory is offline
     */
    public LogRead readForFollower(long offset, int maxBytes, boolean minOneBatch) {
        return log.readForFollower(offset, maxBytes, minOneBatch);
    }

    /**
     * Records that a follower requested records that are corrupt in this log. The follower is either missing those
     * records or repairing its own copy.
     */
    public void onFollowerHitCorruption(int brokerId) {
        FollowerProgress follower = replicas.follower(brokerId);
        if (follower != null && log.config().compacts()) {
            follower.onHitCorruption(context.nowNanos());
        }
    }

    /** Whether a follower may be corrupt even though it is in the ISR, because it has deferred its repair. */
    public boolean isKnownCorrupt(int brokerId) {
        FollowerProgress follower = replicas.follower(brokerId);
        return follower != null && follower.hasHitCorruption(context.nowNanos(), KNOWN_CORRUPT_NANOS);
    }

    /** Whether another ISR member may be intact, and so can serve the records that this log cannot read. */
    public boolean hasIntactFollower() {
        for (FollowerProgress follower : replicas.followers()) {
            if (replicas.isCommitted(follower.brokerId()) && !isKnownCorrupt(follower.brokerId())) {
                return true;
            }
        }
        return false;
    }

    /** Validates a follower's offset without returning records. */
    public LogRead readNothing(long offset) {
        return log.readWarm(offset, 0, false, offset);
    }

    /**
     * Whether a follower gets no records for now, because the replication throttle is exceeded (KIP-73). ISR members
     * are never throttled.
     */
    public boolean isThrottled(int brokerId) {
        return context.sending().isExceeded() && context.sending().isThrottled(log.partition(), isWaitedFor(brokerId));
    }

    private boolean isWaitedFor(int brokerId) {
        FollowerProgress follower = replicas.follower(brokerId);
        return follower != null && replicas.counts(follower, log.logEndOffset());
    }

    /** A producer's request has timed out before its batch was replicated. */
    void produceExpired() {
        appender.produceExpired();
    }

    /** Counts bytes that were read for a follower, for reassignments and for the throttle. */
    public void sent(int brokerId, int sizeBytes) {
        replicas.sent(brokerId, sizeBytes);
        if (replicas.isAdded(brokerId)) {
            appender.topicMetrics().mark(log.partition().topic(), TopicMeter.REASSIGNMENT_BYTES_OUT, sizeBytes);
        }
        if (context.sending().covers(log.partition().topic(), log.partition().partition())) {
            context.sending().took(log.partition(), sizeBytes, isWaitedFor(brokerId));
        }
    }

    /**
     * Validates the broker that sent a fetch as a follower.
     *
     * @param brokerEpoch the broker epoch in the request, or -1
     * @param knowsLeaderEpoch whether the request contains this leader's epoch
     * @return an error if the broker has no replica of this partition or if its broker epoch is stale (KIP-903)
     */
    public ErrorCode checkFollower(int brokerId, long brokerEpoch, boolean knowsLeaderEpoch) {
        if (replicas.follower(brokerId) == null) {
            return knowsLeaderEpoch ? ErrorCode.UNKNOWN_LEADER_EPOCH : ErrorCode.NOT_LEADER_OR_FOLLOWER;
        }
        return brokerEpoch >= 0 && brokerEpoch < context.brokers().epoch(brokerId)
                ? ErrorCode.NOT_LEADER_OR_FOLLOWER : ErrorCode.NONE;
    }

    /**
     * Whether this broker's metadata contains the follower's current registration, and therefore all metadata that the
     * follower saw before it restarted.
     */
    public boolean knowsProcess(int brokerId, long brokerEpoch) {
        return brokerEpoch >= 0 && brokerEpoch == context.brokers().epoch(brokerId);
    }

    /**
     * Records a follower's fetch offset: the follower has all records before it. This may advance the high watermark or
     * add the follower to the ISR. An offset out of range changes nothing.
     *
     * @param logStartOffset the follower's log start offset
     */
    public void followerFetched(int brokerId, long brokerEpoch, long offset, long logStartOffset) {
        FollowerProgress follower = replicas.follower(brokerId);
        if (follower == null || isEpochEnded() || offset < log.logStartOffset() || offset > log.logEndOffset()) {
            return;
        }
        follower.checkProgress(offset, log.corruption());
        if (brokerEpoch != follower.brokerEpoch() && !replicas.isInMaximal(brokerId)) {
            // During a controlled shutdown, a follower stays caught up after it has left the ISR. Producers must not
            // wait while its next process copies the backlog.
            follower.forgetCatchUp();
        }
        long before = follower.endOffset();
        long startBefore = follower.startOffset();
        follower.fetched(brokerEpoch, offset, logStartOffset, log.logEndOffset(), context.nowNanos());
        if (replicas.mayExpand(follower) && offset >= highWatermark() && offset >= epochStartOffset
                && !diskSpace.isPaused(brokerId)) {
            proposer.proposeChange(replicas.expandBy(follower));
        }
        boolean hasAdvanced = before != offset && advanceHighWatermark();
        if (hasAdvanced || startBefore != logStartOffset) {
            context.moved().accept(log);
        }
    }

    /** Records the offset up to which a follower has compacted its log. */
    public void followerCompacted(int brokerId, long cleanOffset) {
        FollowerProgress follower = replicas.follower(brokerId);
        if (follower != null) {
            follower.setCleanOffset(cleanOffset);
        }
    }

    /**
     * Whether a follower's session can treat this partition as idle: the follower is in the ISR and has reached the
     * leader's log end offset.
     */
    public boolean canBeIdle(int brokerId, long offset) {
        return replicas.isCommitted(brokerId) && offset == log.logEndOffset() && !isEpochEnded();
    }

    /** Whether a broker is in the maximal ISR, which includes the members of a pending ISR proposal. */
    public boolean isInMaximalIsr(int brokerId) {
        return replicas.isInMaximal(brokerId);
    }

    /** Marks the partition as idle in a follower's session. */
    public void setIdle(int brokerId, FollowerLiveness session) {
        requireNonNull(replicas.follower(brokerId)).setIdle(session);
    }

    /** Removes followers from the ISR that have lagged for {@code replica.lag.time.max.ms}. Called periodically. */
    public void shrinkIsr() {
        List<BrokerState> kept = replicas.shrink(log.logEndOffset());
        if (kept != null) {
            proposer.proposeChange(kept);
        } else {
            // A dead follower that was caught up no longer holds the high watermark back.
            noteIfMoved();
            proposer.confirmReassignment();
        }
    }

    /**
     * Advances the log start offset for DeleteRecords. Followers get it with their next fetch.
     *
     * @param offset at most the high watermark
     * @throws LogDirectoryOffline if the log's directory is offline
     */
    public void deleteRecordsBefore(long offset) {
        TieredLog.of(log).deleteRecordsBefore(offset);
        context.moved().accept(log);
    }

    /** Like {@link #deleteRecordsBefore}, for a coordinator whose later snapshots have replaced the records. */
    public void prune(long offset) {
        log.deleteRecordsBefore(offset, DeletionCause.SNAPSHOT);
        context.moved().accept(log);
    }

    /** The low watermark: the smallest log start offset of all live replicas. */
    public long lowWatermark() {
        return replicas.minStart(TieredLog.of(log).startOffset());
    }

    /** Whether records up to {@code endOffset} can be acknowledged. */
    boolean acknowledges(long endOffset, Acks acks) {
        return switch (acks) {
            case ALL -> highWatermark() >= endOffset;
            case LEADER -> log.canAcknowledge(endOffset);
            case NONE -> log.logEndOffset() >= endOffset;
        };
    }

    @Override
    public void await(Waiter waiter) {
        waiters.add(waiter);
    }

    /**
     * The in-sync followers that a consumer may fetch from at {@code offset} (KIP-392). Out-of-sync followers could lag
     * without limit.
     */
    public List<ReadableFollower> readableFollowers(long offset) {
        return replicas.readable(offset);
    }

    /** Called when the log end offset or the flushed end offset has advanced. */
    public void logMoved() {
        replicas.wakeFollowers();
        advanceHighWatermark();
        if (!waiters.isEmpty()) {
            waiters.wake(this);
        }
    }

    /** Applies a changed topic configuration. */
    public void updateSettings(TopicSettings newSettings) {
        settings = newSettings;
        noteIfMoved();
        proposer.confirmReassignment();
    }

    /**
     * The error code for records that are replicated. It is NOT_ENOUGH_REPLICAS_AFTER_APPEND if the ISR has shrunk
     * below {@code min.insync.replicas} since the append.
     */
    ErrorCode errorForAcks(Acks acks) {
        return acks == Acks.ALL && replicas.maximalCount() < minInsyncReplicas()
                ? ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND : ErrorCode.NONE;
    }

    /**
     * Applies a metadata change. A new leader epoch begins when a reassignment removes a replica, for example. Requests
     * that wait for replication go on waiting: an error would make producers without idempotence send their records
     * again.
     * @param newSettings from the same metadata, because an ISR must never be combined with an older minimum
     * @return true if a new leader epoch has begun
     */
    public boolean update(PartitionImage image, TopicSettings newSettings) {
        assert !isEpochEnded() : "a former leader must not be updated";
        settings = newSettings;
        boolean isNewEpoch = image.leaderEpoch() > leaderEpoch();
        if (isNewEpoch) {
            log.probes().report(LOG,
                    new ReplicaEvent.StayedLeader(log.partition(), context.brokerId(), image.leaderEpoch()));
            enterEpoch(image.leaderEpoch());
            begin(image);
        } else {
            replicas.update(image);
            advanceHighWatermark();
        }
        proposer.checkLeadership();
        proposer.confirmReassignment();
        // Waiting requests also depend on the ISR and on live replicas, so they are checked even if no offset has
        // changed.
        context.moved().accept(log);
        return isNewEpoch;
    }

    void noteIfMoved() {
        if (advanceHighWatermark()) {
            context.moved().accept(log);
        }
    }

    /** Ends the leader epoch. Waiting requests get the error. */
    public void end(ErrorCode why) {
        end = why;
        waiters.abort(this, why);
    }

    /**
     * Advances the high watermark to the smallest end offset of the maximal ISR, if the committed ISR has at least
     * {@code min.insync.replicas} members. It never decreases, even if records below it are not known to be flushed
     * since a restart.
     *
     * @return true if it advanced
     */
    boolean advanceHighWatermark() {
        long before = log.highWatermark();
        if (!hasMinInsyncReplicas()) {
            return false;
        }
        long end = log.isFlushRequired() ? log.flushedEndOffset() : log.logEndOffset();
        long min = replicas.minEnd(end, log.logEndOffset());
        if (min <= before) {
            return false;
        }
        log.highWatermark(min);
        long moved = log.highWatermark();
        Invariant.check(moved <= end, "replica-high-watermark", log.partition(),
                "the high watermark %d is above the leader's end offset %d", moved, end);
        for (FollowerProgress follower : replicas.followers()) {
            // Each member of the committed or the proposed ISR must have all acknowledged records (KIP-497).
            Invariant.check(!replicas.isInMaximal(follower.brokerId()) || moved <= follower.endOffset(),
                    "replica-high-watermark-members", log.partition(),
                    "the high watermark %d is above the end offset %d of an ISR member", moved, follower.endOffset());
        }
        if (log.config().compacts()) {
            // Only now, because the followers get a response with the new high watermark, and so learn of the change.
            log.expiration().onFollowersClean(replicas.minCleanOffset());
        }
        return true;
    }
}
