package dev.seedlog.node.shard;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Shards;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.compaction.LogCleaner;
import dev.seedlog.log.config.CleanerConfig;
import dev.seedlog.log.directory.LogStore;
import dev.seedlog.log.quarantine.QuarantineCleaner;
import dev.seedlog.log.scrub.LogScrubber;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.node.reclaim.LogReclaimer;
import dev.seedlog.record.Codecs;
import dev.seedlog.replica.ReplicaManager;
import dev.seedlog.replica.Replication;
import dev.seedlog.replica.background.DiskSpaceMonitor;
import dev.seedlog.replica.background.IsrChecks;
import dev.seedlog.replica.background.LogMaintenance;
import dev.seedlog.replica.repair.ReplicaRepairs;
import dev.seedlog.replica.report.IsrUpdates;
import java.util.List;
import java.util.Optional;

/** Runs background maintenance for a shard's replicas, including retention, compaction, ISR checks and log repair. */
final class BackgroundTasks {
    private final Shards shards;
    private final List<String> directories;
    private final LogMaintenance maintenance;
    private final IsrChecks isrChecks;
    private final DiskSpaceMonitor diskSpaceMonitor;
    private final LogCleaner cleaner;
    private final QuarantineCleaner quarantine;
    private final ReplicaRepairs repairs;

    /**
     * Creates the tasks without starting them.
     *
     * @param sliceWork the amount of compaction work allowed per event loop iteration
     */
    BackgroundTasks(ShardEnv env, NodeConfig config, ReplicaManager replicas, Replication replication, Codecs codecs,
            long sliceWork, ShardControllerRequests controller) {
        shards = env.shards();
        directories = replicas.directories().all().stream().map(LogStore::path).toList();
        isrChecks = new IsrChecks(replicas, replication.lagNanos(), env.timers());
        diskSpaceMonitor = new DiskSpaceMonitor(env, replicas, replication.following());
        maintenance = new LogMaintenance(replicas,
                config.config().getLong(BrokerConfigKeys.LOG_RETENTION_CHECK_INTERVAL_MS),
                config.config().getInt(BrokerConfigKeys.PRODUCER_ID_EXPIRATION_CHECK_INTERVAL_MS), env.timers());
        cleaner = new LogCleaner(env, codecs, sliceWork, replicas::compactableLogs,
                CleanerConfig.of(config.config(), shards));
        LogScrubber scrubber = new LogScrubber(env, replicas::compactableLogs,
                (double) config.config().getLong(BrokerConfigKeys.SEEDLOG_SCRUB_BYTES_PER_SECOND) / shards.count(),
                config.config().getLong(BrokerConfigKeys.SEEDLOG_SCRUB_PAUSE_MS));
        quarantine = new QuarantineCleaner(env, replicas::compactableLogs, replicas::hasLeader,
                env.shards().self() == 0 ? directories : List.of(), replicas::isTopicDeleted,
                config.config().getLong(BrokerConfigKeys.SEEDLOG_QUARANTINE_MAX_BYTES));
        IsrUpdates resignations = new IsrUpdates(env, config.nodeId(), () -> replicas.epoch(config.nodeId()),
                controller);
        repairs = new ReplicaRepairs(env, config.nodeId(), replicas, replication.following(), resignations, scrubber,
                this::onRepaired);
        replicas.repairWith(repairs);
    }

    private void onRepaired(PartitionLog log) {
        cleaner.onRepaired(log);
        quarantine.onRepaired();
    }

    void start(LogReclaimer reclaimer) {
        maintenance.start();
        isrChecks.start();
        diskSpaceMonitor.start();
        cleaner.start();
        repairs.start();
        quarantine.start(reclaimer::onMeasured);
    }

    /** Applies dynamic configurations. */
    void configure(Config config) {
        cleaner.settings(CleanerConfig.of(config, shards));
    }

    /** This shard's contribution to the total size of the broker's quarantined files, in bytes. */
    long quarantinedBytes() {
        return quarantine.sizeBytes();
    }

    /** See {@link LogCleaner#blockedCompaction}. */
    Optional<String> blockedCompaction(PartitionLog log) {
        return cleaner.blockedCompaction(log);
    }

    void report(MetricReport report) {
        repairs.report(report);
        diskSpaceMonitor.report(report);
        quarantine.report(report);
        cleaner.report(report, directories);
    }

    void stop() {
        maintenance.stop();
        isrChecks.stop();
        diskSpaceMonitor.stop();
        cleaner.stop();
        repairs.stop();
        quarantine.stop();
    }
}
