package dev.seedlog.quorum;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Uuid;
import dev.seedlog.env.Clock;
import dev.seedlog.metadata.LeaderRecoveryState;
import dev.seedlog.metadata.MetadataDelta;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.PartitionCondition;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.metric.Meter;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import org.jspecify.annotations.Nullable;

/**
 * Counts the cluster's partitions by condition, and the leader elections that chose a replica outside the ISR. The
 * counts are updated from each published metadata delta, so a report never scans the partitions.
 */
final class ClusterPartitionMetrics {

    private final Meter unclean;
    private final Meter eligible;
    private int partitions;
    private int offline;
    private int imbalanced;

    ClusterPartitionMetrics(Clock clock) {
        this.unclean = new Meter("elections", clock::nanoTime);
        this.eligible = new Meter("elections", clock::nanoTime);
    }

    /** Must be called for every delta, starting with the first image. */
    void count(MetadataDelta delta) {
        for (Uuid topicId : delta.removedTopics()) {
            requireNonNull(delta.before().topics().topic(topicId)).partitions().values().forEach(was -> add(-1, was));
        }
        for (TopicPartitionId id : delta.partitions()) {
            PartitionImage was = find(delta.before(), id);
            PartitionImage is = find(delta.after(), id);
            add(-1, was);
            add(1, is);
            if (was != null && is != null && is.hasLeader() && is.leaderEpoch() != was.leaderEpoch()) {
                count(was, is);
            }
        }
    }

    private void add(int sign, @Nullable PartitionImage partition) {
        partitions += partition != null ? sign : 0;
        offline += PartitionCondition.OFFLINE.appliesTo(partition) ? sign : 0;
        imbalanced += PartitionCondition.IMBALANCED.appliesTo(partition) ? sign : 0;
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
        report.gauge(ClusterMetrics.controller("GlobalPartitionCount"), partitions);
        report.gauge(ClusterMetrics.controller("OfflinePartitionsCount"), offline);
        report.gauge(ClusterMetrics.controller("PreferredReplicaImbalanceCount"), imbalanced);
        report.add(name("UncleanLeaderElectionsPerSec"), unclean);
        report.add(name("ElectionFromEligibleLeaderReplicasPerSec"), eligible);
    }

    private static MetricName name(String metric) {
        return MetricName.of("kafka.controller", "ControllerStats", metric);
    }
}
