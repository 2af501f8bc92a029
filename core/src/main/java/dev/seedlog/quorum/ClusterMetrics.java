package dev.seedlog.quorum;

import dev.seedlog.env.Clock;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;

/**
 * Reports a controller's cluster-wide metrics, such as broker and partition counts
 * ({@code kafka.controller:type=KafkaController}).
 */
final class ClusterMetrics {

    private final MetadataQuorum quorum;
    private final Clock clock;
    private long newControllers;
    private int lastController = -1;

    ClusterMetrics(MetadataQuorum quorum, Clock clock) {
        this.quorum = quorum;
        this.clock = clock;
        quorum.whenLeaderChanges(this::leaderChanged);
    }

    private void leaderChanged() {
        int leader = quorum.leaderId();
        if (leader >= 0 && leader != lastController) {
            newControllers++;
            lastController = leader;
        }
    }

    /** Reports the current state. */
    void report(MetricReport report) {
        MetadataImage image = quorum.image();
        int fenced = 0;
        int stopping = 0;
        for (BrokerImage broker : image.cluster().brokers().values()) {
            fenced += broker.fenced() ? 1 : 0;
            stopping += broker.inControlledShutdown() ? 1 : 0;
        }
        report.gauge(controller("ActiveControllerCount"), quorum.leads() ? 1 : 0);
        report.gauge(controller("ActiveBrokerCount"), image.cluster().brokers().size() - fenced);
        report.gauge(controller("FencedBrokerCount"), fenced);
        report.gauge(controller("ControlledShutdownBrokerCount"), stopping);
        report.gauge(controller("GlobalTopicCount"), image.topics().byId().size());
        report.gauge(controller("NewActiveControllersCount"), newControllers);
        reportLog(report);
        quorum.partitionMetrics().report(report);
    }

    private void reportLog(MetricReport report) {
        long timestampMs = quorum.loader().appliedTimestampMs();
        report.gauge(controller("LastAppliedRecordOffset"), quorum.appliedOffset());
        report.gauge(controller("LastAppliedRecordTimestamp"), timestampMs);
        // The active controller has written the log, so it does not lag.
        report.gauge(controller("LastAppliedRecordLagMs"), quorum.leads() ? 0 : clock.clusterMillis() - timestampMs);
        report.gauge(controller("LastCommittedRecordOffset"),
                quorum.driver().hasLog() ? quorum.driver().log().highWatermark() - 1 : -1);
        report.gauge(controller("IgnoredStaticVoters"), quorum.ignoresStaticVoters() ? 1 : 0);
    }

    static MetricName controller(String name) {
        return MetricName.of("kafka.controller", "KafkaController", name);
    }
}
