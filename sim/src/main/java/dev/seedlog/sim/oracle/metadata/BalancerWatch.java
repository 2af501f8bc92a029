package dev.seedlog.sim.oracle.metadata;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.event.Subject;
import dev.seedlog.metadata.BalancerImage;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.MinIsr;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.ReassignmentReason;
import dev.seedlog.metadata.RecordApplier;
import dev.seedlog.metadata.ReplicaChange;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.sim.cluster.ChangedPartition;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.history.ReplicaExcuse;
import dev.seedlog.sim.workload.history.RunSituation;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.wire.metadata.UnregisterBrokerRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks each committed metadata record for unsafe balancer actions. Intended for seeded runs, in which no client
 * unregisters a broker and no controller operation is large enough to be split across batches.
 */
public final class BalancerWatch implements MetadataReplay.Observer {

    private final Recorder recorder;
    /** Each partition's state after its leader was last replaced although the leader's broker was active. */
    private final Map<TopicPartition, PartitionImage> afterGrayFailure = new HashMap<>();

    public BalancerWatch(Recorder recorder) {
        this.recorder = recorder;
    }

    @Override
    public void onBatch(MetadataImage before, List<MetadataRecord> records, MetadataImage after) {
        MetadataImage image = before;
        for (MetadataRecord record : records) {
            MetadataImage next = RecordApplier.ANY_VERSION.apply(image, record, 0);
            checkNewMoves(BalancerImage.of(image), next);
            if (record.value() instanceof UnregisterBrokerRecord gone) {
                checkUnregistration(image, gone.brokerId());
            }
            image = next;
        }
        ChangedPartition.forEach(before, after, change -> noteGrayFailure(change, after));
        checkMaintenance(after);
    }

    private void checkNewMoves(BalancerImage before, MetadataImage image) {
        BalancerImage after = BalancerImage.of(image);
        if (before.entries() == after.entries()) {
            return;
        }
        Map<TopicPartitionId, ReplicaChange> known = before.moves();
        after.moves().forEach((id, move) -> {
            recorder.reachedIf(RunSituation.REASSIGNED_DURING_DECOMMISSION,
                    !move.equals(known.get(id)) && !move.added().isEmpty() && !after.decommissioning().isEmpty());
            recorder.reachedIf(RunSituation.REASSIGNED_ACROSS_RACKS,
                    !move.equals(known.get(id)) && racks(move.from(), image) > 1);
            recorder.reachedIf(RunSituation.REASSIGNED_BY_SIZE,
                    !move.equals(known.get(id)) && move.reason() == ReassignmentReason.BYTES);
            String problem = move.equals(known.get(id)) ? null : problemOf(move, known.get(id), image);
            if (problem != null) {
                TopicPartition name =
                        new TopicPartition(requireNonNull(image.topics().topic(id.topicId())).name(), id.partitionId());
                recorder.broken("unsafe-reassignment", Scope.of(name),
                        "the balancer reassigns " + name + " from " + move.from()
                                + " to " + move.to() + " (" + move.reason().label() + "), " + problem);
            }
        });
    }

    /** When a reassignment gets a new target, the new target is also compared with the previous target. */
    private static @Nullable String problemOf(ReplicaChange move, @Nullable ReplicaChange retargeted,
            MetadataImage image) {
        BalancerImage state = BalancerImage.of(image);
        if (move.added().stream().filter(id -> retargeted == null || !retargeted.added().contains(id))
                .anyMatch(state::isDecommissioning)) {
            return "although it decommissions " + state.decommissioning();
        }
        boolean keepsRacks = keepsRacks(move, image)
                || (retargeted != null
                        && keepsRacks(new ReplicaChange(move.reason(), retargeted.to(), move.to()), image));
        return keepsRacks ? null : "which spans fewer racks";
    }

    /** A partition may lose a rack at an operator's request, or with a broker that is down. */
    private static boolean keepsRacks(ReplicaChange move, MetadataImage image) {
        BalancerImage state = BalancerImage.of(image);
        boolean mayLoseRack = move.reason() == ReassignmentReason.REQUESTED || move.to().size() < move.from().size()
                || move.removed().stream().anyMatch(id -> state.isForced(id) || !image.cluster().isActive(id));
        return mayLoseRack || racks(move.to(), image) >= racks(move.from(), image);
    }

    private static long racks(List<Integer> brokers, MetadataImage image) {
        return brokers.stream().flatMap(id -> Stream.ofNullable(image.cluster().broker(id)))
                .flatMap(broker -> Stream.ofNullable(broker.rack())).distinct().count();
    }

    private void checkUnregistration(MetadataImage image, int broker) {
        if (!BalancerImage.of(image).isDecommissioning(broker)) {
            recorder.broken("wrong-unregistration", Scope.of(Subject.METADATA_LOG),
                    "broker " + broker + " was unregistered without a decommission");
        }
        forEachPartition(image, (name, partition) -> {
            if (partition.replicas().containsInt(broker)) {
                recorder.broken("wrong-unregistration", Scope.of(name),
                        "broker " + broker + " was unregistered while it still had a replica of " + name);
            }
        });
    }

    /** Only a gray failure removes a leader from the ISR while its broker stays active and keeps the replica. */
    private void noteGrayFailure(ChangedPartition change, MetadataImage image) {
        int leader = change.was().leader();
        if (image.cluster().isActive(leader) && change.is().replicas().containsInt(leader)
                && !change.is().isr().containsInt(leader)) {
            afterGrayFailure.put(change.partition(), change.is());
        }
    }

    private void checkMaintenance(MetadataImage image) {
        Set<Integer> inMaintenance = BalancerImage.of(image).inMaintenance();
        if (inMaintenance.isEmpty()) {
            return;
        }
        forEachPartition(image, (name, partition) -> {
            recorder.reachedIf(RunSituation.PREFERRED_LEADER_IN_MAINTENANCE,
                    inMaintenance.contains(partition.replicas().get(0))
                            && partition.isr().contains(partition.replicas().get(0))
                            && !inMaintenance.containsAll(partition.isr()));
            // In the last step of a reassignment, a replica that is being removed must not lead.
            boolean isCompleting = partition.assignment().isReadyToComplete(partition.isr(), MinIsr.of(1));
            if (inMaintenance.contains(partition.leader()) && partition.isr().stream()
                    .filter(id -> !isCompleting || !partition.assignment().removing().containsInt(id))
                    .anyMatch(id -> !inMaintenance.contains(id) && canLead(image.cluster().broker(id), partition))
                    && !recorder.excuses(ReplicaExcuse.UNREACHABLE_SUCCESSOR,
                            afterGrayFailure.get(name) == partition)) {
                recorder.broken("maintenance-ignored", Scope.of(name), "broker " + partition.leader() + " leads " + name
                        + " with the ISR " + partition.isr() + ", but only " + inMaintenance + " are in maintenance");
            }
        });
    }

    private static boolean canLead(@Nullable BrokerImage broker, PartitionImage partition) {
        return broker != null && broker.isActive() && broker.hasOnlineDirectory(partition.directoryOf(broker.id()));
    }

    private static void forEachPartition(MetadataImage image, BiConsumer<TopicPartition, PartitionImage> action) {
        image.topics().byId().values().forEach(topic -> topic.partitions()
                .forEach((number, partition) -> action.accept(new TopicPartition(topic.name(), number), partition)));
    }
}
