package dev.seedlog.sim.mutant;

import dev.seedlog.histories.lists.ListAnomaly;
import dev.seedlog.sim.plan.Focus;
import dev.seedlog.sim.plan.Plan;
import dev.seedlog.sim.plan.PlanGenerator;
import dev.seedlog.sim.workload.plan.TransactionPlan;
import java.util.Set;

/** Bugs for the checks that always fail together with another one. */
enum SharedCheckBug {
    /**
     * A member resumes one record after the committed offset. The offset in the coordinator's response matches no
     * committed record. Also fails {@code sent-before-commit}.
     */
    COMMIT_ONE_MORE("uncommitted-offset", VerdictOfSeed.NONE,
            Bug.in("group.offsets.CommittedOffset", "offset/0", PlantedBugs.OneMore.class)),
    /**
     * Some appended batches get the error MESSAGE_TOO_LARGE. The batches are below the size limit, so the error also
     * has no cause. Also fails {@code rejected}.
     */
    REJECTED_AFTER_ALL("G1a", VerdictOfSeed.NONE,
            Bug.in("replica.leader.PartitionLeader", "append/3", PlantedBugs.RejectedAfterAll.class)),
    /**
     * A log directory move fails to copy some batches. Those batches are also missing at the end of the run. Also fails
     * {@code replicas-differ}.
     */
    COPY_INCOMPLETE("wrong-copy", VerdictOfSeed.NONE,
            Mutant.COPY_LACKS_BATCHES.bug()),
    /**
     * The source log is not deleted after a log directory move. The run cannot finish, because it waits until each
     * replica has only one log. Also fails {@code no-progress}.
     */
    FORMER_LOG_KEPT("replica-twice", VerdictOfSeed.NONE,
            Bug.in("replica.DirectoryMove", "deleteFormerFiles/0", PlantedBugs.Nothing.class)),
    /**
     * Consumers can read only the first half of each log. The check reports partitions that could not be read at the
     * end of the run, which also means that the cluster has not recovered. Also fails {@code no-progress}.
     */
    HALF_READABLE("unseen", VerdictOfSeed.NONE,
            Bug.in("replica.served.ServedPartition", "readableEnd/1", PlantedBugs.Half.class)),
    /**
     * Clients build batches in reverse order. Acknowledgements assign offsets in the original order, so the first
     * consumer sees conflicting offsets. Also fails {@code inconsistent-offsets} and {@code lost-write}.
     */
    BACK_TO_FRONT("int-nonmonotonic-send", VerdictOfSeed.NONE,
            Bug.in("client.produce.ProducerBatch", "values/0", PlantedClientBugs.BackToFront.class)),
    /**
     * Some acknowledgements report an offset that is too low by five. That offset holds a different record, or no
     * record. Also fails {@code inconsistent-offsets}.
     */
    TOLD_FIVE_IN_FRONT("G0-realtime", VerdictOfSeed.NONE,
            Bug.in("replica.leader.PartitionLeader", "append/3", PlantedBugs.FiveInFront.class)),
    /**
     * A follower truncates to its own high watermark, instead of the offset at which its log diverges from the leader's
     * log (KIP-101). The check fails when the follower is elected, and consumers notice the loss later. Also fails
     * {@code lost-write}.
     */
    TRUNCATED_TO_HIGH_WATERMARK("replicas-differ", "failover-chain", ClusterBug.TRUNCATED_TO_HIGH_WATERMARK.bug()),
    /**
     * A leader does not tell a follower that their logs have diverged. The follower appends to its own history, which
     * also differs from the leader's log in the end. Also fails {@code divergent-replica}.
     */
    DIVERGENCE_IGNORED("spliced-history", VerdictOfSeed.ALL,
            Bug.in("replica.fetch.FetchedPartition", "diverge/1", PlantedBugs.Nothing.class)),
    /**
     * A lagging follower receives the record after the requested record. The follower accepts the gap only from a
     * leader that imitates Kafka, and is then missing a committed record when it joins the ISR. Also fails {@code
     * replicas-differ}.
     */
    LAGGARD_MISSES_ONE("replica-gap", VerdictOfSeed.ALL,
            Bug.in("replica.leader.PartitionLeader", "readForFollower/3", PlantedClusterBugs.LaggardMissesOne.class)),
    /**
     * Any client may commit offsets for a group with members. The commit that moves the offset backward has an old
     * generation. Also fails {@code stale-commit}.
     */
    STRANGERS_COMMIT("nonmonotonic-commit", "client-pause", SingleFaultBug.STRANGERS_COMMIT.bug()),
    /**
     * The offsets of committed transactions are dropped. A new member of the group consumes the records again, and
     * transforms them again. Also fails {@code processed-twice}.
     */
    COMMITTED_OFFSETS_DROPPED("consumed-twice", "client-kill",
            Bug.in("group.machine.GroupStateMachine", "transactionEnded/2",
                    PlantedTransactionBugs.CommittedDropped.class)),
    /** The offsets of committed transactions are dropped. Also fails {@code consumed-twice}. */
    INPUT_READ_AGAIN("processed-twice", "client-kill", COMMITTED_OFFSETS_DROPPED.bug()),
    /**
     * Consumers treat some committed batches as aborted. All consumers of the partition miss these records, not only
     * the list-append clients. Also fails {@code lost-write} and {@code poll-skip}.
     */
    COMMITTED_TAKEN_FOR_ABORTED("incompatible-order", VerdictOfSeed.NONE,
            Bug.in("client.fetch.AbortedRecords", "contains/1", PlantedClientBugs.SomeTakenForAborted.class)),
    /**
     * Consumers with {@code read_committed} read up to the high watermark. Some of these records are later aborted, and
     * are missing at the end of the run. Also fails {@code lost-write}.
     */
    ISOLATION_IGNORED("uncommitted-read", VerdictOfSeed.NONE,
            Bug.in("replica.served.ServedPartition", "readableEnd/1", PlantedTransactionBugs.NotCommittedOnly.class)),
    /**
     * A topic's first partition aborts transactions that the other partitions commit. The marker check reports the
     * cause, and the other checks report the effects. Also fails {@code lost-write} and {@code wrong-marker}.
     */
    FIRST_PARTITION_ABORTS("G0", VerdictOfSeed.NONE,
            Bug.in("replica.leader.PartitionLeader", "endTransaction/1", PlantedTransactionBugs.FirstAborts.class)),
    /**
     * Same bug as for {@code G0}. The check covers only transactions whose commit got no response. Also fails {@code
     * lost-write} and {@code wrong-marker}.
     */
    HALF_COMMITTED("torn", VerdictOfSeed.NONE, FIRST_PARTITION_ABORTS.bug()),
    /**
     * Consumers do not notice the end of an aborted transaction, so they miss that producer's later transactions. Any
     * consumer may miss them, not only the list-append clients. Also fails {@code lost-write} and {@code poll-skip}.
     */
    ABORTED_WITHOUT_END("G1c", VerdictOfSeed.NONE,
            Bug.in("client.fetch.AbortedRecords", "contains/1", PlantedClientBugs.MarkersIgnored.class)),
    /**
     * Same bug as for {@code G1c}. One transaction misses an append. Also fails {@code lost-write} and {@code
     * poll-skip}.
     */
    APPEND_MISSED("G-single-item", VerdictOfSeed.NONE, ABORTED_WITHOUT_END.bug()),
    /**
     * A list-append client misses the last element of each list that it only reads, so it sees part of another
     * transaction. Also fails {@code G-single-item}.
     */
    STALE_LIST_READ("G1b", VerdictOfSeed.NONE,
            Bug.in("sim.workload.txn.ListProgram$Shard", "steps/1", PlantedClientBugs.StaleListReads.class)),
    /** Same bug as for {@code G1b}. Two transactions miss each other's append. Also fails {@code G-single-item}. */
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
