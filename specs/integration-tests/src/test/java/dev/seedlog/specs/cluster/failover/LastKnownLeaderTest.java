package dev.seedlog.specs.cluster.failover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.specs.cluster.TopicClient;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.frame.Dialect;
import dev.seedlog.wire.message.ElectLeadersRequest;
import dev.seedlog.wire.message.ElectLeadersResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Elections when no ISR or ELR member is left. Nodes 1 to 3 host the replicas, and node 4 is the controller. */
class LastKnownLeaderTest {

    private static final String TIMEOUT = "seedlog.log.comparison.timeout.ms";

    @AutoClose
    private final SimulatedCluster cluster =
            ClusterDriver.simulated(1).roles("broker", "broker", "broker", "controller")
                    .config(TIMEOUT, "3600000").build();

    private TopicClient createTopic(int minIsr, int... replicas) {
        TopicClient topic = TopicClient.create(cluster.start(), TopicSpec.named("orders").replicas(replicas)
                .configs(Map.of("min.insync.replicas", String.valueOf(minIsr))));
        topic.produceAll(1, 10);
        return topic;
    }

    private PartitionImage partition() {
        return cluster.metadata().topics().topic("orders").partition(0);
    }

    /** Broker 3 leaves the ISR with all records. The other brokers then return from a power failure. */
    private TopicClient loseUnflushedRecords() {
        cluster.config("log.flush.interval.messages", "100");
        TopicClient topic = createTopic(2, 1, 2, 3);
        topic.produceAll(1, 90);
        cluster.runFor(Duration.ofSeconds(1));
        String segment = "/data/orders-0/00000000000000000000.log";
        byte[] flushed = cluster.node(1).disk().content(segment);
        topic.produceAll(1, 90);
        cluster.node(3).stop();
        // A power failure alone can happen to keep all unflushed records.
        List.of(2, 1).forEach(id -> cluster.node(id).powerCut().disk().overwrite(segment, flushed));
        List.of(2, 1).forEach(id -> cluster.node(id).start().awaitServing());
        return topic;
    }

    private void restartAfterPowerCut(int follower, int leader) {
        cluster.node(follower).powerCut();
        cluster.node(leader).powerCut();
        cluster.node(follower).start().awaitServing();
        cluster.node(leader).start().awaitServing();
    }

    private void assertLeaderless(int seconds) {
        cluster.assertHolds(Duration.ofSeconds(seconds), "no leader", () -> !partition().hasLeader(),
                () -> partition().toString());
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void theIntactReplicaIsElectedAsSoonAsItReports(Dialect dialect) {
        TopicClient topic = loseUnflushedRecords();
        assertLeaderless(3);
        assertEquals(1,
                cluster.node(1).metric("kafka.server:type=ReplicaManager,name=ReplicaCount,state=comparing-logs"));
        cluster.node(3).speak(dialect).start();
        cluster.awaitLeader("orders", 0, 3);
        assertEquals(topic.acknowledged(), topic.awaitAllRead());
    }

    @Test
    void aNewControllerContinuesToWait() {
        TopicClient topic = loseUnflushedRecords();
        cluster.node(4).restart();
        assertLeaderless(3);
        cluster.node(3).start();
        assertEquals(topic.acknowledged(), topic.awaitAllRead());
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 20})
    void theWaitEndsAfterTheTimeout(int seconds) {
        cluster.config(TIMEOUT, seconds + "000");
        loseUnflushedRecords();
        assertLeaderless(seconds - 1);
        cluster.runFor(Duration.ofSeconds(2));
        assertTrue(partition().hasLeader());
    }

    @Test
    void theTimeoutNeverReplacesAnAbsentLastKnownLeader() {
        cluster.config(TIMEOUT, "3000");
        loseUnflushedRecords();
        cluster.node(1).stop();
        cluster.node(3).start();
        assertLeaderless(20);
    }

    @Test
    void anOperatorCanEndTheWait() {
        loseUnflushedRecords();
        cluster.node(1).call(Api.ELECT_LEADERS, 2,
                ElectLeadersRequest.builder().electionType((byte) 1).timeoutMs(30_000).topicPartitions(null).build(),
                ElectLeadersResponse::read);
        assertTrue(partition().hasLeader());
    }

    @Test
    void aKafkaControllerDoesNotWait() {
        cluster.node(4).speak(Dialect.KAFKA_3_9);
        loseUnflushedRecords();
        assertEquals(1, partition().leader());
    }

    /** Figure 8 of the Raft paper. The logs are flushed, but the high watermarks are not checkpointed. */
    @Test
    void anUncommittedRecordOfALaterEpochDoesNotWin() {
        cluster.config("log.flush.interval.messages", "1")
                .config("replica.high.watermark.checkpoint.interval.ms", "3600000");
        TopicClient topic = createTopic(2, 1, 2, 3);
        cluster.node(3).stop();
        appendUncommitted(topic, 1, 2, 1);
        cluster.node(1).kill();
        cluster.awaitLeader("orders", 0, 2);
        appendUncommitted(topic, 2, 1, 2);
        cluster.node(2).kill();
        cluster.heal();
        cluster.node(1).start();
        cluster.node(3).start();
        cluster.awaitIsr("orders", 0, List.of(1, 3));
        cluster.runFor(Duration.ofSeconds(1));
        List<Long> committed = topic.read(1);
        assertEquals(11, committed.size());

        restartAfterPowerCut(3, 1);
        cluster.node(2).start();
        cluster.awaitIsr("orders", 0, List.of(1, 2, 3));
        cluster.runFor(Duration.ofSeconds(1));
        assertEquals(committed, topic.read(partition().leader()));
    }

    /** The backup has records that were truncated later. The newer high watermark checkpoint covers their offsets. */
    @Test
    void aRestoredLogDoesNotDisqualifyTheIntactLog() {
        cluster.node(2).config("replica.high.watermark.checkpoint.interval.ms", "3600000");
        TopicClient topic = createTopic(1, 1, 2);
        appendUncommitted(topic, 1, 2, 3);
        Runnable restore = cluster.node(1).kill().disk().backUp("/data/orders-0");
        cluster.awaitLeader("orders", 0, 2);
        cluster.node(1).heal().start();
        cluster.awaitIsr("orders", 0, List.of(1, 2));
        topic.produceAll(2, 5);
        List<Long> committed = topic.read(2);
        cluster.node(2).kill();
        cluster.awaitLeader("orders", 0, 1);

        cluster.node(1).stop();
        restore.run();
        cluster.node(1).start();
        cluster.node(2).start();
        cluster.awaitIsr("orders", 0, List.of(1, 2));
        assertEquals(committed, topic.read(partition().leader()));
    }

    private void appendUncommitted(TopicClient topic, int leader, int follower, int records) {
        cluster.node(leader).isolateFrom(cluster.node(follower));
        for (int i = 0; i < records; i++) {
            assertEquals(ErrorCode.NONE, topic.produce(leader, (short) 1));
        }
        cluster.runFor(Duration.ofMillis(500));
    }
}
