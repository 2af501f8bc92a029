package dev.seedlog.specs.cluster.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.env.SeededRandom;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.simworld.engine.SimOptions;
import dev.seedlog.specs.cluster.TopicClient;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.DeleteRecordsRequest;
import dev.seedlog.wire.message.DeleteRecordsResponse;
import dev.seedlog.wire.message.UnregisterBrokerRequest;
import dev.seedlog.wire.message.UnregisterBrokerResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One controller and three brokers with replicas of a partition. Two must have each acknowledged record. */
class ReplicationTest {

    private static final TopicSpec ORDERS =
            TopicSpec.named("orders").replicas(1, 2, 3).config("min.insync.replicas", "2");

    private static SimulatedCluster threeBrokers(long seed, SimOptions options, int shards, String... settings) {
        SimulatedCluster.Builder builder = ClusterDriver.simulated(seed).options(options)
                .roles("broker", "broker", "broker", "controller").shards(shards);
        for (int i = 0; i < settings.length; i += 2) {
            builder.config(settings[i], settings[i + 1]);
        }
        return builder.start();
    }

    private static SimulatedCluster calm(long seed, String... settings) {
        return threeBrokers(seed, SimOptions.calm(), 1, settings);
    }

    @Test
    void theNextLeaderHasAcknowledgedRecords() {
        for (int shards = 1; shards <= 3; shards += 2) {
            try (SimulatedCluster cluster = threeBrokers(1, SimOptions.calm(), shards)) {
                TopicClient topic = TopicClient.create(cluster, ORDERS);
                topic.produceAll(1, 10);
                assertEquals(topic.acknowledged(), topic.read(1));
                cluster.node(1).kill();
                int next = cluster.awaitLeaderOtherThan("orders", 0, 1).id();
                topic.produceAll(next, 5);
                assertEquals(topic.acknowledged(), topic.read(next));
                cluster.node(1).start();
                cluster.awaitServing();
                cluster.awaitIsr("orders", 0, List.of(1, 2, 3));
                topic.produceAll(next, 5);
                assertEquals(topic.acknowledged(), topic.read(next));
            }
        }
    }

    @Test
    void anIsolatedLeaderAcknowledgesNothingAndTruncates() {
        try (SimulatedCluster cluster = calm(2)) {
            TopicClient topic = TopicClient.create(cluster, ORDERS);
            topic.produceAll(1, 10);
            cluster.node(1).isolate();
            for (int i = 0; i < 3; i++) {
                assertNotEquals(ErrorCode.NONE, topic.produce(1));
            }
            int next = cluster.awaitLeaderOtherThan("orders", 0, 1).id();
            topic.produceAll(next, 5);
            cluster.heal();
            cluster.awaitIsr("orders", 0, List.of(1, 2, 3));
            assertEquals(topic.acknowledged(), topic.read(next));
            cluster.node(next).kill();
            int last = cluster.awaitLeaderOtherThan("orders", 0, next).id();
            topic.produceAll(last, 1);
            assertEquals(topic.acknowledged(), topic.read(last));
        }
    }

    @Test
    void aFollowerThatIsUnregisteredKeepsRunningAndReturnsAfterARestart() {
        try (SimulatedCluster cluster = calm(3)) {
            TopicClient topic = TopicClient.create(cluster, ORDERS);
            topic.produceAll(1, 3);

            assertEquals(0, cluster.node(1).call(Api.UNREGISTER_BROKER, 0,
                    UnregisterBrokerRequest.builder().brokerId(3).build(), UnregisterBrokerResponse::read).errorCode());
            topic.produceAll(1, 3);
            cluster.runFor(Duration.ofSeconds(5));
            assertTrue(cluster.node(3).isRunning());
            cluster.awaitIsr("orders", 0, List.of(1, 2));

            cluster.node(3).kill().start();
            cluster.awaitIsr("orders", 0, List.of(1, 2, 3));
        }
    }

    @Test
    void anIsolatedFollowerLeavesAndRejoinsTheIsr() {
        try (SimulatedCluster cluster = calm(3, "replica.lag.time.max.ms", "4000")) {
            TopicClient topic = TopicClient.create(cluster, ORDERS);
            topic.produceAll(1, 3);
            cluster.partition(List.of(cluster.node(1)),
                    List.of(cluster.node(3)));
            cluster.awaitUntil("a record is acknowledged without it", () -> topic.produce(1) == ErrorCode.NONE);
            cluster.awaitIsr("orders", 0, List.of(1, 2));
            topic.produceAll(1, 5);
            cluster.heal();
            cluster.awaitIsr("orders", 0, List.of(1, 2, 3));
            topic.produceAll(1, 3);
        }
    }

    /**
     * Several logs advance to the leader's log start offsets in one turn. The disk of the first one fails during that.
     */
    @Test
    void aFailedDeletionTakesOnlyItsDirectoryOffline() {
        try (SimulatedCluster cluster = ClusterDriver.simulated(9).roles("broker", "broker", "broker", "controller")
                .config("log.dirs", "/data,/more").start()) {
            List<TopicClient> topics = new ArrayList<>();
            List<DeleteRecordsRequest.DeleteRecordsTopic> deletions = new ArrayList<>();
            for (String name : List.of("a", "b", "c", "d")) {
                TopicClient topic =
                        TopicClient.create(cluster, TopicSpec.named(name).replicas(1, 2, 3).minInsyncReplicas(2));
                topic.produceAll(1, 3);
                cluster.awaitIsr(name, 0, List.of(1, 2, 3));
                cluster.allowDeleteRecords(name);
                topics.add(topic);
                deletions.add(DeleteRecordsRequest.DeleteRecordsTopic.builder().name(name).partitions(List.of(
                        DeleteRecordsRequest.DeleteRecordsPartition.builder().partitionIndex(0).offset(-1).build()))
                        .build());
            }
            cluster.node(3).disk().faults().where(path -> path.startsWith("/more/")).failWrites(1_000);
            cluster.node(1).call(Api.DELETE_RECORDS, 2, DeleteRecordsRequest.builder()
                    .timeoutMs(1_000).topics(deletions).build(), DeleteRecordsResponse::read);
            cluster.awaitUntil("some of the partitions are out of sync", () -> topics.stream()
                    .anyMatch(topic -> topic.describe(1).isrNodes().size() == 2));
            topics.forEach(
                    topic -> cluster.awaitUntil("a record is acknowledged", () -> topic.produce(1) == ErrorCode.NONE));
            assertTrue(cluster.node(3).isRunning());
        }
    }

    @Test
    void nothingIsAcknowledgedWhileTooFewAreInSync() {
        try (SimulatedCluster cluster = calm(4)) {
            TopicClient topic = TopicClient.create(cluster, ORDERS);
            topic.produceAll(1, 3);
            cluster.node(2).kill();
            cluster.node(3).kill();
            cluster.awaitIsr("orders", 0, List.of(1));
            assertEquals(ErrorCode.NOT_ENOUGH_REPLICAS, topic.produce(1));
            assertEquals(ErrorCode.NONE, topic.produce(1, (short) 1), "acks=1 only needs the leader");
            assertEquals(topic.acknowledged(), topic.read(1), "consumers do not get uncommitted records");
            cluster.node(2).start();
            cluster.awaitIsr("orders", 0, List.of(1, 2));
            topic.produceAll(1, 2);
            assertEquals(6, topic.read(1).size());
        }
    }

    @Test
    void aBrokerWithALostDiskCatchesUp() {
        try (SimulatedCluster cluster = calm(5)) {
            TopicClient topic = TopicClient.create(cluster, ORDERS);
            topic.produceAll(1, 10);
            SimulatedNode lost = cluster.node(3).loseDisk();

            cluster.awaitIsr("orders", 0, List.of(1, 2));
            lost.start();
            cluster.awaitIsr("orders", 0, List.of(1, 2, 3));
            topic.produceAll(1, 5);
            assertEquals(topic.acknowledged(), topic.read(1));
            cluster.node(1).kill();
            cluster.awaitLeader("orders", 0, 2);
            topic.produceAll(2, 2);
            assertEquals(topic.acknowledged(), topic.read(2));
            cluster.node(2).kill();
            cluster.awaitLeader("orders", 0, 3);
            cluster.awaitUntil("all is read", () -> topic.acknowledged().equals(topic.read(3)));
        }
    }

    @Test
    void aCleanStopHandsOverWithoutALoss() {
        try (SimulatedCluster cluster = calm(6)) {
            TopicClient topic = TopicClient.create(cluster, ORDERS);
            topic.produceAll(1, 5);
            cluster.node(1).beginStop();
            int next = cluster.awaitLeaderOtherThan("orders", 0, 1).id();
            topic.produceAll(next, 5);
            cluster.node(1).awaitExit();
            assertEquals(0, cluster.node(1).exitStatus());
            cluster.node(1).start();
            cluster.awaitIsr("orders", 0, List.of(1, 2, 3));
            assertEquals(topic.acknowledged(), topic.read(next));
        }
    }

    @Test
    void withFlushedAcknowledgementsAFullPowerCutLosesNothing() {
        try (SimulatedCluster cluster = calm(7, "seedlog.fsync.acks", "true")) {
            TopicClient topic = TopicClient.create(cluster, ORDERS);
            topic.produceAll(1, 10);
            for (int id = 1; id <= 3; id++) {
                cluster.node(id).powerCut();
            }
            for (int id = 1; id <= 3; id++) {
                cluster.node(id).start();
            }
            cluster.awaitServing();
            int leader = cluster.leaderOf("orders", 0).id();
            cluster.awaitIsr("orders", 0, List.of(1, 2, 3));
            assertEquals(topic.acknowledged(), topic.read(leader));
        }
    }

    /**
     * Injects several faults, one after the other. Each leaves a replica with all acknowledged records. At the end all
     * faults are healed.
     */
    @ParameterizedTest
    @ValueSource(longs = {100, 101, 102, 103, 104, 105, 106, 107, 108, 109})
    void killsPowerCutsAndPartitionsLoseNothing(long seed) {
        SeededRandom random = new SeededRandom(seed);
        boolean flushedAcks = random.nextInt(2) == 0;
        try (SimulatedCluster cluster = threeBrokers(seed, SimOptions.generated(random), 1 + random.nextInt(3),
                "seedlog.fsync.acks", String.valueOf(flushedAcks),
                "replica.lag.time.max.ms", String.valueOf(2_000 + 1_000 * random.nextInt(10)),
                "leader.imbalance.check.interval.seconds", String.valueOf(2 + random.nextInt(20)),
                "log.segment.bytes", "1048576", "broker.session.timeout.ms", "6000")) {
            TopicClient topic = TopicClient.create(cluster, ORDERS);
            for (int round = 0; round < 4; round++) {
                int victim = 1 + random.nextInt(3);
                int asked = victim % 3 + 1;
                disturb(cluster, random, victim, flushedAcks);
                for (int i = 0; i < 5; i++) {
                    produceIfLed(cluster, topic, asked);
                    cluster.runFor(Duration.ofMillis(500L * random.nextInt(4)));
                }
                cluster.heal();
                for (int id = 1; id <= 3; id++) {
                    if (!cluster.node(id).isRunning()) {
                        cluster.node(id).start();
                    }
                }
                cluster.awaitServing();
                cluster.awaitIsr("orders", 0, List.of(1, 2, 3));
                cluster.awaitUntil("a record is acknowledged",
                        () -> topic.produce(cluster.leaderOf("orders", 0).id()) == ErrorCode.NONE);
            }
            List<Long> found = topic.awaitAllRead();
            assertEquals(found.stream().sorted().distinct().toList(), found,
                    "records are in the order in which they were sent");
        }
    }

    private static void produceIfLed(SimulatedCluster cluster, TopicClient topic, int asked) {
        if (cluster.node(asked).isRunning()) {
            int leader = topic.describe(asked).leaderId();
            if (leader > 0 && cluster.node(leader).isRunning()) {
                topic.produce(leader);
            }
        }
    }

    private static void disturb(SimulatedCluster cluster, SeededRandom random, int victim, boolean flushedAcks) {
        switch (random.nextInt(8)) {
            case 0 -> cluster.node(victim).machine().killInWritingTurn();
            case 1 -> cluster.node(victim).powerCut();
            case 2 -> cluster.node(victim).isolate();
            case 3 -> {
                cluster.node(victim).kill();
                cluster.node(victim % 3 + 1).kill();
            }
            case 4 -> {
                for (int id = 1; id <= 3; id++) {
                    cluster.node(id).kill();
                }
            }
            case 5 -> cluster.node(victim).stop();
            case 6 -> {
                for (int id = 1; id <= (flushedAcks ? 3 : 1); id++) {
                    cluster.node(id).powerCut();
                }
            }
            default -> cluster.node(victim).kill();
        }
    }
}
