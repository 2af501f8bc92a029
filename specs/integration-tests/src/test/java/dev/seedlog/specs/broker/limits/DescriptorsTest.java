package dev.seedlog.specs.broker.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Nanos;
import dev.seedlog.env.NodeTotal;
import dev.seedlog.log.Batches;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.broker.OnOneAndThreeShards;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.message.FetchRequest;
import dev.seedlog.wire.message.FetchResponse;
import dev.seedlog.wire.message.ProduceRequest;
import dev.seedlog.wire.message.ProduceResponse;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A node with few file descriptors serves all its replicas. The simulated process cannot exceed their number. */
@OnOneAndThreeShards
class DescriptorsTest extends SingleNodeTest {

    private static final int PARTITIONS = 160;

    @Override
    protected void configure(SimulatedCluster.Builder builder) {
        builder.config("seedlog.max.open.files", "256").config("log.retention.ms", "-1");
    }

    /** Appends a batch to each partition in one request. */
    private void produceToAll(int offset) {
        byte[] batch = DataPath.bytes(Batches.at(DataPath.NOW + 10L * offset).records(1, 1));
        var topic = ProduceRequest.TopicProduceData.builder().name("t").partitionData(IntStream.range(0, PARTITIONS)
                .mapToObj(index -> ProduceRequest.PartitionProduceData.builder().index(index)
                        .records(Payload.of(BufferSlice.of(batch))).build())
                .toList());
        ProduceResponse response = client.call(Api.PRODUCE, DataPath.PRODUCE_VERSION, ProduceRequest.builder()
                .acks(DataPath.ALL).timeoutMs(30_000).topicData(List.of(topic.build())).build(), ProduceResponse::read);
        response.responses().get(0).partitionResponses().forEach(each -> assertEquals(offset, each.baseOffset()));
    }

    private static FetchRequest.Builder fetchAll(long offset) {
        return DataPath.fetchRequest("t", IntStream.range(0, PARTITIONS).mapToObj(index -> DataPath.from(index, offset))
                .toArray(FetchRequest.FetchPartition[]::new));
    }

    /** A response omits the partitions that are still being prefetched, first their indexes and then their batches. */
    private FetchResponse fetchAllFromDisk(long offset) {
        for (int prefetch = 0; prefetch < 2; prefetch++) {
            DataPath.fetch(client, fetchAll(offset));
            cluster.runFor(Duration.ofSeconds(1));
        }
        return DataPath.fetch(client, fetchAll(offset));
    }

    private static void assertAllBeginAt(long offset, FetchResponse response) {
        assertEquals(Collections.nCopies(PARTITIONS, offset),
                DataPath.partitions(response).stream().map(each -> DataPath.baseOffsets(each).get(0)).toList());
    }

    @Test
    void consumersThatStallInDifferentSegmentsDoNotStopAnother() {
        int records = 300;
        createTopic("t", PARTITIONS, "segment.ms", "1");
        List<WireClient> stalled = new ArrayList<>();
        for (int segment = 0; segment < 4; segment++) {
            byte[] batch = DataPath.bytes(Batches.at(DataPath.NOW + 1_000 * segment).records(records, 1));
            for (int partition = 0; partition < PARTITIONS; partition++) {
                assertEquals(0, DataPath.produce(client, "t", partition, batch).errorCode());
            }
            WireClient consumer = node.connect();
            consumer.pauseReads();
            consumer.send(Api.FETCH, DataPath.FETCH_VERSION, fetchAll(segment * records).build());
            stalled.add(consumer);
            cluster.runFor(Duration.ofMillis(100));
        }

        assertAllBeginAt(0, DataPath.fetch(client, fetchAll(0)));

        for (int segment = 0; segment < stalled.size(); segment++) {
            stalled.get(segment).resumeReads();
            assertAllBeginAt(segment * records,
                    stalled.get(segment).receive(Api.FETCH, DataPath.FETCH_VERSION, FetchResponse::read));
        }
        assertEquals(0, node.disk().descriptors().rejectedOpens());
    }

    @Test
    void pipelinedFetchesCopyLittleBeforeTheirClientIsCharged() {
        int heapBytes = 32 << 20;
        node.stop().machine().setMemory(heapBytes);
        startAgain();
        createTopic("t", PARTITIONS);
        byte[] batch = DataPath.batch(300);
        IntStream.range(0, PARTITIONS).forEach(partition -> DataPath.produce(client, "t", partition, batch));
        ByteArrayOutputStream requests = new ByteArrayOutputStream();
        for (int i = 0; i < 30; i++) {
            requests.writeBytes(WireClient.frame(Api.FETCH, DataPath.FETCH_VERSION, i, fetchAll(0).build()));
        }
        WireClient greedy = node.connect();
        greedy.pauseReads();

        greedy.sendRaw(requests.toByteArray());

        long endNanos = cluster.nowNanos() + Nanos.ofSeconds(1);
        cluster.stepUntil(() -> {
            long copiedBytes = node.machine().total(NodeTotal.COPIES);
            assertTrue(copiedBytes < heapBytes / 16, "copied: " + copiedBytes);
            return cluster.nowNanos() > endNanos;
        });
        assertEquals(0, node.machine().total(NodeTotal.COPIES));
        assertAllBeginAt(0, DataPath.fetch(client, fetchAll(0)));
    }

    @Test
    void flushesOfAllReplicasWaitForDescriptorsAndAreDurable() {
        restartWith("seedlog.fsync.acks", "true");
        createTopic("t", PARTITIONS);
        produceToAll(0);

        node.powerCut();
        startAgain();
        cluster.awaitUntil(() -> DataPath.partitions(DataPath.fetch(client, fetchAll(0))).stream()
                .allMatch(partition -> partition.highWatermark() == 1));

        assertAllBeginAt(0, fetchAllFromDisk(0));
        assertEquals(0, node.disk().descriptors().rejectedOpens());
    }

    @Test
    void writesContinueWhileNoFileCanBeFlushed() {
        createTopic("t", PARTITIONS, "segment.ms", "1");
        node.stickDisk();
        produceToAll(0);
        produceToAll(1);

        node.unstickDisk().stop().powerCut();
        startAgain();

        assertAllBeginAt(1, fetchAllFromDisk(1));
        assertEquals(0, node.disk().descriptors().rejectedOpens());
    }

    @Test
    void unusedSegmentsReturnTheirDescriptorsBelowTheLimitToo() {
        restartWith("seedlog.max.open.files", "10000");
        createTopic("t", PARTITIONS, "segment.ms", "1");
        for (int offset = 0; offset < 3; offset++) {
            produceToAll(offset);
            cluster.runFor(Duration.ofSeconds(30));
        }
        node.disk().descriptors().limit(5 * PARTITIONS);
        createTopic("another", 1);
        assertAllBeginAt(0, fetchAllFromDisk(0));
        assertEquals(0, node.disk().descriptors().rejectedOpens());
        node.disk().descriptors().limit(10_000);
    }

    @Test
    void logsGiveWayAlthoughAllTheirFilesAreUnflushed() {
        restartWith("seedlog.max.open.files", "1000000");
        createTopic("t", PARTITIONS, "segment.ms", "1");
        cluster.runFor(Duration.ofSeconds(1));

        node.machine().exhaustDescriptors();
        produceToAll(0);
        produceToAll(1);
        node.stop().powerCut();
        startAgain();

        assertAllBeginAt(1, fetchAllFromDisk(1));
    }

    @Test
    void logsGiveWayWhenOthersUseUpTheDescriptorsOfTheProcess() {
        createTopic("t", PARTITIONS, "segment.ms", "1");
        produceToAll(0);

        node.disk().descriptors().limit(130);
        produceToAll(1);
        cluster.runFor(Duration.ofSeconds(10));

        assertAllBeginAt(1, DataPath.fetch(client, fetchAll(1)));
        assertTrue(node.disk().descriptors().rejectedOpens() > 0);
    }

    @Test
    void shardsWithoutFilesToCloseOutlastALibraryThatTakesEveryDescriptor() {
        createTopic("t", PARTITIONS, "segment.ms", "1");
        produceToAll(0);
        for (int offset = 1; offset < 4; offset++) {
            for (int i = 0; i < 100; i++) {
                node.machine().exhaustDescriptors();
                cluster.runFor(Duration.ofMillis(100));
            }
            produceToAll(offset);
            assertAllBeginAt(offset, DataPath.fetch(client, fetchAll(offset)));
        }
        node.disk().descriptors().vacate();
        node.stop().powerCut();
        startAgain();
        assertAllBeginAt(3, fetchAllFromDisk(3));
    }
}
