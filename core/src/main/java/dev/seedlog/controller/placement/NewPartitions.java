package dev.seedlog.controller.placement;

import dev.seedlog.base.Uuid;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.metadata.BalancerImage;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.ClusterImage;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.ReplicaAssignment;
import dev.seedlog.metadata.storage.DirectoryIds;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.IntList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/** Creates partitions from automatic or manual replica assignments. */
public final class NewPartitions {

    private NewPartitions() {
    }

    /**
     * A partition with these replicas. The active ones are the ISR, and the first of them that is not in
     * maintenance is the leader.
     *
     * @param ifNoneLive the error if no replica is active
     */
    public static PartitionImage create(MetadataImage image, IntList replicas, ErrorCode ifNoneLive, int partitionId) {
        requireStaying(image, replicas);
        BalancerImage balancer = BalancerImage.of(image);
        List<Integer> isr = new ArrayList<>(replicas);
        isr.removeIf(broker -> !image.cluster().isActive(broker));
        isr.sort(Comparator.comparing(balancer::isInMaintenance));
        if (isr.isEmpty()) {
            throw new RejectedException(ifNoneLive, "All brokers of partition " + partitionId + ", " + replicas
                    + ", are fenced or in controlled shutdown.");
        }
        List<Uuid> directories = replicas.stream().map(broker -> directory(image, broker)).toList();
        return PartitionImage.created(ReplicaAssignment.of(replicas, directories), IntList.copyOf(isr));
    }

    /**
     * Rejects new replicas on a broker that is being decommissioned.
     *
     * @throws RejectedException with INVALID_REPLICA_ASSIGNMENT
     */
    public static void requireStaying(MetadataImage image, List<Integer> brokers) {
        for (int broker : brokers) {
            if (BalancerImage.of(image).isDecommissioning(broker)) {
                throw invalid("Broker " + broker + " is being decommissioned, so it cannot receive new replicas.");
            }
        }
    }

    /** The directory of a new replica on a broker. */
    private static Uuid directory(MetadataImage image, int brokerId) {
        BrokerImage broker = image.cluster().broker(brokerId);
        if (!image.metadataVersion().hasDirectories() || broker == null) {
            return DirectoryIds.MIGRATING;
        }
        return broker.defaultDirectory();
    }

    /**
     * Validates a manual assignment.
     *
     * @param replicationFactor the number of replicas of the other partitions; 0 for the first partition
     * @throws RejectedException with INVALID_REPLICA_ASSIGNMENT
     */
    public static void requireValid(ClusterImage cluster, IntList brokers, int replicationFactor) {
        if (brokers.isEmpty()) {
            throw invalid("The manual assignment has a partition without brokers.");
        }
        int[] sorted = brokers.toIntArray();
        Arrays.sort(sorted);
        for (int i = 0; i < sorted.length; i++) {
            if (cluster.broker(sorted[i]) == null) {
                throw invalid("The manual assignment has broker " + sorted[i] + ", which is not registered.");
            }
            if (i > 0 && sorted[i] == sorted[i - 1]) {
                throw invalid("The manual assignment has broker " + sorted[i] + " more than once for a partition.");
            }
        }
        if (replicationFactor != 0 && sorted.length != replicationFactor) {
            throw invalid("The manual assignment has a partition with " + sorted.length
                    + " replica(s), but others have " + replicationFactor + ".");
        }
    }

    private static RejectedException invalid(String message) {
        return new RejectedException(ErrorCode.INVALID_REPLICA_ASSIGNMENT, message);
    }
}
