package dev.seedlog.replica.background;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import dev.seedlog.env.event.NodeEvent;
import dev.seedlog.log.directory.LogStore;
import dev.seedlog.log.io.DirectorySpace;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.metric.MetricValue;
import dev.seedlog.replica.Replica;
import dev.seedlog.replica.ReplicaManager;
import dev.seedlog.replica.follower.ReplicaFetcherManager;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures the free space in a shard's log directories every second, because deletions and other programs can change
 * it. Notifies the shard's leaders and fetchers when a directory is low on disk space.
 */
public final class DiskSpaceMonitor {

    private static final Logger LOG = LoggerFactory.getLogger(DiskSpaceMonitor.class);
    private static final long INTERVAL_NANOS = Nanos.ofSeconds(1);

    private final ShardEnv env;
    private final ReplicaManager replicas;
    private final ReplicaFetcherManager following;
    private final Timer timer;

    /** Creates the timer without starting it. */
    public DiskSpaceMonitor(ShardEnv env, ReplicaManager replicas, ReplicaFetcherManager following) {
        this.env = env;
        this.replicas = replicas;
        this.following = following;
        this.timer = env.timers().create("room checks", this::check);
    }

    /** Measures the directories, and starts the timer. */
    public void start() {
        for (DirectorySpace space : spaces()) {
            space.listen(() -> onChange(space));
            if (space.isShort()) {
                onChange(space);
            }
        }
        check();
    }

    /** Stops permanently. */
    public void stop() {
        spaces().forEach(space -> space.listen(() -> {}));
        timer.stop();
    }

    private List<DirectorySpace> spaces() {
        return replicas.directories().all().stream().filter(directory -> directory.health().isOnline())
                .map(LogStore::space).toList();
    }

    private void onChange(DirectorySpace space) {
        if (env.shards().self() == 0) {
            // The estimate subtracts pending writes, and can be negative.
            long freeBytes = Math.max(0, space.freeBytes());
            env.probes().report(LOG, space.isShort()
                    ? new NodeEvent.RanLowOnSpace(space.directory(), freeBytes, space.resumeBytes())
                    : new NodeEvent.RegainedSpace(space.directory(), freeBytes));
        }
        following.onSpaceChanged();
        timer.startIn(0);
    }

    private void check() {
        List<DirectorySpace> spaces = spaces();
        spaces.forEach(DirectorySpace::measure);
        if (spaces.stream().anyMatch(DirectorySpace::isShort)) {
            for (Replica replica : replicas.all()) {
                if (replica.leader() != null) {
                    replica.leader().diskSpace().resignIfLowOnSpace();
                }
            }
        }
        timer.startIn(INTERVAL_NANOS);
    }

    /** Reports the disk reserve metrics. A directory counts as low on disk space if any shard reports it as low. */
    public void report(MetricReport report) {
        for (DirectorySpace space : spaces()) {
            report.gauge(metric("LogDirectoryLowOnSpace", space), space.isShort() ? 1L : 0L, MetricValue.Merge.MAX);
            report.gauge(metric("ReserveBytes", space), space.reserveBytes(), MetricValue.Merge.MAX);
        }
    }

    private static MetricName metric(String name, DirectorySpace space) {
        return MetricName.of("kafka.log", "LogManager", name, "logDirectory", space.directory());
    }
}
