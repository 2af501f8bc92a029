package dev.seedlog.sim.oracle.metadata;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.history.RunSituation;
import dev.seedlog.sim.workload.history.Scope;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks that lowering a topic's {@code min.insync.replicas} clears the eligible leader replicas of every partition
 * with a non-empty ISR (KIP-966). The leader may now commit records that those replicas do not have.
 */
public record MinIsrWatch(Recorder recorder) implements MetadataReplay.Observer {
    @Override
    public void onBatch(MetadataImage before, List<MetadataRecord> records, MetadataImage after) {
        if (before.configs() == after.configs()) {
            return;
        }
        for (TopicImage topic : after.topics().byId().values()) {
            if (minIsr(after, topic) < minIsr(before, topic)) {
                topic.partitions().forEach((index, partition) -> check(new TopicPartition(topic.name(), index),
                        before.topics().partition(topic.id(), index), partition));
            }
        }
    }

    /** An ISR change in the same batch may have made other replicas eligible. */
    private void check(TopicPartition name, @Nullable PartitionImage before, PartitionImage after) {
        if (before != null && !after.isr().isEmpty() && before.isr().equals(after.isr())) {
            recorder.reachedIf(RunSituation.MIN_ISR_LOWERED, !before.elr().isEmpty());
            if (!after.elr().isEmpty()) {
                recorder.broken("stale-elr", Scope.of(name),
                        name + " kept the ELR " + after.elr() + " after min.insync.replicas was lowered");
            }
        }
    }

    private static int minIsr(MetadataImage image, TopicImage topic) {
        return EligibleWatch.minIsr(image, topic.name());
    }
}
