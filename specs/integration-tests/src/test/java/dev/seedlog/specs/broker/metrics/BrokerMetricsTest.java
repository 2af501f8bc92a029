package dev.seedlog.specs.broker.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Uuid;
import dev.seedlog.log.Batches;
import dev.seedlog.metadata.feature.MetadataVersion;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.ApiVersionsRequest;
import dev.seedlog.wire.message.ApiVersionsResponse;
import dev.seedlog.wire.message.DeleteRecordsRequest;
import dev.seedlog.wire.message.DeleteRecordsResponse;
import dev.seedlog.wire.message.FetchResponse;
import dev.seedlog.wire.message.ProduceRequest;
import dev.seedlog.wire.message.ProduceResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The metrics of one broker count its work. */
class BrokerMetricsTest extends SingleNodeTest {

    private static final String TOPICS = "kafka.server:type=BrokerTopicMetrics,name=";
    private static final String REQUESTS = "kafka.network:type=RequestMetrics,name=";
    private static final String REPLICAS = "kafka.server:type=ReplicaManager,name=";

    /** The change of each metric by an action, without unchanged metrics. */
    private Map<String, Double> changesBy(Runnable action) {
        Map<String, Double> before = node.metrics();
        action.run();
        Map<String, Double> changes = new TreeMap<>();
        node.metrics().forEach((name, value) -> {
            double change = value - before.getOrDefault(name, 0.0);
            if (change != 0) {
                changes.put(name, change);
            }
        });
        return changes;
    }

    private static void assertMoved(Map<String, Double> changes, Object... expected) {
        for (int i = 0; i < expected.length; i += 2) {
            assertEquals(((Number) expected[i + 1]).doubleValue(), changes.getOrDefault((String) expected[i], 0.0),
                    expected[i] + " in " + changes);
        }
    }

    @Test
    void producersMoveTheirTopicsMetrics() {
        createTopic("t", 1);
        byte[] batch = DataPath.batch(3);
        Map<String, Double> changes = changesBy(() -> DataPath.produce(client, "t", 0, batch));
        for (String topic : new String[] {"", ",topic=t"}) {
            assertMoved(changes, TOPICS + "BytesInPerSec" + topic, batch.length,
                    TOPICS + "MessagesInPerSec" + topic, 3, TOPICS + "TotalProduceRequestsPerSec" + topic, 1,
                    TOPICS + "FailedProduceRequestsPerSec" + topic, 0, TOPICS + "BytesOutPerSec" + topic, 0);
        }
        String partition = ",topic=t,partition=0";
        assertMoved(changes, "kafka.log:type=Log,name=LogEndOffset" + partition, 3,
                "kafka.log:type=Log,name=Size" + partition, batch.length);
    }

    @Test
    void countsRejectedBatchesByReason() {
        createTopic("t", 1, "max.message.bytes", "1000");
        createTopic("compacted", 1, "cleanup.policy", "compact");
        byte[] large = DataPath.bytes(Batches.at(DataPath.NOW).records(1, 2_000));
        assertMoved(changesBy(() -> DataPath.produce(client, "t", 0, large)),
                TOPICS + "BytesRejectedPerSec", large.length, TOPICS + "BytesRejectedPerSec,topic=t", large.length,
                TOPICS + "TotalProduceRequestsPerSec", 1, TOPICS + "BytesInPerSec", 0);
        byte[] corrupted = DataPath.batch(1);
        corrupted[corrupted.length - 1] ^= 1;
        assertMoved(changesBy(() -> DataPath.produce(client, "t", 0, corrupted)),
                TOPICS + "InvalidMessageCrcRecordsPerSec", 1, TOPICS + "FailedProduceRequestsPerSec", 0);
        byte[] old = DataPath.batch(1);
        old[16] = 1;
        assertMoved(changesBy(() -> DataPath.produce(client, "t", 0, old)),
                TOPICS + "InvalidMagicNumberRecordsPerSec", 1, TOPICS + "FailedProduceRequestsPerSec,topic=t", 1);
        byte[] offset = DataPath.batch(1);
        offset[7] = 1;
        assertMoved(changesBy(() -> DataPath.produce(client, "t", 0, offset)),
                TOPICS + "InvalidOffsetOrSequenceRecordsPerSec", 1, TOPICS + "FailedProduceRequestsPerSec", 1);
        assertMoved(changesBy(() -> DataPath.produce(client, "compacted", 0, DataPath.batch(1))),
                TOPICS + "NoKeyCompactedTopicRecordsPerSec", 1, TOPICS + "FailedProduceRequestsPerSec", 1);
    }

    @Test
    void consumersMoveTheirTopicsMetrics() {
        createTopic("t", 1);
        byte[] batch = DataPath.batch(3);
        DataPath.produce(client, "t", 0, batch);
        Map<String, Double> changes = changesBy(() -> DataPath.fetch(client, "t", 0, 0));
        assertMoved(changes, TOPICS + "BytesOutPerSec", batch.length, TOPICS + "BytesOutPerSec,topic=t", batch.length,
                TOPICS + "TotalFetchRequestsPerSec", 1, TOPICS + "TotalFetchRequestsPerSec,topic=t", 1,
                TOPICS + "ReplicationBytesOutPerSec", 0, REQUESTS + "TotalTimeMs,request=Fetch", 1,
                REQUESTS + "TotalTimeMs,request=FetchConsumer", 1, REQUESTS + "TotalTimeMs,request=FetchFollower", 0);
    }

    @Test
    void aFetchThatWaitsCountsOnce() {
        createTopic("t", 1);
        Map<String, Double> changes = changesBy(() -> {
            client.send(Api.FETCH, DataPath.FETCH_VERSION,
                    DataPath.fetchRequest("t", DataPath.from(0, 0)).minBytes(1 << 20).maxWaitMs(500).build());
            for (int i = 0; i < 2; i++) {
                client.send(Api.PRODUCE, 9, DataPath.produceRequest("t", Uuid.ZERO, 0, (short) 1, DataPath.batch(1)));
            }
            client.receive(Api.FETCH, DataPath.FETCH_VERSION, FetchResponse::read);
            client.receive(Api.PRODUCE, 9, ProduceResponse::read);
            client.receive(Api.PRODUCE, 9, ProduceResponse::read);
        });
        assertMoved(changes, TOPICS + "TotalProduceRequestsPerSec", 2, TOPICS + "TotalFetchRequestsPerSec", 1);
    }

    @Test
    void eachRequestIsMeasured() {
        createTopic("t", 1);
        Map<String, Double> changes = changesBy(() -> {
            DataPath.produce(client, "t", 0, DataPath.batch(1));
            DataPath.produce(client, "none", 0, DataPath.batch(1));
        });
        for (String name : new String[] {"TotalTimeMs", "RequestQueueTimeMs", "LocalTimeMs", "RemoteTimeMs",
            "ResponseQueueTimeMs", "ResponseSendTimeMs", "ThrottleTimeMs", "RequestBytes"}) {
            assertMoved(changes, REQUESTS + name + ",request=Produce", 2);
        }
        assertMoved(changes, REQUESTS + "RequestsPerSec,request=Produce,version=" + DataPath.PRODUCE_VERSION, 2,
                REQUESTS + "ErrorsPerSec,request=Produce,error=NONE", 1,
                REQUESTS + "ErrorsPerSec,request=Produce,error=UNKNOWN_TOPIC_OR_PARTITION", 1);
    }

    @Test
    void aRequestWithoutAResponseCounts() {
        createTopic("t", 1);
        Map<String, Double> changes = changesBy(() -> {
            client.send(Api.PRODUCE, 9, DataPath.produceRequest("t", Uuid.ZERO, 0, (short) 0, DataPath.batch(1)));
            cluster.awaitUntil("the record is there", () -> DataPath.fetch(client, "t", 0, 0).highWatermark() == 1);
        });
        assertMoved(changes, REQUESTS + "RequestsPerSec,request=Produce,version=9", 1,
                REQUESTS + "ErrorsPerSec,request=Produce,error=NONE", 1);
    }

    @Test
    void partitionsAreCounted() {
        assertMoved(changesBy(() -> createTopic("t", 5)), REPLICAS + "PartitionCount", 5, REPLICAS + "LeaderCount", 5,
                REPLICAS + "UnderReplicatedPartitions", 0, REPLICAS + "AtMinIsrPartitionCount", 5,
                "kafka.cluster:type=Partition,name=ReplicasCount,topic=t,partition=4", 1,
                "kafka.cluster:type=Partition,name=InSyncReplicasCount,topic=t,partition=4", 1,
                "kafka.log:type=Log,name=NumLogSegments,topic=t,partition=4", 1);
        byte[] batch = DataPath.bytes(Batches.at(DataPath.NOW).producer(7, 0, 0).records(3, 1));
        assertMoved(changesBy(() -> DataPath.produce(client, "t", 0, batch)), REPLICAS + "ProducerIdCount", 1);
    }

    @Test
    void theNodeReportsItsVersionAndState() {
        createTopic("t", 5);
        Map<String, Double> metrics = node.metrics();
        assertMoved(metrics, "kafka.server:type=KafkaServer,name=BrokerState", 3,
                "kafka.controller:type=KafkaController,name=ActiveControllerCount", 1,
                "kafka.controller:type=KafkaController,name=ActiveBrokerCount", 1,
                "kafka.controller:type=KafkaController,name=GlobalTopicCount", 1,
                "kafka.controller:type=KafkaController,name=GlobalPartitionCount", 5,
                "kafka.controller:type=KafkaController,name=OfflinePartitionsCount", 0,
                "kafka.server:type=raft-metrics.current-leader", 1,
                "kafka.log:type=LogManager,name=OfflineLogDirectoryCount", 0,
                "kafka.server:type=MetadataLoader,name=CurrentMetadataVersion",
                MetadataVersion.LATEST.level(),
                "kafka.server:type=MetadataLoader,name=FinalizedLevel,featureName=transactionVersion", 2,
                "kafka.server:type=node-metrics,feature-name=transaction-version.maximum-supported-level", 2,
                "kafka.server:type=node-metrics,feature-name=transaction-version.minimum-supported-level", 0);
        assertTrue(metrics.get("kafka.server:type=raft-metrics.high-watermark") > 0);
        assertTrue(metrics.keySet().stream().anyMatch(name -> name.contains("name=UsableBytes,logDirectory=")));
    }

    @Test
    void connectionsAreCounted() {
        String shard = ",listener=PLAINTEXT,networkProcessor=0.";
        WireClient[] more = new WireClient[1];
        assertMoved(changesBy(() -> {
            more[0] = node.connect();
            more[0].call(Api.API_VERSIONS, 0, ApiVersionsRequest.builder().build(), ApiVersionsResponse::read);
        }), "kafka.server:type=socket-server-metrics" + shard + "connection-count", 1);
        cluster.runFor(Duration.ofSeconds(10));
        String rate = "kafka.server:type=socket-server-metrics.broker-connection-accept-rate";
        assertTrue(node.metrics().get(rate) > 0, rate);
        assertMoved(changesBy(() -> {
            more[0].close();
            cluster.runFor(Duration.ofSeconds(1));
        }), "kafka.server:type=socket-server-metrics" + shard + "connection-count", -1,
                "kafka.server:type=socket-server-metrics" + shard + "connection-close-total", 1);
    }

    /** Kafka's selectors count everything that a node sends as requests, also on its listeners. */
    @Test
    void theTrafficOfAListenerIsCounted() {
        createTopic("t", 1);
        String listener = "kafka.server:type=socket-server-metrics,listener=PLAINTEXT,networkProcessor=0.";
        byte[] batch = DataPath.batch(100);
        Map<String, Double> changes = changesBy(() -> DataPath.produce(client, "t", 0, batch));
        assertMoved(changes, listener + "request-total", 1, listener + "response-total", 1);
        assertTrue(changes.get(listener + "incoming-byte-total") > batch.length, changes::toString);
        assertTrue(changes.get(listener + "outgoing-byte-total") < batch.length, changes::toString);
        assertTrue(changes.get(listener + "network-io-total") >= 2, changes::toString);
        changes = changesBy(() -> DataPath.fetch(client, "t", 0, 0));
        assertTrue(changes.get(listener + "outgoing-byte-total") > batch.length, changes::toString);
        assertTrue(node.metrics().get(listener + "request-size-max") > batch.length);
        cluster.runFor(Duration.ofSeconds(10));
        for (String rate : List.of("request", "response", "incoming-byte", "outgoing-byte", "network-io")) {
            assertTrue(node.metrics().get(listener + rate + "-rate") > 0, rate);
        }
    }

    @Test
    void appendsToTheMetadataLogAreMeasured() {
        String raft = "kafka.server:type=raft-metrics.";
        createTopic("t", 100);
        cluster.runFor(Duration.ofSeconds(10));
        Map<String, Double> metrics = node.metrics();
        assertTrue(metrics.get(raft + "append-records-rate") > 0, metrics::toString);
        assertTrue(metrics.get(raft + "commit-latency-max") > 0, metrics::toString);
        assertTrue(metrics.get(raft + "commit-latency-avg") <= metrics.get(raft + "commit-latency-max"));
        assertEquals(0, metrics.get(raft + "fetch-records-rate"), "this node leads");
    }

    @Test
    void aFetchThatWaitsIsCounted() {
        createTopic("t", 1);
        assertMoved(changesBy(() -> {
            client.send(Api.FETCH, DataPath.FETCH_VERSION, DataPath.fetchRequest("t", DataPath.from(0, 0))
                    .minBytes(1).maxWaitMs(10_000).sessionEpoch(0).build());
            cluster.runFor(Duration.ofMillis(100));
        }), "kafka.server:type=DelayedOperationPurgatory,name=NumDelayedOperations,delayedOperation=Fetch", 1,
                "kafka.server:type=DelayedOperationPurgatory,name=PurgatorySize,delayedOperation=Fetch", 1,
                "kafka.server:type=FetchSessionCache,name=NumIncrementalFetchSessions", 1,
                "kafka.server:type=FetchSessionCache,name=NumIncrementalFetchPartitionsCached", 1);
    }

    @Test
    void aFetchWhoseWaitExpiresIsCounted() {
        createTopic("t", 1);
        String expired = "kafka.server:type=DelayedFetchMetrics,name=ExpiresPerSec,fetcherType=";
        assertMoved(changesBy(() -> DataPath.fetch(client, DataPath.fetchRequest("t", DataPath.from(0, 0))
                .minBytes(1).maxWaitMs(100))), expired + "consumer", 1, expired + "follower", 0);
    }

    @Test
    void recordsThatTheTopicStoresInAnotherWayAreCounted() {
        createTopic("t", 1, "compression.type", "gzip");
        assertMoved(changesBy(() -> DataPath.produce(client, "t", 0, DataPath.batch(3))),
                TOPICS + "ProduceMessageConversionsPerSec", 3, TOPICS + "ProduceMessageConversionsPerSec,topic=t", 3,
                REQUESTS + "MessageConversionsTimeMs,request=Produce", 1,
                REQUESTS + "TemporaryMemoryBytes,request=Produce", 1);
    }

    @Test
    void theSoftwareOfClientsIsCounted() {
        assertMoved(changesBy(() -> node.connect().call(Api.API_VERSIONS, 3, ApiVersionsRequest.builder()
                .clientSoftwareName("my-client").clientSoftwareVersion("1.2").build(), ApiVersionsResponse::read)),
                "kafka.server:type=socket-server-metrics,clientSoftwareName=my-client,clientSoftwareVersion=1.2,"
                        + "listener=PLAINTEXT,networkProcessor=0.connections",
                1);
    }

    @Test
    void metricsOfSinglePartitionsCanBeLeftOut() {
        createTopic("t", 1);
        assertTrue(node.metrics().keySet().stream().anyMatch(name -> name.contains("partition=")));
        restartWith("seedlog.metrics.partitions", "false");
        assertFalse(node.metrics().keySet().stream().anyMatch(name -> name.contains("partition=")));
        assertEquals(1.0, node.metrics().get(REPLICAS + "PartitionCount"));
    }

    @Test
    void flushesAreTimed() {
        createTopic("t", 1, "flush.messages", "1");
        Map<String, Double> changes = changesBy(() -> {
            DataPath.produce(client, "t", 0, DataPath.batch(1));
            cluster.runFor(Duration.ofMillis(100));
        });
        assertTrue(changes.getOrDefault("kafka.log:type=LogFlushStats,name=LogFlushRateAndTimeMs", 0.0) >= 1,
                changes::toString);
    }

    @Test
    void theControllersCommandsAndTheirMetadataAreMeasured() {
        Map<String, Double> changes = changesBy(() -> createTopic("t", 100));
        for (String name : new String[] {"kafka.controller:type=ControllerEventManager,name=EventQueueTimeMs",
            "kafka.controller:type=ControllerEventManager,name=EventQueueProcessingTimeMs",
            "kafka.controller:type=KafkaController,name=EventQueueOperationsStartedCount",
            "kafka.controller:type=KafkaController,name=LastAppliedRecordOffset",
            "kafka.controller:type=KafkaController,name=LastCommittedRecordOffset",
            "kafka.server:type=BrokerMetadataListener,name=MetadataBatchSizes",
            "kafka.server:type=BrokerMetadataListener,name=MetadataBatchProcessingTimeUs",
            "kafka.server:type=broker-metadata-metrics.last-applied-record-offset"}) {
            assertTrue(changes.getOrDefault(name, 0.0) >= 1, () -> name + " in " + changes);
        }
        Map<String, Double> waiting = changesBy(() -> cluster.runFor(Duration.ofMillis(100)));
        assertEquals(waiting.get("kafka.controller:type=KafkaController,name=LastAppliedRecordTimestamp"),
                waiting.get("kafka.server:type=broker-metadata-metrics.last-applied-record-timestamp"));
    }

    @Test
    void snapshotsOfTheMetadataAreCounted() {
        restartWith("metadata.log.max.record.bytes.between.snapshots", "5000");
        String emitter = "kafka.server:type=SnapshotEmitter,name=";
        assertTrue(changesBy(() -> {
            createTopic("t", 100);
            cluster.runFor(Duration.ofSeconds(1));
        }).get(emitter + "LatestSnapshotGeneratedBytes") > 5_000);
        assertTrue(changesBy(() -> cluster.runFor(Duration.ofSeconds(10)))
                .getOrDefault(emitter + "LatestSnapshotGeneratedAgeMs", 0.0) > 5_000);
        restartWith();
        assertTrue(node.metrics().get("kafka.server:type=MetadataLoader,name=HandleLoadSnapshotCount") >= 1);
    }

    @Test
    void countsAbandonedTransactions() {
        restartWith("transaction.partition.verification.enable", "false");
        createTopic("t", 1);
        byte[] old = DataPath.bytes(Batches.at(1_000).producer(7, 0, 0).transactional().records(1, 1));
        ProduceRequest request = DataPath.produceRequest("t", Uuid.ZERO, 0, DataPath.ALL, old).toBuilder()
                .transactionalId("abandoned").build();
        assertMoved(changesBy(() -> assertEquals(0,
                DataPath.only(client.call(Api.PRODUCE, 9, request, ProduceResponse::read)).errorCode())),
                REPLICAS + "PartitionsWithLateTransactionsCount", 1,
                "kafka.cluster:type=Partition,name=LastStableOffsetLag,topic=t,partition=0", 1);
    }

    @Test
    void theMemoryOfUnfinishedFramesIsCounted() {
        byte[] half = new byte[10_000];
        half[1] = 1;
        Map<String, Double> changes = changesBy(() -> {
            node.connect().sendRaw(half);
            cluster.runFor(Duration.ofMillis(100));
        });
        double used = changes.getOrDefault("kafka.network:type=SocketServer,name=MemoryPoolUsed", 0.0);
        assertTrue(used >= 65_536, changes::toString);
        assertMoved(changes, "kafka.network:type=SocketServer,name=MemoryPoolAvailable", -used);
    }

    @Test
    void retentionShowsInTheLogsMetrics() {
        cluster.allowDeleteRecords("t");
        createTopic("t", 1, "retention.bytes", "1000");
        byte[] batch = DataPath.batch(3);
        assertMoved(changesBy(() -> DataPath.produce(client, "t", 0, batch)),
                "kafka.log:type=Log,name=RetentionSizeInPercent,topic=t,partition=0", 100 * batch.length / 1_000);
        DeleteRecordsRequest request = DeleteRecordsRequest.builder().timeoutMs(10_000).topics(List.of(
                DeleteRecordsRequest.DeleteRecordsTopic.builder().name("t").partitions(List.of(
                        DeleteRecordsRequest.DeleteRecordsPartition.builder().offset(2).build())).build()))
                .build();
        assertMoved(changesBy(() -> client.call(Api.DELETE_RECORDS, 2, request, DeleteRecordsResponse::read)),
                "kafka.log:type=Log,name=LogStartOffset,topic=t,partition=0", 2);
    }
}
