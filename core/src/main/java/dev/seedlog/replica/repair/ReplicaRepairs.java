package dev.seedlog.replica.repair;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.RepeatedEvents;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import dev.seedlog.env.event.RepairEvent;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.log.repair.RangeRepair;
import dev.seedlog.log.scrub.LogScrubber;
import dev.seedlog.log.tier.LocalTier;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.replica.CorruptionListener;
import dev.seedlog.replica.RepairProgress;
import dev.seedlog.replica.Replica;
import dev.seedlog.replica.ReplicaManager;
import dev.seedlog.replica.follower.ReplicaFetcherManager;
import dev.seedlog.replica.leader.IsrProposal;
import dev.seedlog.replica.leader.IsrProposals;
import dev.seedlog.replica.leader.IsrResponse;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.AlterPartitionResponse;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repairs a shard's corrupt logs from other replicas. A replica with a corrupt offset range resigns, that is, asks the
 * controller to remove it from the leadership and the ISR, provided that another ISR member can lead. It then fetches
 * the range from the leader. The last ISR member keeps leading.
 *
 * <p>The leader of a compacted partition may be corrupt too, and unable to repair a follower. The follower then defers
 * its repair and rejoins the ISR. The leader resigns, but only once, so that it can try to repair its own log from that
 * follower.
 *
 * <p>Invariant: a replica discards valid records only after the leader has shown that it can send them, and the
 * controller has confirmed that the replica is in neither the ISR nor the ELR. Until then the replica could be elected,
 * and a partly corrupt log is better than an empty log.
 *
 * <p>Apache Kafka controllers do not support resignation. Under such a controller, a corrupt leader keeps leading, and
 * a corrupt follower leaves the ISR by falling behind. Since that controller cannot confirm a resignation, a replica
 * that truncates its log for a repair is reported as having lost records, which keeps
 * it from being elected before it has caught up or the replicas' logs have been compared.
 */
public final class ReplicaRepairs implements CorruptionListener {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaRepairs.class);
    private static final long CHECK_INTERVAL_NANOS = Nanos.ofMillis(200);

    /** WAITING and CHECK_DUE alternate until the shard stops. Each replica's state is in {@link RepairProgress}. */
    private enum State {
        WAITING, CHECK_DUE, STOPPED
    }

    private final ShardEnv env;
    private final int brokerId;
    private final ReplicaManager replicas;
    private final ReplicaFetcherManager following;
    private final IsrProposals resignations;
    private final LogScrubber scrubber;
    private final Consumer<PartitionLog> onRepaired;
    private final Timer timer;
    /** The replicas that have a {@link RepairProgress}. */
    private final Set<Replica> repairing = new LinkedHashSet<>();
    private final RepeatedEvents waits = new RepeatedEvents(LOG::warn);
    /** Whether the next {@link #endTurn} checks the replicas. */
    private State state = State.WAITING;

    /**
     * @param resignations sends resignations to the controller, separately from the leaders' ISR proposals
     * @param onRepaired called with each log that is intact again
     */
    public ReplicaRepairs(ShardEnv env, int brokerId, ReplicaManager replicas, ReplicaFetcherManager following,
            IsrProposals resignations, LogScrubber scrubber, Consumer<PartitionLog> onRepaired) {
        this.env = env;
        this.brokerId = brokerId;
        this.replicas = replicas;
        this.following = following;
        this.resignations = resignations;
        this.scrubber = scrubber;
        this.onRepaired = onRepaired;
        // The check itself runs in endTurn(), after all appends are written.
        this.timer = env.timers().create("replica repairs", () -> state = State.CHECK_DUE);
    }

    @Override
    public void onCorruptionSuspected(PartitionLog log) {
        scrubber.verifySuspected(log);
    }

    @Override
    public void onCorruptionChanged(Replica replica) {
        repairing.add(replica);
        replica.beginRepair().onRangesChanged();
        if (state != State.STOPPED) {
            state = State.CHECK_DUE;
            timer.startIn(0);
        }
    }

    @Override
    public void endTurn() {
        if (state == State.CHECK_DUE) {
            state = State.WAITING;
            List.copyOf(repairing).forEach(this::check);
            if (!repairing.isEmpty() && !timer.armed()) {
                timer.startIn(CHECK_INTERVAL_NANOS);
            }
        }
        resignations.endTurn();
    }

    /** Advances the repair of one replica. */
    private void check(Replica replica) {
        PartitionLog log = replica.requireLog();
        if (!isUsable(log)) {
            end(replica);
            return;
        }
        if (log.corruption().isEndMissing()) {
            // The replica has no role until the controller knows of the loss.
            return;
        }
        if (replica.metadata().replicas().size() == 1) {
            acceptHoles(log);
        }
        RepairProgress repair = requireNonNull(replica.repair());
        rereadIfDue(log, repair);
        if (log.corruption().isEmpty()) {
            env.probes().report(LOG, new RepairEvent.Repaired(replica.name()));
            end(replica);
            onRepaired.accept(log);
        } else {
            retryIfDeferred(replica, repair);
        }
        updateRole(replica, repair);
        resignIfNeeded(replica, repair);
    }

    /**
     * Occasionally checks whether an operator has restored the file. Also retries a repair that is blocked on free disk
     * space, in case the repair now needs less space.
     */
    private void rereadIfDue(PartitionLog log, RepairProgress repair) {
        RangeRepair first = RangeRepair.ofFirstRange(log);
        if (first != null && repair.pollReread()) {
            first.endIfRestored();
            if (isRefetchable(log) && !repair.isResigning() && !hasSpaceToRefetch(log)) {
                following.retryRepair(log);
            }
        }
    }

    /** Restarts the fetcher if the corrupt ranges have changed, and rechecks whether an elected replica may lead. */
    private void updateRole(Replica replica, RepairProgress repair) {
        PartitionLog log = replica.requireLog();
        if (isUsable(log) && repair.pollRangesChanged()) {
            // Recovery distinguishes corruption from a torn write only below the recovery point.
            log.requestFlush();
            following.unfollow(log);
            replicas.roles().update(replica);
        } else if (replica.isWaitingToLead()) {
            replicas.roles().update(replica);
        }
    }

    /** Resigns to leave the ISR, or to have the controller confirm that the log may be truncated. */
    private void resignIfNeeded(Replica replica, RepairProgress repair) {
        PartitionLog log = replica.requireLog();
        boolean truncates = isRefetchable(log) && !replica.metadata().isr().containsInt(brokerId)
                && hasSpaceToRefetch(log);
        if (replica.leader() != null && replica.leadsBeforeResigning()) {
            repair.awaitFollowers(replica.metadata().leaderEpoch());
        }
        boolean hasBackoffEnded = repair.pollBackoffEnded();
        if (!repair.isResigning() && (truncates || hasBackoffEnded && !following.isRepairDeferred(log)
                && replica.shouldResign(brokerId, replicas))) {
            new ResignationRequest(replica, repair, truncates).send();
        }
    }

    private void end(Replica replica) {
        repairing.remove(replica);
        replica.endRepair();
    }

    /** Periodically retries a deferred repair. Each retry tells the leader that the follower is still corrupt. */
    private void retryIfDeferred(Replica replica, RepairProgress repair) {
        PartitionLog log = replica.requireLog();
        boolean isDeferred = following.isRepairDeferred(log);
        if (isDeferred && repair.refetch() != RepairProgress.Refetch.DEFERRED) {
            env.probes().report(LOG, new RepairEvent.PostponedRepair(replica.name(), replica.metadata().leader(),
                    log.corruption().all().get(0).toString(), brokerId));
        }
        if (repair.pollRetry(isDeferred)) {
            following.retryRepair(log);
        }
    }

    private boolean isRefetchable(PartitionLog log) {
        return following.refetchOffset(log) != ReplicaFetcherManager.NO_OFFSET;
    }

    /** Checks that there is disk space for a second copy of the records, because truncated records are quarantined. */
    private boolean hasSpaceToRefetch(PartitionLog log) {
        LocalTier segments = new LocalTier(log);
        long bytes = segments.bytesFrom(segments.segmentBaseOf(following.refetchOffset(log)));
        if (log.space().hasSpare(bytes)) {
            return true;
        }
        waits.add(env.clock().nanoTime(), "Partition " + log.partition() + ": the repair is waiting for " + bytes
                + " free bytes in addition to the disk reserve of " + log.space().directory(), "; free up disk space");
        return false;
    }

    private void acceptHoles(PartitionLog log) {
        try {
            log.acceptHoles();
            replicas.onStartMoved(log);
        } catch (LogDirectoryOffline e) {
            LOG.debug("Partition {}: failed to write the new log start offset: {}", log.partition(), e.getMessage());
        }
    }

    private static boolean isUsable(PartitionLog log) {
        return !log.isClosed() && log.isOnline();
    }

    private void warnIfLeader(Replica replica, RepairProgress repair) {
        PartitionImage partition = replica.metadata();
        if (partition.leader() == brokerId && repair.pollWarning(partition.leaderEpoch())) {
            env.probes().report(LOG, new RepairEvent.FailedToResign(replica.name(), brokerId));
        }
    }

    /**
     * Truncates without the controller's confirmation. The log is marked as incomplete first, because otherwise a crash
     * could leave a truncated log that appears intact.
     */
    private void truncateUnconfirmed(Replica replica) {
        truncate(replica, following.refetchOffset(replica.requireLog()),
                replica.requireLog().corruption()::addMissingEnd);
        if (isUsable(replica.requireLog())) {
            replicas.roles().update(replica);
        }
    }

    private void truncate(Replica replica, long offset, Runnable beforeTruncation) {
        PartitionLog log = replica.requireLog();
        RangeRepair first = RangeRepair.ofFirstRange(log);
        if (first == null) {
            return;
        }
        env.probes().report(LOG, new RepairEvent.BeganRefetch(replica.name(), offset, first.range().toString()));
        env.probes().hit("replica.repair.truncated");
        following.unfollow(log);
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
        onCorruptionChanged(replica);
    }

    /** Starts the scrubber. */
    public void start() {
        scrubber.start();
    }

    /** Reports the scrubber metrics and the number of corrupt replicas. */
    public void report(MetricReport report) {
        scrubber.report(report);
        report.gauge(MetricName.of("kafka.server", "ReplicaManager", "CorruptReplicaCount"), repairing.size());
    }

    /** Stops permanently. */
    public void stop() {
        state = State.STOPPED;
        timer.stop();
        scrubber.stop();
        resignations.stop();
    }

    /** One resignation request. Remembers the replica's state, because the response may be outdated when it arrives. */
    private final class ResignationRequest implements IsrResponse {

        private final Replica replica;
        private final RepairProgress repair;
        private final PartitionLog log;
        private final PartitionImage partition;
        private final int rangesVersion;
        private final long refetchOffset;
        /** Whether the log is truncated once the controller has responded. */
        private final boolean truncates;

        private ResignationRequest(Replica replica, RepairProgress repair, boolean truncates) {
            this.replica = replica;
            this.repair = repair;
            this.log = replica.requireLog();
            this.partition = replica.metadata();
            this.rangesVersion = repair.rangesVersion();
            this.refetchOffset = following.refetchOffset(log);
            this.truncates = truncates;
        }

        private void send() {
            repair.onResignationSent();
            resignations.propose(new IsrProposal(replica.topicId(), replica.partition(), partition.leaderEpoch(),
                    partition.partitionEpoch(), List.of(), this));
        }

        @Override
        public void committed(AlterPartitionResponse.PartitionData result) {
            repair.onResignationResponse(ErrorCode.NONE);
            env.probes().report(LOG,
                    new RepairEvent.Resigned(replica.name(), brokerId, result.leaderId(), result.isr()));
            if (mayTruncate()) {
                truncate(replica, following.refetchOffset(log), () -> {});
            } else if (isWanted() && followsSameLeaderInNextEpoch(result)) {
                truncate(replica, Math.max(refetchOffset, log.logStartOffset()), () -> {});
            }
        }

        @Override
        public void rejected(ErrorCode error) {
            repair.onResignationResponse(error);
            if (error != ErrorCode.INVALID_REQUEST) {
                return;
            }
            warnIfLeader(replica, repair);
            if (mayTruncate() && !replica.metadata().isr().containsInt(brokerId)) {
                truncateUnconfirmed(replica);
            }
        }

        private boolean mayTruncate() {
            return isWanted() && isRefetchable(log) && following.epochOf(log) == partition.leaderEpoch();
        }

        private boolean isWanted() {
            return truncates && rangesVersion == repair.rangesVersion();
        }

        /**
         * Whether the replica already follows the same leader in the epoch that the resignation created. That epoch can
         * arrive in the metadata before the response, which restarts the fetcher.
         */
        private boolean followsSameLeaderInNextEpoch(AlterPartitionResponse.PartitionData result) {
            return result.leaderId() == partition.leader() && following.epochOf(log) == result.leaderEpoch()
                    && !following.isRepairDeferred(log) && !replica.metadata().isInSyncOrEligible(brokerId);
        }
    }
}
