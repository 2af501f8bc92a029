package dev.seedlog.specs.cluster.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Nanos;
import dev.seedlog.client.admin.TopicCalls;
import dev.seedlog.log.Batches;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.simworld.disk.SimDisk;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.cluster.TopicClient;
import dev.seedlog.specs.cluster.WritePauses;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.message.FetchRequest;
import dev.seedlog.wire.message.FindCoordinatorRequest;
import dev.seedlog.wire.message.ProduceRequest;
import dev.seedlog.wire.message.ProduceResponse;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A broker's storage takes 20 ms for each file operation. Work for a large topic must not pause another topic. */
class SlowStorageTest {
    private static final int PARTITIONS = 200;

    @AutoClose
    private final SimulatedCluster cluster = ClusterDriver.simulated(1).brokers(1).shards(1)
            .config("offsets.topic.num.partitions", "50").start();
    private final SimulatedNode node = cluster.node(1);
    private final TopicClient live = TopicClient.create(cluster, TopicSpec.named("live").replicas(1));

    @Test
    void creatingLogsPausesNoWrites() {
        slowDown();
        create();

        assertWritesContinue();
        awaitLogs();
    }

    @Test
    void creatingAnInternalTopicPausesNoWrites() {
        slowDown();
        node.connect().send(Api.FIND_COORDINATOR, 2, FindCoordinatorRequest.builder().key("group").build());

        assertWritesContinue();
        assertTrue(node.disk().isDirectory("/data/__consumer_offsets-49"));
    }

    @Test
    void anInternalTopicOvertakesQueuedLogs() {
        slowDown();
        create();
        node.connect().send(Api.FIND_COORDINATOR, 2, FindCoordinatorRequest.builder().key("group").build());
        cluster.awaitUntil(() -> node.disk().isDirectory("/data/__consumer_offsets-49"));
        assertFalse(node.disk().isDirectory("/data/large-" + (PARTITIONS - 1)));
    }

    /** Broker 2 reports its log directories, which changes the partitions while broker 1 still has to create them. */
    @Test
    void queuedLogsAreCreatedBesideAnOfflineDirectory() {
        try (SimulatedCluster two = ClusterDriver.simulated(1).roles("broker", "broker", "controller").shards(1)
                .config("log.dirs", "/data,/more,/third").start()) {
            SimDisk disk = two.node(1).disk();
            disk.faults().where(path -> path.startsWith("/more")).failWrites(1_000);
            two.createTopic(TopicSpec.named("first").partitions(4).replicas(2, 1));
            two.awaitUntil(() -> two.metadata().cluster().broker(1).logDirs().size() == 2);
            disk.faults().clear();
            disk.faults().latency(Nanos.ofMillis(20));
            assertTrue(two.call(TopicCalls.create("large", 20, (short) 2, Map.of())).isOk());
            two.awaitUntil(() -> disk.isDirectory("/data/large-19") || disk.isDirectory("/third/large-19"));
        }
    }

    @Test
    void deletingLogsPausesNoWrites() {
        create();
        awaitLogs();
        slowDown();
        assertTrue(cluster.call(TopicCalls.delete("large")).isOk());

        assertWritesContinue();
    }

    @Test
    void producingToAllNewPartitionsPausesNoWritesAndKeepsTheOrder() {
        slowDown();
        create();
        WireClient producer = produceToAll(batch(0));

        assertWritesContinue();
        awaitLogs();

        int last = PARTITIONS - 1;
        assertEquals(ErrorCode.NOT_LEADER_OR_FOLLOWER.code(),
                producer.receive(Api.PRODUCE, DataPath.PRODUCE_VERSION, ProduceResponse::read).responses().get(0)
                        .partitionResponses().get(last).errorCode());
        assertNotEquals(0, DataPath.produce(producer, "large", last, batch(1)).errorCode());
        assertEquals(0, DataPath.produce(producer, "large", last, batch(0)).baseOffset());
        assertEquals(1, DataPath.produce(producer, "large", last, batch(1)).baseOffset());
    }

    @Test
    void readingRecordsThatWereEvictedEarlyPausesNoWrites() {
        create();
        awaitLogs();
        produceToAll(DataPath.batch(1));
        cluster.runFor(Duration.ofSeconds(2));
        node.disk().pageCache().reset(1 << 24);
        slowDown();
        var request = DataPath.fetchRequest("large", IntStream.range(0, PARTITIONS)
                .mapToObj(partition -> DataPath.from(partition, 0)).toArray(FetchRequest.FetchPartition[]::new));

        node.connect().send(Api.FETCH, DataPath.FETCH_VERSION, request.build());

        assertWritesContinue();
        // The first fetch has located the batches. It returned before it had requested the verification of all of them.
        node.connect().send(Api.FETCH, DataPath.FETCH_VERSION, request.build());
        assertWritesContinue();
        assertEquals(Collections.nCopies(PARTITIONS, List.of(0L)), DataPath
                .partitions(DataPath.fetch(node.connect(), request)).stream().map(DataPath::baseOffsets).toList());
    }

    private static byte[] batch(int sequence) {
        return DataPath.bytes(Batches.at(DataPath.NOW).producer(7, 0, sequence).records(1, 10));
    }

    private WireClient produceToAll(byte[] batch) {
        var data = ProduceRequest.PartitionProduceData.builder().records(Payload.of(BufferSlice.of(batch)));
        var topic = ProduceRequest.TopicProduceData.builder().name("large")
                .partitionData(IntStream.range(0, PARTITIONS).mapToObj(index -> data.index(index).build()).toList());
        WireClient producer = node.connect();
        producer.send(Api.PRODUCE, DataPath.PRODUCE_VERSION, ProduceRequest.builder().acks(DataPath.ALL)
                .timeoutMs(30_000).topicData(List.of(topic.build())).build());
        return producer;
    }

    private void slowDown() {
        node.disk().faults().latency(Nanos.ofMillis(20));
    }

    private void create() {
        assertTrue(cluster.call(TopicCalls.create("large", PARTITIONS, (short) 1, Map.of())).isOk());
    }

    private void awaitLogs() {
        cluster.awaitUntil("all logs exist", () -> IntStream.range(0, PARTITIONS)
                .allMatch(partition -> node.disk().isDirectory("/data/large-" + partition)));
    }

    private void assertWritesContinue() {
        WritePauses.assertBelow(cluster, List.of(live), 6, 1);
    }
}
