package dev.seedlog.specs.cluster.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.log.Batches;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.specs.broker.UsedHeap;
import dev.seedlog.specs.cluster.TopicClient;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.UnknownTaggedField;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.DeleteRecordsRequest;
import dev.seedlog.wire.message.FindCoordinatorRequest;
import dev.seedlog.wire.message.FindCoordinatorResponse;
import dev.seedlog.wire.message.MetadataRequest;
import dev.seedlog.wire.message.OffsetCommitRequest;
import dev.seedlog.wire.message.OffsetCommitResponse;
import dev.seedlog.wire.message.OffsetFetchRequest;
import dev.seedlog.wire.message.ProduceRequest;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/**
 * Clients disconnect while their requests wait for a node that is paused. No account is charged for a closed
 * connection, so the broker must not keep these requests.
 */
class AbandonedRequestsTest {

    private static final int CLIENTS = 24;
    private static final int MAX_KEPT_BYTES = 8_000_000;
    private static final int LONG_MS = 600_000;
    private static final List<UnknownTaggedField> LARGE =
            List.of(new UnknownTaggedField(99, BufferSlice.of(new byte[1_000_000])));

    @AutoClose
    private final SimulatedCluster cluster = ClusterDriver.simulated(1).roles("broker", "broker", "controller")
            .shards(2).config("offsets.topic.num.partitions", "1").config("offsets.topic.replication.factor", "2")
            .config("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
            .config("allow.everyone.if.no.acl.found", "true").start();

    private final TopicClient topic = TopicClient.create(cluster, TopicSpec.named("orders").replicas(1, 2));

    @Test
    void aProduceThatWaitsForAFollower() {
        topic.produceAll(1, 1);
        cluster.node(2).pause();
        var batch = Batches.at(2_000).records(1, 20);
        assertKeepsLittle(1, Api.PRODUCE, 9, ProduceRequest.builder().acks((short) -1).timeoutMs(LONG_MS).topicData(
                List.of(ProduceRequest.TopicProduceData.builder().name(topic.name()).partitionData(List.of(
                        ProduceRequest.PartitionProduceData.builder()
                                .records(Payload.of(new BufferSlice(batch, 0, batch.capacity()))).build()))
                        .build()))
                .unknownTaggedFields(LARGE).build());
    }

    @Test
    void aDeletionOfRecordsThatWaitsForAFollower() {
        topic.produceAll(1, 1);
        cluster.allowDeleteRecords("orders");
        cluster.node(2).pause();
        assertKeepsLittle(1, Api.DELETE_RECORDS, 2, DeleteRecordsRequest.builder().timeoutMs(LONG_MS).topics(List.of(
                DeleteRecordsRequest.DeleteRecordsTopic.builder().name(topic.name()).partitions(List.of(
                        DeleteRecordsRequest.DeleteRecordsPartition.builder().offset(1).build())).build()))
                .unknownTaggedFields(LARGE).build());
    }

    @Test
    void anOffsetCommitThatWaitsForAFollower() {
        int coordinator = pauseFollowerOfCoordinator();
        assertKeepsLittle(coordinator, Api.OFFSET_COMMIT, 8, commit().unknownTaggedFields(LARGE).build());
    }

    /** The response repeats the names of the request, and waits for an earlier commit. */
    @Test
    void aLargeResponseThatWaitsForAFollower() {
        int coordinator = pauseFollowerOfCoordinator();
        try (WireClient client = cluster.node(coordinator).connect()) {
            client.send(Api.OFFSET_COMMIT, 8, commit().build());
            cluster.runFor(Duration.ofMillis(20));
        }
        assertKeepsLittle(coordinator, Api.OFFSET_FETCH, 7, OffsetFetchRequest.builder().groupId("g").topics(
                Collections.nCopies(32, OffsetFetchRequest.OffsetFetchRequestTopic.builder().name("t".repeat(32_000))
                        .partitionIndexes(List.of(0)).build()))
                .build());
    }

    @Test
    void aMetadataRequestThatWaitsForTheController() {
        cluster.node(3).pause();
        assertKeepsLittle(1, Api.METADATA, 12, MetadataRequest.builder().allowAutoTopicCreation(true).topics(List.of(
                MetadataRequest.MetadataRequestTopic.builder().name("new").build())).unknownTaggedFields(LARGE)
                .build());
    }

    private int pauseFollowerOfCoordinator() {
        int coordinator = cluster.node(1).call(Api.FIND_COORDINATOR, 2,
                FindCoordinatorRequest.builder().key("g").build(), FindCoordinatorResponse::read).nodeId();
        cluster.runFor(Duration.ofSeconds(2));
        assertEquals(0, cluster.node(coordinator).call(Api.OFFSET_COMMIT, 8, commit().build(),
                OffsetCommitResponse::read).topics().get(0).partitions().get(0).errorCode());
        cluster.node(3 - coordinator).pause();
        return coordinator;
    }

    private OffsetCommitRequest.Builder commit() {
        return OffsetCommitRequest.builder().groupId("g").topics(List.of(
                OffsetCommitRequest.OffsetCommitRequestTopic.builder().name(topic.name()).partitions(List.of(
                        OffsetCommitRequest.OffsetCommitRequestPartition.builder().build())).build()));
    }

    private void assertKeepsLittle(int broker, Api api, int version, WireMessage request) {
        long before = UsedHeap.bytes();
        for (int i = 0; i < CLIENTS; i++) {
            cluster.node(broker).connect().send(api, version, request);
            cluster.runFor(Duration.ofMillis(100));
            cluster.resetClientsOf(cluster.node(broker));
        }
        cluster.runFor(Duration.ofMillis(100));
        long keptBytes = UsedHeap.bytes() - before;
        assertTrue(keptBytes < MAX_KEPT_BYTES, keptBytes + " bytes are kept");
    }
}
