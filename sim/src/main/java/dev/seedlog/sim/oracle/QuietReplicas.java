package dev.seedlog.sim.oracle;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.sim.cluster.ReplicaLog;
import dev.seedlog.sim.cluster.ServerCluster;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.simworld.SimDisk;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/**
 * Compares the replicas of all partitions on the simulated disks when clients write no more. A follower must have the
 * committed records of its leader and no record that the leader lacks, also beyond the fault budget. The indexes of all
 * replicas must fit their logs.
 *
 * @param image the latest metadata
 * @param ends the end offsets of the clients' partitions
 */
record QuietReplicas(ServerCluster cluster, MetadataImage image, Map<TopicPartition, Long> ends) {

    /** Describes the first difference of each replica from its leader or from its indexes. */
    List<String> differences() {
        Map<String, String> first = new LinkedHashMap<>();
        image.topics().byId().values().forEach(topic -> topic.partitions().forEach((number, assigned) -> {
            TopicPartition partition = new TopicPartition(topic.name(), number);
            compare(partition, assigned, broker -> what ->
                    first.putIfAbsent("broker " + broker + " of " + partition, what));
        }));
        return first.entrySet().stream().map(each -> each.getKey() + " " + each.getValue()).toList();
    }

    private void compare(TopicPartition partition, PartitionImage assigned, IntFunction<Consumer<String>> wrongAt) {
        Map<Integer, ReplicaLog> replicas = new TreeMap<>();
        for (int broker : assigned.replicas()) {
            ServerNode server = cluster.broker(broker).orElseThrow();
            SimDisk disk = server.node().disk();
            String directory = server.directoryOf(partition);
            // A replica that moves to another log directory has two.
            if (directory != null && !ReplicaLog.isBeingReplaced(disk, directory)) {
                replicas.put(broker, ReplicaLog.read(disk, directory, 0));
                IndexCheck indexes = new IndexCheck(disk, directory, wrongAt.apply(broker));
                ReplicaLog.segments(disk, directory).forEach(name -> indexes.check(LogFileNames.offsetOf(name)));
            }
        }
        boolean compacted = RetentionCheck.compacts(image.configs(), partition.topic());
        ReplicaLog leader = replicas.remove(assigned.leader());
        if (leader != null) {
            replicas.forEach((broker, follower) -> {
                // The newest offset commits may still be on their way to the follower.
                long replicated = Math.max(follower.endOffset(), ends.getOrDefault(partition, 0L));
                checkContains(follower, leader, replicated, compacted, wrongAt.apply(broker));
                checkContains(leader, follower, Long.MAX_VALUE, compacted, wrongAt.apply(assigned.leader()));
            });
        }
    }

    private static void checkContains(ReplicaLog replica, ReplicaLog other, long endOffset, boolean compacted,
                                      Consumer<String> wrong) {
        CommittedLog expected = new CommittedLog();
        expected.commit(other, endOffset, false, wrong);
        // Retention may have deleted different segments.
        expected.startOffset = replica.firstOffset();
        expected.checkComplete(replica, compacted, wrong);
    }
}
