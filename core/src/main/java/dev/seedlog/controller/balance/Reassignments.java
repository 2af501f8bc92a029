package dev.seedlog.controller.balance;

import static java.util.Objects.requireNonNull;

import dev.seedlog.controller.partition.Election;
import dev.seedlog.controller.partition.LeadershipChanges;
import dev.seedlog.controller.plan.Availability;
import dev.seedlog.controller.plan.BrokerCapacity;
import dev.seedlog.controller.plan.LogSizes;
import dev.seedlog.controller.plan.Move;
import dev.seedlog.metadata.BalancerImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.MoveReason;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.ReplicaChange;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.wire.metadata.PartitionChangeRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Ends and begins the balancer's reassignments in one decision. They are Kafka's ordinary ones (KIP-455), so an old
 * replica goes only when the new ones are in sync ({@code PartitionChangeBuilder}).
 *
 * <p>The balancer owns a reassignment only while its target is the one that the balancer has set. It never changes a
 * partition that another client is reassigning.
 */
final class Reassignments {
    /** These limits keep the records of a decision within one batch. */
    private static final int MAX_RUNNING = 200;
    private static final int MAX_STARTS_AT_ONCE = 200;

    private final ClusterSurvey survey;
    private final LeadershipChanges changes;
    private final LogSizes sizes;
    private final List<MetadataRecord> records;
    /** The moves that run on, and that this decision has not changed. */
    private final Map<TopicPartitionId, ReplicaChange> continuing = new TreeMap<>();
    /** The partitions that this decision has looked at. A second record would be based on an outdated image. */
    private final Set<TopicPartitionId> touched = new TreeSet<>();
    private final Map<Integer, Inflow> inflows = new TreeMap<>();
    private final List<Move> waiting = new ArrayList<>();
    private BalancerImage state;
    private int running;
    private int started;
    private boolean waitsForSlot;

    /** The replicas that a broker is copying. */
    private static final class Inflow {
        private int moves;
        private int startedNow;
        private long missingBytes;
    }

    /** @param records receives the changes of partitions */
    Reassignments(ClusterSurvey survey, List<MetadataRecord> records) {
        this.survey = survey;
        this.changes = new LeadershipChanges(survey.image(), survey.controller().schema());
        this.sizes = survey.sizes();
        this.records = records;
        this.state = survey.state();
    }

    /** The state with the moves that run after this decision. */
    BalancerImage state() {
        return state;
    }

    /** The planned moves that can still begin later. */
    List<Move> waiting() {
        return waiting;
    }

    boolean hasStarted() {
        return started > 0;
    }

    /** Whether a planned move waits only because too many others run. */
    boolean waitsForSlot() {
        return waitsForSlot;
    }

    /** Forgets the moves that have ended, and cancels those that are no longer wanted or cannot end. */
    void review(MoveProgress progress) {
        state.moves().forEach((id, move) -> {
            touched.add(id);
            TopicImage topic = survey.image().topics().topic(id.topicId());
            PartitionImage partition = topic == null ? null : topic.partition(id.partitionId());
            if (topic == null || partition == null || !partition.assignment().target().equals(move.to())) {
                // The topic was deleted, or an operator has cancelled or replaced the reassignment.
                state = move.to().equals(survey.goals().assignments().get(id)) ? state.withAssignment(id, null) : state;
            } else if (!partition.assignment().isChanging()) {
                add(changes.changer(topic, partition, survey.image().cluster()::isActive).election(Election.PREFERRED)
                        .change(id.topicId(), id.partitionId()));
            } else if (!isObsolete(id, move, partition, progress) || !cancel(topic, id, partition, move)) {
                continuing.put(id, move);
                count(id, move, partition);
                return;
            }
            state = state.withMove(id, null);
        });
    }

    /** The next plan finds another broker for a stalled move, unless an operator has chosen this one. */
    private boolean isObsolete(TopicPartitionId id, ReplicaChange move, PartitionImage partition,
            MoveProgress progress) {
        return !survey.wants(id, move) || move.reason() != MoveReason.REQUESTED
                && progress.isStalled(id, survey.nowNanos())
                && move.added().stream().anyMatch(broker -> !partition.isr().containsInt(broker)
                        && (!survey.image().cluster().isActive(broker) || survey.isFull(broker)
                                || survey.isOffline(partition, broker)));
    }

    /**
     * Returns false if the partition may depend on a new replica; the move must then continue. A new replica that
     * is in sync stands in for an old one that is not. Without a leader, it may have the only log that is left.
     */
    private boolean cancel(TopicImage topic, TopicPartitionId id, PartitionImage partition, ReplicaChange move) {
        List<Integer> isr = partition.isr().stream().filter(move.from()::containsInt).toList();
        long activeInSync = isr.stream().filter(survey.image().cluster()::isActive).count();
        if (!partition.hasLeader()
                || move.added().stream().anyMatch(partition::mayBeElected) && activeInSync < move.from().size()) {
            return false;
        }
        add(changes.canceller(topic, partition, move.from()).change(id.topicId(), id.partitionId()));
        return true;
    }

    /** Begins the planned moves for which there are slots and room, and drops those that are outdated. */
    void start(List<Move> planned) {
        for (Move move : planned) {
            if (!hasSlot(move)) {
                waitsForSlot = true;
                waiting.add(move);
            } else if (isCurrent(move)) {
                if ((continuing.containsKey(move.id()) || !touched.contains(move.id()))
                        && move.change().added().stream().allMatch(to -> hasRoom(to, move))) {
                    start(move);
                } else {
                    waiting.add(move);
                }
            }
        }
    }

    private boolean hasSlot(Move move) {
        int maxMoves = survey.settings().maxMovesPerBroker();
        return maxMoves > 0 && (running < MAX_RUNNING || continuing.containsKey(move.id()))
                && started < MAX_STARTS_AT_ONCE
                && move.change().added().stream().allMatch(broker -> inflow(broker).moves < maxMoves);
    }

    private boolean isCurrent(Move move) {
        PartitionImage partition = survey.image().topics().partition(move.id().topicId(), move.id().partitionId());
        return partition != null && partition.hasLeader()
                && (!partition.assignment().isChanging() || continuing.containsKey(move.id()))
                && partition.replicas().equals(move.from()) && survey.wants(move.id(), move.change())
                && move.change().added().stream().allMatch(to -> survey.availability(to) == Availability.OPEN);
    }

    /** The plan has counted room that other moves free. This counts only the room that is there. */
    private boolean hasRoom(int broker, Move move) {
        BrokerCapacity capacity = survey.capacity(broker);
        return survey.controller().replicaRoom().replicasOf(broker) + inflow(broker).startedNow < capacity.maxReplicas()
                && capacity.usedBytes() + inflow(broker).missingBytes + move.sizeBytes() <= capacity.maxBytes();
    }

    /** A running move that gets another target keeps its reason, and the replicas to which a cancellation returns. */
    private void start(Move move) {
        TopicImage topic = requireNonNull(survey.image().topics().topic(move.id().topicId()));
        PartitionImage partition = requireNonNull(topic.partition(move.id().partitionId()));
        MetadataRecord record = changes.reassigner(topic, partition, move.to()).election(Election.PREFERRED)
                .change(topic.id(), move.id().partitionId());
        add(record);
        touched.add(move.id());
        started++;
        ReplicaChange earlier = continuing.remove(move.id());
        state = state.withMove(move.id(), null);
        if (record != null && partition.changedBy((PartitionChangeRecord) record.value()).assignment().isChanging()) {
            state = state.withMove(move.id(),
                    earlier == null ? move.change() : new ReplicaChange(earlier.reason(), earlier.from(), move.to()));
            count(move.id(), move.change(), partition);
            move.change().added().forEach(broker -> inflow(broker).startedNow++);
        }
    }

    /** A replica takes a slot only while it can copy, so that a stalled move holds up no others. */
    private void count(TopicPartitionId id, ReplicaChange move, PartitionImage partition) {
        running++;
        for (int broker : move.added()) {
            inflow(broker).moves += partition.hasLeader() && !partition.isr().containsInt(broker) ? 1 : 0;
            inflow(broker).missingBytes += Math.max(0, sizes.sizeBytes(move.from(), id) - sizes.sizeBytes(broker, id));
        }
    }

    private Inflow inflow(int broker) {
        return inflows.computeIfAbsent(broker, any -> new Inflow());
    }

    private void add(@Nullable MetadataRecord record) {
        if (record != null) {
            records.add(record);
        }
    }
}
