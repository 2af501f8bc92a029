package dev.seedlog.specs.broker.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Uuid;
import dev.seedlog.coordinator.CoordinatorRuntime;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.simworld.disk.DiskFaults;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.broker.OnOneAndThreeShards;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.specs.broker.TransactionalId;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.message.CreateTopicsRequest;
import dev.seedlog.wire.message.CreateTopicsResponse;
import dev.seedlog.wire.message.DescribeTopicPartitionsRequest;
import dev.seedlog.wire.message.DescribeTopicPartitionsResponse;
import dev.seedlog.wire.message.FetchResponse;
import dev.seedlog.wire.message.MetadataRequest;
import dev.seedlog.wire.message.MetadataResponse;
import dev.seedlog.wire.message.ProduceResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A node with failing disks reports the errors, still serves other partitions, and loses no acknowledged records. */
@OnOneAndThreeShards
class DiskErrorsTest extends SingleNodeTest {

    private static final String OTHER_DIRECTORY = "/other";
    private static final int PARTITIONS = 6;
    private static final short STORAGE_ERROR = ErrorCode.KAFKA_STORAGE_ERROR.code();

    private final Map<Integer, Integer> acknowledged = new TreeMap<>();

    /** A kind of disk failure. */
    enum Trouble {
        WRITES(faults -> faults.failWrites(1000)),
        FLUSHES(faults -> faults.failFlushes(1000));

        private final Consumer<DiskFaults> begin;

        Trouble(Consumer<DiskFaults> begin) {
            this.begin = begin;
        }
    }

    @Override
    protected void configure(SimulatedCluster.Builder builder) {
        builder.config("log.dirs", "/data," + OTHER_DIRECTORY)
                .config("seedlog.fsync.acks", "true");
    }

    private ProduceResponse.PartitionProduceResponse produce(int partition) {
        ProduceResponse.PartitionProduceResponse response =
                DataPath.produce(client, "t", partition, DataPath.batch(3));
        if (response.errorCode() == 0) {
            acknowledged.merge(partition, 3, Integer::sum);
        }
        return response;
    }

    private void produceToAll() {
        for (int partition = 0; partition < PARTITIONS; partition++) {
            assertEquals(0, produce(partition).errorCode());
        }
        // Waits until the checkpoints are durable, so that only the next request meets the failing disk.
        cluster.runFor(Duration.ofSeconds(1));
    }

    private boolean isOnOther(int partition) {
        return node.disk().names(OTHER_DIRECTORY, true).contains("t-" + partition);
    }

    private void assertNothingAcknowledgedIsLost() {
        acknowledged.forEach((partition, count) -> {
            var found = fetchWhenShown(partition, count);
            assertEquals(0, found.errorCode(), "partition " + partition);
            assertTrue(found.highWatermark() >= count, "partition " + partition + " ends at " + found.highWatermark());
            assertEquals(count / 3, DataPath.baseOffsets(found).stream().filter(offset -> offset < count).count());
        });
    }

    /** Consumers read flushed records only. Recovered records are flushed again when the partition gets a leader. */
    private FetchResponse.PartitionData fetchWhenShown(int partition, int count) {
        FetchResponse.PartitionData found = DataPath.fetch(client, "t", partition, 0);
        for (int i = 0; i < 100 && found.highWatermark() < count; i++) {
            cluster.runFor(Duration.ofMillis(10));
            found = DataPath.fetch(client, "t", partition, 0);
        }
        return found;
    }

    @ParameterizedTest
    @EnumSource
    void aFailedDirectoryDoesNotAffectTheOther(Trouble trouble) {
        createTopic("t", PARTITIONS);
        produceToAll();
        trouble.begin.accept(node.disk().faults().where(path -> path.startsWith(OTHER_DIRECTORY)));
        int offline = 0;
        for (int partition = 0; partition < PARTITIONS; partition++) {
            boolean fails = isOnOther(partition);
            offline += fails ? 1 : 0;
            assertEquals(fails ? STORAGE_ERROR : 0, produce(partition).errorCode(), "partition " + partition);
        }
        assertTrue(offline > 0 && offline < PARTITIONS, offline + " partitions are offline");
        String logManager = "kafka.log:type=LogManager,name=";
        assertEquals(1, node.metrics().get(logManager + "OfflineLogDirectoryCount"));
        assertEquals(1, node.metrics().get(
                logManager + "LogDirectoryOffline,logDirectory=" + OTHER_DIRECTORY));
        assertEquals(offline, node.metrics().get("kafka.server:type=ReplicaManager,name=OfflineReplicaCount"));
        cluster.runFor(Duration.ofSeconds(5));
        for (int partition = 0; partition < PARTITIONS; partition++) {
            short expected = isOnOther(partition) ? STORAGE_ERROR : 0;
            assertEquals(expected, produce(partition).errorCode(), "partition " + partition);
            assertEquals(expected, DataPath.fetch(client, "t", partition, 0).errorCode(), "partition " + partition);
        }
        assertTrue(node.isRunning());
        node.disk().faults().clear();
        node.stop();
        startAgain();
        assertNothingAcknowledgedIsLost();
        produceToAll();
    }

    @Test
    void aFailedFlushInOneDirectoryDoesNotBlockStartup() {
        createTopic("t", PARTITIONS);
        produceToAll();
        node.stop();
        node.disk().faults().where(path -> path.startsWith(OTHER_DIRECTORY)).failFlushes(1000);
        startAgain();
        assertEquals(1, node.metrics().get("kafka.log:type=LogManager,name=OfflineLogDirectoryCount"));
        for (int partition = 0; partition < PARTITIONS; partition++) {
            assertEquals(isOnOther(partition), produce(partition).errorCode() != 0, "partition " + partition);
        }
        node.disk().faults().clear();
        node.stop();
        startAgain();
        assertNothingAcknowledgedIsLost();
    }

    @Test
    void replicasInAFailedDirectoryAreOffline() {
        createTopic("t", PARTITIONS);
        node.disk().faults().where(path -> path.startsWith(OTHER_DIRECTORY)).failWrites(1000);
        for (int partition = 0; partition < PARTITIONS; partition++) {
            produce(partition);
        }
        cluster.runFor(Duration.ofSeconds(5));
        var topic = client.call(Api.METADATA, 12, MetadataRequest.builder().topics(null).build(),
                MetadataResponse::read).topics().get(0);
        var described = client.call(Api.DESCRIBE_TOPIC_PARTITIONS, 0, DescribeTopicPartitionsRequest.builder()
                .build(), DescribeTopicPartitionsResponse::read).topics().get(0);
        for (int partition = 0; partition < PARTITIONS; partition++) {
            IntList expected = isOnOther(partition) ? IntList.of(1) : IntList.empty();
            assertEquals(expected, topic.partitions().get(partition).offlineReplicas(), "partition " + partition);
            assertEquals(expected, described.partitions().get(partition).offlineReplicas(), "partition " + partition);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aFailedMetadataDirectoryStopsTheNodeAfterItsResponses(Trouble trouble) {
        createTopic("t", PARTITIONS);
        produceToAll();
        trouble.begin.accept(node.disk().faults().where(path -> path.startsWith("/data")));
        int onFirst = 0;
        while (isOnOther(onFirst)) {
            onFirst++;
        }
        client.send(Api.PRODUCE, DataPath.PRODUCE_VERSION, DataPath.produceRequest("t", Uuid.ZERO, onFirst,
                DataPath.ALL, DataPath.batch(3)));
        ProduceResponse.PartitionProduceResponse response =
                DataPath.only(client.receive(Api.PRODUCE, DataPath.PRODUCE_VERSION, ProduceResponse::read));
        assertEquals(STORAGE_ERROR, response.errorCode());
        node.awaitExit();
        assertNotEquals(0, node.exitStatus());
        assertTrue(node.exitReason().contains("/data"), node.exitReason());
        node.disk().faults().clear();
        startAgain();
        assertNothingAcknowledgedIsLost();
        produceToAll();
    }

    @Test
    void aTopicThatWaitsForItsCommitGetsAResponseWhenTheMetadataLogFails() {
        node.disk().faults().where(path -> path.contains("__cluster_metadata")).failFlushes(1000);
        client.send(Api.CREATE_TOPICS, 7, CreateTopicsRequest.builder().timeoutMs(30_000)
                .topics(List.of(CreateTopicsRequest.CreatableTopic.builder().name("u")
                        .numPartitions(1).replicationFactor((short) 1).build()))
                .build());
        var response = client.receive(Api.CREATE_TOPICS, 7, CreateTopicsResponse::read);
        assertNotEquals(0, response.topics().get(0).errorCode());
        node.awaitExit();
        assertNotEquals(0, node.exitStatus());
        assertTrue(node.exitReason().contains("/data"), node.exitReason());
    }

    @Test
    void aFullDiskRejectsAndLosesNothing() {
        node.allowExit();
        createTopic("t", PARTITIONS);
        produceToAll();
        node.disk().setCapacity(node.disk().usedBytes() + 10);
        assertEquals(STORAGE_ERROR, produce(0).errorCode());
        cluster.awaitUntil("the node ends, or says so", () -> !node.isRunning()
                || produceNowFails());
        node.disk().setCapacity(1L << 33);
        if (node.isRunning()) {
            node.stop();
        }
        startAgain();
        assertNothingAcknowledgedIsLost();
        produceToAll();
    }

    private boolean produceNowFails() {
        return produce(0).errorCode() == STORAGE_ERROR;
    }

    @Test
    void aDirectoryThatCannotBeReadAtStartLeavesTheOtherToServe() {
        createTopic("t", PARTITIONS);
        produceToAll();
        node.stop();
        node.disk().faults().where(path -> path.startsWith(OTHER_DIRECTORY)).failReads(1000);
        startAgain();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            assertEquals(isOnOther(partition) ? STORAGE_ERROR : 0,
                    DataPath.fetch(client, "t", partition, 0).errorCode(), "partition " + partition);
        }
        node.disk().faults().clear();
        node.stop();
        startAgain();
        assertNothingAcknowledgedIsLost();
        assertFalse(acknowledged.isEmpty());
    }

    @Test
    void aFetchThatMeetsAFailingReadWhileItWaitsGetsAResponseOnce() {
        createTopic("t", PARTITIONS);
        produceToAll();
        int partition = 0;
        while (!isOnOther(partition)) {
            partition++;
        }
        WireClient reader = node.connect();
        reader.send(Api.FETCH, DataPath.FETCH_VERSION, DataPath.fetchRequest("t", DataPath.from(partition, 3))
                .minBytes(1).maxWaitMs(60_000).build());
        cluster.runFor(Duration.ofSeconds(1));
        assertFalse(reader.hasResponse(), "the fetch waits");
        node.disk().faults().where(path -> path.startsWith(OTHER_DIRECTORY)).failReads(1000);
        client.send(Api.PRODUCE, DataPath.PRODUCE_VERSION, DataPath.produceRequest("t", Uuid.ZERO, partition,
                DataPath.ALL, DataPath.batch(3)));
        FetchResponse response = reader.receive(Api.FETCH, DataPath.FETCH_VERSION, FetchResponse::read);
        assertEquals(STORAGE_ERROR, DataPath.partitions(response).get(0).errorCode());
        cluster.runFor(Duration.ofSeconds(1));
        assertFalse(reader.hasResponse(), "there was one response");
        assertTrue(node.isRunning());
    }

    @Test
    void anUnreadableIdentityPreventsTheStart() {
        node.stop();
        node.disk().faults().where(path -> path.endsWith("meta.properties")).failReads(1000);
        assertFalse(tryStartAgain());
        assertEquals(5, node.exitStatus(), node.exitReason());
        node.disk().faults().clear();
        startAgain();
    }

    /** All other partitions get their markers. The transaction completes when the directory is back. */
    @Test
    void aTransactionWaitsForThePartitionsOfAFailedDirectory() {
        createTopic("t", PARTITIONS);
        TransactionalId transaction = idWithCoordinatorOnFirst();
        assertEquals(ErrorCode.NONE, transaction.awaitInit(60_000));
        assertEquals(ErrorCode.NONE, transaction.add("t", 0, 1, 2, 3, 4, 5));
        node.disk().faults().where(path -> path.startsWith(OTHER_DIRECTORY)).failWrites(1000);
        assertEquals(ErrorCode.NONE, transaction.end(true));
        cluster.runFor(Duration.ofSeconds(5));
        for (int partition = 0; partition < PARTITIONS; partition++) {
            var found = DataPath.fetch(client, "t", partition, 0);
            assertEquals(isOnOther(partition) ? STORAGE_ERROR : 0, found.errorCode(), "partition " + partition);
            assertEquals(isOnOther(partition) ? -1 : 1, found.highWatermark(), "partition " + partition);
        }
        assertEquals("PrepareCommit", transaction.describe().transactionState());
        assertEquals(ErrorCode.CONCURRENT_TRANSACTIONS, transaction.add("t", 0));
        node.disk().faults().clear();
        node.stop();
        startAgain();
        assertEquals(ErrorCode.NONE, transaction.awaitInit(60_000));
        for (int partition = 0; partition < PARTITIONS; partition++) {
            assertTrue(DataPath.fetch(client, "t", partition, 0).highWatermark() > 0, "partition " + partition);
        }
    }

    private TransactionalId idWithCoordinatorOnFirst() {
        assertEquals(ErrorCode.NONE, new TransactionalId(() -> client, cluster, "any").awaitInit(60_000));
        int i = 0;
        while (!node.disk().names("/data", true).contains("__transaction_state-"
                + CoordinatorRuntime.partitionFor("id" + i, 50))) {
            i++;
        }
        return new TransactionalId(() -> client, cluster, "id" + i);
    }
}
