package dev.seedlog.node.shard;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.Disk;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import dev.seedlog.env.event.NodeEvent;
import dev.seedlog.log.directory.LogDirectory;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import java.util.List;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects log directories that have pending flushes, but complete none for {@code seedlog.fsync.timeout.ms}. Flushes
 * run on helper threads, so such a directory blocks no shard, and {@link ShardWatchdog} does not notice it.
 *
 * <p>A directory that works through a long backlog is not stalled. As for shards, durations are counted in samples, so
 * that a pause of the entire process is not mistaken for a stall.
 */
public final class FlushWatchdog {
    private static final Logger LOG = LoggerFactory.getLogger(FlushWatchdog.class);

    private final ShardEnv env;
    private final long timeoutMs;
    private final Runnable onStall;
    private final List<Observation> observations;
    private final Timer timer;

    /**
     * Starts sampling.
     *
     * @param onStall called after each sample during a stall, and once when the stall has ended
     */
    public FlushWatchdog(ShardEnv env, List<LogDirectory> directories, long timeoutMs, Runnable onStall) {
        this.env = env;
        this.timeoutMs = timeoutMs;
        this.onStall = onStall;
        this.observations = directories.stream().map(Observation::new).toList();
        this.timer = env.timers().create("flush watchdog", this::sample);
        timer.startIn(Nanos.ofMillis(ShardWatchdog.INTERVAL_MS));
    }

    private void sample() {
        timer.startIn(Nanos.ofMillis(ShardWatchdog.INTERVAL_MS));
        boolean wasStalled = stalledCount() > 0;
        observations.forEach(Observation::sample);
        if (wasStalled || stalledCount() > 0) {
            onStall.run();
        }
    }

    /**
     * The longest time for which a stalled directory has been delaying acknowledgements, or 0. The timeout itself is
     * excluded, because the controller uses the first seconds of a stall to see whether the other brokers stall too.
     *
     * @param delaysAll selects the directories in which every acknowledgement needs a flush. Any other directory counts
     *     only since {@link #onFlushRequired}
     */
    public long stalledMs(Predicate<Uuid> delaysAll) {
        return observations.stream().filter(Observation::isStalled)
                .mapToLong(each -> each.delayedMs(delaysAll.test(each.directory.requireDirectoryId()))).max().orElse(0);
    }

    /** Notes that acknowledgements are waiting for a stalled directory. */
    public void onFlushRequired(String path) {
        observations.stream().filter(each -> each.isStalled() && each.directory.path().equals(path))
                .forEach(each -> each.requiredSinceMs = Math.min(each.requiredSinceMs, each.waitedMs));
    }

    /** The paths of the stalled directories. */
    public List<String> stalledDirectories() {
        return observations.stream().filter(Observation::isStalled).map(each -> each.directory.path()).toList();
    }

    private long stalledCount() {
        return observations.stream().filter(Observation::isStalled).count();
    }

    public void report(MetricReport report) {
        report.gauge(MetricName.of("kafka.server", "KafkaServer", "StalledLogDirectoryCount"), stalledCount());
    }

    /** What the samples have shown about one directory. */
    private final class Observation {
        private final LogDirectory directory;
        private Disk.FlushCounts last = Disk.FlushCounts.NONE;
        private long waitedMs;
        /** The value of {@link #waitedMs} when an acknowledgement first waited during this stall. */
        private long requiredSinceMs = Long.MAX_VALUE;

        private Observation(LogDirectory directory) {
            this.directory = directory;
        }

        private boolean isStalled() {
            return waitedMs > timeoutMs;
        }

        private long delayedMs(boolean delaysAll) {
            return Math.max(0, waitedMs - (delaysAll ? timeoutMs : requiredSinceMs));
        }

        private void sample() {
            Disk.FlushCounts now = env.disk().flushCounts(directory.path());
            boolean wasStalled = isStalled();
            if (!directory.health().isOnline()) {
                // Its partitions have already failed over.
                waitedMs = 0;
            } else if (last.pending() > 0 && now.completed() == last.completed()) {
                waitedMs += ShardWatchdog.INTERVAL_MS;
                if (isStalled() && !wasStalled) {
                    env.probes().report(LOG, new NodeEvent.FlushesStalled(directory.path(), waitedMs));
                }
            } else {
                if (wasStalled) {
                    env.probes().report(LOG, new NodeEvent.FlushesResumed(directory.path(), waitedMs));
                }
                waitedMs = 0;
            }
            if (!isStalled()) {
                requiredSinceMs = Long.MAX_VALUE;
            }
            last = now;
        }
    }
}
