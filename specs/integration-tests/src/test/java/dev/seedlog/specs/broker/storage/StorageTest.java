package dev.seedlog.specs.broker.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Uuid;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.broker.OnOneAndThreeShards;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.DescribeLogDirsRequest;
import dev.seedlog.wire.message.DescribeLogDirsResponse;
import dev.seedlog.wire.message.FetchRequest;
import dev.seedlog.wire.message.FetchResponse;
import dev.seedlog.wire.message.ProduceRequest;
import dev.seedlog.wire.message.ProduceResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A node with two log directories on failing or corrupting disks. Only the first one has metadata. */
@OnOneAndThreeShards
class StorageTest extends SingleNodeTest {

    private static final String SECOND = "/data/second";
    private static final int PARTITIONS = 4;

    @Override
    protected void configure(SimulatedCluster.Builder builder) {
        builder.config("log.dirs", "/data/first," + SECOND)
                .config("metadata.log.dir", "/data/first");
    }

    @Test
    void aDirectoryThatFailsTakesItsPartitionsOfflineAndNoOthers() {
        createTopic("t", PARTITIONS);
        List<Integer> failed = new ArrayList<>();
        node.disk().faults().where(path -> path.startsWith(SECOND)).failWrites(1_000);
        for (int partition = 0; partition < PARTITIONS; partition++) {
            short error = DataPath.produce(client, "t", partition, DataPath.batch(1)).errorCode();
            if (error == ErrorCode.KAFKA_STORAGE_ERROR.code()) {
                failed.add(partition);
            } else {
                assertEquals(0, error);
            }
        }
        assertEquals(PARTITIONS / 2, failed.size(), "new partitions are spread over the directories");
        node.disk().faults().clear();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            short expected = failed.contains(partition) ? offlineError(partition) : 0;
            assertEquals(expected, DataPath.fetch(client, "t", partition, 0).errorCode());
            assertEquals(expected, DataPath.produce(client, "t", partition, DataPath.batch(1)).errorCode());
        }
        DescribeLogDirsResponse directories = client.call(Api.DESCRIBE_LOG_DIRS, 4,
                DescribeLogDirsRequest.builder().topics(null).build(), DescribeLogDirsResponse::read);
        assertEquals(List.of((short) 0, ErrorCode.KAFKA_STORAGE_ERROR.code()),
                directories.results().stream().map(each -> each.errorCode()).toList());
    }

    @Test
    void aRequestToBothDirectoriesGetsAResponseIfOneFails() {
        createTopic("t", PARTITIONS);
        node.disk().faults().where(path -> path.startsWith(SECOND)).failWrites(1_000);
        client.send(Api.PRODUCE, 9, toAllPartitions());
        ProduceResponse response = client.receive(Api.PRODUCE, 9, ProduceResponse::read);
        List<Short> errors = response.responses().get(0).partitionResponses().stream().map(each -> each.errorCode())
                .toList();
        assertEquals(PARTITIONS / 2, errors.stream().filter(error -> error == 0).count(), errors.toString());
        assertEquals(PARTITIONS / 2,
                errors.stream().filter(error -> error == ErrorCode.KAFKA_STORAGE_ERROR.code()).count(),
                errors.toString());
    }

    @Test
    void anOfflineDirectoryCompletesPendingFetches() {
        createTopic("t", PARTITIONS);
        WireClient consumer = node.connect();
        FetchRequest.FetchPartition[] all = new FetchRequest.FetchPartition[PARTITIONS];
        for (int i = 0; i < PARTITIONS; i++) {
            all[i] = DataPath.from(i, 0);
        }
        consumer.send(Api.FETCH, DataPath.FETCH_VERSION, DataPath.fetchRequest("t", all).minBytes(1 << 20)
                .maxWaitMs(50_000).build());
        cluster.runFor(Duration.ofMillis(10));
        node.disk().faults().where(path -> path.startsWith(SECOND)).failWrites(1_000);
        client.send(Api.PRODUCE, 9, toAllPartitions());
        FetchResponse response = consumer.receive(Api.FETCH, DataPath.FETCH_VERSION, FetchResponse::read);
        assertTrue(DataPath.partitions(response).stream().anyMatch(each -> each.errorCode() != 0));
    }

    @Test
    void reportsACorruptBatchAndServesOtherPartitions() {
        cluster.allowUnavailable("t");
        createTopic("t", PARTITIONS);
        for (int partition = 0; partition < PARTITIONS; partition++) {
            DataPath.produce(client, "t", partition, DataPath.batch(3));
            DataPath.produce(client, "t", partition, DataPath.batch(3));
        }
        String log = logOf(1);
        int lengthOfSecondBatch = DataPath.batch(3).length + 8;
        node.disk().media().rot(log, lengthOfSecondBatch, 0x80);
        List<FetchResponse.PartitionData> data = DataPath.partitions(DataPath.fetch(client,
                DataPath.fetchRequest("t", DataPath.from(0, 3), DataPath.from(1, 3), DataPath.from(2, 3))));
        assertEquals(List.of((short) 0, ErrorCode.CORRUPT_MESSAGE.code(), (short) 0),
                data.stream().map(each -> each.errorCode()).toList());
        assertEquals(List.of(3L), DataPath.baseOffsets(data.get(2)));
        assertEquals(0, DataPath.listOffset(client, 7, "t", DataPath.NOW).offset());
        assertFalse(client.isClosed());
    }

    private ProduceRequest toAllPartitions() {
        var one = DataPath.produceRequest("t", Uuid.ZERO, 0, DataPath.ALL, DataPath.batch(1));
        var partition = one.topicData().get(0).partitionData().get(0);
        List<ProduceRequest.PartitionProduceData> all = new ArrayList<>();
        for (int i = 0; i < PARTITIONS; i++) {
            all.add(partition.toBuilder().index(i).build());
        }
        return one.toBuilder().topicData(List.of(one.topicData().get(0).toBuilder().partitionData(all).build()))
                .build();
    }

    /** The replica returns a storage error until the controller knows of it. Then the partition has no leader. */
    private short offlineError(int partition) {
        short error = DataPath.fetch(client, "t", partition, 0).errorCode();
        assertTrue(error == ErrorCode.KAFKA_STORAGE_ERROR.code() || error == ErrorCode.NOT_LEADER_OR_FOLLOWER.code());
        return error;
    }

    private String logOf(int partition) {
        for (String directory : List.of("/data/first", SECOND)) {
            if (node.disk().names(directory, true).stream().anyMatch(name -> name.endsWith("t-" + partition))) {
                return directory + "/t-" + partition + "/00000000000000000000.log";
            }
        }
        throw new AssertionError("partition " + partition + " is nowhere");
    }
}
