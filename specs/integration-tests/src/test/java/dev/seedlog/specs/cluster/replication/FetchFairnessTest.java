package dev.seedlog.specs.cluster.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Nanos;
import dev.seedlog.log.Batches;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.wire.message.FetchRequest;
import dev.seedlog.wire.message.FetchResponse;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A backlog fills each response, and a large batch exceeds the limit of its partition. No partition starves. */
class FetchFairnessTest {
    private static final int PARTITIONS = 60;
    private static final int MAX_BYTES = 2_000;
    private static final int LATENCY_MS = 100;
    private static final byte[] SMALL = batchOf(MAX_BYTES * 3 / 4);
    private static final byte[] LARGE = batchOf(MAX_BYTES * 4);

    @AutoClose
    private final SimulatedCluster cluster = ClusterDriver.simulated(1).roles("broker", "broker", "controller")
            .nodeConfig(1, "seedlog.shards", "4").nodeConfig(2, "seedlog.shards", "1").config("log.retention.ms", "-1")
            .config("replica.fetch.max.bytes", String.valueOf(MAX_BYTES))
            .config("replica.fetch.response.max.bytes", String.valueOf(MAX_BYTES)).start();

    private static byte[] batchOf(int valueBytes) {
        return DataPath.bytes(Batches.at(DataPath.NOW).records(1, valueBytes));
    }

    /** Stops the follower. Each tenth partition gets one large batch, and the others get ten small ones. */
    private WireClient writeBacklog() {
        cluster.createTopic(TopicSpec.named("backlog").partitions(PARTITIONS).replicas(1, 2).minInsyncReplicas(1));
        cluster.createTopic(TopicSpec.named("live").partitions(4).replicas(1, 2).minInsyncReplicas(1));
        cluster.node(2).stop();
        WireClient client = cluster.node(1).connect();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            for (byte[] batch : partition % 10 == 9 ? List.of(LARGE) : Collections.nCopies(10, SMALL)) {
                assertEquals(0, DataPath.produce(client, "backlog", partition, batch).errorCode());
            }
        }
        return client;
    }

    private void startDistantFollower() {
        cluster.node(1).slowLinkTo(cluster.node(2), LATENCY_MS);
        cluster.node(2).start().awaitServing();
    }

    @Test
    void aConsumerGetsEachPartitionInOneRotation() {
        WireClient consumer = writeBacklog();
        var named = IntStream.range(0, PARTITIONS).mapToObj(partition -> DataPath.from(partition, 0));
        var request = DataPath.fetchRequest("backlog", named.toArray(FetchRequest.FetchPartition[]::new));
        for (int turn = 0; turn < PARTITIONS; turn++) {
            FetchResponse response = DataPath.fetch(consumer, request.maxBytes(MAX_BYTES).sessionEpoch(turn));
            assertEquals(List.of(turn), DataPath.partitions(response).stream()
                    .filter(each -> each.records().sizeBytes() > 0).map(each -> each.partitionIndex()).toList());
            request = DataPath.fetchRequest("backlog", DataPath.from(turn, 1)).sessionId(response.sessionId());
        }
    }

    @Test
    void producersAndAFollowersBacklogDoNotWaitForEachOther() {
        WireClient producer = writeBacklog();
        startDistantFollower();
        IntStream.range(0, 4).forEach(partition -> cluster.awaitIsr("live", partition, List.of(1, 2)));
        for (int i = 0; i < PARTITIONS; i++) {
            long startNanos = cluster.nowNanos();
            assertEquals(0, DataPath.produce(producer, "live", i % 4, i % 3 == 0 ? SMALL : LARGE).errorCode());
            long fetches = (cluster.nowNanos() - startNanos) / Nanos.ofMillis(LATENCY_MS);
            assertTrue(fetches <= 6, "the produce has waited for " + fetches + " fetches");
        }
        cluster.runFor(Duration.ofSeconds(1));
        assertEquals(List.of(1, 2), cluster.isrOf("backlog", PARTITIONS - 1));
    }

    /** An idle partition stays at the front of the request, and must not pull the rest of its topic along. */
    @Test
    void aFollowerWithoutASessionRotatesAcrossTopics() {
        cluster.node(1).config("max.incremental.fetch.session.cache.slots", "0").restart();
        List<String> topics = List.of("first", "second");
        topics.forEach(
                topic -> cluster.createTopic(TopicSpec.named(topic).partitions(2).replicas(1, 2).minInsyncReplicas(1)));
        cluster.node(2).stop();
        WireClient producer = cluster.node(1).connect();
        for (int batch = 0; batch < 30; batch++) {
            topics.forEach(topic -> assertEquals(0, DataPath.produce(producer, topic, 1, SMALL).errorCode()));
        }
        startDistantFollower();
        // The oracle reports starvation when the cluster closes.
        topics.forEach(topic -> cluster.awaitIsr(topic, 1, List.of(1, 2)));
    }

    @Test
    void aFollowerWithoutASessionRotatesItsPartitions() {
        cluster.node(1).config("max.incremental.fetch.session.cache.slots", "0").restart();
        writeBacklog();
        startDistantFollower();
        cluster.awaitIsr("backlog", PARTITIONS - 1, List.of(1, 2));
        assertEquals(List.of(1), cluster.isrOf("backlog", 0), "the large batch has not waited for the whole backlog");
    }
}
