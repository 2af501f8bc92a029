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
     * The longest time by which a selected directory has exceeded the timeout, or 0. The timeout itself is excluded,
     * because the controller uses the first seconds of a stall to see whether the other brokers stall too.
     */
    public long stalledMs(Predicate<Uuid> directoryIds) {
        return observations.stream()
                .filter(each -> each.isStalled() && directoryIds.test(each.directory.requireDirectoryId()))
                .mapToLong(each -> each.waitedMs - timeoutMs).max().orElse(0);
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

        private Observation(LogDirectory directory) {
            this.directory = directory;
        }

        private boolean isStalled() {
            return waitedMs > timeoutMs;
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
            last = now;
        }
    }
}
