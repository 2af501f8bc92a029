package dev.seedlog.node.shard;

import dev.seedlog.env.ShardEnv;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.directory.LogStore;
import dev.seedlog.node.clock.ClusterClock;
import dev.seedlog.replica.Replica;
import dev.seedlog.replica.ReplicaManager;
import dev.seedlog.replica.background.BlockedRetention;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Describes to {@code seedlog status} what an operator must know about a shard, and cannot see in the metadata. A
 * <em>problem</em> is a current fault, which makes the cluster unhealthy. A <em>warning</em> is a past loss, or
 * maintenance that cannot proceed; scripts that wait for a healthy cluster must not wait for those.
 */
final class ShardConditions {

    /** The number of partitions that a shard names for each kind of warning. */
    private static final int MAX_PARTITIONS = 5;

    private final ShardEnv env;
    private final int brokerId;
    private final ReplicaManager replicas;
    private final BackgroundTasks tasks;
    /** The log directories that complete no flush. */
    private List<String> stalledDirectories = List.of();

    ShardConditions(ShardEnv env, int brokerId, ReplicaManager replicas, BackgroundTasks tasks) {
        this.env = env;
        this.brokerId = brokerId;
        this.replicas = replicas;
        this.tasks = tasks;
    }

    void setStalledDirectories(List<String> paths) {
        stalledDirectories = paths;
    }

    /** Whether acknowledgements of a log in this log directory are waiting for a flush. */
    boolean isFlushRequiredIn(String path) {
        return replicas.all().stream().map(Replica::log).anyMatch(
                log -> log != null && log.isFlushRequired() && replicas.directories().of(log).path().equals(path));
    }

    /** The problems, each as a phrase that can follow "broker 1". Several shards may return the same problem. */
    List<String> problems() {
        List<String> problems = new ArrayList<>();
        for (LogStore directory : replicas.directories().all()) {
            if (!directory.health().isOnline()) {
                problems.add("has the offline log directory " + directory.absolutePath());
            } else if (directory.space().isShort()) {
                problems.add("is low on disk space in " + directory.absolutePath());
            }
        }
        stalledDirectories.forEach(path -> problems.add("completes no fsync in " + env.disk().absolutePath(path)));
        env.network().listenersWithExpiredCertificates()
                .forEach(listener -> problems.add("has an expired certificate on listener " + listener));
        replicas.all().stream().filter(this::isCorruptFollowerInIsr).limit(MAX_PARTITIONS)
                .forEach(replica -> problems.add("has a corrupt replica of " + replica.name()));
        return problems;
    }

    /** Any other corrupt replica makes its partition unhealthy, or is still being added by a reassignment. */
    private boolean isCorruptFollowerInIsr(Replica replica) {
        PartitionLog log = replica.log();
        return log != null && !log.corruption().isEmpty() && replica.metadata().isLedByOtherThan(brokerId)
                && replica.metadata().isr().containsInt(brokerId);
    }

    /** Returns a new list of the warnings, each as one or more sentences. */
    List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        if (env.shards().self() == 0) {
            ClusterClock.describeDeviation(env.clock()).ifPresent(warnings::add);
        }
        addPartitions(warnings, "lost records", ofLog(log -> log.corruption().lostRecords()));
        addPartitions(warnings, "quarantined committed records", ofLog(ShardConditions::quarantinedRecords));
        addPartitions(warnings, "blocked retention",
                replica -> BlockedRetention.of(replica, env.clock().clusterMillis()));
        addPartitions(warnings, "blocked compaction", ofLog(tasks::blockedCompaction));
        return warnings;
    }

    private static Function<Replica, Optional<String>> ofLog(Function<PartitionLog, Optional<String>> condition) {
        return replica -> Optional.ofNullable(replica.log()).flatMap(condition);
    }

    private static Optional<String> quarantinedRecords(PartitionLog log) {
        return log.quarantinedCommittedRecords() == 0 ? Optional.empty()
                : Optional.of(log.quarantinedCommittedRecords() + " committed records that the leader was missing were"
                        + " quarantined in " + log.directory() + ", and may be the only copy. Copy the files"
                        + " *.truncated-*-stray to a safe place before retention deletes them.");
    }

    private void addPartitions(List<String> warnings, String kind, Function<Replica, Optional<String>> condition) {
        List<String> found = replicas.all().stream()
                .flatMap(replica -> condition.apply(replica).map(text -> "Partition " + replica.name() + ": " + text)
                        .stream())
                .limit(MAX_PARTITIONS + 1).toList();
        warnings.addAll(found.subList(0, Math.min(found.size(), MAX_PARTITIONS)));
        if (found.size() > MAX_PARTITIONS) {
            warnings.add("More partitions have " + kind + ". The broker's log names them.");
        }
    }
}
