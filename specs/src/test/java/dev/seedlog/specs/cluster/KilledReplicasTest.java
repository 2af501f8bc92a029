package dev.seedlog.specs.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.simworld.SimOptions;
import dev.seedlog.wire.ErrorCode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Killed replicas keep all of their records. Replicas that lost power may not. */
class KilledReplicasTest {

    private static final long SESSION_NANOS = 9 * SimCluster.SECOND;

    private static SimCluster cluster(long seed, int brokers, String... settings) {
        String[] roles = new String[brokers + 1];
        for (int i = 0; i < brokers; i++) {
            roles[i] = "broker";
        }
        roles[brokers] = "controller";
        SimCluster cluster = new SimCluster(seed, SimOptions.calm(), roles);
        for (int i = 0; i < settings.length; i += 2) {
            cluster.with(settings[i], settings[i + 1]);
        }
        return cluster.start().awaitReady();
    }

    private static void start(SimCluster cluster, int... brokers) {
        for (int broker : brokers) {
            cluster.start(cluster.member(broker));
        }
    }

    @Test
    void threeKilledBrokersRestartInSyncAndLeadAtOnce() {
        SimCluster cluster = cluster(1, 3);
        SimTopic topic = new SimTopic(cluster, "orders", 2, 1, 2, 3);
        topic.produceAll(1, 10);
        for (int broker = 1; broker <= 3; broker++) {
            cluster.member(broker).machine().kill();
        }
        long killed = cluster.world.nowNanos();
        start(cluster, 1, 2, 3);
        cluster.awaitReady();
        cluster.await("the partition has a leader", () -> topic.seenBy(1).leaderId() > 0);
        assertTrue(cluster.world.nowNanos() - killed < SESSION_NANOS, "the leader was elected after a session timeout");
        assertEquals(List.of(1, 2, 3), topic.seenBy(1).isrNodes().stream().sorted().toList());
        assertEquals(topic.acknowledged, topic.awaitAllRead(1));
        topic.produceAll(topic.seenBy(1).leaderId(), 3);
    }

    /** The cleaner checkpoint must not have the offset up to which the deleted topic was compacted. */
    @Test
    void aKilledReplicaOfARecreatedTopicOnlyTruncatesUncommittedRecords() {
        SimCluster cluster = cluster(5, 3, "log.cleaner.backoff.ms", "200");
        SimTopic deleted = new SimTopic(cluster, "orders", Map.of("cleanup.policy", "compact",
                "min.cleanable.dirty.ratio", "0.01", "internal.segment.bytes", "700", "flush.messages", "1"), 1);
        deleted.produceAll(1, 40);
        cluster.await("the topic is compacted", () -> new String(cluster.member(1).machine().disk()
                .content("/data/cleaner-offset-checkpoint"), StandardCharsets.UTF_8).contains("orders 0 3"));
        deleted.delete(1);
        SimTopic topic = new SimTopic(cluster, "orders", 1, 1, 2, 3);
        topic.produceAll(1, 10);
        cluster.world.network().partition(List.of(cluster.member(1).machine()),
                List.of(cluster.member(2).machine(), cluster.member(3).machine()));
        assertEquals(ErrorCode.NONE, topic.produce(1, (short) 1));
        for (int broker = 1; broker <= 3; broker++) {
            cluster.member(broker).machine().kill();
        }
        cluster.world.network().heal();
        start(cluster, 2);
        cluster.awaitReady();
        start(cluster, 1, 3);
        cluster.awaitReady();
        topic.awaitLeader(2, 2).awaitIsr(2, 1, 2, 3);
        topic.produceAll(2, 3);
        assertEquals(topic.acknowledged, topic.awaitAllRead(2));
        assertEquals(0, cluster.world.probes().count("log.cut.compacted"), "broker 1 dropped its whole log");
    }

    @Test
    void aKilledReplicaLeadsOneThatLostPower() {
        for (int seed = 0; seed < 12; seed++) {
            SimCluster cluster = cluster(seed, 2);
            SimTopic topic = new SimTopic(cluster, "orders", 1, 1, 2);
            topic.produceAll(1, 10);
            cluster.member(2).machine().kill();
            cluster.member(1).machine().powerCut();
            // Either broker may be the first to return.
            start(cluster, seed % 2 == 0 ? new int[] {2, 1} : new int[] {1, 2});
            cluster.awaitReady();
            cluster.await("the other one leads", () -> topic.seenBy(2).leaderId() == 2);
            assertEquals(topic.acknowledged, topic.awaitAllRead(2));
            topic.produceAll(2, 3);
            topic.awaitIsr(2, 1, 2);
        }
    }

    @Test
    void repeatedKillsDuringRegistrationLoseNoData() {
        SimCluster cluster = cluster(3, 2);
        SimTopic topic = new SimTopic(cluster, "orders", 1, 1, 2);
        topic.produceAll(1, 10);
        cluster.member(2).machine().kill();
        cluster.member(1).machine().powerCut();
        for (int i = 0; i < 20; i++) {
            start(cluster, 2);
            cluster.world.runFor((1 + 3 * i) * SimCluster.SECOND / 1000);
            cluster.member(2).machine().kill();
        }
        start(cluster, 2, 1);
        cluster.awaitReady();
        cluster.await("it leads", () -> topic.seenBy(2).leaderId() == 2);
        assertEquals(topic.acknowledged, topic.awaitAllRead(2));
    }

    @Test
    void withFlushedAcknowledgementsAPowerCutKeepsTheIsr() {
        SimCluster cluster = cluster(4, 3, "seedlog.fsync.acks", "true");
        SimTopic topic = new SimTopic(cluster, "orders", 2, 1, 2, 3);
        topic.produceAll(1, 10);
        for (int broker = 1; broker <= 3; broker++) {
            cluster.member(broker).machine().powerCut();
        }
        start(cluster, 1, 2, 3);
        cluster.awaitReady();
        cluster.await("the partition has a leader", () -> topic.seenBy(1).leaderId() > 0);
        assertEquals(List.of(1, 2, 3), topic.seenBy(1).isrNodes().stream().sorted().toList());
        assertEquals(topic.acknowledged, topic.awaitAllRead(1));
    }
}
