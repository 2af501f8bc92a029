package dev.seedlog.sim.fault;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.histories.SituationCounts;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MinIsr;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.metadata.storage.DirectoryIds;
import dev.seedlog.sim.cluster.CommittedMetadata;
import dev.seedlog.sim.cluster.CorruptFiles;
import dev.seedlog.sim.cluster.ReplicaLog;
import dev.seedlog.sim.cluster.ServerCluster;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.plan.FaultExcuse;
import dev.seedlog.sim.plan.Plan;
import dev.seedlog.sim.workload.plan.ClusterAction;
import dev.seedlog.sim.workload.plan.ClusterPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Limits fault injection to the faults that records acknowledged with acks=all must survive. The budget is checked
 * immediately before a fault is injected, and each rule that can forbid a fault is a {@link FaultExcuse}. In a run that
 * may exceed the budget, such a fault is allowed instead, and the oracle is told first.
 *
 * <p>If brokers flush before they acknowledge, any host may lose power. Otherwise, a broker may lose unflushed records
 * or its disk if each of its partitions has another intact ISR or ELR member in an online directory (KIP-966). Without
 * ELR, an ISR that shrinks while the broker is down could end up containing only the replica that lost its records. A
 * replica that has lost records does not count, even if its broker has not yet reported the loss.
 *
 * <p>Two faults also require that the controller waits for log end reports longer than the faults last:
 * <ul>
 * <li>Two brokers lose power together. The intact replica may then leave the ISR before them, so nothing may harm a log
 * until the controller has compared the logs.
 * <li>Recovery cuts flushed records from a corrupt log end after a power failure, which does not demote the replica. No
 * other broker may lose records or power until the replica has verified its log end.
 * </ul>
 */
public final class FaultBudget {

    private static final String MIN_ISR = "min.insync.replicas";

    private final ServerCluster cluster;
    private final CommittedMetadata metadata;
    private final SituationCounts counts;
    private final boolean mayBeExceeded;
    private final boolean changesMinIsr;
    private final boolean isMixed;
    private final boolean flushedAcks;
    private final boolean awaitsAllLogEnds;
    private final MinIsr defaultMinIsr;
    /** For each broker, the number of its processes at its last fault. */
    private final Map<Integer, Integer> hit = new TreeMap<>();
    private final Map<Integer, Integer> lostRecords = new TreeMap<>();
    /** The replicas that have lost records and are still in the ISR or ELR. */
    private final List<Map.Entry<Integer, TopicPartition>> unreported = new ArrayList<>();
    private final Set<Integer> corrupted = new TreeSet<>();
    /** The replicas that have started with a corrupt log end, and may not have compared their logs yet. */
    private final List<Map.Entry<Integer, TopicPartition>> cutLogs = new ArrayList<>();
    private boolean isRecoveringFromDisaster;
    private Runnable beforeExceeded = () -> {};

    /** The budget of a run. {@code counts} gets the reasons for which it forbids faults. */
    public FaultBudget(ServerCluster cluster, Plan plan, SituationCounts counts) {
        this.cluster = cluster;
        this.metadata = cluster.metadata();
        this.counts = counts;
        this.mayBeExceeded = plan.settings().beyondBudget();
        this.changesMinIsr = plan.workload().clients(ClusterPlan.class).stream()
                .anyMatch(operator -> operator.actions().contains(ClusterAction.CHANGE_MIN_ISR));
        this.isMixed = plan.topology().isMixed();
        this.flushedAcks = plan.settings().flushedAcks();
        this.awaitsAllLogEnds = plan.settings().awaitsAllLogEnds();
        this.defaultMinIsr = plan.topology().minIsr();
        metadata.whenNewer((before, after) -> unreported.removeIf(replica -> {
            PartitionImage partition = partition(after, replica.getValue());
            return partition == null || !partition.isInSyncOrEligible(replica.getKey());
        }));
    }

    /** Sets the action to run before each fault that exceeds the budget. */
    public void beforeExceeded(Runnable action) {
        beforeExceeded = action;
    }

    /** Whether this run may exceed the budget. */
    boolean mayBeExceeded() {
        return mayBeExceeded;
    }

    /** Decides a fault, given the rule that forbids it within the budget, if any. */
    boolean allowsDespite(@Nullable FaultExcuse obstacle) {
        if (obstacle != null && mayBeExceeded) {
            beforeExceeded.run();
            return true;
        }
        return obstacle == null || !counts.excuses(obstacle, true);
    }

    /** Whether a disaster recovery procedure is in progress. */
    boolean isRecoveringFromDisaster() {
        return isRecoveringFromDisaster;
    }

    void setRecoveringFromDisaster(boolean value) {
        isRecoveringFromDisaster = value;
    }

    /** Whether the node's host may lose power. */
    public boolean allowsPowerCut(ServerNode server) {
        return !server.isBroker() || allowsDespite(flushedAcks ? overlappingLoss(server) : obstacleToLoss(server));
    }

    /** Whether two brokers may lose power at the same moment. */
    boolean allowsPowerCuts(ServerNode first, ServerNode second) {
        return awaitsAllLogEnds && obstacleToLoss(first) == null && obstacleToLoss(second) == null
                && partitions().allMatch(partition -> !partition.assignment().isChanging()
                        && isWithAnother(partition, List.of(first.id(), second.id())));
    }

    /** Whether recovery may cut a corrupt end from one of the broker's logs. */
    boolean allowsCutLog(ServerNode server, boolean isAfterPowerCut) {
        return !mayBeExceeded && allowsLostDisk(server) && (!isAfterPowerCut || !flushedAcks || awaitsAllLogEnds);
    }

    /** Whether a power failure of all brokers loses no acknowledged records. */
    boolean allowsSitePowerCut() {
        return flushedAcks && cluster.nodes().stream().allMatch(this::allowsPowerCut);
    }

    /** Whether a broker may lose log directories. */
    public boolean allowsLostDisk(ServerNode server) {
        return !server.isBroker() || allowsDespite(obstacleToLoss(server));
    }

    /**
     * Whether a flush may fail: the broker then leaves all ISRs and ELRs, although it has its records. If it is the
     * only one that can be elected, a replica without them would lead.
     */
    boolean allowsFailedFlush(ServerNode server) {
        return allowsDespite(isLastEligible(server) ? FaultExcuse.LOSS_OF_LAST_COPY : overlappingLoss(server));
    }

    private boolean isLastEligible(ServerNode server) {
        return partitions().anyMatch(partition -> partition.isr().isEmpty() && partition.elr().containsInt(server.id())
                && !isWithAnother(partition, List.of(server.id())));
    }

    private Stream<PartitionImage> partitions() {
        return metadata.newest().topics().byId().values().stream()
                .flatMap(topic -> topic.partitions().values().stream());
    }

    /** Whether a broker's log may be corrupted. */
    boolean allowsCorruptLog(ServerNode server) {
        return allowsDespite(overlappingLoss(server));
    }

    private @Nullable FaultExcuse overlappingLoss(ServerNode server) {
        return isNoOtherPending(server, lostRecords) ? null : FaultExcuse.OVERLAPPING_LOSSES;
    }

    /**
     * Whether the broker could recover the record without operator help, because another replica has an intact log that
     * extends past the offset. False if the run may exceed the budget, where an unclean election or a lost disk
     * could prevent the recovery. A log that is left over from an earlier assignment is never used for a repair.
     */
    boolean isReplicated(ServerNode server, TopicPartition name, long offset) {
        TopicImage topic = metadata.newest().topics().topic(name.topic());
        PartitionImage partition = topic == null ? null : topic.partition(name.partition());
        return !mayBeExceeded && partition != null && partition.replicas().stream()
                .filter(id -> partition.mayBeElected(id) || !DirectoryIds.UNASSIGNED.equals(partition.directoryOf(id)))
                .flatMap(broker -> cluster.broker(broker).stream())
                .anyMatch(other -> other != server && hasIntactLog(other, name, offset));
    }

    private static boolean hasIntactLog(ServerNode server, TopicPartition name, long offset) {
        String directory = server.directoryOf(name);
        return directory != null && !CorruptFiles.isCorrupt(server, name)
                && ReplicaLog.read(server.node().disk(), directory, offset).endOffset() > offset;
    }

    /** Records that one of the broker's logs has been corrupted. */
    void logCorrupt(ServerNode server) {
        corrupted.add(server.id());
    }

    /**
     * Records that the log is repaired.
     *
     * @param restarts whether the broker may have rejected the log, so that it is started again
     */
    void logRepaired(ServerNode server, boolean restarts) {
        corrupted.remove(server.id());
        if (restarts) {
            note(server, hit);
        }
    }

    /** Records a power failure. */
    public void powerCut(ServerNode server) {
        note(server, hit);
        if (!flushedAcks) {
            note(server, lostRecords);
        }
    }

    /** Records lost log directories. */
    public void diskLost(ServerNode server) {
        note(server, hit);
        note(server, lostRecords);
    }

    /** Records that the broker's next start will cut a corrupt end from a log. */
    void logCut(ServerNode server, TopicPartition partition) {
        diskLost(server);
        cutLogs.add(Map.entry(server.id(), partition));
    }

    /** Records that one log has lost records. */
    void logLost(ServerNode server, TopicPartition partition) {
        unreported.add(Map.entry(server.id(), partition));
    }

    private static @Nullable PartitionImage partition(MetadataImage image, TopicPartition name) {
        TopicImage topic = image.topics().topic(name.topic());
        return topic == null ? null : topic.partition(name.partition());
    }

    /** Records that a disk was replaced after a failed flush. */
    void diskReplaced(ServerNode server) {
        note(server, hit);
    }

    private void note(ServerNode server, Map<Integer, Integer> hits) {
        hits.put(server.id(), metadata.processesOf(server.id()).size());
    }

    /** The rule that forbids a broker to lose acknowledged records now; null if there is none. */
    private @Nullable FaultExcuse obstacleToLoss(ServerNode server) {
        MetadataImage image = metadata.newest();
        if (isMixed) {
            return FaultExcuse.LOSS_IN_MIXED_CLUSTER;
        } else if (isRecoveringFromDisaster) {
            return FaultExcuse.LOSS_DURING_DISASTER_RECOVERY;
        } else if (changesMinIsr || !image.features().eligibleLeaderReplicasEnabled()) {
            return FaultExcuse.LOSS_WITH_WEAK_SETTINGS;
        } else if (!isNoOtherPending(server, hit)) {
            return FaultExcuse.OVERLAPPING_LOSSES;
        }
        for (TopicImage topic : image.topics().byId().values()) {
            for (PartitionImage partition : topic.partitions().values()) {
                if (!partition.replicas().containsInt(server.id())) {
                    continue;
                }
                if (!isWithAnother(partition, List.of(server.id()))) {
                    return FaultExcuse.LOSS_OF_LAST_COPY;
                } else if (minIsr(image, topic.name()).forPartition(partition.assignment()) < 2) {
                    return FaultExcuse.LOSS_WITH_WEAK_SETTINGS;
                }
            }
        }
        return null;
    }

    private MinIsr minIsr(MetadataImage image, String topic) {
        String value = image.configs().value(ConfigResource.topic(topic), MIN_ISR);
        return value == null ? defaultMinIsr : MinIsr.of(Integer.parseInt(value.trim()));
    }

    /** Whether another replica has every record. One in a directory that is gone may still be in the ELR. */
    private boolean isWithAnother(PartitionImage partition, List<Integer> brokers) {
        TreeSet<Integer> others = new TreeSet<>(partition.isr());
        others.addAll(partition.elr());
        others.removeAll(brokers);
        unreported.stream().filter(replica -> partition(metadata.newest(), replica.getValue()) == partition)
                .forEach(replica -> others.remove(replica.getKey()));
        return others.stream().anyMatch(other -> isOnline(partition.assignment().directory(other),
                metadata.newest().cluster().broker(other)));
    }

    private static boolean isOnline(@Nullable Uuid directory, @Nullable BrokerImage broker) {
        return directory != null && broker != null && broker.hasOnlineDirectory(directory);
    }

    /**
     * Whether all other brokers that lost data have registered again, none is about to lose more, and the logs have
     * been compared after a double power failure.
     */
    private boolean isNoOtherPending(ServerNode server, Map<Integer, Integer> hits) {
        for (ServerNode other : cluster.nodes()) {
            if (other != server && other.isBroker()
                    && (isPending(other.id(), hits) || hasCutLog(other) || (hits == hit && isAboutToLose(other)))) {
                return false;
            }
        }
        return !awaitsAllLogEnds || partitions().noneMatch(PartitionImage::reliesOnLastKnownLeader);
    }

    /** Whether a replica with a cut log may still be in the ISR without all acknowledged records. */
    private boolean hasCutLog(ServerNode server) {
        if (!cutLogs.isEmpty() && server.isServing() && !corrupted.contains(server.id())) {
            cutLogs.removeIf(log -> log.getKey() == server.id() && !isEndUnverified(server, log.getValue()));
        }
        return cutLogs.stream().anyMatch(log -> log.getKey() == server.id());
    }

    private static boolean isEndUnverified(ServerNode server, TopicPartition partition) {
        String directory = server.directoryOf(partition);
        return directory != null && server.node().disk().isFile(directory + "/" + LogFileNames.UNVERIFIED_END);
    }

    private boolean isAboutToLose(ServerNode other) {
        return corrupted.contains(other.id()) || other.node().disk().faults().flushesMayFail();
    }

    /**
     * Whether the broker's last process has not registered yet. The registration of an earlier one may be committed
     * after its death.
     */
    private boolean isPending(int broker, Map<Integer, Integer> hits) {
        BrokerImage registered = metadata.newest().cluster().broker(broker);
        return hits.containsKey(broker) && (registered == null
                || metadata.processesOf(broker).indexOf(registered.incarnationId()) < hits.get(broker));
    }
}
