package dev.seedlog.sim.oracle.replica;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.event.Subject;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.sim.cluster.ReplicaLog;
import dev.seedlog.sim.cluster.ServerCluster;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.history.RunSituation;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.simworld.disk.SimDisk;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Compares the on-disk replicas of every partition after the clients have stopped writing. A follower must have all of
 * the leader's committed records and no record that the leader does not have, even if the run injected more faults than
 * the cluster must tolerate. Every replica's indexes must match its log, and no broker may have two logs for the same
 * partition.
 *
 * @param ends the end offsets of the clients' partitions
 */
public record QuietReplicas(ServerCluster cluster, ReplicaWatch watch, Map<TopicPartition, Long> ends,
        Recorder recorder) {

    /** Reports the partitions of which a node has several logs. */
    void checkOneLogEach(ServerNode server) {
        Set<String> found = new HashSet<>();
        server.directories().stream().flatMap(directory -> server.node().disk().names(directory, true).stream())
                .filter(name -> LogFileNames.partitionOf(name) != null && !found.add(name))
                .forEach(name -> recorder.broken("replica-twice", Scope.of(Subject.partition(name)),
                        "broker " + server.id() + " has a log of " + name + " in several directories"));
    }

    /** Reports the differences between some replicas of a partition, which include the leader. */
    void compare(TopicPartition partition, int leaderId, List<ServerNode> servers) {
        Map<Integer, ReplicaLog> replicas = new TreeMap<>();
        CompactionRule rule = watch.ruleOf(cluster.metadata().topicId(partition.topic()), partition);
        for (ServerNode server : servers) {
            int broker = server.id();

            SimDisk disk = server.node().disk();
            String directory = server.directoryOf(partition);
            // A replica has two directories during a log directory move.
            if (directory != null && !ReplicaLog.isBeingReplaced(disk, directory)) {
                replicas.put(broker, ReplicaLog.read(disk, directory, 0));
                IndexCheck indexes = new IndexCheck(disk, directory, wrong(broker, partition));
                ReplicaLog.segments(disk, directory).forEach(name -> indexes.check(LogFileNames.offsetOf(name)));
            }
        }

        ReplicaLog leader = replicas.remove(leaderId);
        if (leader != null) {
            replicas.forEach((broker, follower) -> {
                recorder.reachedIf(RunSituation.SEVERAL_EPOCHS_REPLICATED,
                        follower.records().values().stream().map(ReplicaLog.Entry::epoch).distinct().count() > 1);
                // The newest offset commits may still be on their way to the follower.
                long replicated = Math.max(follower.endOffset(), ends.getOrDefault(partition, 0L));
                checkContains(follower, leader, replicated, rule, wrongUnlessDiscarded(broker, partition));
                checkContains(leader, follower, Long.MAX_VALUE, rule, wrongUnlessDiscarded(leaderId, partition));
            });
        }
    }

    private Differences wrong(int broker, TopicPartition partition) {
        return (offset, what) -> recorder.broken("divergent-replica", Scope.of(partition).at(offset),
                "broker " + broker + " of " + partition + " " + what);
    }

    /** A restore from a backup can bring a discarded batch back to some of the replicas. */
    private Differences wrongUnlessDiscarded(int broker, TopicPartition partition) {
        return (offset, what) -> {
            if (!recorder.isInDiscardedBatch(partition, offset)) {
                wrong(broker, partition).add(offset, what);
            }
        };
    }

    private static void checkContains(ReplicaLog replica, ReplicaLog other, long endOffset, CompactionRule rule,
            Differences wrong) {
        // Retention may have deleted different segments.
        CommittedLog.of(other, replica.firstOffset(), endOffset).checkComplete(replica, rule, wrong);
    }
}
