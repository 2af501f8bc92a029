package dev.seedlog.specs.cluster.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.metadata.TopicsImage;
import dev.seedlog.sim.cluster.CommittedMetadata;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.cluster.TopicClient;
import dev.seedlog.specs.cluster.TopicRequests;
import dev.seedlog.specs.cluster.WritePauses;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.ProduceResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One of a broker's two log directories stops responding. The metadata log is on another device. */
class FrozenDiskTest {
    private static final String FROZEN = "/frozen";
    private static final String HEALTHY = "/data";
    private static final String STALLED_SHARDS = "kafka.server:type=KafkaServer,name=StalledShardCount";
    private static final Duration MAX_PAUSE = Duration.ofSeconds(5);

    @AutoClose
    private SimulatedCluster cluster;

    /** The role of the node whose disk freezes. */
    enum Victim {
        LEADER, FOLLOWER, CONTROLLER_AND_LEADER, CONTROLLER_AND_FOLLOWER
    }

    private void start(int brokers, int shards) {
        cluster = ClusterDriver.simulated(1).brokers(brokers).shards(shards).config("log.dirs", HEALTHY + "," + FROZEN)
                .config("metadata.log.dir", "/metadata").start();
    }

    private TopicClient topicIn(String directory, String name, int minIsr, int... replicas) {
        TopicClient topic =
                TopicClient.create(cluster, TopicSpec.named(name).replicas(replicas).minInsyncReplicas(minIsr));
        topic.produceAll(replicas[0], 2);
        for (int broker : replicas) {
            topic.moveTo(broker, directory);
            cluster.awaitUntil(() -> cluster.node(broker).disk().isDirectory(directory + "/" + name + "-0"));
        }
        return topic;
    }

    private WireClient beginProduce(TopicClient topic) {
        WireClient client = cluster.leaderOf(topic.name(), 0).connect();
        client.send(Api.PRODUCE, DataPath.PRODUCE_VERSION,
                DataPath.produceRequest(topic.name(), topic.id(), 0, (short) -1, DataPath.batch(1)));
        return client;
    }

    /** Like Kafka's producer, looks up the leader again only after a response or a disconnection. */
    private void awaitAcknowledged(TopicClient topic, WireClient client) {
        ProduceResponse response = client.tryReceive(Api.PRODUCE, DataPath.PRODUCE_VERSION, ProduceResponse::read);
        if (response == null || response.responses().get(0).partitionResponses().get(0).errorCode() != 0) {
            cluster.runFor(Duration.ofMillis(100));
            topic.produceAll(cluster.leaderOf(topic.name(), 0).id(), 1);
        }
    }

    static Stream<Arguments> victimsAndShards() {
        return Stream.of(Victim.values()).flatMap(victim -> Stream.of(1, 4).map(count -> Arguments.of(victim, count)));
    }

    @ParameterizedTest
    @MethodSource("victimsAndShards")
    void allPartitionsResumeWithinFiveSeconds(Victim role, int shards) {
        start(3, shards);
        int controller = cluster.activeController().id();
        int victim = role == Victim.LEADER || role == Victim.FOLLOWER ? controller % 3 + 1 : controller;
        int leader = role == Victim.LEADER || role == Victim.CONTROLLER_AND_LEADER ? victim : victim % 3 + 1;
        int[] replicas = {leader, leader % 3 + 1, (leader + 1) % 3 + 1};
        // The last four topics are on different shards.
        List<TopicClient> topics = Stream.of("affected", "a", "b", "c", "d")
                .map(name -> topicIn(name.equals("affected") ? FROZEN : HEALTHY, name, 2, replicas)).toList();
        CommittedMetadata.Election election = cluster.lastElection();

        long frozenNanos = cluster.nowNanos();
        cluster.node(victim).disk().devices().freeze(FROZEN);
        List<WireClient> clients = topics.stream().map(this::beginProduce).toList();
        for (int i = 0; i < topics.size(); i++) {
            awaitAcknowledged(topics.get(i), clients.get(i));
        }
        Duration pause = Duration.ofNanos(cluster.nowNanos() - frozenNanos);
        assertTrue(pause.compareTo(MAX_PAUSE) < 0, "writes paused for " + pause);
        assertFalse(cluster.node(victim).isReady());
        assertEquals(1, cluster.node(victim).metric(STALLED_SHARDS));

        // This is long enough for every periodic checkpoint.
        cluster.assertHolds(Duration.ofSeconds(70), "the stalled broker stays out of all ISRs",
                () -> topics.stream().noneMatch(topic -> cluster.isrOf(topic.name(), 0).contains(victim)),
                () -> "it has rejoined");
        assertFalse(cluster.metadata().cluster().isActive(victim));
        if (victim == leader) {
            cluster.node(victim).connect().awaitClosed();
        }
        assertEquals(election, cluster.lastElection());

        cluster.node(victim).disk().devices().thaw();
        topics.forEach(topic -> cluster.awaitIsr(topic.name(), 0, List.of(1, 2, 3)));
        cluster.awaitUntil("the broker is ready", cluster.node(victim)::isReady);
    }

    @Test
    void aPartitionWithoutEnoughHealthyReplicasWaitsForTheSessionTimeout() {
        start(3, 1);
        TopicClient topic = topicIn(FROZEN, "orders", 2, 1, 2);
        cluster.node(1).disk().devices().freeze(FROZEN);
        beginProduce(topic);
        cluster.runFor(Duration.ofSeconds(8));
        assertEquals(List.of(1, 2), cluster.isrOf("orders", 0));
        cluster.awaitLeader("orders", 0, 2);
    }

    @Test
    void aVanishedBrokerDoesNotReplaceAStalledLeader() {
        start(3, 1);
        int leader = cluster.activeController().id();
        TopicClient topic = topicIn(FROZEN, "orders", 1, leader, leader % 3 + 1);
        cluster.node(leader % 3 + 1).isolate();
        cluster.node(leader).disk().devices().freeze(FROZEN);
        beginProduce(topic);
        cluster.runFor(Duration.ofSeconds(6));
        assertEquals(leader, cluster.leaderOf("orders", 0).id());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aStallOnEveryBrokerChangesNothing(int brokers) {
        start(brokers, 1);
        List<TopicClient> topics = IntStream.range(0, brokers).mapToObj(first -> topicIn(FROZEN, "topic" + first, 1,
                IntStream.range(0, brokers).map(i -> (first + i) % brokers + 1).toArray())).toList();
        cluster.runFor(Duration.ofSeconds(1));
        TopicsImage before = cluster.metadata().topics();
        cluster.nodes().forEach(node -> node.disk().devices().freeze(FROZEN));
        List<WireClient> clients = topics.stream().map(this::beginProduce).toList();
        cluster.runFor(Duration.ofSeconds(20));
        for (SimulatedNode node : cluster.nodes()) {
            node.disk().devices().thaw();
            cluster.runFor(Duration.ofMillis(300));
        }
        assertTrue(clients.stream().allMatch(WireClient::hasResponse));
        cluster.runFor(Duration.ofSeconds(10));
        assertEquals(before, cluster.metadata().topics());
    }

    @Test
    void newConnectionsAndMetadataRequestsAvoidTheStalledShard() {
        start(1, 4);
        TopicClient affected = topicIn(FROZEN, "a", 1, 1);
        TopicClient unaffected = topicIn(HEALTHY, "b", 1, 1);
        cluster.node(1).disk().devices().freeze(FROZEN + "/a-0");
        beginProduce(affected);
        cluster.runFor(Duration.ofSeconds(3));
        for (int connection = 0; connection < 8; connection++) {
            awaitAcknowledged(unaffected, beginProduce(unaffected));
        }
        TopicClient.create(cluster, TopicSpec.named("c").replicas(1)).produceAll(1, 1);
    }

    @Test
    void aStallCausesNoUncleanElection() {
        start(3, 1);
        TopicClient topic = TopicClient.create(cluster,
                TopicSpec.named("orders").replicas(1, 2).configs(Map.of("unclean.leader.election.enable", "true")));
        cluster.node(2).stop();
        topic.produceAll(1, 2);
        List.of(HEALTHY, FROZEN).forEach(cluster.node(1).disk().devices()::freeze);
        beginProduce(topic);
        cluster.node(2).start();
        cluster.runFor(Duration.ofSeconds(20));
        assertEquals(1, cluster.leaderOf("orders", 0).id());
    }

    @Test
    void aSecondStalledShardCausesNoSecondPause() {
        start(3, 4);
        TopicClient first = topicIn(FROZEN, "a", 2, 1, 2, 3);
        TopicClient second = topicIn(FROZEN, "b", 2, 1, 2, 3);
        cluster.node(3).disk().devices().freeze(FROZEN + "/a-0");
        first.produceAll(1, 1);
        WritePauses.assertBelow(cluster, List.of(second), 2, 1);

        cluster.node(3).disk().devices().freeze(FROZEN);

        WritePauses.assertBelow(cluster, List.of(second), 10, 1);
    }

    @Test
    void aShardCatchesUpWithTheMetadataChangesThatItMissed() {
        start(3, 1);
        TopicClient topic = topicIn(FROZEN, "orders", 2, 1, 2, 3);
        cluster.node(3).disk().devices().freeze(FROZEN);
        topic.produceAll(1, 1);
        List<String> created = IntStream.range(0, 40).mapToObj(i -> "topic" + i).toList();
        created.forEach(name -> TopicRequests.createTopicThrough(cluster.node(1), name));

        cluster.node(3).disk().devices().thaw();
        cluster.runFor(Duration.ofSeconds(1));

        created.forEach(name -> TopicClient.of(cluster, name).produceAll(cluster.leaderOf(name, 0).id(), 1));
        cluster.awaitIsr("orders", 0, List.of(1, 2, 3));
    }

    @Test
    void aTruncationPrefetchesTheBatchesThatItReplays() {
        start(3, 1);
        TopicClient topic = topicIn(HEALTHY, "orders", 2, 1, 2, 3);
        topic.produceAll(1, 1_000);
        cluster.node(1).isolateFromBrokers();
        topic.produce(1, (short) 1);
        cluster.awaitLeader("orders", 0, 2);
        cluster.node(1).disk().pageCache().reset(1 << 20);

        cluster.heal();

        cluster.awaitIsr("orders", 0, List.of(1, 2, 3));
        // Only the search for the truncation point reads synchronously.
        long coldPages = cluster.node(1).disk().pageCache().coldPages();
        assertTrue(coldPages <= 8, coldPages + " pages");
    }
}
