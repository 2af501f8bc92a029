package dev.seedlog.replica.repair;

import dev.seedlog.base.RepeatedEvents;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.event.RepairEvent;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.log.repair.RangeRepair;
import dev.seedlog.log.tier.LocalTier;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.replica.Replica;
import dev.seedlog.replica.ReplicaManager;
import dev.seedlog.replica.follower.RepairProgress;
import dev.seedlog.replica.follower.ReplicaFetcherManager;
import dev.seedlog.replica.leader.IsrProposal;
import dev.seedlog.replica.leader.IsrProposals;
import dev.seedlog.replica.leader.IsrResponse;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.AlterPartitionResponse;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repairs one corrupt replica from the partition's other replicas. These are the steps, and the classes that perform
 * them:
 *
 * <ol>
 * <li><b>Detect.</b> Recovery, the scrubber or a failed read finds a corrupt or missing range, and adds it to the log's
 * {@code CorruptRanges}. {@link ReplicaRepairs} then creates this object, and calls {@link #advance} periodically.
 * <li><b>Resign.</b> The replica asks the controller to remove it from the leadership and the ISR, provided that
 * another ISR member can lead ({@link #resignIfNeeded}). The last ISR member keeps leading.
 * <li><b>Refetch.</b> The fetcher restarts at the corrupt range instead of the log end ({@link #updateRole},
 * {@code RangeRefetch}).
 * <li><b>Restore.</b> {@link RangeRepair} writes the leader's batches in place. If they do not fit, the replica resigns
 * again to have the controller confirm that it cannot be elected, and then truncates its log ({@link #truncate}).
 * <li><b>Rejoin.</b> Once no range remains, {@link #finish} ends the repair, and {@link #updateRole} then restarts the
 * fetcher at the log end. The leader adds the replica to the ISR like any follower that has caught up.
 * </ol>
 *
 * <p>{@link RepairProgress} has the state of steps 2 and 3. This class has the counters that pace the steps,
 * and a version of the ranges, which keeps a late response from truncating a log that has changed.
 *
 * <p>The leader of a compacted partition may be corrupt too, and unable to repair a follower. The follower then defers
 * its repair and rejoins the ISR. The leader resigns, but only once, so that it can try to repair its own log from that
 * follower.
 *
 * <p>Invariant: under a Seedlog controller, a replica discards valid records only after the leader has shown that it
 * can send them, and the controller has confirmed that the replica is in neither the ISR nor the ELR. Until then the
 * replica could be elected, and a partly corrupt log is better than an empty log.
 *
 * <p>Apache Kafka controllers do not support resignation. Under such a controller, a corrupt leader keeps leading, and
 * a corrupt follower leaves the ISR by falling behind. Since that controller cannot confirm a resignation, a replica
 * that truncates its log for a repair is reported as having lost records, which keeps it from being elected before it
 * has caught up or the replicas' logs have been compared.
 */
final class ReplicaRepair {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaRepair.class);
    /** A corrupt range is re-read at every 25th check, in case an operator has restored the file. */
    private static final int CHECKS_PER_READ = 25;
    /** A rejected resignation and a deferred fetch are retried after this many checks, which is ten seconds. */
    private static final int CHECKS_PER_RETRY = 50;
    /** The number of checks (one second) that a new leader waits for its followers to fetch before it resigns. */
    private static final int CHECKS_UNTIL_FETCHED = 5;

    /**
     * What all repairs on a shard share.
     *
     * @param spaceWarnings logs that repairs are waiting for free disk space
     * @param onTruncated called after a repair has truncated its log
     * @param onEnded called when a repair needs no more checks
     * @param onRepaired called with each log that is intact again
     */
    record Context(ShardEnv env, int brokerId, ReplicaManager replicas, ReplicaFetcherManager fetchers,
            IsrProposals resignations, RepeatedEvents spaceWarnings, Consumer<Replica> onTruncated,
            Consumer<Replica> onEnded, Consumer<PartitionLog> onRepaired) {
    }

    private final Context context;
    private final int brokerId;
    private final ReplicaFetcherManager fetchers;
    private final Replica replica;
    private final PartitionLog log;
    private final RepairProgress progress;

    /** Counts changes of the corrupt ranges. A resignation sent before a change does not permit a truncation. */
    private int rangesVersion;
    /** The value of {@link #rangesVersion} when the fetcher last started. */
    private int fetcherVersion;
    /** The number of checks that found a corrupt range. */
    private int rangeChecks;
    /** The number of consecutive checks that found the repair deferred. */
    private int deferredChecks;
    /** The number of checks to wait before resigning again. */
    private int backoffChecks;
    /** The last leader epoch in which this leader waited for its followers to fetch. */
    private int awaitedLeaderEpoch = -1;
    /** The last leader epoch in which the operator was warned that this leader cannot resign. */
    private int warnedLeaderEpoch = -1;

    ReplicaRepair(Context context, Replica replica) {
        this.context = context;
        this.brokerId = context.brokerId();
        this.fetchers = context.fetchers();
        this.replica = replica;
        this.log = replica.requireLog();
        this.progress = replica.repair();
    }

    void onRangesChanged() {
        rangesVersion++;
    }

    /** Performs one check, which starts every step that is due. No appends may be queued. */
    void advance() {
        if (!isLogUsable()) {
            end();
            return;
        }
        if (log.corruption().isEndMissing()) {
            // The replica has no role until the controller knows of the loss.
            return;
        }
        if (replica.metadata().replicas().size() == 1) {
            acceptHoles();
        }
        log.corruption().removeDeleted();
        rereadIfDue();
        if (log.corruption().isEmpty()) {
            finish();
        } else {
            retryIfDeferred();
        }
        updateRole();
        resignIfNeeded();
    }

    /** Skips the missing records, because there is no other replica to fetch them from. */
    private void acceptHoles() {
        try {
            log.acceptHoles();
            context.replicas().onStartMoved(log);
        } catch (LogDirectoryOffline e) {
            LOG.debug("Partition {}: failed to write the new log start offset: {}", log.partition(), e.getMessage());
        }
    }

    /**
     * Occasionally checks whether an operator has restored the file. Also retries a repair that is blocked on free disk
     * space, in case the repair now needs less space.
     */
    private void rereadIfDue() {
        RangeRepair first = RangeRepair.ofFirstRange(log);
        if (first == null || ++rangeChecks % CHECKS_PER_READ != 0) {
            return;
        }
        first.endIfRestored();
        if (isRefetchable() && !progress.isResigning() && !checkSpaceToRefetch()) {
            fetchers.retryRepair(log);
        }
    }

    private void finish() {
        context.env().probes().report(LOG, new RepairEvent.Repaired(replica.name()));
        end();
        context.onRepaired().accept(log);
    }

    private void end() {
        context.onEnded().accept(replica);
        replica.endRepair();
    }

    /** Periodically retries a deferred repair. Each retry tells the leader that the follower is still corrupt. */
    private void retryIfDeferred() {
        if (!progress.isDeferred()) {
            deferredChecks = 0;
            return;
        }
        if (deferredChecks == 0) {
            progress.onDeferralNoticed();
            context.env().probes().report(LOG, new RepairEvent.PostponedRepair(replica.name(),
                    replica.metadata().leader(), log.corruption().all().get(0).toString(), brokerId));
        }
        if (++deferredChecks % CHECKS_PER_RETRY == 0) {
            fetchers.retryRepair(log);
        }
    }

    /** Restarts the fetcher if the corrupt ranges have changed, and rechecks whether an elected replica may lead. */
    private void updateRole() {
        if (isLogUsable() && fetcherVersion != rangesVersion) {
            fetcherVersion = rangesVersion;
            // Recovery distinguishes corruption from a torn write only below the recovery point.
            log.requestFlush();
            fetchers.unfollow(log);
            context.replicas().roles().update(replica);
        } else if (replica.isWaitingToLead()) {
            context.replicas().roles().update(replica);
        }
    }

    /** Resigns to leave the ISR, or to have the controller confirm that the log may be truncated. */
    private void resignIfNeeded() {
        boolean needsTruncation = isRefetchable() && !isInIsr() && checkSpaceToRefetch();
        awaitFollowersOfNewEpoch();
        backoffChecks = Math.max(0, backoffChecks - 1);
        if (!progress.isResigning() && (needsTruncation || shouldLeaveIsr())) {
            new ResignationRequest(needsTruncation).send();
        }
    }

    /** Delays the resignation at the start of a leader epoch, to learn which followers are also corrupt. */
    private void awaitFollowersOfNewEpoch() {
        int leaderEpoch = replica.metadata().leaderEpoch();
        if (replica.leader() != null && replica.leadsBeforeResigning() && awaitedLeaderEpoch != leaderEpoch) {
            awaitedLeaderEpoch = leaderEpoch;
            backoffChecks = Math.max(backoffChecks, CHECKS_UNTIL_FETCHED);
        }
    }

    private boolean shouldLeaveIsr() {
        return backoffChecks == 0 && !progress.isDeferred() && replica.shouldResign(brokerId, context.replicas());
    }

    /**
     * Truncates the log, so that the fetcher replicates the records from {@code offset} on again.
     *
     * @param beforeTruncation runs once the fetcher has stopped, unless no corrupt range remains
     */
    private void truncate(long offset, Runnable beforeTruncation) {
        log.corruption().removeDeleted();
        RangeRepair first = RangeRepair.ofFirstRange(log);
        if (first == null) {
            return;
        }
        context.env().probes().report(LOG,
                new RepairEvent.BeganRefetch(replica.name(), offset, first.range().toString()));
        context.env().probes().hit("replica.repair.truncated");
        fetchers.unfollow(log);
        beforeTruncation.run();
        try {
            if (offset > log.logStartOffset()) {
                log.truncateTo(offset);
            } else {
                log.truncateFullyAndStartAt(offset, log.leaderEpochs().epochOf(offset - 1));
            }
        } catch (LogDirectoryOffline | CorruptFileException e) {
            // Handled elsewhere: the directory's listener has been notified, or the scrubber will record the corrupt
            // range.
            LOG.debug("Partition {}: failed to truncate the log: {}", replica, e.getMessage());
        }
        context.onTruncated().accept(replica);
    }

    /**
     * Truncates without the controller's confirmation. The log is marked as incomplete first, because otherwise a crash
     * could leave a truncated log that appears intact.
     */
    private void truncateUnconfirmed() {
        truncate(fetchers.refetchOffset(log), log.corruption()::addMissingEnd);
        if (isLogUsable()) {
            context.replicas().roles().update(replica);
        }
    }

    /** Whether the log must be truncated, and the leader has shown that it can send the truncated records again. */
    private boolean isRefetchable() {
        return fetchers.refetchOffset(log) != ReplicaFetcherManager.NO_OFFSET;
    }

    /**
     * Returns whether there is disk space for a second copy of the records, and logs a warning if not. Truncated
     * records are quarantined, so they keep using disk space.
     */
    private boolean checkSpaceToRefetch() {
        LocalTier segments = new LocalTier(log);
        long bytes = segments.bytesFrom(segments.segmentBaseOf(fetchers.refetchOffset(log)));
        if (log.space().hasSpare(bytes)) {
            return true;
        }
        context.spaceWarnings().add(context.env().clock().nanoTime(),
                "Partition " + log.partition() + ": the repair is waiting for " + bytes
                        + " free bytes in addition to the disk reserve of " + log.space().directory(),
                "; free up disk space");
        return false;
    }

    private boolean isInIsr() {
        return replica.metadata().isr().containsInt(brokerId);
    }

    private boolean isLogUsable() {
        return !log.isClosed() && log.isOnline();
    }

    /** One resignation request. Remembers the replica's state, because the response may be outdated when it arrives. */
    private final class ResignationRequest implements IsrResponse {

        private final PartitionImage partition = replica.metadata();
        private final int sentRangesVersion = rangesVersion;
        private final long refetchOffset = fetchers.refetchOffset(log);
        /** Whether the log is truncated once the controller has responded. */
        private final boolean truncates;

        private ResignationRequest(boolean truncates) {
            this.truncates = truncates;
        }

        private void send() {
            progress.onResignationSent();
            context.resignations().propose(new IsrProposal(replica.topicId(), replica.partition(),
                    partition.leaderEpoch(), partition.partitionEpoch(), List.of(), this));
        }

        @Override
        public void committed(AlterPartitionResponse.PartitionData result) {
            progress.onResignationResponse(ErrorCode.NONE);
            context.env().probes().report(LOG,
                    new RepairEvent.Resigned(replica.name(), brokerId, result.leaderId(), result.isr()));
            if (mayTruncate()) {
                truncate(fetchers.refetchOffset(log), () -> {});
            } else if (isTruncationWanted() && followsSameLeaderInNextEpoch(result)) {
                truncate(Math.max(refetchOffset, log.logStartOffset()), () -> {});
            }
        }

        @Override
        public void rejected(ErrorCode error) {
            progress.onResignationResponse(error);
            if (error != ErrorCode.INVALID_REQUEST) {
                return;
            }
            backoffChecks = CHECKS_PER_RETRY;
            warnIfLeader();
            if (mayTruncate() && !isInIsr()) {
                truncateUnconfirmed();
            }
        }

        private void warnIfLeader() {
            PartitionImage current = replica.metadata();
            if (current.leader() == brokerId && warnedLeaderEpoch != current.leaderEpoch()) {
                warnedLeaderEpoch = current.leaderEpoch();
                context.env().probes().report(LOG, new RepairEvent.FailedToResign(replica.name(), brokerId));
            }
        }

        private boolean mayTruncate() {
            return isTruncationWanted() && isRefetchable() && fetchers.epochOf(log) == partition.leaderEpoch();
        }

        private boolean isTruncationWanted() {
            return truncates && sentRangesVersion == rangesVersion;
        }

        /**
         * Whether the replica already follows the same leader in the epoch that the resignation created. That epoch can
         * arrive in the metadata before the response, which restarts the fetcher.
         */
        private boolean followsSameLeaderInNextEpoch(AlterPartitionResponse.PartitionData result) {
            return result.leaderId() == partition.leader() && fetchers.epochOf(log) == result.leaderEpoch()
                    && !progress.isDeferred() && !replica.metadata().isInSyncOrEligible(brokerId);
        }
    }
}
