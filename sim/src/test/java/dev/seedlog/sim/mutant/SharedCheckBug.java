package dev.seedlog.sim.mutant;

import dev.seedlog.histories.lists.ListAnomaly;
import dev.seedlog.sim.plan.Focus;
import dev.seedlog.sim.plan.Plan;
import dev.seedlog.sim.plan.PlanGenerator;
import dev.seedlog.sim.workload.plan.TransactionPlan;
import java.util.Set;

/** Bugs for the checks that always fail together with another one. */
enum SharedCheckBug {
    /** A member resumes one record after the committed offset. */
    COMMIT_ONE_MORE("uncommitted-offset", VerdictOfSeed.NONE,
            Bug.in("group.offsets.CommittedOffset", "offset/0", PlantedBugs.OneMore.class)),
    /** Some appended batches get the error MESSAGE_TOO_LARGE. */
    REJECTED_AFTER_ALL("G1a", VerdictOfSeed.NONE,
            Bug.in("replica.leader.PartitionLeader", "append/3", PlantedBugs.RejectedAfterAll.class)),
    /** The copy of a log is missing some batches. */
    COPY_INCOMPLETE("wrong-copy", VerdictOfSeed.NONE,
            Mutant.COPY_LACKS_BATCHES.bug()),
    /** The former log of a replica that has moved to another log directory is not deleted. */
    FORMER_LOG_KEPT("replica-twice", VerdictOfSeed.NONE,
            Bug.in("replica.DirectoryMove", "deleteFormerFiles/0", PlantedBugs.Nothing.class)),
    /** Consumers can read only the first half of each log. */
    HALF_READABLE("unseen", VerdictOfSeed.NONE,
            Bug.in("replica.served.ServedPartition", "readableEnd/1", PlantedBugs.Half.class)),
    /** Clients build batches in reverse order. */
    BACK_TO_FRONT("int-nonmonotonic-send", VerdictOfSeed.NONE,
            Bug.in("client.produce.ProducerBatch", "values/0", PlantedClientBugs.BackToFront.class)),
    /** Some acknowledgements have an offset that is five too low. */
    TOLD_FIVE_IN_FRONT("G0-realtime", VerdictOfSeed.NONE,
            Bug.in("replica.leader.PartitionLeader", "append/3", PlantedBugs.FiveInFront.class)),
    /** A follower truncates its log to its own high watermark, not to where it diverges from the leader's (KIP-101). */
    TRUNCATED_TO_HIGH_WATERMARK("replicas-differ", "failover-chain", ClusterBug.TRUNCATED_TO_HIGH_WATERMARK.bug()),
    /** A leader does not tell a follower that their logs have diverged. */
    DIVERGENCE_IGNORED("spliced-history", VerdictOfSeed.ALL,
            Bug.in("replica.fetch.FetchedPartition", "diverge/1", PlantedBugs.Nothing.class)),
    /** A lagging follower gets the record after the one that it fetches. */
    LAGGARD_MISSES_ONE("replica-gap", VerdictOfSeed.ALL,
            Bug.in("replica.leader.PartitionLeader", "readForFollower/3", PlantedClusterBugs.LaggardMissesOne.class)),
    /** Any client may commit offsets for a group with members. */
    STRANGERS_COMMIT("nonmonotonic-commit", "client-pause", SingleFaultBug.STRANGERS_COMMIT.bug()),
    /** The offsets of committed transactions are dropped. */
    COMMITTED_OFFSETS_DROPPED("consumed-twice", "client-kill",
            Bug.in("group.machine.GroupStateMachine", "transactionEnded/2",
                    PlantedTransactionBugs.CommittedDropped.class)),
    /** The offsets of committed transactions are dropped, so their records are consumed again. */
    INPUT_READ_AGAIN("processed-twice", "client-kill", COMMITTED_OFFSETS_DROPPED.bug()),
    /** Consumers take some committed batches for aborted ones. */
    COMMITTED_TAKEN_FOR_ABORTED("incompatible-order", VerdictOfSeed.NONE,
            Bug.in("client.fetch.AbortedRecords", "contains/1", PlantedClientBugs.SomeTakenForAborted.class)),
    /** Consumers with read_committed read up to the high watermark. */
    ISOLATION_IGNORED("uncommitted-read", VerdictOfSeed.NONE,
            Bug.in("replica.served.ServedPartition", "readableEnd/1", PlantedTransactionBugs.NotCommittedOnly.class)),
    /** The first partition of a topic aborts what the others commit. */
    FIRST_PARTITION_ABORTS("G0", VerdictOfSeed.NONE,
            Bug.in("replica.leader.PartitionLeader", "endTransaction/1", PlantedTransactionBugs.FirstAborts.class)),
    /** The first partition of a topic aborts what the others commit, also if the producer gets no response. */
    HALF_COMMITTED("torn", VerdictOfSeed.NONE, FIRST_PARTITION_ABORTS.bug()),
    /** Consumers do not notice the end of an aborted transaction, so they miss the next ones of its producer. */
    ABORTED_WITHOUT_END("G1c", VerdictOfSeed.NONE,
            Bug.in("client.fetch.AbortedRecords", "contains/1", PlantedClientBugs.MarkersIgnored.class)),
    /** The same, so that one transaction misses an append. */
    APPEND_MISSED("G-single-item", VerdictOfSeed.NONE, ABORTED_WITHOUT_END.bug()),
    /** A transaction misses the last append to each list that it only reads. */
    STALE_LIST_READ("G1b", VerdictOfSeed.NONE,
            Bug.in("sim.workload.txn.ListProgram$Shard", "steps/1", PlantedClientBugs.StaleListReads.class)),
    /** The same, so that two transactions miss each other's append. */
    EACH_OTHER_MISSED("G2-item", VerdictOfSeed.NONE, STALE_LIST_READ.bug());

    private static final Set<String> OF_LISTS = Set.of(ListAnomaly.G0, ListAnomaly.G1C, ListAnomaly.G_SINGLE,
            ListAnomaly.G1B, ListAnomaly.G2);

    private final String check;
    private final String faults;
    private final Bug bug;

    SharedCheckBug(String check, String faults, Bug bug) {
        this.check = check;
        this.faults = faults;
        this.bug = bug;
    }

    /** Whether a seed's run can show it. Only some have nodes that imitate Kafka, or clients that append to lists. */
    boolean mayShow(long seed) {
        Plan plan = PlanGenerator.generate(seed, Focus.EVERYTHING);
        if (this == LAGGARD_MISSES_ONE) {
            return plan.topology().isMixed();
        }
        if (this == DIVERGENCE_IGNORED) {
            return plan.settings().beyondBudget() && plan.topology().replicas() > 1;
        }
        return !OF_LISTS.contains(check) || plan.workload().has(TransactionPlan.ListClient.class);
    }

    /** The check that finds the bug, perhaps with others. */
    String check() {
        return check;
    }

    /** The faults of these runs, as {@link VerdictOfSeed} has them. */
    String faults() {
        return faults;
    }

    Bug bug() {
        return bug;
    }
}
