package dev.seedlog.controller.partition;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Uuid;
import dev.seedlog.controller.call.ConfigSchema;
import dev.seedlog.controller.call.ControllerState;
import dev.seedlog.controller.call.PartitionIndex;
import dev.seedlog.controller.session.BrokerSessions;
import dev.seedlog.metadata.BalancerImage;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.ControllerImage;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.MinIsr;
import dev.seedlog.metadata.PartitionCondition;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.metadata.storage.DirectoryIds;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.metadata.PartitionChangeRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the leader, ISR and replica changes that result from cluster events, such as a broker being fenced or
 * unfenced, a log directory failing, or a reassignment starting.
 */
public final class LeadershipChanges {

    private static final byte RECOVERING = 1;
    private static final String UNCLEAN_LEADER_ELECTION = "unclean.leader.election.enable";

    private final MetadataImage image;
    private final PartitionIndex partitions;
    private final ConfigSchema schema;
    private final PartitionChangeBuilder.Rules rules;
    private final Set<Integer> inMaintenance;
    /** False if a Kafka controller could take over, because it would not resume a postponed election. */
    private final boolean awaitsLogEnds;
    private @Nullable BrokerSessions health;
    private @Nullable TopicRules lastAsked;

    /** The configurations of a topic that leader elections depend on. */
    private record TopicRules(String topic, MinIsr minIsr, boolean uncleanElectionEnabled) {
    }

    public LeadershipChanges(ControllerState controller) {
        this(controller, BalancerImage.of(controller.image()));
    }

    /** @param balancer supplies the brokers in maintenance, including changes that are not in the image yet */
    public LeadershipChanges(ControllerState controller, BalancerImage balancer) {
        this.inMaintenance = balancer.inMaintenance();
        this.image = controller.image();
        this.partitions = controller.partitions();
        this.schema = controller.schema();
        this.rules = new PartitionChangeBuilder.Rules(image.metadataVersion(),
                image.features().eligibleLeaderReplicasEnabled());
        this.awaitsLogEnds = rules.elrEnabled()
                && image.cluster().controllers().values().stream().allMatch(ControllerImage::isSeedlog);
    }

    /** Makes elections prefer brokers that are neither stalled nor unreachable. */
    public LeadershipChanges avoidingUnhealthy(BrokerSessions sessions) {
        health = sessions;
        return this;
    }

    private boolean isUnhealthy(int broker, PartitionImage partition, IntPredicate isLive) {
        BrokerSessions sessions = health;
        return sessions != null && (sessions.isStalled(broker)
                || partition.isr().stream().anyMatch(id -> isLive.test(id) && sessions.mayNotReach(id, broker)));
    }

    /** Removes a broker from all ISRs, because it is fenced or shuts down. */
    public List<MetadataRecord> brokerGone(int broker) {
        return remove(broker, partition -> partition.isr().containsInt(broker), List.of());
    }

    /**
     * Whether fencing a broker would leave a partition with no leader, or with a leader that may be missing
     * acknowledged records.
     */
    public boolean costsMoreThanAnElection(int broker) {
        for (MetadataRecord record : brokerGone(broker)) {
            PartitionChangeRecord change = (PartitionChangeRecord) record.value();
            if (change.leader() == PartitionImage.NO_LEADER
                    || change.leaderRecoveryState() == RECOVERING) {
                return true;
            }
        }
        return false;
    }

    /** Whether fencing a broker would elect a leader that may be missing acknowledged records. */
    public boolean causesUncleanElection(int broker) {
        return brokerGone(broker).stream()
                .anyMatch(record -> ((PartitionChangeRecord) record.value()).leaderRecoveryState() == RECOVERING);
    }

    /** Removes a stalled broker from each ISR that has {@code min.insync.replicas} healthy members without it. */
    public List<MetadataRecord> brokerStalled(int broker, IntPredicate isHealthy) {
        return changeEach(partitions.on(broker), (topic, partition) -> {
            int minIsr = minIsr(topic.name()).forPartition(partition.assignment());
            boolean isDispensable = partition.isr().containsInt(broker) && partition.isr().stream()
                    .filter(inOnlineDirectory(partition, isHealthy)::test).count() >= minIsr;
            return !isDispensable ? null
                    : changer(topic, partition, isHealthy.or(id -> id != broker && id == partition.leader()))
                            .isr(without(partition.isr(), broker));
        }).toList();
    }

    /** Removes an unregistered broker from all ISRs and ELRs. */
    public List<MetadataRecord> brokerUnregistered(int broker) {
        return uncleanShutdown(broker);
    }

    /** Removes a broker that lost unflushed data from all ISRs and ELRs. */
    List<MetadataRecord> uncleanShutdown(int broker) {
        return remove(broker, partition -> partition.isInSyncOrEligible(broker), List.of(broker));
    }

    /**
     * Like {@link #uncleanShutdown}, but also marks the replicas in log directories that were restored from a backup as
     * incomplete, unless the partition has no other replica.
     */
    public List<MetadataRecord> directoriesRestored(int broker, List<Uuid> restored) {
        Predicate<PartitionImage> isRestored =
                partition -> partition.replicas().size() > 1 && restored.contains(partition.directoryOf(broker));
        List<MetadataRecord> records = new ArrayList<>(remove(broker,
                isRestored.negate().and(partition -> partition.isInSyncOrEligible(broker)), List.of(broker)));
        partitions.on(broker).filter(each -> isRestored.test(each.partition()))
                .map(each -> inDirectory(each.topic(), each.number(), broker, DirectoryIds.INCOMPLETE, true))
                .filter(Objects::nonNull).forEach(records::add);
        return records;
    }

    /**
     * Handles a restarted broker that still has all its data in these log directories. It loses its leaderships until
     * it is unfenced, but stays in the ISRs and ELRs. Replicas in other directories leave the ISRs. They can still be
     * eligible, because their directories may return.
     */
    public List<MetadataRecord> brokerRestarted(BrokerImage before, List<Uuid> directories) {
        int broker = before.id();
        boolean hasAll = directories.containsAll(before.logDirs());
        IntPredicate active = id -> id != broker && image.cluster().isActive(id);
        return changeEach(partitions.on(broker), (topic, partition) -> {
            Uuid directory = partition.assignment().directory(broker);
            if (directory == null || directories.isEmpty() || directories.contains(directory)
                    || (hasAll && DirectoryIds.isOnline(directory, directories))) {
                // The broker will be back soon, so no unclean election is done in the meantime.
                return partition.leader() == broker ? changer(topic, partition, active) : null;
            }
            boolean mayReturn = !DirectoryIds.isReserved(directory) || directory.equals(DirectoryIds.LOST);
            if (!partition.isInSyncOrEligible(broker)) {
                return null;
            }
            return changer(topic, partition, active).election(election(topic, partition))
                    .isr(without(partition.isr(), broker)).uncleanShutdown(mayReturn ? List.of() : List.of(broker));
        }).toList();
    }

    /**
     * Returns the election type for an automatic election. It is never unclean while the partition is waiting for its
     * replicas' logs to be compared.
     */
    Election election(TopicImage topic, PartitionImage partition) {
        return uncleanElectionEnabled(topic.name()) && !partition.awaitsComparison() ? Election.UNCLEAN
                : Election.ONLINE;
    }

    /**
     * Holds elections after a broker has become available: for partitions that have no leader, whose leader is in
     * maintenance, or whose reassignment may be waiting for this broker to lead.
     */
    public List<MetadataRecord> brokerLive(int broker) {
        Map<TopicPartitionId, PartitionIndex.Entry> waiting = new TreeMap<>();
        Consumer<PartitionIndex.Entry> add = each -> waiting.put(each.id(), each);
        partitions.in(PartitionCondition.OFFLINE).forEach(add);
        inMaintenance.stream().flatMap(partitions::ledBy).forEach(add);
        partitions.in(PartitionCondition.REASSIGNING).filter(each -> each.partition().isr().containsInt(broker))
                .forEach(add);
        IntPredicate active = id -> id == broker || image.cluster().isActive(id);
        return changeEach(waiting.values().stream(),
                (topic, partition) -> changer(topic, partition, active).election(election(topic, partition))).toList();
    }

    /** Moves leaderships off brokers in maintenance, and back to a broker whose maintenance has ended. */
    public List<MetadataRecord> maintenanceChanged(int broker) {
        return changeEach(partitions.on(broker)
                .filter(each -> each.partition().hasLeader() && each.partition().isr().containsInt(broker)),
                (topic, partition) -> changer(topic, partition, image.cluster()::isActive)
                        .election(partition.preferredLeader() == broker ? Election.PREFERRED : Election.ONLINE))
                .toList();
    }

    /** Handles the loss of a log directory. */
    public List<MetadataRecord> directoryOffline(int broker, Uuid directory) {
        return remove(broker, partition -> directory.equals(partition.assignment().directory(broker))
                && partition.isr().containsInt(broker), List.of());
    }

    /** Elects preferred leaders, for at most {@code limit} partitions, unless a follower cannot reach them. */
    public List<MetadataRecord> preferredLeaders(int limit, BrokerSessions sessions) {
        return changeEach(partitions.in(PartitionCondition.IMBALANCED), (topic, partition) -> {
            boolean isReachable =
                    partition.isr().stream().filter(image.cluster()::isActive)
                            .noneMatch(id -> sessions.mayNotReach(id, partition.preferredLeader()));
            return !isReachable ? null
                    : changer(topic, partition, image.cluster()::isActive).election(Election.PREFERRED);
        }).limit(limit).toList();
    }

    /**
     * Elects leaders for at most {@code limit} partitions that have none. Unclean elections may have been enabled after
     * the last leader was lost.
     */
    public List<MetadataRecord> uncleanLeaders(int limit) {
        return changeEach(partitions.in(PartitionCondition.OFFLINE)
                .filter(each -> election(each.topic(), each.partition()) == Election.UNCLEAN),
                (topic, partition) -> changer(topic, partition, image.cluster()::isActive).election(Election.UNCLEAN))
                .limit(limit).toList();
    }

    /** Removes a broker from the ISRs of the affected partitions, and replaces it as their leader. */
    private List<MetadataRecord> remove(int broker, Predicate<PartitionImage> isAffected,
            List<Integer> uncleanShutdown) {
        IntPredicate active = id -> id != broker && image.cluster().isActive(id);
        return changeEach(partitions.on(broker).filter(each -> isAffected.test(each.partition())),
                (topic, partition) -> changer(topic, partition, active).election(election(topic, partition))
                        .uncleanShutdown(uncleanShutdown).isr(without(partition.isr(), broker)))
                .toList();
    }

    /** Returns the records for the partitions that change. The function returns null to skip a partition. */
    private static Stream<MetadataRecord> changeEach(Stream<PartitionIndex.Entry> candidates,
            BiFunction<TopicImage, PartitionImage, @Nullable PartitionChangeBuilder> changeOf) {
        return candidates.flatMap(each -> {
            PartitionChangeBuilder change = changeOf.apply(each.topic(), each.partition());
            return Stream.ofNullable(change == null ? null : change.change(each.topic().id(), each.number()));
        });
    }

    /** Elects the winner of an {@link UncleanRecovery}; null if it cannot lead now. */
    @Nullable MetadataRecord recover(TopicImage topic, int partitionId, int winner) {
        IntPredicate chosen = id -> id == winner && image.cluster().isActive(id);
        return changer(topic, requireNonNull(topic.partition(partitionId)), chosen).incompleteMayLead(chosen)
                .awaitsLogEnds(false).election(Election.UNCLEAN).change(topic.id(), partitionId);
    }

    /**
     * Assigns a broker's replica to a log directory. If the directory is offline, the replica leaves the ISR. An
     * incomplete replica, which has lost records, leaves the ELR too.
     */
    @Nullable MetadataRecord inDirectory(TopicImage topic, int partitionId, int broker, Uuid directory,
            boolean isIncomplete) {
        PartitionImage partition = requireNonNull(topic.partition(partitionId));
        boolean online = requireNonNull(image.cluster().broker(broker)).hasOnlineDirectory(directory);
        IntPredicate others = inOnlineDirectory(partition, image.cluster()::isActive);
        PartitionChangeBuilder changer = newBuilder(topic, partition,
                id -> id == broker ? online && image.cluster().isActive(id) : others.test(id));
        changer.election(election(topic, partition)).directory(broker, directory)
                .isr(online ? partition.isr() : without(partition.isr(), broker));
        return changer.uncleanShutdown(isIncomplete ? List.of(broker) : List.of())
                .change(topic.id(), partitionId);
    }

    /**
     * Removes a resigning replica from the ISR or, if it is not a member, from the ELR. In the second case the replica
     * may truncate its log next. A new leader epoch ensures that no proposal or delayed fetch request from before the
     * truncation can add the replica to the ISR again.
     *
     * @return null if no other ISR member can lead
     */
    @Nullable MetadataRecord resigned(TopicImage topic, int partitionId, int broker) {
        PartitionImage partition = requireNonNull(topic.partition(partitionId));
        IntPredicate others = id -> id != broker && image.cluster().isActive(id);
        if (partition.isr().stream().noneMatch(inOnlineDirectory(partition, others)::test)) {
            return null;
        }
        PartitionChangeBuilder changer = changer(topic, partition, others).isr(without(partition.isr(), broker));
        if (!partition.isr().containsInt(broker)) {
            changer.uncleanShutdown(List.of(broker)).newLeaderEpoch();
        }
        return changer.change(topic.id(), partitionId);
    }

    /** A change that only advances the partition epoch, which invalidates all AlterPartition requests in flight. */
    MetadataRecord nextPartitionEpoch(Uuid topicId, int partitionId) {
        return MetadataRecord.of(PartitionChangeRecord.builder().topicId(topicId).partitionId(partitionId).build(),
                rules.version().partitionRecordVersion());
    }

    /** Starts a change of a partition. Leaders must be active brokers whose directory is online. */
    public PartitionChangeBuilder changer(TopicImage topic, PartitionImage partition, IntPredicate active) {
        return newBuilder(topic, partition, inOnlineDirectory(partition, active));
    }

    private PartitionChangeBuilder newBuilder(TopicImage topic, PartitionImage partition, IntPredicate mayLead) {
        return new PartitionChangeBuilder(partition, rules, mayLead, minIsr(topic.name()))
                .awaitsLogEnds(awaitsLogEnds)
                .leadsLast(inMaintenance::contains)
                .avoiding(id -> id != partition.leader() && isUnhealthy(id, partition, mayLead))
                .canConfirm(id -> requireNonNull(image.cluster().broker(id)).isSeedlog());
    }

    /** Starts a reassignment to these replicas, or changes the target of the one in progress (KIP-455). */
    public PartitionChangeBuilder reassigner(TopicImage topic, PartitionImage partition, IntList wanted) {
        List<Integer> removing = partition.replicas().stream().filter(id -> !wanted.containsInt(id)).sorted().toList();
        // Replicas added by an earlier request stay in the adding list, so that a cancellation still drops them.
        List<Integer> adding = Stream.concat(wanted.stream().filter(id -> !partition.replicas().containsInt(id)),
                partition.assignment().adding().stream()).sorted().toList();
        return changer(topic, partition, image.cluster()::isActive)
                .assignment(Stream.concat(wanted.stream(), removing.stream()).toList(), removing, adding);
    }

    /**
     * Starts a change that cancels a reassignment. An added replica that is still catching up is removed immediately.
     * An added replica that could be elected may hold the only intact log, and so may any replica of a leaderless
     * partition. Such replicas are removed by a reassignment back to the original replicas.
     */
    public PartitionChangeBuilder canceller(TopicImage topic, PartitionImage partition, List<Integer> original) {
        List<Integer> retained = partition.replicas().stream().filter(id -> !original.contains(id))
                .filter(id -> partition.mayBeElected(id) || !partition.hasLeader()).sorted().toList();
        // The retained replicas still count as added, so a repeated cancellation has the same result.
        return changer(topic, partition, image.cluster()::isActive)
                .assignment(Stream.concat(original.stream(), retained.stream()).toList(), retained, retained);
    }

    /** Whether the last known leader is available, so that only the wait for log end reports delays the election. */
    boolean isLastKnownLeaderReady(PartitionImage partition) {
        return partition.reliesOnLastKnownLeader()
                && inOnlineDirectory(partition, image.cluster()::isActive).test(partition.lastKnownElr().getInt(0));
    }

    /** The active brokers whose replica of this partition is in an online directory. */
    IntPredicate inOnlineDirectory(PartitionImage partition, IntPredicate active) {
        return id -> {
            BrokerImage broker = image.cluster().broker(id);
            Uuid directory = partition.assignment().directory(id);
            return active.test(id) && broker != null && directory != null && broker.hasOnlineDirectory(directory);
        };
    }

    boolean uncleanElectionEnabled(String topic) {
        return rulesOf(topic).uncleanElectionEnabled;
    }

    /** The effective {@code min.insync.replicas} of a topic. */
    public MinIsr minIsr(String topic) {
        return rulesOf(topic).minIsr;
    }

    /** Returns a topic's election settings. The last result is cached, because callers iterate topic by topic. */
    private TopicRules rulesOf(String topic) {
        if (lastAsked == null || !lastAsked.topic.equals(topic)) {
            lastAsked = new TopicRules(topic, schema.minIsr(image.configs(), topic),
                    "true".equals(schema.effectiveTopicValue(image.configs(), topic, UNCLEAN_LEADER_ELECTION)));
        }
        return lastAsked;
    }

    private static IntList without(IntList isr, int broker) {
        if (!isr.containsInt(broker)) {
            return isr;
        }
        List<Integer> kept = new ArrayList<>(isr);
        kept.remove(Integer.valueOf(broker));
        return IntList.copyOf(kept);
    }
}
