package dev.seedlog.replica.follower;

import dev.seedlog.base.HostPort;
import dev.seedlog.metric.Meter;
import dev.seedlog.metric.MetricColumns;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.metric.MetricTable;
import dev.seedlog.metric.MetricValue;
import java.util.Collection;
import java.util.List;

/** Fetcher metrics for follower replicas and for replicas that are being moved to another log directory. */
public final class FetcherMetrics {

    private static final String SERVER = "kafka.server";
    private static final String CLIENT_ID = "clientId";
    private static final MetricColumns LAGS = new MetricColumns(SERVER, "FetcherLagMetrics", List.of("ConsumerLag"),
            List.of(CLIENT_ID, "topic", "partition"));

    private FetcherMetrics() {
    }

    /**
     * Reports the replicas of a shard.
     *
     * @param maxLag the largest number of records by which a replica lags
     * @param failed the number of replicas that have stopped copying because of an error
     */
    public static void report(MetricReport report, String type, String clientId, long maxLag, long failed) {
        report.gauge(MetricName.of(SERVER, type, "MaxLag", CLIENT_ID, clientId), maxLag,
                MetricValue.Merge.MAX);
        report.gauge(MetricName.of(SERVER, type, "FailedPartitionsCount", CLIENT_ID, clientId), failed);
    }

    /**
     * Reports the fetches from one leader.
     *
     * @param fetcher the name that Kafka would give the fetcher thread
     */
    static void reportLeader(MetricReport report, String fetcher, HostPort leader, Meter requests, Meter bytes) {
        String[] tags = {CLIENT_ID, fetcher, "brokerHost", leader.host(), "brokerPort", String.valueOf(leader.port())};
        report.add(MetricName.of(SERVER, "FetcherStats", "RequestsPerSec", tags), requests);
        report.add(MetricName.of(SERVER, "FetcherStats", "BytesPerSec", tags), bytes);
    }

    /** Reports the lag, in records, of each of a fetcher's partitions. */
    static void reportLags(MetricReport report, String fetcher, Collection<FollowedPartition> partitions) {
        MetricTable lags = report.table(LAGS);
        for (FollowedPartition each : partitions) {
            lags.add(new String[] {fetcher, each.log().partition().topic(), String.valueOf(each.partition())},
                    each.lag());
        }
    }
}
