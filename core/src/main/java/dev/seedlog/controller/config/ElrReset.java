package dev.seedlog.controller.config;

import dev.seedlog.controller.call.RecordList;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.metadata.ClearElrRecord;
import dev.seedlog.wire.metadata.PartitionChangeRecord;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Clears the eligible leader replicas (ELR, KIP-966) when {@code min.insync.replicas} changes, because the leader may
 * now commit records that those replicas do not have. Unlike in Kafka, a partition with an empty ISR keeps its ELR: the
 * partition cannot have committed anything, and without the ELR it would need an unclean election.
 */
final class ElrReset {

    private final MetadataImage image;
    private final RecordList records = new RecordList();

    ElrReset(MetadataImage image) {
        this.image = image;
    }

    /** Clears a topic's ELRs. A null topic means all topics, for a change of the cluster-wide value. */
    void minimumChanged(@Nullable String topic) {
        boolean enabled = image.features().eligibleLeaderReplicasEnabled();
        if (mustKeepSome(topic)) {
            for (TopicImage each : image.topics().byId().values()) {
                if (topic == null || each.name().equals(topic)) {
                    forget(each);
                }
            }
        } else if (enabled || anyEligible(topic)) {
            records.add(ClearElrRecord.builder().topicName(topic == null ? "" : topic).build());
        }
    }

    RecordList records() {
        return records;
    }

    private boolean mustKeepSome(@Nullable String topic) {
        return any(topic, true);
    }

    /** Whether any partition has an ELR or last known ELR. These can remain after the feature is disabled. */
    private boolean anyEligible(@Nullable String topic) {
        return any(topic, false);
    }

    private boolean any(@Nullable String topic, boolean leaderless) {
        for (TopicImage each : image.topics().byId().values()) {
            if (topic == null || each.name().equals(topic)) {
                for (Map.Entry<Integer, PartitionImage> partition : each.partitions().entrySet()) {
                    if (hasEligible(partition.getValue()) && (!leaderless || isKept(partition.getValue()))) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    private void forget(TopicImage topic) {
        for (Map.Entry<Integer, PartitionImage> partition : topic.partitions().entrySet()) {
            if (hasEligible(partition.getValue()) && !isKept(partition.getValue())) {
                records.add(MetadataRecord.of(PartitionChangeRecord.builder().topicId(topic.id())
                        .partitionId(partition.getKey()).eligibleLeaderReplicas(IntList.empty())
                        .lastKnownElr(IntList.empty()).build(), image.metadataVersion().partitionRecordVersion()));
            }
        }
    }

    private static boolean hasEligible(PartitionImage partition) {
        return !partition.elr().isEmpty() || !partition.lastKnownElr().isEmpty();
    }

    private static boolean isKept(PartitionImage partition) {
        return partition.isr().isEmpty();
    }
}
