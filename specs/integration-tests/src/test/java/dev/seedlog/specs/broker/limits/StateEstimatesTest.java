package dev.seedlog.specs.broker.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.log.Batches;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.broker.RetainedMemory;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.specs.broker.TransactionalId;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.ConsumerGroupHeartbeatRequest;
import dev.seedlog.wire.message.ConsumerGroupHeartbeatResponse;
import dev.seedlog.wire.message.FindCoordinatorRequest;
import dev.seedlog.wire.message.FindCoordinatorResponse;
import dev.seedlog.wire.message.JoinGroupRequest;
import dev.seedlog.wire.message.JoinGroupResponse;
import dev.seedlog.wire.message.OffsetCommitRequest;
import dev.seedlog.wire.message.OffsetCommitResponse;
import java.time.Duration;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each kind of stored state takes no more memory than its budget counts, and not far less. */
class StateEstimatesTest extends SingleNodeTest {
    private static final int COUNT = 200;
    private static final int REPLICA_BYTES = 8 * 1024;

    @Override
    protected void configure(SimulatedCluster.Builder builder) {
        builder.config("offsets.topic.num.partitions", "1").config("transaction.state.log.num.partitions", "1");
    }

    @BeforeEach
    void startCoordinator() {
        createTopic("t", 1);
        client.call(Api.FIND_COORDINATOR, 2, FindCoordinatorRequest.builder().key("any").build(),
                FindCoordinatorResponse::read);
        cluster.runFor(Duration.ofSeconds(2));
    }

    @Test
    void aReplica() {
        assertCounted(number -> {
            if (number % COUNT == 0) {
                createTopic("t" + number / COUNT, COUNT);
            }
            return DataPath.produce(client, "t" + number / COUNT, number % COUNT, DataPath.batch(1)).errorCode();
        });
    }

    @Test
    void aProducer() {
        assertCounted(number -> IntStream.range(0, 5).map(sequence -> DataPath.produce(client, "t", 0,
                DataPath.bytes(Batches.at(DataPath.NOW).producer(number, 0, sequence).records(1, 1))).errorCode())
                .sum());
    }

    @Test
    void aTransactionalId() {
        assertCounted(number -> new TransactionalId(() -> client, cluster, "id-" + number).awaitInit(60_000).code());
    }

    @Test
    void anOffset() {
        createTopic("wide", 2 * COUNT);
        assertCounted(number -> commit("readers", "wide", number));
    }

    @Test
    void aGroupWithOneOffset() {
        assertCounted(number -> commit("group-" + number, "t", 0));
    }

    @Test
    void aMemberOfAConsumerGroup() {
        assertCounted(number -> join("readers", number));
    }

    @Test
    void aConsumerGroupWithOneMember() {
        assertCounted(number -> join("group-" + number, number));
    }

    @Test
    void aClassicGroupWithOneMember() {
        var protocol = JoinGroupRequest.JoinGroupRequestProtocol.builder().name("range")
                .metadata(BufferSlice.of(new byte[20])).build();
        assertCounted(number -> client.call(Api.JOIN_GROUP, 3, JoinGroupRequest.builder().groupId("group-" + number)
                .sessionTimeoutMs(60_000).rebalanceTimeoutMs(60_000).memberId("").protocolType("any")
                .protocols(List.of(protocol)).build(), JoinGroupResponse::read).errorCode());
    }

    private short join(String group, int member) {
        return client.call(Api.CONSUMER_GROUP_HEARTBEAT, 1, ConsumerGroupHeartbeatRequest.builder().groupId(group)
                .memberId("member-" + member).rebalanceTimeoutMs(60_000).subscribedTopicNames(List.of("t"))
                .topicPartitions(List.of()).build(), ConsumerGroupHeartbeatResponse::read).errorCode();
    }

    private short commit(String group, String topic, int partition) {
        var offset = OffsetCommitRequest.OffsetCommitRequestPartition.builder().partitionIndex(partition).build();
        var offsets = OffsetCommitRequest.OffsetCommitRequestTopic.builder().name(topic).partitions(List.of(offset));
        return client.call(Api.OFFSET_COMMIT, 8, OffsetCommitRequest.builder().groupId(group)
                .topics(List.of(offsets.build())).build(), OffsetCommitResponse::read)
                .topics().get(0).partitions().get(0).errorCode();
    }

    /** Measures a second round of requests, because the first one also fills pools and metrics. */
    private void assertCounted(IntUnaryOperator request) {
        long retainedBefore = retainedAfter(request, 0);
        long countedBefore = countedBytes();
        long retained = (retainedAfter(request, COUNT) - retainedBefore) / COUNT;
        long counted = (countedBytes() - countedBefore) / COUNT;
        assertTrue(retained <= counted && counted <= 3 * retained,
                "each retains " + retained + " bytes, and counts " + counted);
    }

    private long retainedAfter(IntUnaryOperator request, int first) {
        IntStream.range(first, first + COUNT).forEach(number -> assertEquals(0, request.applyAsInt(number)));
        cluster.runFor(Duration.ofSeconds(1));
        return new RetainedMemory(cluster).bytes();
    }

    private long countedBytes() {
        return REPLICA_BYTES * used("broker-replicas") + used("topic-bytes") + used("group-bytes")
                + used("transaction-bytes") + used("producer-bytes");
    }

    private long used(String resource) {
        return (long) node.metric("kafka.server:type=Budget,name=Used,resource=" + resource);
    }
}
