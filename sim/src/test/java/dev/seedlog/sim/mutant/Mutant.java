package dev.seedlog.sim.mutant;

import dev.seedlog.sim.fault.GeneratedFaults;
import dev.seedlog.sim.plan.FaultKind;
import dev.seedlog.sim.plan.OptionalClient;
import dev.seedlog.sim.plan.PlanGenerator;
import dev.seedlog.sim.plan.RunSettings;
import dev.seedlog.sim.plan.Window;
import dev.seedlog.sim.workload.plan.WorkerPlan;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongPredicate;

/**
 * Planted bugs. Each of them was a real one in some system of this kind. The simulator must find them from any first
 * seed.
 *
 * <p>The product does not know them: {@link MutantWorld} weaves a {@link PlantedBugs bug} into the named method while
 * it loads the class.
 */
enum Mutant {
    /** A retried batch that is already in the log gets an error instead of its first response. */
    DUPLICATE_REJECTED(Bug.in("log.producer.ProducerStateManager", "prepare/3", PlantedBugs.DuplicateRejected.class),
            new Trait(200, "duplicate")),
    /** Only the last batch of a producer is remembered, instead of the last five. */
    DUPLICATE_WINDOW_OF_ONE(Bug.in("log.producer.ProducerEntry", "find/2", PlantedBugs.WindowOfOne.class),
            new Trait(500, "duplicate")),
    /** The high watermark is one record too high, so consumers read uncommitted records. */
    HIGH_WATERMARK_ONE_TOO_FAR(Bug.in("log.PartitionLog", "highWatermark/1", PlantedBugs.OneTooFar.class),
            new Trait(100, "replicas-differ", "inconsistent-offsets", "node-failed")),
    /** The high watermark is one record too low, so the last record is never acknowledged. */
    HIGH_WATERMARK_ONE_SHORT(Bug.in("log.PartitionLog", "highWatermark/1", PlantedBugs.OneShort.class),
            new Trait(50, "no-progress")),
    /** A batch is acknowledged before it is replicated. */
    ACKNOWLEDGED_TOO_EARLY(Bug.in("replica.leader.PartitionLeader", "acknowledges/2", PlantedBugs.Always.class),
            new Trait(300, "lost-write", "inconsistent-offsets", "nonmonotonic-latest", "sent-before-commit")),
    /** Recovery accepts a torn batch. */
    TORN_BATCH_KEPT(Bug.in("log.io.BatchScan", "isCrcValid/0", PlantedBugs.Always.class),
            new Trait(200, "no-progress", "lost-write", "corrupt")),
    /** The scrubber makes no passes, so corruption remains in a replica that no reader needs. */
    NEVER_SCRUBBED(Bug.in("log.scrub.LogScrubber", "start/0", PlantedBugs.Nothing.class),
            new Trait(seed -> PlanGenerator.generate(seed).topology().replicas() > 1
                    && PlanGenerator.generate(seed).has(FaultKind.BIT_ROT), 600, "no-progress")),
    /** The prefetch for a consumer accepts any checksum. */
    COLD_READ_UNVERIFIED(Bug.in("log.io.BatchScan", "consumeIfCrcValid/0", PlantedBugs.Always.class),
            new Trait(seed -> PlanGenerator.generate(seed).has(FaultKind.BIT_ROT), 1_000, "corrupt")),
    /** A replica whose log end was cut after a power failure leads without asking the other replicas. */
    CUT_LOG_TRUSTED(Bug.in("log.integrity.CorruptRanges", "markEndUnverified/0", PlantedBugs.Nothing.class),
            new Trait(seed -> PlanGenerator.generate(seed).settings().flushedAcks()
                    && PlanGenerator.generate(seed).settings().awaitsAllLogEnds(), 1_000, "replicas-differ",
                    "lost-write")),
    /** Recovery assumes that retention deleted the segments that are missing from the start of a log. */
    LOST_START_IGNORED(Bug.in("log.epoch.LeaderEpochCache", "beginFrom/1", PlantedBugs.Always.class),
            new Trait(seed -> PlanGenerator.generate(seed).topology().replicas() > 1
                    && PlanGenerator.generate(seed).has(FaultKind.CARELESS_OPERATOR), 1_000, "replicas-differ",
                    "lost-write")),
    /** Segments never roll, so retention cannot delete any records. */
    NEVER_ROLLED(Bug.in("log.io.PendingRolls", "hasSpace/0", PlantedClusterBugs.Never.class),
            new Trait(200, "no-progress")),
    /** An upload slot is never released, so uploads stop. */
    UPLOAD_SLOT_LEAKED(Bug.in("tier.upload.UploadSlots", "release/0", PlantedBugs.Nothing.class),
            new Trait(seed -> PlanGenerator.generate(seed).settings().node().containsKey(RunSettings.STORE_URL), 100,
                    "no-progress")),
    /** A follower deletes the committed records that it truncates after an unclean election. */
    TRUNCATED_RECORDS_DELETED(Bug.in("log.TruncatedRecords", "onTruncating/1", PlantedBugs.Nothing.class),
            new Trait(seed -> PlanGenerator.generate(seed).settings().beyondBudget()
                    && PlanGenerator.generate(seed).topology().replicas() > 1, 1_000, "deleted-too-early")),
    /** A failed flush counts as successful. */
    FLUSH_ERROR_SWALLOWED(Bug.in("log.FlushTracker", "onOperation/1", PlantedBugs.NoFailure.class),
            new Trait(seed -> PlanGenerator.generate(seed).has(FaultKind.FLUSH_ERROR), 1_000, "replicas-differ",
                    "lost-write", "no-progress", "node-failed")),
    /** Inactive segments are not flushed. */
    SEALED_NOT_FLUSHED(Bug.in("log.FlushTracker", "onSealed/1", PlantedBugs.Nothing.class),
            Trait.losing(seed -> true, 100)),
    /** Compaction removes the newest record of each key. */
    NEWEST_COMPACTED(Bug.in("log.compaction.OffsetMap", "offsetOf/1", PlantedBugs.OneMore.class),
            new Trait(100, "lost-write", "wrong-compaction", "replicas-differ", "poll-skip")),
    /** Compaction removes tombstones before delete.retention.ms is over. */
    TOMBSTONES_REMOVED(Bug.in("log.compaction.BatchFilter", "begin/3", PlantedBugs.NoDeleteRetention.class),
            new Trait(300, "replicas-differ", "wrong-compaction", "divergent-replica")),
    /** The indexes of a segment keep their entries when its log is truncated. */
    INDEXES_NOT_TRUNCATED(Bug.in("log.segment.IndexFile", "truncateTo/1", PlantedBugs.Nothing.class),
            new Trait(200, "divergent-replica", "wrong-offset", "node-exit", "no-progress")),
    /** A new leader returns an end offset before its high watermark has reached the start of its epoch (KIP-207). */
    END_TOLD_TOO_EARLY(Bug.in("replica.leader.PartitionLeader", "isEndOffsetKnown/0", PlantedBugs.Always.class),
            new Trait(500, "nonmonotonic-latest")),
    /** A fetch session misses the change of an idle partition. */
    MOVE_FORGOTTEN(Bug.in("replica.fetch.SessionPartition", "wake/0", PlantedBugs.Nothing.class),
            new Trait(50, "no-progress")),
    /** Recovery takes the files of an interrupted swap for leftovers, although the replaced segments are gone. */
    SWAP_DISCARDED(Bug.in("log.recovery.LeftoverFiles", "completeSwaps/4", PlantedWindowBugs.SwapsDeleted.class),
            new Trait(seed -> GeneratedFaults.aimsAt(Window.COMPACTION, seed), 300, "replicas-differ", "lost-write",
                    "no-progress")),
    /** The copy of a log for another log directory is missing the first batch of each read. */
    COPY_LACKS_BATCHES(Bug.in("log.PartitionLog", "appendAsFollower/3", PlantedBugs.BatchLeftOut.class),
            new Trait(100, "replicas-differ", "lost-write", "wrong-copy", "inconsistent-offsets", "lost-commit",
                    "poll-skip")),
    /** Compaction removes transaction markers immediately. */
    MARKERS_COMPACTED(Bug.in("log.compaction.BatchFilter", "filter/2", PlantedTransactionBugs.MarkerRemoved.class),
            Trait.ofCompactedTransactions("wrong-compaction", "replicas-differ")),
    /** Compaction removes the newest committed record of a key if an aborted one has the same key. */
    REPLACED_BY_ABORTED(Bug.in("log.compaction.CleanedTransactions", "isDataDiscarded/1",
            PlantedClusterBugs.Never.class),
            Trait.ofCompactedTransactions("wrong-compaction", "lost-write", "int-poll-skip", "poll-skip",
                    "replicas-differ")),
    /** Compaction keeps aborted records, but not the index that hides them from consumers. */
    ABORTED_SHOWN(Bug.in("log.compaction.CleanedTransactions", "isDataDiscarded/1", PlantedBugs.Nothing.class),
            Trait.ofCompactedTransactions("wrong-compaction", "G1a", "lost-write", "int-poll-skip", "poll-skip",
                    "replicas-differ")),
    /** A member gets a partition that another one has not revoked. */
    RELEASE_NOT_AWAITED(ScenarioBug.RELEASE_NOT_AWAITED.bug(), new Trait(100, "group-overlap", "no-progress")),
    /** A thread of a streams group gets a task that another one has not revoked. */
    TASK_RELEASE_NOT_AWAITED(Bug.in("group.streams.StreamsGroup", "isUnreleased/3", PlantedClusterBugs.Never.class),
            new Trait(seed -> OptionalClient.of(PlanGenerator.generate(seed)).contains(OptionalClient.STREAMS), 100,
                    "group-overlap")),
    /** A share group delivers a record one more time than the delivery limit allows. */
    ONE_DELIVERY_MORE(Bug.in("share.DeliveryRules", "deliveryLimit/0", PlantedShareBugs.OneMore.class),
            Trait.ofDeliveryLimit()),
    /** A record that is released at the delivery limit stays available until the next fetch archives it. */
    AVAILABLE_AT_DELIVERY_LIMIT(Bug.in("share.InFlightRecords", "release/2", PlantedShareBugs.LimitRaised.class),
            Trait.ofDeliveryLimit()),
    /** A follower truncates its log to its own high watermark, not to where it diverges from the leader's (KIP-101). */
    TRUNCATED_TO_HIGH_WATERMARK(ClusterBug.TRUNCATED_TO_HIGH_WATERMARK.bug(),
            Trait.losing(FaultKind.FAILOVER_CHAIN, 300)),
    /** A past leader epoch is treated as if it had ended at its start, so followers truncate all of its records. */
    EPOCH_END_TOO_EARLY(Bug.in("log.epoch.LeaderEpochCache", "endOf/2", PlantedClusterBugs.EndsAtItsStart.class),
            Trait.losing(FaultKind.FAILOVER_CHAIN, 300)),
    /** A broker that lost its disk stays eligible to lead. */
    LOST_DISK_OVERLOOKED(ClusterBug.LOST_DISK_OVERLOOKED.bug(),
            Trait.losing(GeneratedFaults::mayLoseRecordsWithinBudget, 600)),
    /** A broker that lost unflushed records in a power failure is treated as if it had only been killed. */
    LOSS_NOT_BELIEVED(Bug.in("controller.node.BrokerRegistrationHandler", "hasLostNothing/2",
            PlantedClusterBugs.LossNotBelieved.class), Trait.losing(GeneratedFaults::mayLoseUnflushedRecords, 600)),
    /** A leader returns its log end offset for an epoch that it does not have (KIP-279). */
    UNKNOWN_EPOCH_SHARED(ClusterBug.UNKNOWN_EPOCH_SHARED.bug(),
            Trait.losing(FaultKind.ISOLATED_LEADER, 300)),
    /** A leader counts the fetch offset of a follower whose log diverges. */
    DIVERGING_FETCH_COUNTED(ClusterBug.DIVERGING_FETCH_COUNTED.bug(),
            Trait.losing(FaultKind.ISOLATED_LEADER, 300)),
    /** A leader acknowledges with fewer in-sync replicas than min.insync.replicas. */
    MIN_ISR_IGNORED(ClusterBug.MIN_ISR_IGNORED.bug(),
            Trait.losing(FaultKind.ISOLATED_LEADER, 500)),
    /** The controller accepts an ISR change of an earlier leader epoch. */
    STALE_ISR_OBEYED(ClusterBug.STALE_ISR_OBEYED.bug(),
            Trait.losing(FaultKind.ISOLATED_LEADER, 1_000, "node-failed")),
    /** A restarted broker joins the ISR based on fetches from before the restart (KAFKA-14139). */
    FORMER_PROCESS_COUNTED(ClusterBug.FORMER_PROCESS_COUNTED.bug(),
            new Trait(GeneratedFaults::mayLoseRecordsDuringIsrExpansion, 2_000, "replicas-differ", "lost-write")),
    /** The unflushed records of a voter count towards the high watermark of the metadata log. */
    UNFLUSHED_METADATA_COUNTED(ClusterBug.UNFLUSHED_METADATA_COUNTED.bug(),
            Trait.ofQuorum(FaultKind.BLACKOUT, 300)),
    /** A restarted quorum leader continues to lead its old epoch. */
    OLD_EPOCH_RESUMED(ClusterBug.OLD_EPOCH_RESUMED.bug(),
            Trait.ofQuorum(FaultKind.BLACKOUT, 300)),
    /** A vote is sent before it is durable. */
    UNFLUSHED_VOTE_GIVEN(ClusterBug.UNFLUSHED_VOTE_GIVEN.bug(),
            Trait.ofQuorum(FaultKind.CONTROLLER_CHAIN, 600)),
    /** A quorum leader commits records of an earlier epoch by counting replicas (Raft 5.4.2). */
    EARLIER_EPOCH_COUNTED(ClusterBug.EARLIER_EPOCH_COUNTED.bug(),
            new Trait(FaultKind.CONTROLLER_CHAIN, 1_000, "node-failed", "node-exit", "stale-position", "hot-loop"));

    /**
     * The expected effect of a bug.
     *
     * @param shownBy selects the seeds that can show it; only these are run
     * @param maxSeeds the number of seeds within which it must be found, from any first seed, including those that are
     *     not run
     * @param symptoms the possible violations; each run that finds the bug has one of them
     */
    private record Trait(LongPredicate shownBy, int maxSeeds, String... symptoms) {

        Trait(int maxSeeds, String... symptoms) {
            this(seed -> true, maxSeeds, symptoms);
        }

        /** The seeds with a compound fault, in clusters that have enough nodes for it. */
        Trait(FaultKind shownBy, int maxSeeds, String... symptoms) {
            this(seed -> GeneratedFaults.mayHit(shownBy, seed), maxSeeds, symptoms);
        }

        /** The seeds with a topic that is compacted while transactions are open. */
        private static Trait ofCompactedTransactions(String... symptoms) {
            return new Trait(seed -> PlanGenerator.generate(seed).workload().topics().stream()
                    .anyMatch(topic -> topic.compacted() && topic.transactional()), 300, symptoms);
        }

        /** The seeds with a share consumer that releases poison records. */
        private static Trait ofDeliveryLimit() {
            return new Trait(seed -> PlanGenerator.generate(seed).workload().clients(WorkerPlan.class).stream()
                    .anyMatch(worker -> worker.failPercent() > 0), 100, "share-delivery-count");
        }

        /** Replicas differ, which their checks or consumers detect, or they never converge. */
        private static Trait losing(FaultKind shownBy, int maxSeeds, String... others) {
            return losing(seed -> GeneratedFaults.mayHit(shownBy, seed), maxSeeds, others);
        }

        private static Trait losing(LongPredicate shownBy, int maxSeeds, String... others) {
            List<String> symptoms = new ArrayList<>(List.of("replicas-differ", "lost-write", "inconsistent-offsets",
                    "lost-commit", "no-progress", "offset-out-of-range", "hot-loop"));
            symptoms.addAll(List.of(others));
            return new Trait(shownBy, maxSeeds, symptoms.toArray(new String[0]));
        }

        /** The metadata logs of controllers differ, and the one that detects it stops. */
        private static Trait ofQuorum(FaultKind shownBy, int maxSeeds) {
            return new Trait(shownBy, maxSeeds, "node-failed", "node-exit", "vote-forgotten");
        }
    }

    private final Bug bug;
    private final Trait trait;

    Mutant(Bug bug, Trait trait) {
        this.bug = bug;
        this.trait = trait;
    }

    Bug bug() {
        return bug;
    }

    /** Whether a seed's run can show it. */
    boolean mayShow(long seed) {
        return trait.shownBy.test(seed);
    }

    /** Whether the verdict of a run has a symptom of this bug. */
    boolean explains(String verdict) {
        return Arrays.stream(trait.symptoms).anyMatch(verdict::contains);
    }

    /** The number of seeds within which the bug must be found, from any first seed. */
    int maxSeeds() {
        return trait.maxSeeds;
    }
}
