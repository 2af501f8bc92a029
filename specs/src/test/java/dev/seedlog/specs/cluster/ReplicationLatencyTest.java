package dev.seedlog.specs.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.Nanos;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.TopicSpec;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A leader and its follower are far apart. */
class ReplicationLatencyTest {

    private static final int ONE_WAY_MS = 30;
    private static final int WRITES = 10;

    @AutoClose
    private SimulatedCluster cluster;

    private TopicClient start(int shards) {
        cluster = ClusterDriver.simulated(1).roles("broker", "broker", "controller").shards(shards)
                .config("replica.selector.class", "org.apache.kafka.common.replica.RackAwareReplicaSelector").start();
        TopicClient topic = TopicClient.create(cluster, TopicSpec.named("orders").replicas(1, 2).minInsyncReplicas(2));
        topic.produceAll(1, 1);
        cluster.node(1).slowLinkTo(cluster.node(2), ONE_WAY_MS);
        cluster.node(2).slowLinkTo(cluster.node(1), ONE_WAY_MS);
        return topic;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 4})
    void aSequentialWriteTakesOneRoundTrip(int shards) {
        TopicClient topic = start(shards);
        long startNanos = cluster.nowNanos();

        topic.produceAll(1, WRITES);

        assertEquals(2 * ONE_WAY_MS, (double) Nanos.toMillis(cluster.nowNanos() - startNanos) / WRITES, 15);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 4})
    void theFollowerLearnsTheHighWatermarkWithoutDelay(int shards) {
        TopicClient topic = start(shards);
        topic.produceAll(1, WRITES);

        cluster.runFor(Duration.ofMillis(ONE_WAY_MS + 5));

        assertEquals(WRITES + 1, topic.fetch(2, 13, 0, -1).responses().get(0).partitions().get(0).highWatermark());
    }
}
