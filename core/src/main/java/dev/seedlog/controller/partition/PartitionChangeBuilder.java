package dev.seedlog.controller.partition;

import dev.seedlog.base.LateInit;
import dev.seedlog.base.Uuid;
import dev.seedlog.metadata.LeaderRecoveryState;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.MinIsr;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.ReplicaAssignment;
import dev.seedlog.metadata.feature.MetadataVersion;
import dev.seedlog.metadata.storage.DirectoryIds;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.metadata.PartitionChangeRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Builds a PartitionChangeRecord, as a pure function. It completes a reassignment whose new replicas are in sync
 * (KIP-455), updates the eligible leader replicas, elects a leader, and increases the leader epoch if followers must
 * notice the change.
 *
 * <p>The controller cannot see the logs, so it elects leaders based on ISR membership. Every ISR member has all
 * acknowledged records. So does a replica whose departure leaves the ISR below {@code min.insync.replicas}, because the
 * high watermark stops advancing at that point. Such replicas are the eligible leader replicas, or ELR (KIP-966). For
 * example, with a minimum of 2:
 *
 * <pre>
 * event                              leader   ISR         ELR
 *                                    1        [1, 2, 3]   []
 * broker 3 is fenced                 1        [1, 2]      []       commits continue without it
 * broker 2 is fenced                 1        [1]         [2]      commits stop
 * broker 1 is fenced                 none     []          [1, 2]
 * broker 1 returns, and lost data    none     []          [2]
 * broker 2 returns                   2        [2]         []
 * </pre>
 *
 * <p>Without the ELR, broker 1 would lead as the last ISR member, and the others would truncate the records that it has
 * lost.
 *
 * <p>Invariant: without an unclean leader election, the leader has every acknowledged record: it is an ISR member or,
 * if the ISR is empty, an eligible leader replica.
 */
public final class PartitionChangeBuilder {

    /**
     * The settings that all partitions of a change share.
     *
     * @param version determines the fields of the record
     * @param elrEnabled whether eligible leader replicas are enabled
     */
    record Rules(MetadataVersion version, boolean elrEnabled) {
    }

    private final PartitionImage partition;
    private final Rules rules;
    private final MinIsr minIsr;
    private IntPredicate mayLead;
    private Election election = Election.ONLINE;
    private List<Integer> uncleanShutdown = List.of();
    private IntPredicate incompleteMayLead = broker -> false;
    private IntPredicate leadsLast = broker -> false;
    private IntPredicate isAvoided = broker -> false;
    private IntPredicate canConfirm = broker -> false;
    private boolean awaitsLogEnds;
    private int confirmedBy = PartitionImage.NO_LEADER;
    private LeaderRecoveryState targetRecovery;
    private int movedReplica = PartitionImage.NO_LEADER;
    @LateInit
    private Uuid movedTo;

    private List<Integer> isr;
    private List<Integer> replicas;
    private List<Integer> removing;
    private List<Integer> adding;
    private List<Integer> elr;
    private List<Integer> lastKnownElr;
    private int leader;
    private boolean electedUncleanly;
    private boolean needsNewLeaderEpoch;

    /**
     * Starts a change of a partition.
     *
     * @param mayLead whether a broker is active and the replica's directory is online
     * @param minIsr {@code min.insync.replicas} of the topic
     */
    PartitionChangeBuilder(PartitionImage partition, Rules rules, IntPredicate mayLead, MinIsr minIsr) {
        this.partition = partition;
        this.rules = rules;
        this.mayLead = mayLead;
        this.minIsr = minIsr;
        this.isr = partition.isr();
        this.replicas = partition.replicas();
        this.removing = partition.assignment().removing();
        this.adding = partition.assignment().adding();
        this.elr = partition.elr();
        this.lastKnownElr = partition.lastKnownElr();
        this.leader = partition.leader();
        this.targetRecovery = partition.recovery();
    }

    public PartitionChangeBuilder election(Election kind) {
        election = kind;
        return this;
    }

    public PartitionChangeBuilder isr(List<Integer> wanted) {
        isr = wanted;
        return this;
    }

    /** Sets the replicas, and which of them a reassignment adds and removes. */
    public PartitionChangeBuilder assignment(List<Integer> wanted, List<Integer> toRemove, List<Integer> toAdd) {
        replicas = wanted;
        removing = toRemove;
        adding = toAdd;
        return this;
    }

    /** Sets the directory of a broker's replica. */
    PartitionChangeBuilder directory(int broker, Uuid directory) {
        movedReplica = broker;
        movedTo = directory;
        return this;
    }

    PartitionChangeBuilder recovery(LeaderRecoveryState wanted) {
        targetRecovery = wanted;
        return this;
    }

    /** Marks brokers that may have lost unflushed data. They cannot be eligible leader replicas. */
    PartitionChangeBuilder uncleanShutdown(List<Integer> brokers) {
        uncleanShutdown = brokers;
        return this;
    }

    /** Sets the brokers whose incomplete replicas an unclean election may choose if there is no other one. */
    PartitionChangeBuilder incompleteMayLead(IntPredicate active) {
        incompleteMayLead = active;
        return this;
    }

    /** Sets whether an election of the last known leader is left to {@link LastKnownLeaderElections}. */
    PartitionChangeBuilder awaitsLogEnds(boolean awaits) {
        awaitsLogEnds = awaits;
        return this;
    }

    /** Sets the brokers in maintenance. They lead only if no other replica can be elected cleanly. */
    PartitionChangeBuilder leadsLast(IntPredicate isInMaintenance) {
        leadsLast = isInMaintenance;
        return this;
    }

    /** Sets the unhealthy brokers. They still rank above brokers in maintenance, which may stop at any time. */
    PartitionChangeBuilder avoiding(IntPredicate isUnhealthy) {
        isAvoided = isUnhealthy;
        return this;
    }

    /** Sets the brokers that, as leaders, confirm a reassignment that is ready. Apache Kafka brokers do not. */
    PartitionChangeBuilder canConfirm(IntPredicate isSeedlog) {
        canConfirm = isSeedlog;
        return this;
    }

    /** Records that the leader requested this change in the current partition epoch, and so still has its log. */
    PartitionChangeBuilder confirmedBy(int broker) {
        confirmedBy = broker;
        return this;
    }

    /** Starts a new leader epoch even if the leader stays, which invalidates all fetch requests in flight. */
    PartitionChangeBuilder newLeaderEpoch() {
        needsNewLeaderEpoch = true;
        return this;
    }

    /** The change record, or null if nothing changes. */
    public @Nullable MetadataRecord change(Uuid topicId, int partitionId) {
        completeReassignment();
        chooseEligible();
        elect();
        if (electedUncleanly) {
            isr = List.of(leader);
            elr = List.of();
        }
        if (!rules.elrEnabled() && leader != PartitionImage.NO_LEADER) {
            elr = List.of();
        }
        PartitionChangeRecord.Builder record =
                PartitionChangeRecord.builder().topicId(topicId).partitionId(partitionId);
        boolean changed = writeLeaderAndIsr(record);
        changed |= writeEligible(record);
        changed |= writeAssignment(record);
        changed |= writeRecovery(record);
        assert leader == PartitionImage.NO_LEADER || leader == partition.leader() || isr.contains(leader)
                : "a new leader must be in the ISR";
        assert !rules.elrEnabled() || Collections.disjoint(isr, elr) : "a replica is in both the ISR and the ELR";
        assert !rules.elrEnabled() || elr.isEmpty() || !isAtMinimum() : "the ISR can commit without the ELR";
        return changed ? MetadataRecord.of(record.build(), rules.version().partitionRecordVersion()) : null;
    }

    /**
     * Completes a reassignment that {@linkplain ReplicaAssignment#isReadyToComplete is ready}.
     *
     * <p>A broker that has just lost its disk stays in the ISR until its session expires, so ISR membership does not
     * prove that the remaining replicas have the records. Replicas are therefore removed in two steps. First a
     * remaining replica becomes the leader. Then that leader confirms the removal with an AlterPartition request. If
     * it has failed instead, it is fenced, and the old replicas can still take over.
     */
    private void completeReassignment() {
        if (removing.isEmpty() && adding.isEmpty()) {
            return;
        }
        ReplicaAssignment assignment = newAssignment();
        if (!assignment.isReadyToComplete(isr, minIsr)) {
            return;
        }
        List<Integer> remainingIsr = without(isr, removing);
        if (!removing.isEmpty()) {
            if (remainingIsr.stream().noneMatch(mayLead::test)) {
                return;
            }
            // This also restricts the election that follows, even if the removal must wait for a confirmation.
            mayLead = mayLead.and(remainingIsr::contains);
            int nextLeader = cleanLeader();
            if (nextLeader != confirmedBy && canConfirm.test(nextLeader)) {
                return;
            }
        }
        isr = remainingIsr;
        replicas = assignment.target();
        removing = List.of();
        adding = List.of();
    }

    /**
     * A replica that leaves an ISR below min.insync.replicas has every acknowledged record, because no acks=all write
     * succeeds in the meantime.
     */
    private void chooseEligible() {
        if (!rules.elrEnabled()) {
            // After the feature is disabled, the existing ELR remains valid for one more election.
            elr = without(elr, uncleanShutdown);
            return;
        }
        if (isAtMinimum()) {
            elr = List.of();
            return;
        }
        TreeSet<Integer> candidates = new TreeSet<>(elr);
        candidates.addAll(partition.isr());
        candidates.removeAll(isr);
        candidates.removeAll(uncleanShutdown);
        candidates.retainAll(replicas);
        elr = List.copyOf(candidates);
    }

    private boolean isAtMinimum() {
        return isr.size() >= newAssignment().effectiveMinIsr(minIsr.guaranteed());
    }

    private ReplicaAssignment newAssignment() {
        return new ReplicaAssignment(IntList.copyOf(replicas), directories(), IntList.copyOf(removing),
                IntList.copyOf(adding));
    }

    private void elect() {
        int chosen = electLeader();
        if (chosen == partition.leader()) {
            // Keeping the current leader loses no records, even if only an unclean election would choose it.
            electedUncleanly = false;
            return;
        }
        leader = chosen;
        assert chosen == PartitionImage.NO_LEADER || electedUncleanly || isr.contains(chosen) || elr.contains(chosen)
                : "a clean election must choose a replica with every acknowledged record";
        if (partition.isIncomplete(chosen)) {
            // The incomplete replica's log is now authoritative. Its broker will report the log directory again.
            directory(chosen, DirectoryIds.UNASSIGNED);
        }
        if (elr.contains(chosen)) {
            isr = List.of(chosen);
            // min.insync.replicas may have been lowered: then the ISR can commit records that the eligible replicas do
            // not have.
            elr = isAtMinimum() ? List.of() : without(elr, isr);
        }
    }

    /**
     * Elects a leader with every acknowledged record if there is one. Otherwise, an unclean leader election selects the
     * first live replica, if it is allowed. Replicas that a reassignment adds come last, because they may be empty.
     */
    private int electLeader() {
        int clean = cleanLeader();
        if (clean != PartitionImage.NO_LEADER) {
            return clean;
        }
        if (lastLeaderMayLead()) {
            if (awaitsLogEnds && replicas.size() > 1) {
                return PartitionImage.NO_LEADER;
            }
            electedUncleanly = true;
            return lastKnownElr.get(0);
        }
        if (election == Election.UNCLEAN) {
            List<Integer> candidates = new ArrayList<>(without(replicas, adding));
            candidates.addAll(adding);
            Optional<Integer> chosen = candidates.stream().filter(mayLead::test).findFirst().or(() -> candidates
                    .stream().filter(partition::isIncomplete).filter(incompleteMayLead::test).findFirst());
            electedUncleanly = chosen.isPresent();
            return chosen.orElse(PartitionImage.NO_LEADER);
        }
        return PartitionImage.NO_LEADER;
    }

    /** The best leader that has every acknowledged record, or {@link PartitionImage#NO_LEADER}. */
    private int cleanLeader() {
        IntPredicate isInService = replica -> isClean(replica) && !leadsLast.test(replica);
        int best = firstOf(isInService.and(isAvoided.negate()));
        best = best == PartitionImage.NO_LEADER ? firstOf(isInService) : best;
        return best == PartitionImage.NO_LEADER ? firstOf(this::isClean) : best;
    }

    /**
     * Returns the first suitable candidate, in this order: the preferred leader (only in a preferred election), the
     * current leader, and the replicas in assignment order.
     */
    private int firstOf(IntPredicate isSuitable) {
        if (election == Election.PREFERRED && !replicas.isEmpty() && isSuitable.test(replicas.get(0))) {
            return replicas.get(0);
        }
        if (partition.hasLeader() && isSuitable.test(partition.leader())) {
            return partition.leader();
        }
        return replicas.stream().filter(isSuitable::test).findFirst().orElse(PartitionImage.NO_LEADER);
    }

    private boolean isClean(int replica) {
        boolean isEligibleWithoutIsr = isr.isEmpty() && elr.contains(replica);
        return (isr.contains(replica) || isEligibleWithoutIsr) && mayLead.test(replica);
    }

    /**
     * Whether the last known leader may be elected. If all ISR and ELR members were shut down uncleanly, the last known
     * leader is likely to have lost the fewest records (KIP-966, balanced recovery). This also applies after the ELR
     * feature is disabled; otherwise the partition would stay leaderless.
     */
    private boolean lastLeaderMayLead() {
        if (!elr.isEmpty() || !isr.isEmpty() || lastKnownElr.size() != 1) {
            return false;
        }
        int last = lastKnownElr.get(0);
        return replicas.contains(last) && mayLead.test(last);
    }

    private boolean writeLeaderAndIsr(PartitionChangeRecord.Builder record) {
        boolean newLeader = leader != partition.leader();
        // Without eligible leader replicas, an ISR never becomes empty: the last member stays.
        boolean newIsr = (!isr.isEmpty() || rules.elrEnabled()) && !isr.equals(partition.isr());
        boolean shrunk = newIsr && !isr.containsAll(partition.isr());
        boolean isShrinkWithNewEpoch = shrunk && rules.version().bumpsLeaderEpochWhenIsrShrinks();
        boolean bump = needsNewLeaderEpoch || !replicas.containsAll(partition.replicas()) || isShrinkWithNewEpoch;
        if (newIsr) {
            record.isr(IntList.copyOf(isr));
        }
        if (newLeader || bump) {
            record.leader(leader);
        }
        return newLeader || newIsr || bump;
    }

    private boolean writeEligible(PartitionChangeRecord.Builder record) {
        boolean changed = false;
        if (!elr.equals(partition.elr())) {
            record.eligibleLeaderReplicas(IntList.copyOf(elr));
            changed = true;
        }
        List<Integer> lastKnown = lastKnownElr;
        if (rules.elrEnabled() && isr.isEmpty() && !partition.isr().isEmpty()) {
            // A restarted leader loses leadership but stays in the ISR: every ISR member has all acknowledged records.
            lastKnown = List.of(partition.hasLeader() ? partition.leader() : partition.isr().getInt(0));
        } else if (leader != PartitionImage.NO_LEADER) {
            lastKnown = List.of();
        }
        if (!lastKnown.equals(partition.lastKnownElr())) {
            record.lastKnownElr(IntList.copyOf(lastKnown));
            changed = true;
        }
        return changed;
    }

    private boolean writeAssignment(PartitionChangeRecord.Builder record) {
        boolean changed = false;
        if (!replicas.equals(partition.replicas())) {
            record.replicas(IntList.copyOf(replicas));
            changed = true;
        }
        List<Uuid> directories = directories();
        if (rules.version().hasDirectories() && !directories.equals(partition.assignment().directories())) {
            record.directories(directories);
            changed = true;
        }
        if (!removing.equals(partition.assignment().removing())) {
            record.removingReplicas(IntList.copyOf(removing));
            changed = true;
        }
        if (!adding.equals(partition.assignment().adding())) {
            record.addingReplicas(IntList.copyOf(adding));
            changed = true;
        }
        return changed;
    }

    private List<Uuid> directories() {
        List<Uuid> directories = new ArrayList<>(replicas.size());
        for (int replica : replicas) {
            Uuid directory = replica == movedReplica ? movedTo : partition.assignment().directory(replica);
            // An added replica has no directory yet. Its broker thereby knows that an existing log is outdated.
            directories.add(directory == null ? DirectoryIds.UNASSIGNED : directory);
        }
        return directories;
    }

    private boolean writeRecovery(PartitionChangeRecord.Builder record) {
        LeaderRecoveryState next = electedUncleanly ? LeaderRecoveryState.RECOVERING : targetRecovery;
        if (next == partition.recovery()) {
            return false;
        }
        record.leaderRecoveryState(next.code());
        return true;
    }

    private static List<Integer> without(List<Integer> list, List<Integer> gone) {
        List<Integer> kept = new ArrayList<>(list);
        kept.removeAll(gone);
        return List.copyOf(kept);
    }
}
