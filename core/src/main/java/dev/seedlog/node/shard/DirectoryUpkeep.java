package dev.seedlog.node.shard;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.Timer;
import dev.seedlog.env.Timers;
import dev.seedlog.log.directory.LogDirectoryProxy;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.replica.storage.LogDirectories;
import dev.seedlog.server.shard.ShardMailbox;
import dev.seedlog.wire.extension.DiskUsageField;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs the once-per-node tasks that need blocking access to the log directories, which the control loop must avoid:
 * filling the ballast files and measuring the disk usage. Runs on shard 0.
 */
final class DirectoryUpkeep {
    private static final long INTERVAL_NANOS = Nanos.ofSeconds(1);

    private final LogDirectories directories;
    private final ShardMailbox mailbox;
    private final Timer timer;
    private @Nullable DiskUsageField reported;

    /** Starts the tasks. */
    DirectoryUpkeep(Timers timers, List<LogDirectoryProxy> proxies, LogDirectories directories, ShardMailbox mailbox) {
        this.directories = directories;
        this.mailbox = mailbox;
        this.timer = timers.create("disk usage report", this::reportUsage);
        proxies.forEach(LogDirectoryProxy::fillBallast);
        reportUsage();
    }

    private void reportUsage() {
        DiskUsageField usage = StorageReporter.usageOf(directories);
        if (!usage.equals(reported)) {
            reported = usage;
            mailbox.send(mailbox.controlLoop(), new ShardControlMessage.DiskUsage(usage));
        }
        timer.startIn(INTERVAL_NANOS);
    }

    void report(MetricReport report) {
        NodeMetrics.reportSpace(directories, report);
    }
}
