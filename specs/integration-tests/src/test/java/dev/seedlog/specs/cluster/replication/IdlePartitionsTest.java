package dev.seedlog.specs.cluster.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Nanos;
import dev.seedlog.client.admin.TopicCalls;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.message.FetchRequest;
import dev.seedlog.wire.message.FetchResponse;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Broker 1 leads 60 partitions on four shards, and broker 2 follows. No fetch reads a partition without news. */
class IdlePartitionsTest {
    private static final int PARTITIONS = 60;
    private static final int WAIT_MS = 500;
    private static final Duration LAG_LIMIT = Duration.ofSeconds(2);

    @AutoClose
    private final SimulatedCluster cluster = ClusterDriver.simulated(2).roles("broker", "broker", "controller")
            .config("seedlog.shards", "4").config("replica.lag.time.max.ms", String.valueOf(LAG_LIMIT.toMillis()))
            .start();
    private final WireClient producer = cluster.node(1).connect();
    private final WireClient consumer = cluster.node(1).connect();
    private int sessionId;
    private int epoch;

    @BeforeEach
    void openSession() {
        cluster.createTopic(TopicSpec.named("t").partitions(PARTITIONS).replicas(1, 2).config("retention.ms", "-1"));
        cluster.runFor(Duration.ofSeconds(3));
        send(naming(IntStream.range(0, PARTITIONS).mapToObj(partition -> DataPath.from(partition, 0))
                .toArray(FetchRequest.FetchPartition[]::new)));
        assertEquals(PARTITIONS, receive().size());
        assertEquals(List.of(), fetch(naming()));
    }

    @Test
    void neitherConsumerNorFollowerReadsIdlePartitions() {
        double before = reads();

        for (int i = 0; i < 10; i++) {
            assertEquals(List.of(), fetch(naming()));
        }

        assertEquals(before, reads());
    }

    @Test
    void aRecordCostsReadsOfItsOwnPartitionOnly() {
        for (int partition = 0; partition < PARTITIONS; partition++) {
            double before = reads();
            long startNanos = cluster.nowNanos();

            send(naming());
            produce(partition);

            assertEquals(List.of(partition), receive());
            assertTrue(cluster.nowNanos() - startNanos < Nanos.ofMillis(WAIT_MS), "the record ends the wait");
            assertEquals(List.of(), fetch(naming(DataPath.from(partition, 1))));
            assertTrue(reads() - before <= 5, "reads: " + (reads() - before));
            assertEquals(List.of(1, 2), cluster.isrOf("t", partition));
        }
    }

    @Test
    void recordsBetweenTwoFetchesAreReturnedUntilTheClientMovesOn() {
        List<Integer> written = List.of(0, 1, 2, 3, 4, 5, 6, 7);
        written.forEach(this::produce);

        assertEquals(written, fetch(naming()));
        assertEquals(written, fetch(naming()));
    }

    @Test
    void forgottenPartitionsEndNoWait() {
        IntList forgotten = IntList.of(0, 1, 2, 3, 4, 5, 6, 7);
        fetch(naming().forgottenTopicsData(
                List.of(FetchRequest.ForgottenTopic.builder().topic("t").partitions(forgotten).build())));
        forgotten.forEach(this::produce);
        long startNanos = cluster.nowNanos();

        assertEquals(List.of(), fetch(naming()));
        assertTrue(cluster.nowNanos() - startNanos >= Nanos.ofMillis(WAIT_MS));
    }

    @Test
    void aDeletedTopicWakesAllShards() {
        assertTrue(cluster.call(TopicCalls.delete("t")).isOk());
        cluster.runFor(Duration.ofSeconds(1));

        assertEquals(PARTITIONS, fetch(naming()).size());
    }

    @Test
    void busyFetchersEndUpOnTheShardsOfTheirPartitions() {
        cluster.world().faults().force("replica.redial.early", 200);
        IntStream.range(0, 400).forEach(i -> produce(i % 4));
        long redials = cluster.world().probes().count("replica.redial");

        IntStream.range(0, 100).forEach(i -> produce(i % 4));

        assertTrue(redials > 0, "with this seed, all fetchers started on the right shards");
        assertEquals(redials, cluster.world().probes().count("replica.redial"));
        assertEquals(1 + 4,
                cluster.node(1).metrics().get("kafka.server:type=FetchSessionCache,name=NumIncrementalFetchSessions"),
                "the sessions of the consumer and of four fetchers");
    }

    private double reads() {
        return cluster.node(1).metrics().get("kafka.server:type=BrokerTopicMetrics,name=TotalFetchRequestsPerSec");
    }

    private void produce(int partition) {
        assertEquals(0, DataPath.produce(producer, "t", partition, DataPath.batch(1)).errorCode());
    }

    private static FetchRequest.Builder naming(FetchRequest.FetchPartition... partitions) {
        return DataPath.fetchRequest("t", partitions).minBytes(1).maxWaitMs(WAIT_MS);
    }

    private List<Integer> fetch(FetchRequest.Builder request) {
        send(request);
        return receive();
    }

    private void send(FetchRequest.Builder request) {
        consumer.send(Api.FETCH, DataPath.FETCH_VERSION, request.sessionId(sessionId).sessionEpoch(epoch++).build());
    }

    private List<Integer> receive() {
        FetchResponse response = consumer.receive(Api.FETCH, DataPath.FETCH_VERSION, FetchResponse::read);
        assertEquals(0, response.errorCode());
        sessionId = response.sessionId();
        return DataPath.partitions(response).stream().map(FetchResponse.PartitionData::partitionIndex).toList();
    }
}
