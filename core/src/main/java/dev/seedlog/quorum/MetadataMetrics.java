package dev.seedlog.quorum;

import dev.seedlog.env.Clock;
import dev.seedlog.metadata.feature.FeaturesImage;
import dev.seedlog.metadata.feature.SupportedFeatures;
import dev.seedlog.metadata.feature.VersionRange;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.quorum.raft.RaftDriver;
import dev.seedlog.raft.QuorumDescription;
import java.util.Map;

/**
 * Reports metrics for the metadata quorum ({@code kafka.server:type=raft-metrics}) and for the metadata that this node
 * has loaded. See {@link ClusterMetrics} for the metrics that only controllers report.
 */
public final class MetadataMetrics {

    private static final String SERVER = "kafka.server";
    private static final String LOADER = "MetadataLoader";

    private final MetadataQuorum quorum;
    private final Clock clock;
    private final boolean isBroker;
    private final ClusterMetrics cluster;

    /**
     * Reports a node's view of the quorum.
     *
     * @param isBroker whether the node has the broker role
     */
    public MetadataMetrics(MetadataQuorum quorum, Clock clock, boolean isBroker) {
        this.quorum = quorum;
        this.clock = clock;
        this.isBroker = isBroker;
        this.cluster = new ClusterMetrics(quorum, clock);
    }

    /** Reports the current state. */
    public void report(MetricReport report) {
        reportRaft(report);
        report.gauge(MetricName.of(SERVER, LOADER, "CurrentControllerId"), quorum.leaderId());
        report.gauge(MetricName.of(SERVER, LOADER, "CurrentMetadataVersion"),
                quorum.image().metadataVersion().level());
        reportFeatures(report);
        quorum.loader().metrics().report(report);
        if (isBroker) {
            reportApplied(report);
        }
        quorum.controller().ifPresent(host -> {
            cluster.report(report);
            host.report(report);
        });
    }

    private void reportRaft(MetricReport report) {
        RaftDriver driver = quorum.driver();
        driver.report(report);
        report.gauge(raft("current-leader"), quorum.leaderId());
        report.gauge(raft("current-epoch"), driver.quorumState().epoch());
        report.gauge(raft("current-vote"), driver.quorumState().hasVoted() ? driver.quorumState().voted().id() : -1);
        report.gauge(raft("number-of-voters"), driver.voters().size());
        report.text(raft("current-vote-directory-id"), driver.quorumState().voted().directoryId().toString());
        report.gauge(raft("number-unknown-voter-connections"),
                driver.voters().voters().stream().filter(voter -> voter.endpoints().isEmpty()).count());
        QuorumDescription led = driver.describe();
        if (led != null) {
            report.gauge(raft("number-of-observers"), led.observers().size());
            report.gauge(raft("uncommitted-voter-change"),
                    driver.controls().lastVotersOffset() >= led.highWatermark() ? 1 : 0);
        }
        if (driver.hasLog()) {
            report.gauge(raft("high-watermark"), driver.log().highWatermark());
            report.gauge(raft("log-end-offset"), driver.log().logEndOffset());
            report.gauge(raft("log-end-epoch"), driver.log().leaderEpochs().latestEpoch());
            report.text(raft("current-state"), driver.role());
        }
    }

    private static MetricName raft(String name) {
        return MetricName.attribute(SERVER, "raft-metrics", name);
    }

    /** Reports the broker metrics that describe the last applied batch. */
    private void reportApplied(MetricReport report) {
        long timestampMs = quorum.loader().appliedTimestampMs();
        report.gauge(broker("last-applied-record-offset"), quorum.appliedOffset());
        report.gauge(broker("last-applied-record-timestamp"), timestampMs);
        report.gauge(broker("last-applied-record-lag-ms"), clock.clusterMillis() - timestampMs);
        report.gauge(broker("ignored-static-voters"), quorum.ignoresStaticVoters() ? 1 : 0);
    }

    private static MetricName broker(String name) {
        return MetricName.attribute(SERVER, "broker-metadata-metrics", name);
    }

    /** Reports feature levels. As in Kafka, one MBean spells feature names in camel case, the other with hyphens. */
    private void reportFeatures(MetricReport report) {
        FeaturesImage features = quorum.image().features();
        for (Map.Entry<String, VersionRange> supported : SupportedFeatures.CURRENT.ranges().entrySet()) {
            String feature = supported.getKey();
            int level = feature.equals(SupportedFeatures.KRAFT) ? quorum.kraftVersion() : features.level(feature);
            report.gauge(MetricName.of(SERVER, LOADER, "FinalizedLevel", "featureName", camelCase(feature)), level);
            MetricName node = MetricName.attribute(SERVER, "node-metrics", "maximum-supported-level", "feature-name",
                    feature.replace('.', '-'));
            report.gauge(node, supported.getValue().max());
            report.gauge(node.named("minimum-supported-level"), supported.getValue().min());
        }
    }

    private static String camelCase(String feature) {
        StringBuilder text = new StringBuilder();
        for (String word : feature.split("\\.")) {
            text.append(text.length() == 0 ? word : Character.toUpperCase(word.charAt(0)) + word.substring(1));
        }
        return text.toString();
    }
}
