package dev.seedlog.specs.cluster.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.env.Disk;
import dev.seedlog.metadata.TopicsImage;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.cluster.TopicClient;
import dev.seedlog.specs.cluster.WritePauses;
import dev.seedlog.wire.Api;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A log directory accepts writes, but completes no fsync. The metadata log is on another device. */
class HungFlushTest {
    private static final String STALLED = "kafka.server:type=KafkaServer,name=StalledLogDirectoryCount";

    /** The setting that causes flushes. {@code flush.ms} comes with a {@code flush.messages} that is not reached. */
    enum FlushRule {
        FSYNC_ACKS, FLUSH_MESSAGES, FLUSH_MS
    }

    @AutoClose
    private SimulatedCluster cluster;
    private TopicClient topic;

    private void start(FlushRule rule) {
        cluster = ClusterDriver.simulated(1).brokers(3).config("log.dirs", "/data,/empty")
                .config("metadata.log.dir", "/metadata")
                .config("seedlog.fsync.acks", String.valueOf(rule == FlushRule.FSYNC_ACKS))
                .config("seedlog.fsync.timeout.ms", "10000").start();
        topic = TopicClient.create(cluster, TopicSpec.named("orders").replicas(1, 2, 3).minInsyncReplicas(2)
                .config("flush.ms", "1").config("flush.messages", rule == FlushRule.FLUSH_MESSAGES ? "1" : "1000000"));
        topic.produceAll(1, 2);
        cluster.nodes().forEach(node -> topic.moveTo(node.id(), "/data"));
        cluster.runFor(Duration.ofSeconds(2));
    }

    private SimulatedNode hang(int broker, String directory) {
        cluster.node(broker).disk().faults().stick(path -> Disk.isWithin(path, directory));
        return cluster.node(broker);
    }

    @ParameterizedTest
    @CsvSource({"FSYNC_ACKS, 1", "FSYNC_ACKS, 2", "FLUSH_MESSAGES, 1", "FLUSH_MESSAGES, 2"})
    void aBrokerFailsOverAfterTheTimeout(FlushRule rule, int broker) {
        start(rule);
        SimulatedNode node = hang(broker, "/data");

        WritePauses.assertBelow(cluster, List.of(topic), 25, 16);

        assertEquals(1, node.metric(STALLED));
        assertFalse(node.isReady());
        assertTrue(node.server().whyNotReady().toString().contains("check the broker's disks"));
        assertFalse(cluster.metadata().cluster().isActive(broker));
        node.unstickDisk();
        cluster.awaitIsr("orders", 0, List.of(1, 2, 3));
        assertEquals(0, node.metric(STALLED));
    }

    @ParameterizedTest
    @CsvSource({"FLUSH_MS, /data", "FSYNC_ACKS, /empty", "FLUSH_MESSAGES, /empty"})
    void aDirectoryThatDelaysNoAcknowledgementIsOnlyReported(FlushRule rule, String directory) {
        start(rule);
        SimulatedNode node = hang(1, directory);

        // This is long enough for the periodic write of the directory epoch.
        WritePauses.assertBelow(cluster, List.of(topic), 80, 1);

        assertEquals(1, node.metric(STALLED));
        assertTrue(node.isReady());
        assertEquals(1, cluster.leaderOf("orders", 0).id());
    }

    /** The limit for waiting for a follower's flush must start again with each flush. */
    @Test
    void aSeriesOfSlowFlushesCausesNoLongPause() {
        start(FlushRule.FLUSH_MESSAGES);
        cluster.createTopic(TopicSpec.named("idle").partitions(8).replicas(1, 2, 3));
        cluster.node(2).disk().faults().latency(Duration.ofMillis(7).toNanos());
        for (int i = 0; i < 100; i++) {
            long startNanos = cluster.nowNanos();
            topic.produceAll(1, 1);
            assertTrue(cluster.nowNanos() - startNanos < Duration.ofMillis(90).toNanos(), "write " + i);
        }
    }

    @Test
    void aHangOnEveryBrokerChangesNothing() {
        start(FlushRule.FSYNC_ACKS);
        TopicsImage before = cluster.metadata().topics();
        cluster.nodes().forEach(node -> hang(node.id(), "/data"));
        cluster.node(1).connect().send(Api.PRODUCE, DataPath.PRODUCE_VERSION,
                DataPath.produceRequest("orders", topic.id(), 0, DataPath.ALL, DataPath.batch(1)));

        cluster.runFor(Duration.ofSeconds(25));

        cluster.nodes().forEach(node -> assertEquals(1, node.metric(STALLED)));
        assertEquals(before, cluster.metadata().topics());
    }
}
