package dev.seedlog.sim.sweep;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.admin.GroupCalls;
import dev.seedlog.client.admin.PlacementCalls;
import dev.seedlog.client.admin.RecordCalls;
import dev.seedlog.client.admin.ShareGroupCalls;
import dev.seedlog.metadata.InternalTopics;
import dev.seedlog.raft.message.MetadataPartition;
import dev.seedlog.sim.driver.AdminResult;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.simworld.disk.SimDisk;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Three nodes with every kind of file: a plain and a compacted topic, committed and aborted transactions, deleted
 * records, several leader epochs, group offsets, share states and metadata snapshots. Each instance has the same bytes.
 */
final class SweptCluster {

    static final String PLAIN = "plain";
    static final String COMPACTED = "compacted";
    static final String DIRECTORY = "/data";
    static final Duration SCRUB_PAUSE = Duration.ofSeconds(40);

    private static final String BOTH = "broker,controller";
    private static final String OFFSETS = "__consumer_offsets";
    private static final String GROUP = "readers";
    private static final String QUEUE = "workers";
    private static final List<String> WRITTEN = List.of(PLAIN, COMPACTED);
    private static final List<String> ALL =
            List.of(PLAIN, COMPACTED, OFFSETS, SweepClient.TRANSACTIONS, InternalTopics.SHARE_GROUP_STATE);
    private static final int ROUNDS = 4;
    private static final int BATCHES_IN_TRANSACTION = 3;
    private static final long DELETED_BELOW = 10;
    /** No transaction marker has a later timestamp than a record, so each timestamp names its own record. */
    private static final Duration AHEAD_OF_MARKERS = Duration.ofMinutes(30);

    final SimulatedCluster cluster = ClusterDriver.simulated(1).roles(BOTH, BOTH, BOTH, "broker").configs(settings())
            .start();
    /** A broker without replicas. It is stopped, and fetches the metadata from nothing when it starts. */
    final SimulatedNode observer = cluster.node(4).stop().retire();
    final SweepClient client = new SweepClient(cluster,
            cluster.node(1).machine().clock().epochMillis() + AHEAD_OF_MARKERS.toMillis());
    /** The leader of all partitions and of the quorum, and its followers. */
    final SimulatedNode leader = cluster.activeController();
    final List<SimulatedNode> followers = cluster.controllers().stream().filter(node -> node != leader).toList();
    /** The committed records of each topic, in order. */
    final Map<String, List<SweepClient.Sent>> committed =
            Map.of(PLAIN, new ArrayList<>(), COMPACTED, new ArrayList<>());

    /** The files of each node at an earlier time. */
    private final Map<Integer, Map<String, byte[]>> earlier = new TreeMap<>();
    private int batches;
    private long groupOffset;

    /** Starts the cluster and fills it. */
    SweptCluster() {
        cluster.allowDeleteRecords(PLAIN);
        observer.disk().loseDirectory(DIRECTORY + "/" + MetadataPartition.TOPIC + "-0");
        Map<String, String> small = Map.of("internal.segment.bytes", "1024", "index.interval.bytes", "150");
        cluster.createTopic(TopicSpec.named(PLAIN).configs(small).config("retention.ms", "3600000"));
        cluster.createTopic(TopicSpec.named(COMPACTED).configs(small)
                .configs(Map.of("cleanup.policy", "compact", "min.cleanable.dirty.ratio", "0.01")));
        cluster.coordinatorOf(GROUP);
        client.findCoordinator();
        setOffsets();
        elect(followers.get(0));
        client.initTransactions();
        for (int round = 0; round < ROUNDS; round++) {
            write();
            if (round == 1) {
                require(cluster.call(RecordCalls.deleteBefore(new TopicPartition(PLAIN, 0), DELETED_BELOW)));
                committed.get(PLAIN).removeIf(record -> record.offset() < DELETED_BELOW);
                cluster.runFor(Duration.ofSeconds(2));
                cluster.nodes().forEach(node -> earlier.put(node.id(), files(node)));
                elect(leader);
            }
        }
        cluster.runFor(Duration.ofSeconds(3));
    }

    private static Map<String, String> settings() {
        Map<String, String> settings = new TreeMap<>(Map.of("min.insync.replicas", "2",
                "offsets.topic.num.partitions", "1", "transaction.state.log.num.partitions", "1",
                "share.coordinator.state.topic.num.partitions", "1", "auto.leader.rebalance.enable", "false",
                "log.flush.interval.messages", "1",
                "metadata.log.max.record.bytes.between.snapshots", "2000",
                "seedlog.scrub.pause.ms", String.valueOf(SCRUB_PAUSE.toMillis())));
        for (String interval : List.of("log.cleaner.backoff.ms", "log.retention.check.interval.ms",
                "log.flush.offset.checkpoint.interval.ms", "replica.high.watermark.checkpoint.interval.ms",
                "log.flush.start.offset.checkpoint.interval.ms", "seedlog.directory.epoch.interval.ms")) {
            settings.put(interval, "1500");
        }
        return settings;
    }

    /** Commits one transaction and aborts one in both topics, and sets the offsets of the groups. */
    void write() {
        for (boolean commits : List.of(true, false)) {
            client.beginTransaction(WRITTEN);
            for (int i = 0; i < BATCHES_IN_TRANSACTION; i++) {
                // Compaction removes a third of the batches, and a half of another third.
                List<String> keys = List.of(i == 0 ? "again" : "a" + batches, i == 1 ? "b" + batches : "and again");
                batches++;
                for (String topic : WRITTEN) {
                    List<SweepClient.Sent> sent = client.produce(topic, keys);
                    committed.get(topic).addAll(commits ? sent : List.of());
                }
            }
            client.endTransaction(commits, WRITTEN);
        }
        setOffsets();
    }

    private void setOffsets() {
        TopicPartition partition = new TopicPartition(PLAIN, 0);
        require(cluster.call(GroupCalls.commitOffset(GROUP, partition, ++groupOffset)));
        require(cluster.call(ShareGroupCalls.resetOffsets(QUEUE, Map.of(partition, groupOffset))));
    }

    /** Whether the share group has its last start offset. */
    boolean hasStartOffset() {
        return cluster.call(ShareGroupCalls.progress(QUEUE)).value().values().stream()
                .anyMatch(progress -> progress.startOffset() == groupOffset);
    }

    /** Whether the group has its last offset. */
    boolean hasGroupOffset() {
        return Map.of(new TopicPartition(PLAIN, 0), groupOffset)
                .equals(cluster.call(GroupCalls.committedOffsets(GROUP)).value());
    }

    private static void require(AdminResult<?> result) {
        assertTrue(result.isOk(), result::toString);
    }

    /** Makes a node the leader of all partitions, as soon as it is in sync. It may resign again. */
    void elect(SimulatedNode node) {
        List<Integer> replicas = new ArrayList<>(List.of(1, 2, 3));
        replicas.sort(Comparator.comparing(id -> id != node.id()));
        for (String topic : ALL) {
            TopicPartition partition = new TopicPartition(topic, 0);
            cluster.awaitIsr(topic, 0, List.of(1, 2, 3));
            require(cluster.call(PlacementCalls.reassign(partition, replicas)));
            if (cluster.leaderOf(topic, 0) != node) {
                cluster.call(PlacementCalls.electPreferred(partition));
            }
        }
    }

    /** Stops a node, removes all its replicas, and starts it again. */
    void rebuild(SimulatedNode node) {
        node.stop();
        ALL.forEach(topic -> node.disk().loseDirectory(DIRECTORY + "/" + topic + "-0"));
        node.start().awaitServing();
    }

    /** The content of a node's files, by path. */
    static Map<String, byte[]> files(SimulatedNode node) {
        return files(node, DIRECTORY);
    }

    /** The same for any directory, which may be absent. */
    static Map<String, byte[]> files(SimulatedNode node, String directory) {
        Map<String, byte[]> files = new TreeMap<>();
        if (node.disk().isDirectory(directory)) {
            addFiles(node.disk(), directory, files);
        }
        return files;
    }

    private static void addFiles(SimDisk disk, String directory, Map<String, byte[]> files) {
        for (String name : disk.names(directory, true)) {
            String path = directory + "/" + name;
            if (disk.isDirectory(path)) {
                addFiles(disk, path, files);
            } else {
                files.put(path, disk.content(path));
            }
        }
    }

    /** The content of a file in the middle of the writes; null if it did not exist, or has not changed since. */
    byte[] earlierVersion(SimulatedNode node, String path) {
        byte[] content = earlier.get(node.id()).get(path);
        return Arrays.equals(content, node.disk().content(path)) ? null : content;
    }
}
