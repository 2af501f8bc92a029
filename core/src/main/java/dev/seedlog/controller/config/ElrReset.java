package dev.seedlog.controller.config;

import dev.seedlog.controller.call.PartitionIndex;
import dev.seedlog.controller.call.RecordList;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.PartitionCondition;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.metadata.ClearElrRecord;
import dev.seedlog.wire.metadata.PartitionChangeRecord;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Clears the eligible leader replicas (ELR, KIP-966) when {@code min.insync.replicas} changes, because the leader may
 * now commit records that those replicas do not have. Unlike in Kafka, a partition with an empty ISR keeps its ELR: the
 * partition cannot have committed anything, and without the ELR it would need an unclean election.
 */
final class ElrReset {

    private final MetadataImage image;
    private final PartitionIndex partitions;
    private final RecordList records = new RecordList();

    ElrReset(MetadataImage image, PartitionIndex partitions) {
        this.image = image;
        this.partitions = partitions;
    }

    /** Clears a topic's ELRs. A null topic means all topics, for a change of the cluster-wide value. */
    void minimumChanged(@Nullable String topic) {
        // ELRs can remain after the feature is disabled.
        List<PartitionIndex.Entry> withElr = (topic == null ? partitions.in(PartitionCondition.HAS_ELR)
                : Stream.ofNullable(image.topics().topic(topic))
                        .flatMap(found -> partitions.in(PartitionCondition.HAS_ELR, found)))
                .toList();
        List<PartitionIndex.Entry> cleared =
                withElr.stream().filter(each -> !each.partition().isr().isEmpty()).toList();
        if (cleared.size() < withElr.size()) {
            cleared.forEach(this::clear);
        } else if (image.features().eligibleLeaderReplicasEnabled() || !withElr.isEmpty()) {
            records.add(ClearElrRecord.builder().topicName(topic == null ? "" : topic).build());
        }
    }

    RecordList records() {
        return records;
    }

    private void clear(PartitionIndex.Entry entry) {
        records.add(MetadataRecord.of(PartitionChangeRecord.builder().topicId(entry.topic().id())
                .partitionId(entry.number()).eligibleLeaderReplicas(IntList.empty())
                .lastKnownElr(IntList.empty()).build(), image.metadataVersion().partitionRecordVersion()));
    }
}
