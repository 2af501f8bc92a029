package dev.seedlog.sim.oracle.metadata;

import dev.seedlog.base.InvariantViolation;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.LeaderRecoveryState;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.sim.cluster.ChangedPartition;
import java.util.List;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Checks eligible leader replicas (KIP-966). A replica that has every acknowledged record must stay in the ISR or ELR
 * as long as those sets contain fewer than min.insync.replicas other replicas in total. A replica whose log is corrupt
 * or lost is exempt.
 */
record EligibleWatch(MetadataImage before, MetadataImage after,
        BiPredicate<Integer, TopicPartition> isMissingRecords) {
    private static final String MIN_ISR = "min.insync.replicas";

    /** Compares the two images. There may be several changes between them. */
    void check() {
        if (before.features().eligibleLeaderReplicasEnabled()
                && after.features().eligibleLeaderReplicasEnabled()) {
            ChangedPartition.forEach(before, after, this::check);
        }
    }

    private void check(ChangedPartition partition) {
        PartitionImage was = partition.was();
        PartitionImage is = partition.is();
        List<Integer> forgotten = complete(was).filter(id -> !is.isInSyncOrEligible(id) && is.replicas().contains(id)
                && hasSameEpoch(id) && !is.isIncomplete(id) && !isMissingRecords.test(id, partition.partition()))
                .toList();
        // A broker that has registered again may have been dropped after the forgotten replica.
        long left = Stream.concat(complete(is), complete(was).filter(id -> !hasSameEpoch(id))).distinct().count();
        int needed = Math.min(minIsr(after, partition.topic().name()),
                is.replicas().size() - is.assignment().adding().size());
        if (!forgotten.isEmpty() && is.recovery() != LeaderRecoveryState.RECOVERING && left < needed
                && hasSameMinIsr(partition.topic().name())) {
            throw new InvariantViolation("controller-eligible-kept", partition.partition() + ": ISR " + was.isr()
                    + " -> " + is.isr() + ", ELR " + was.elr() + " -> " + is.elr() + ": replica " + forgotten.get(0)
                    + " has all records but is no longer eligible, and only " + left + " of " + needed + " others are");
        }
    }

    /** The replicas that have every acknowledged record. */
    private static Stream<Integer> complete(PartitionImage partition) {
        return partition.replicas().stream().filter(partition::isInSyncOrEligible);
    }

    /** Whether the broker epoch is unchanged. A broker that has registered again may be missing records. */
    private boolean hasSameEpoch(int broker) {
        BrokerImage then = before.cluster().broker(broker);
        BrokerImage now = after.cluster().broker(broker);
        return then != null && now != null && then.epoch() == now.epoch();
    }

    /** Changing the topic's or the cluster's minimum clears the eligible leader replicas. */
    private boolean hasSameMinIsr(String topic) {
        return Stream.of(ConfigResource.topic(topic), ConfigResource.ALL_BROKERS).allMatch(resource -> Objects
                .equals(before.configs().value(resource, MIN_ISR), after.configs().value(resource, MIN_ISR)));
    }

    static int minIsr(MetadataImage image, String topic) {
        return Stream.of(ConfigResource.topic(topic), ConfigResource.ALL_BROKERS)
                .flatMap(resource -> Stream.ofNullable(image.configs().value(resource, MIN_ISR)))
                .findFirst().map(String::trim).map(Integer::parseInt).orElse(1);
    }
}
