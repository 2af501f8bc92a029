package dev.seedlog.specs.cluster.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Nanos;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.cluster.TopicClient;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.ProduceRequest;
import dev.seedlog.wire.message.ProduceResponse;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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
        TopicClient topic = TopicClient.create(cluster,
                TopicSpec.named("orders").partitions(2).replicas(1, 2).minInsyncReplicas(2));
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

    @Test
    void allPartitionsOfARequestShareTheRoundTrip() {
        TopicClient topic = start(1);
        cluster.runFor(Duration.ofSeconds(2));
        topic.produceAll(1, 1);
        ProduceRequest one = topic.request(BufferSlice.of(DataPath.batch(1)), (short) -1, DataPath.PRODUCE_VERSION);
        var data = one.topicData().get(0);
        var first = data.partitionData().get(0);
        ProduceRequest both = one.toBuilder().topicData(
                List.of(data.toBuilder().partitionData(List.of(first, first.toBuilder().index(1).build())).build()))
                .build();
        long startNanos = cluster.nowNanos();

        cluster.node(1).call(Api.PRODUCE, DataPath.PRODUCE_VERSION, both, ProduceResponse::read);

        assertEquals(2 * ONE_WAY_MS, Nanos.toMillis(cluster.nowNanos() - startNanos), 15.0);
    }

    @ParameterizedTest
    @CsvSource({"1, 2", "3, 4", "8, 8"})
    void partitionsAreSpreadOverTheConfiguredFetchers(String fetchers, int connections) {
        cluster = ClusterDriver.simulated(1).roles("broker", "broker", "controller").shards(2)
                .config("num.replica.fetchers", fetchers).start();

        TopicClient.create(cluster, TopicSpec.named("orders").partitions(8).replicas(1, 2)).produceAll(1, 1);

        cluster.runFor(Duration.ofSeconds(3));
        assertEquals(connections,
                cluster.node(1).metric("kafka.server:type=FetchSessionCache,name=NumIncrementalFetchSessions"));
    }
}
