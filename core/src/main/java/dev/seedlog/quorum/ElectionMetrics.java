package dev.seedlog.quorum;

import dev.seedlog.env.Clock;
import dev.seedlog.metadata.LeaderRecoveryState;
import dev.seedlog.metadata.MetadataDelta;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.metric.Meter;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import org.jspecify.annotations.Nullable;

/**
 * Counts partition leader elections that chose a replica outside the ISR
 * ({@code kafka.controller:type=ControllerStats}). Every controller counts these elections, regardless of which
 * controller performed them.
 */
final class ElectionMetrics {

    private final Meter unclean;
    private final Meter eligible;

    ElectionMetrics(Clock clock) {
        this.unclean = new Meter("elections", clock::nanoTime);
        this.eligible = new Meter("elections", clock::nanoTime);
    }

    /** Counts the elections in a metadata delta. Skips the first image, whose elections predate this process. */
    void count(MetadataDelta delta) {
        if (delta.before().isEmpty()) {
            return;
        }
        for (TopicPartitionId id : delta.partitions()) {
            PartitionImage was = find(delta.before(), id);
            PartitionImage is = find(delta.after(), id);
            if (was != null && is != null && is.hasLeader() && is.leaderEpoch() != was.leaderEpoch()) {
                count(was, is);
            }
        }
    }

    private void count(PartitionImage was, PartitionImage is) {
        if (is.recovery() == LeaderRecoveryState.RECOVERING && was.recovery() != LeaderRecoveryState.RECOVERING) {
            unclean.mark();
        } else if (!was.isr().contains(is.leader()) && was.elr().contains(is.leader())) {
            eligible.mark();
        }
    }

    private static @Nullable PartitionImage find(MetadataImage image, TopicPartitionId id) {
        TopicImage topic = image.topics().topic(id.topicId());
        return topic == null ? null : topic.partition(id.partitionId());
    }

    void report(MetricReport report) {
        report.add(name("UncleanLeaderElectionsPerSec"), unclean);
        report.add(name("ElectionFromEligibleLeaderReplicasPerSec"), eligible);
    }

    private static MetricName name(String metric) {
        return MetricName.of("kafka.controller", "ControllerStats", metric);
    }
}
