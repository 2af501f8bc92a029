package dev.seedlog.specs.broker.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Uuid;
import dev.seedlog.log.Batches;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.broker.OnOneAndThreeShards;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.FetchRequest;
import dev.seedlog.wire.message.FetchResponse;
import dev.seedlog.wire.message.ProduceResponse;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@OnOneAndThreeShards
class ProduceFetchTest extends SingleNodeTest {

    private Uuid topicId;

    @BeforeEach
    void createTopic() {
        topicId = createTopic("t", 3);
    }

    @Test
    void everyVersionOfProduceAppends() {
        for (int version = 3; version <= Api.PRODUCE.highestVersion(); version++) {
            boolean byId = version >= 13;
            ProduceResponse.PartitionProduceResponse response = DataPath.only(client.call(Api.PRODUCE, version,
                    DataPath.produceRequest(byId ? "" : "t", byId ? topicId : Uuid.ZERO, 0, DataPath.ALL,
                            DataPath.batch(1)),
                    ProduceResponse::read));
            assertEquals(0, response.errorCode(), "version " + version);
            assertEquals(version - 3, response.baseOffset(), "version " + version);
        }
    }

    @Test
    void everyVersionOfFetchFindsTheRecords() {
        DataPath.produce(client, "t", 0, DataPath.batch(5));
        for (int version = 4; version <= Api.FETCH.highestVersion(); version++) {
            boolean byId = version >= 13;
            FetchResponse response = client.call(Api.FETCH, version, FetchRequest.builder().maxBytes(10_000).topics(
                    List.of(FetchRequest.FetchTopic.builder().topic(byId ? "" : "t").topicId(byId ? topicId : Uuid.ZERO)
                            .partitions(List.of(DataPath.from(0, 2))).build()))
                    .build(), FetchResponse::read);
            FetchResponse.PartitionData data = response.responses().get(0).partitions().get(0);
            assertEquals(0, data.errorCode(), "version " + version);
            assertEquals(5, data.highWatermark(), "version " + version);
            assertEquals(List.of(0L), DataPath.baseOffsets(data), "version " + version);
        }
    }

    @Test
    void eachKindOfAcksIsServed() {
        assertEquals(0, produce((short) 1, DataPath.batch(1)).baseOffset());
        assertEquals(1, produce(DataPath.ALL, DataPath.batch(1)).baseOffset());
        client.send(Api.PRODUCE, 9, DataPath.produceRequest("t", Uuid.ZERO, 0, (short) 0, DataPath.batch(1)));
        assertEquals(3, produce(DataPath.ALL, DataPath.batch(1)).baseOffset(), "behind the one without a response");
        assertEquals(ErrorCode.INVALID_REQUIRED_ACKS.code(), produce((short) 2, DataPath.batch(1)).errorCode());
    }

    @Test
    void aFailedProduceWithAcksZeroClosesTheConnection() {
        client.send(Api.PRODUCE, 9, DataPath.produceRequest("none", Uuid.ZERO, 0, (short) 0, DataPath.batch(1)));
        client.awaitClosed();
    }

    @Test
    void aPartitionThatIsNotThereIsRejectedAndTheOthersAreNot() {
        assertEquals(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code(),
                DataPath.produce(client, "none", 0, DataPath.batch(1)).errorCode());
        for (int partition : new int[] {3, -1, Integer.MAX_VALUE, Integer.MIN_VALUE}) {
            assertEquals(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code(),
                    DataPath.produce(client, "t", partition, DataPath.batch(1)).errorCode());
            assertEquals(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code(),
                    DataPath.fetch(client, "t", partition, 0).errorCode());
        }
        assertEquals(ErrorCode.UNKNOWN_TOPIC_ID.code(), DataPath.only(client.call(Api.PRODUCE, 13,
                DataPath.produceRequest("", new Uuid(1, 2), 0, DataPath.ALL, DataPath.batch(1)), ProduceResponse::read))
                .errorCode());
        assertEquals(ErrorCode.UNKNOWN_TOPIC_ID.code(), DataPath.only(client.call(Api.PRODUCE, 13,
                DataPath.produceRequest("", Uuid.ZERO, 0, DataPath.ALL, DataPath.batch(1)), ProduceResponse::read))
                .errorCode());
        assertEquals(0, DataPath.produce(client, "t", 2, DataPath.batch(1)).errorCode());
    }

    @Test
    void internalTopicsAreNotForProducers() {
        cluster.coordinatorOf("g");
        assertEquals(ErrorCode.INVALID_TOPIC_EXCEPTION.code(),
                DataPath.produce(client, "__consumer_offsets", 0, DataPath.batch(1)).errorCode());
    }

    @Test
    void aRepeatedBatchGetsItsFirstResponse() {
        byte[] batch = DataPath.bytes(Batches.at(DataPath.NOW).producer(7, 0, 0).records(3, 1));
        assertEquals(0, produce(DataPath.ALL, batch.clone()).baseOffset());
        assertEquals(0, produce(DataPath.ALL, batch.clone()).baseOffset());
        byte[] gap = DataPath.bytes(Batches.at(DataPath.NOW).producer(7, 0, 5).records(3, 1));
        assertEquals(ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER.code(), produce(DataPath.ALL, gap).errorCode());
        byte[] next = DataPath.bytes(Batches.at(DataPath.NOW).producer(7, 0, 3).records(3, 1));
        assertEquals(3, produce(DataPath.ALL, next).baseOffset());
    }

    /** The timestamps of a backfill are older than producer.id.expiration.ms. */
    @Test
    void aRepeatedBatchOfOldRecordsIsRecognizedAfterAKill() {
        restartWith("producer.id.expiration.ms", "1000");
        byte[] batch = DataPath.bytes(Batches.at(1).producer(7, 0, 0).records(2, 1));
        DataPath.produce(client, "t", 0, batch);
        node.kill();
        startAgain();
        assertEquals(0, DataPath.produce(client, "t", 0, batch).baseOffset());
        assertEquals(2, DataPath.produce(client, "t", 0, DataPath.batch(1)).baseOffset());
    }

    @Test
    void bothRepetitionsInOneTurnAreOneAppend() {
        byte[] batch = DataPath.bytes(Batches.at(DataPath.NOW).producer(7, 0, 0).records(3, 1));
        byte[] one = WireClient.frame(Api.PRODUCE, 9, 1,
                DataPath.produceRequest("t", Uuid.ZERO, 0, DataPath.ALL, batch.clone()));
        byte[] two = WireClient.frame(Api.PRODUCE, 9, 2,
                DataPath.produceRequest("t", Uuid.ZERO, 0, DataPath.ALL, batch.clone()));
        client.sendRaw(java.nio.ByteBuffer.allocate(one.length + two.length).put(one).put(two).array());
        for (int i = 0; i < 2; i++) {
            assertEquals(0, DataPath.only(client.receive(Api.PRODUCE, 9, ProduceResponse::read)).baseOffset());
        }
        assertEquals(3, DataPath.fetch(client, "t", 0, 0).highWatermark());
    }

    @Test
    void aFetchWaitsForRecordsAndGetsAResponseImmediatelyWhenTheyCome() {
        WireClient consumer = node.connect();
        consumer.send(Api.FETCH, DataPath.FETCH_VERSION,
                DataPath.fetchRequest("t", DataPath.from(0, 0), DataPath.from(1, 0)).minBytes(1).maxWaitMs(20_000)
                        .build());
        cluster.runFor(Duration.ofMillis(50));
        assertFalse(consumer.hasResponse());
        DataPath.produce(client, "t", 1, DataPath.batch(1));
        FetchResponse response = consumer.receive(Api.FETCH, DataPath.FETCH_VERSION, FetchResponse::read);
        assertEquals(List.of(0L), DataPath.baseOffsets(DataPath.partitions(response).get(1)));
    }

    @Test
    void aFetchThatFindsTooLittleGetsAResponseWhenItsWaitIsOver() {
        DataPath.produce(client, "t", 0, DataPath.batch(1));
        FetchResponse response = DataPath.fetch(client,
                DataPath.fetchRequest("t", DataPath.from(0, 0)).minBytes(10_000).maxWaitMs(200));
        assertEquals(List.of(0L), DataPath.baseOffsets(DataPath.partitions(response).get(0)));
    }

    @Test
    void minBytesAboveMaxBytesDoesNotDelayAFetch() {
        for (int i = 0; i < 10; i++) {
            DataPath.produce(client, "t", 0, DataPath.batch(10));
        }
        client.send(Api.FETCH, DataPath.FETCH_VERSION, DataPath.fetchRequest("t", DataPath.from(0, 0))
                .minBytes(1 << 20).maxBytes(200).maxWaitMs(Integer.MAX_VALUE).build());
        FetchResponse response = client.receive(Api.FETCH, DataPath.FETCH_VERSION, FetchResponse::read);
        assertEquals(200, DataPath.partitions(response).get(0).records().sizeBytes());
    }

    @Test
    void aFetchDoesNotWaitForRecordsBeyondMaxBytes() {
        for (int partition = 0; partition < 2; partition++) {
            DataPath.produce(client, "t", partition, DataPath.bytes(Batches.at(DataPath.NOW).records(1, 1_000)));
        }
        client.send(Api.FETCH, DataPath.FETCH_VERSION, DataPath.fetchRequest("t", DataPath.from(0, 0),
                DataPath.from(1, 0)).minBytes(1_500).maxBytes(1_500).maxWaitMs(Integer.MAX_VALUE).build());
        FetchResponse response = client.receive(Api.FETCH, DataPath.FETCH_VERSION, FetchResponse::read);
        assertEquals(List.of(0L), DataPath.baseOffsets(DataPath.partitions(response).get(0)));
        assertEquals(0, DataPath.partitions(response).get(1).records().sizeBytes());
    }

    @Test
    void maxBytesHoldsAcrossPartitionsButTheFirstBatchIsComplete() {
        for (int partition = 0; partition < 3; partition++) {
            DataPath.produce(client, "t", partition, DataPath.bytes(Batches.at(DataPath.NOW).records(1, 1_000)));
        }
        List<FetchResponse.PartitionData> small = DataPath.partitions(DataPath.fetch(client,
                DataPath.fetchRequest("t", DataPath.from(0, 0), DataPath.from(1, 0), DataPath.from(2, 0))
                        .maxBytes(10)));
        assertEquals(List.of(0L), DataPath.baseOffsets(small.get(0)));
        assertEquals(0, small.get(1).records().sizeBytes());

        List<FetchResponse.PartitionData> two = DataPath.partitions(DataPath.fetch(client, DataPath.fetchRequest("t",
                DataPath.from(0, 0), DataPath.from(1, 0), DataPath.from(2, 0)).maxBytes(2_200)));
        assertEquals(List.of(0L), DataPath.baseOffsets(two.get(1)));
        assertTrue(two.stream().mapToInt(each -> each.records().sizeBytes()).sum() <= 2_200);

        FetchRequest.FetchPartition little = DataPath.from(1, 0).toBuilder().partitionMaxBytes(10).build();
        List<FetchResponse.PartitionData> limited = DataPath.partitions(DataPath.fetch(client,
                DataPath.fetchRequest("t", DataPath.from(0, 0), little)));
        assertEquals(0, limited.get(1).records().sizeBytes(), "a partition's own limit holds, and no batch is cut");
    }

    @Test
    void offsetsOutsideOfTheLogAreRejected() {
        DataPath.produce(client, "t", 0, DataPath.batch(5));
        for (long offset : new long[] {-1, 6, Long.MAX_VALUE, Long.MIN_VALUE}) {
            assertEquals(ErrorCode.OFFSET_OUT_OF_RANGE.code(), DataPath.fetch(client, "t", 0, offset).errorCode());
        }
        FetchResponse.PartitionData end = DataPath.fetch(client, "t", 0, 5);
        assertEquals(0, end.errorCode());
        assertEquals(0, end.records().sizeBytes());
    }

    @Test
    void leaderEpochsAreChecked() {
        DataPath.produce(client, "t", 0, DataPath.batch(1));
        assertEquals(ErrorCode.UNKNOWN_LEADER_EPOCH.code(), fetchWithEpoch(99).errorCode());
        assertEquals(0, fetchWithEpoch(0).errorCode());
        node.stop();
        startAgain();
        assertEquals(ErrorCode.FENCED_LEADER_EPOCH.code(), fetchWithEpoch(0).errorCode(), "a restart begins an epoch");
    }

    @Test
    void aFetchOffsetAfterTheEndOfItsEpochDiverges() {
        DataPath.produce(client, "t", 0, DataPath.batch(5));
        FetchResponse.PartitionData data = fetchAt(9, 0);
        assertEquals(0, data.errorCode());
        assertEquals(0, data.records().sizeBytes());
        assertEquals(0, data.divergingEpoch().epoch());
        assertEquals(5, data.divergingEpoch().endOffset());
    }

    @Test
    void aReaderOfAnEpochThatTheLogHasNotReachedIsOutOfRange() {
        DataPath.produce(client, "t", 0, DataPath.batch(5));
        assertEquals(ErrorCode.OFFSET_OUT_OF_RANGE.code(), fetchAt(5, 7).errorCode());
    }

    private FetchResponse.PartitionData fetchAt(long offset, int lastEpoch) {
        FetchRequest.FetchPartition wanted = DataPath.from(0, offset).toBuilder().lastFetchedEpoch(lastEpoch).build();
        return DataPath.partitions(DataPath.fetch(client, DataPath.fetchRequest("t", wanted))).get(0);
    }

    @Test
    void acknowledgedRecordsSurviveAKill() {
        DataPath.produce(client, "t", 0, DataPath.batch(5));
        DataPath.produce(client, "t", 0, DataPath.batch(5));
        node.kill();
        startAgain();
        assertEquals(List.of(0L, 5L), DataPath.baseOffsets(DataPath.fetch(client, "t", 0, 0)));
        assertEquals(10, DataPath.produce(client, "t", 0, DataPath.batch(1)).baseOffset());
    }

    @Test
    void aDisconnectRemovesThePendingFetch() {
        for (int i = 0; i < 20; i++) {
            WireClient consumer = node.connect();
            consumer.send(Api.FETCH, DataPath.FETCH_VERSION, DataPath.fetchRequest("t", DataPath.from(0, 0))
                    .minBytes(1).maxWaitMs(Integer.MAX_VALUE).build());
            cluster.runFor(Duration.ofMillis(5));
            consumer.close();
        }
        cluster.runFor(Duration.ofMillis(50));
        assertEquals(0, DataPath.produce(client, "t", 0, DataPath.batch(1)).errorCode());
    }

    private FetchResponse.PartitionData fetchWithEpoch(int epoch) {
        return DataPath.partitions(DataPath.fetch(client, DataPath.fetchRequest("t",
                DataPath.from(0, 0).toBuilder().currentLeaderEpoch(epoch).build()))).get(0);
    }

    private ProduceResponse.PartitionProduceResponse produce(short acks, byte[] records) {
        return DataPath.only(client.call(Api.PRODUCE, 9, DataPath.produceRequest("t", Uuid.ZERO, 0, acks, records),
                ProduceResponse::read));
    }
}
