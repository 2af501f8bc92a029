package dev.seedlog.node.shard;

import dev.seedlog.env.Disk;
import dev.seedlog.env.DiskException;
import dev.seedlog.log.directory.LogDirectory;
import dev.seedlog.log.directory.LogStore;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.metric.MetricTimer;
import dev.seedlog.node.startup.BootState;
import dev.seedlog.node.startup.NodeDirectories;
import dev.seedlog.replica.storage.LogDirectories;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports metrics for a node's lifecycle state and log directories. */
public final class NodeMetrics {

    private static final Logger LOG = LoggerFactory.getLogger(NodeMetrics.class);
    private static final String SERVER = "kafka.server";
    private static final String LOG_DOMAIN = "kafka.log";
    private static final String LOG_MANAGER = "LogManager";
    private static final String DIRECTORY = "logDirectory";

    private NodeMetrics() {
    }

    public static void report(BootState state, NodeDirectories directories, MetricReport report) {
        report.gauge(MetricName.of(SERVER, "KafkaServer", "BrokerState"), stateOf(state));
        if (directories.clusterId() != null) {
            report.text(MetricName.of(SERVER, "KafkaServer", "ClusterId"), directories.clusterId());
        }
        if (directories.areKnown()) {
            reportDirectories(directories, report);
        }
    }

    /** Reports one shard's log flushes in one directory. The report aggregates all directories and shards. */
    static void reportFlushes(MetricTimer flushes, MetricReport report) {
        report.add(MetricName.of(LOG_DOMAIN, "LogFlushStats", "LogFlushRateAndTimeMs"), flushes);
    }

    /** Reports which log directories are cordoned, meaning that they receive no new replicas. */
    public static void reportCordons(LogDirectories directories, MetricReport report) {
        directories.all().forEach(directory -> report.gauge(ofDirectory("LogDirectoryCordoned", directory),
                directories.isCordoned(directory) ? 1 : 0));
        report.gauge(MetricName.of(LOG_DOMAIN, LOG_MANAGER, "CordonedLogDirectoryCount"),
                directories.all().stream().filter(directories::isCordoned).count());
    }

    private static void reportDirectories(NodeDirectories directories, MetricReport report) {
        directories.all().forEach(directory -> reportFlushes(directory.context().flushes(), report));
        int offline = 0;
        for (LogDirectory directory : directories.data()) {
            boolean isOnline = directory.health().isOnline();
            offline += isOnline ? 0 : 1;
            report.gauge(ofDirectory("LogDirectoryOffline", directory), isOnline ? 0 : 1);
        }
        report.gauge(MetricName.of(LOG_DOMAIN, LOG_MANAGER, "OfflineLogDirectoryCount"), offline);
    }

    /** Reports the size and free space of each online log directory. May block on the disk. */
    static void reportSpace(LogDirectories directories, MetricReport report) {
        directories.all().stream().filter(each -> each.health().isOnline()).forEach(each -> reportSpace(each, report));
    }

    /** Reports a directory's size and free space. May block on the disk. */
    public static void reportSpace(LogStore directory, MetricReport report) {
        Disk disk = directory.disk();
        try {
            report.gauge(ofDirectory("UsableBytes", directory), disk.usableBytes(directory.path()));
            report.gauge(ofDirectory("TotalBytes", directory), disk.totalBytes(directory.path()));
        } catch (DiskException e) {
            LOG.debug("Log directory {}: failed to read its size for metrics: {}", directory.path(), e.getMessage());
        }
    }

    private static MetricName ofDirectory(String name, LogStore directory) {
        return MetricName.of(LOG_DOMAIN, LOG_MANAGER, name, DIRECTORY, directory.absolutePath());
    }

    /** Maps a lifecycle state to the numeric value of Kafka's {@code BrokerState} metric. */
    private static int stateOf(BootState state) {
        return switch (state) {
            case NEW -> 0;
            case JOINING, OPENING_DIRECTORIES, LOADING_METADATA, REGISTERING, UNFENCING -> 1;
            case RECOVERING_LOGS -> 2;
            case SERVING -> 3;
            case STOPPING -> 6;
            case STOPPED -> 7;
        };
    }
}
