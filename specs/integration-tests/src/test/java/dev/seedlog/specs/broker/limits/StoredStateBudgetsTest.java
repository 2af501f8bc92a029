package dev.seedlog.specs.broker.limits;

import static dev.seedlog.wire.ErrorCode.NONE;
import static dev.seedlog.wire.ErrorCode.POLICY_VIOLATION;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.HostPort;
import dev.seedlog.base.config.SaslMechanism;
import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.ClusterCalls;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.env.Shards;
import dev.seedlog.log.Batches;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.specs.broker.TransactionalId;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.message.AlterConfigsRequest;
import dev.seedlog.wire.message.AlterConfigsResponse;
import dev.seedlog.wire.message.CreateAclsRequest;
import dev.seedlog.wire.message.CreateAclsResponse;
import dev.seedlog.wire.message.CreateTopicsRequest;
import dev.seedlog.wire.message.CreateTopicsResponse;
import dev.seedlog.wire.message.DeleteTopicsRequest;
import dev.seedlog.wire.message.DeleteTopicsResponse;
import dev.seedlog.wire.message.FindCoordinatorRequest;
import dev.seedlog.wire.message.FindCoordinatorResponse;
import dev.seedlog.wire.message.IncrementalAlterConfigsRequest;
import dev.seedlog.wire.message.IncrementalAlterConfigsResponse;
import dev.seedlog.wire.message.JoinGroupRequest;
import dev.seedlog.wire.message.JoinGroupResponse;
import dev.seedlog.wire.message.OffsetCommitRequest;
import dev.seedlog.wire.message.OffsetCommitResponse;
import dev.seedlog.wire.message.OffsetDeleteRequest;
import dev.seedlog.wire.message.OffsetDeleteResponse;
import dev.seedlog.wire.message.ProduceRequest;
import dev.seedlog.wire.message.ProduceResponse;
import dev.seedlog.wire.sasl.SaslCredentials;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

/** Clients cannot make a node keep more than its budgets, and a node starts with whatever it has. */
class StoredStateBudgetsTest extends SingleNodeTest {
    private static final int MAX_ATTEMPTS = 500;
    private static final int TIMEOUT_MS = 60_000;

    @Override
    protected void configure(SimulatedCluster.Builder builder) {
        builder.config("offsets.topic.num.partitions", "2")
                .config("transaction.state.log.num.partitions", "2")
                .config("seedlog.metadata.max.bytes", "64000")
                .config("seedlog.group.state.max.bytes", "20000")
                .config("seedlog.transaction.state.max.bytes", "10000")
                .config("seedlog.producer.state.max.bytes", "10240")
                .config("seedlog.broker.max.replicas", "20")
                .config("seedlog.max.open.files", "256")
                .config("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .config("super.users", "User:ANONYMOUS;User:mallory")
                .config("listeners", "PLAINTEXT://broker:9092,CONTROLLER://broker:9093,USERS://broker:9094")
                .config("advertised.listeners", "PLAINTEXT://broker:9092,USERS://broker:9094")
                .config("listener.security.protocol.map",
                        "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,USERS:SASL_PLAINTEXT")
                .config("listener.name.users.sasl.enabled.mechanisms", "PLAIN")
                .config("listener.name.users.plain.sasl.jaas.config",
                        "org.apache.kafka.common.security.plain.PlainLoginModule required user_mallory=secret"
                                + " user_alice=secret;");
    }

    @Override
    protected int shards() {
        return 1;
    }

    /** Repeats a request with rising numbers until it fails with the error. Returns how many succeeded. */
    private static int fill(ErrorCode expected, IntFunction<ErrorCode> request) {
        for (int i = 0; i < MAX_ATTEMPTS; i++) {
            ErrorCode error = request.apply(i);
            if (error != NONE) {
                assertEquals(expected, error);
                assertTrue(i > 0, "the first request is rejected");
                return i;
            }
        }
        throw new AssertionError("no request is rejected");
    }

    private double metric(String name, String resource) {
        return node.metrics().get("kafka.server:type=Budget,name=" + name + ",resource=" + resource);
    }

    private void assertFull(String resource) {
        assertTrue(metric("Used", resource) > metric("Max", resource) / 2, resource);
        assertTrue(metric("Used", resource) <= metric("Max", resource), resource);
        assertTrue(metric("Rejections", resource) > 0, resource);
    }

    private ErrorCode create(String topic, int partitions) {
        return ErrorCode.forCode(client.call(Api.CREATE_TOPICS, 7, CreateTopicsRequest.builder().timeoutMs(TIMEOUT_MS)
                .topics(List.of(CreateTopicsRequest.CreatableTopic.builder().name(topic).numPartitions(partitions)
                        .replicationFactor((short) 1).build()))
                .build(), CreateTopicsResponse::read)
                .topics().get(0).errorCode());
    }

    private void delete(String topic) {
        assertEquals(0, client.call(Api.DELETE_TOPICS, 5, DeleteTopicsRequest.builder().timeoutMs(TIMEOUT_MS)
                .topicNames(List.of(topic)).build(), DeleteTopicsResponse::read).responses().get(0).errorCode());
    }

    private ErrorCode configure(byte type, String name, String key, String value) {
        return ErrorCode.forCode(client.call(Api.ALTER_CONFIGS, 2, AlterConfigsRequest.builder().resources(List.of(
                AlterConfigsRequest.AlterConfigsResource.builder().resourceType(type).resourceName(name)
                        .configs(value == null ? List.of() : List.of(
                                AlterConfigsRequest.AlterableConfig.builder().name(key).value(value).build()))
                        .build()))
                .build(), AlterConfigsResponse::read).responses().get(0).errorCode());
    }

    private ErrorCode configureGroup(int number, String value) {
        return configure(ConfigResource.GROUP, "group-" + number, "consumer.session.timeout.ms", value);
    }

    /** Allows a user everything on the topics that begin with the user's name. */
    private ErrorCode allow(String user) {
        return ErrorCode.forCode(client.call(Api.CREATE_ACLS, 3, CreateAclsRequest.builder().creations(List.of(
                CreateAclsRequest.AclCreation.builder().resourceType((byte) 2).resourceName(user).host("*")
                        .resourcePatternType((byte) 4).principal("User:" + user).operation((byte) 2)
                        .permissionType((byte) 3).build()))
                .build(), CreateAclsResponse::read)
                .results().get(0).errorCode());
    }

    private ErrorCode commit(String group, int partition, String metadata) {
        return ErrorCode.forCode(client.call(Api.OFFSET_COMMIT, 8, OffsetCommitRequest.builder().groupId(group)
                .generationIdOrMemberEpoch(-1).memberId("").topics(List.of(
                        OffsetCommitRequest.OffsetCommitRequestTopic.builder().name("t").partitions(List.of(
                                OffsetCommitRequest.OffsetCommitRequestPartition.builder().partitionIndex(partition)
                                        .committedMetadata(metadata).build()))
                                .build()))
                .build(),
                OffsetCommitResponse::read).topics().get(0).partitions().get(0).errorCode());
    }

    private ErrorCode join(String group, int protocols, int metadataBytes) {
        return ErrorCode.forCode(client.call(Api.JOIN_GROUP, 3, JoinGroupRequest.builder().groupId(group)
                .sessionTimeoutMs(10_000).rebalanceTimeoutMs(TIMEOUT_MS).memberId("").protocolType("any")
                .protocols(Collections.nCopies(protocols, JoinGroupRequest.JoinGroupRequestProtocol.builder()
                        .name("range").metadata(BufferSlice.of(new byte[metadataBytes])).build()))
                .build(),
                JoinGroupResponse::read).errorCode());
    }

    private void awaitGroupCoordinators() {
        client.call(Api.FIND_COORDINATOR, 2, FindCoordinatorRequest.builder().key("any").build(),
                FindCoordinatorResponse::read);
        cluster.runFor(Duration.ofSeconds(2));
    }

    private ErrorCode produce(String topic, int producerId, int sequence) {
        return ErrorCode.forCode(DataPath.produce(client, topic, 0, DataPath.bytes(
                Batches.at(DataPath.NOW).producer(producerId, 0, sequence).records(1, 1))).errorCode());
    }

    @Test
    void usersCannotUseUpTheMetadataOfAdministrators() {
        createTopic("t", 1);
        fill(POLICY_VIOLATION, number -> configureGroup(number, "50000"));
        assertFull("topic-bytes");
        assertEquals(POLICY_VIOLATION, create("another", 1));
        fill(POLICY_VIOLATION, number -> allow("user-" + number));
        assertFull("admin-bytes");

        awaitGroupCoordinators();
        assertEquals(NONE, commit("readers", 0, ""), "internal topics are created in a full cluster");
    }

    @Test
    void theTopicsOfAUserLeaveSpaceForThoseOfAnAdministrator() {
        createTopic("t", 1);
        assertEquals(NONE, allow("alice"));
        WireClient administrator = client;
        client = cluster.connect(new HostPort("broker", 9094),
                new SaslCredentials(SaslMechanism.PLAIN, "alice", "secret", new SeededRandom(1)));
        fill(POLICY_VIOLATION, number -> create("alice-" + number, 1));
        fill(POLICY_VIOLATION,
                number -> configure(ConfigResource.TOPIC, "alice-0", "leader.replication.throttled.replicas",
                        "0".repeat(100 * number) + "1:1"));
        assertFull("broker-replicas");
        assertFull("topic-bytes");

        client = administrator;

        assertEquals(NONE, create("orders", 1));
        assertEquals(NONE, configure(ConfigResource.TOPIC, "t", "retention.bytes", "1000000"));
    }

    @Test
    void aNodeStartsAboveItsLimitAndItsStateCanShrink() {
        createTopic("t", 1, "retention.ms", "100000");
        int groups = fill(POLICY_VIOLATION, number -> configureGroup(number, "50000"));
        double used = metric("Used", "topic-bytes");
        restartWith("seedlog.metadata.max.bytes", "64");

        assertEquals(used, metric("Used", "topic-bytes"));
        assertEquals(NONE, produce("t", 1, 0));
        assertEquals(NONE, configureGroup(0, "55000"), "a value of the same size");
        for (int number = 0; number < groups; number++) {
            assertEquals(NONE, configureGroup(number, null));
        }
        delete("t");
        assertEquals(0, metric("Used", "topic-bytes"));
        assertEquals(0, metric("Used", "broker-replicas"));
    }

    @Test
    void aTopicWhosePartitionsDoNotFitIsRejected() {
        assertEquals(NONE, create("first", 15));
        assertEquals(POLICY_VIOLATION, create("second", 6));
        assertFull("broker-replicas");
        assertEquals(NONE, produce("first", 1, 0));
        delete("first");
        assertEquals(NONE, create("second", 20));
    }

    @Test
    void existingGroupsContinueWhenNewOnesAreRejected() {
        createTopic("t", 2);
        awaitGroupCoordinators();
        IntFunction<String> name = number -> "b".repeat(number + 1);
        int groups = fill(POLICY_VIOLATION, number -> commit(name.apply(number), 0, ""));
        assertFull("group-bytes");
        double used = metric("Used", "group-bytes");
        assertEquals(POLICY_VIOLATION, join("b", 1, 5_000));
        assertEquals(ErrorCode.INCONSISTENT_GROUP_PROTOCOL, join("b", 33, 0));
        assertEquals(POLICY_VIOLATION, commit("b", 0, "x".repeat(4_000)));
        assertEquals(NONE, join("b", 1, 10));

        restartWith("seedlog.group.state.max.bytes", "2");
        awaitGroupCoordinators();
        assertEquals(used, metric("Used", "group-bytes"));
        assertEquals(NONE, commit(name.apply(groups - 1), 0, "other metadata"));
        assertEquals(POLICY_VIOLATION, commit("b", 1, ""));
    }

    @Test
    void aUserWhoFillsTheBudgetsDoesNotStopAnother() {
        createTopic("t", 1);
        awaitGroupCoordinators();
        WireClient honest = client;
        TransactionalId payments = new TransactionalId(() -> honest, cluster, "payments");
        assertEquals(NONE, payments.awaitInit(TIMEOUT_MS));

        client = cluster.connect(new HostPort("broker", 9094),
                new SaslCredentials(SaslMechanism.PLAIN, "mallory", "secret", new SeededRandom(1)));
        fill(POLICY_VIOLATION, number -> commit("flood-" + number, 0, ""));
        fill(POLICY_VIOLATION,
                number -> new TransactionalId(() -> client, cluster, "flood-" + number).awaitInit(TIMEOUT_MS));

        client = honest;
        assertEquals(NONE, payments.add("t", 0));
        assertEquals(NONE, join("payments", 1, 10));
        assertEquals(NONE, new TransactionalId(() -> honest, cluster, "orders").awaitInit(TIMEOUT_MS));
    }

    @Test
    void transactionsEndWhenNewIdsAreRejected() {
        createTopic("t", 1);
        TransactionalId first = new TransactionalId(() -> client, cluster, "first");
        assertEquals(NONE, first.awaitInit(TIMEOUT_MS));
        fill(POLICY_VIOLATION,
                number -> new TransactionalId(() -> client, cluster, "b".repeat(number + 1)).awaitInit(TIMEOUT_MS));
        assertFull("transaction-bytes");
        assertEquals(NONE, first.add("t", 0));

        restartWith("seedlog.transaction.state.max.bytes", "2");
        cluster.runFor(Duration.ofSeconds(2));
        assertEquals(NONE, first.end(true));
        assertEquals(NONE, first.awaitInit(TIMEOUT_MS));
    }

    @Test
    void aFullBudgetIsReportedAndCanBeRaisedWithoutARestart() {
        createTopic("t", 1);
        IntFunction<ErrorCode> init = number -> new TransactionalId(() -> client, cluster, "id" + number).awaitInit(1);
        assertEquals(List.of(), budgetWarnings());
        int ids = fill(POLICY_VIOLATION, init);
        int producers = fill(ErrorCode.THROTTLING_QUOTA_EXCEEDED, number -> produce("t", number, 0));
        assertEquals(List.of("transaction-bytes", "producer-bytes"), budgetWarnings());

        setForAllBrokers("seedlog.transaction.state.max.bytes", 100_000);
        setForAllBrokers("seedlog.producer.state.max.bytes", 100_000);
        assertEquals(NONE, init.apply(ids));
        assertEquals(NONE, produce("t", producers, 0));
        assertEquals(List.of(), budgetWarnings());
    }

    @Test
    void theMetadataBudgetCanBeRaisedWhileItIsExceeded() {
        createTopic("t", 1);
        setForAllBrokers("seedlog.metadata.max.bytes", 64);
        assertEquals(POLICY_VIOLATION, create("more", 1));
        assertTrue(cluster.call(ClusterCalls.controllerWarnings()).value().toString().contains("topic-bytes"));
        setForAllBrokers("seedlog.metadata.max.bytes", 1_000_000);
        assertEquals(NONE, create("more", 1));
    }

    @Test
    void aDynamicBudgetIsCappedAtWhatTheHeapCanLoad() {
        setForAllBrokers("seedlog.group.state.max.bytes", Long.MAX_VALUE);
        assertEquals(Shards.DEFAULT_MEMORY_BYTES / 2.0, metric("Max", "group-bytes"));
    }

    /** The names of the budgets that the broker reports as nearly full. */
    private List<String> budgetWarnings() {
        return cluster.call(ClusterCalls.details(new AdminCall.BrokerAt(node.address()))).value().warnings()
                .stream().map(text -> text.split(" ")[2]).toList();
    }

    private void setForAllBrokers(String key, long value) {
        var config = IncrementalAlterConfigsRequest.AlterableConfig.builder().name(key).value(String.valueOf(value));
        var resource = IncrementalAlterConfigsRequest.AlterConfigsResource.builder().resourceName("")
                .resourceType(ConfigResource.BROKER).configs(List.of(config.build())).build();
        assertEquals(0, client.call(Api.INCREMENTAL_ALTER_CONFIGS, 1,
                IncrementalAlterConfigsRequest.builder().resources(List.of(resource)).build(),
                IncrementalAlterConfigsResponse::read).responses().get(0).errorCode());
    }

    @Test
    void aFloodOfProducerIdsOnlyAffectsItsPartition() {
        createTopic("flooded", 1);
        createTopic("other", 1);
        int producers = fill(ErrorCode.THROTTLING_QUOTA_EXCEEDED, number -> produce("flooded", number, 0));
        assertFull("producer-bytes");
        assertEquals(NONE, produce("flooded", 0, 1), "a known producer");
        assertEquals(NONE, produce("other", producers, 0));
    }

    @Test
    void idlePartitionsDoNotReduceAnotherPartitionsProducerIds() {
        createTopic("idle", 15);
        createTopic("flooded", 1);
        createTopic("other", 1);
        int budget = fill(ErrorCode.THROTTLING_QUOTA_EXCEEDED, number -> produce("flooded", number, 0));
        int admitted = fill(ErrorCode.THROTTLING_QUOTA_EXCEEDED, number -> produce("other", number, 0));
        assertEquals(budget / 4.0, admitted, 1);
    }

    /** Appends a batch to each partition in one request, and returns the number of all segments. */
    private double segmentsAfterProduce(int partitions, long timestampMs) {
        List<ProduceRequest.PartitionProduceData> batches = new ArrayList<>();
        for (int i = 0; i < partitions; i++) {
            batches.add(ProduceRequest.PartitionProduceData.builder().index(i).records(
                    Payload.of(BufferSlice.of(DataPath.bytes(Batches.at(timestampMs).records(1, 1))))).build());
        }
        client.call(Api.PRODUCE, DataPath.PRODUCE_VERSION, ProduceRequest.builder().acks(DataPath.ALL)
                .timeoutMs(TIMEOUT_MS).topicData(List.of(ProduceRequest.TopicProduceData.builder().name("t")
                        .partitionData(batches).build()))
                .build(), ProduceResponse::read);
        cluster.runFor(Duration.ofSeconds(1));
        return node.metrics().entrySet().stream().filter(metric -> metric.getKey().contains("NumLogSegments,topic=t,"))
                .mapToDouble(Map.Entry::getValue).sum();
    }

    @Test
    void oneRequestCannotRollAllSegmentsAtOnce() {
        // With an explicit retention time, only the timestamps cause rolls.
        createTopic("t", 20, "segment.ms", "1", "retention.ms", "-1");
        assertEquals(20, segmentsAfterProduce(20, DataPath.NOW));
        assertEquals(36, segmentsAfterProduce(20, DataPath.NOW + 10));
        assertEquals(40, segmentsAfterProduce(20, DataPath.NOW + 10), "the others roll with their next batch");
    }

    @Test
    void connectionsLeaveTheDescriptorsOfLogs() {
        createTopic("t", 1);
        for (int i = 0; i < 100; i++) {
            node.connect();
        }
        cluster.runFor(Duration.ofSeconds(1));
        assertFull("broker-connections");
        assertEquals(metric("Max", "broker-connections"), metric("Used", "broker-connections"));
        assertEquals(NONE, produce("t", 1, 0));

        client = node.connect();
        assertEquals(NONE, produce("t", 1, 1), "a connection that has sent nothing gives way");
    }

    @Test
    void aLongGroupIdCountsForEachOffset() {
        assertEquals(NONE, create("t", 10));
        awaitGroupCoordinators();
        String group = "g".repeat(2_500);
        assertTrue(fill(ErrorCode.POLICY_VIOLATION, partition -> commit(group, partition, "")) < 3);
    }

    @Test
    void aRepeatedPartitionIsCommittedAndDeletedOnce() {
        assertEquals(NONE, create("t", 1));
        awaitGroupCoordinators();
        assertEquals(NONE, commit("g", 0, ""));
        client.call(Api.OFFSET_COMMIT, 8, OffsetCommitRequest.builder().groupId("g").generationIdOrMemberEpoch(-1)
                .memberId("").topics(List.of(OffsetCommitRequest.OffsetCommitRequestTopic.builder().name("t")
                        .partitions(Collections.nCopies(100,
                                OffsetCommitRequest.OffsetCommitRequestPartition.builder().build()))
                        .build()))
                .build(),
                OffsetCommitResponse::read);
        client.call(Api.OFFSET_DELETE, 0, OffsetDeleteRequest.builder().groupId("g").topics(List.of(
                OffsetDeleteRequest.OffsetDeleteRequestTopic.builder().name("t").partitions(Collections.nCopies(100,
                        OffsetDeleteRequest.OffsetDeleteRequestPartition.builder().build())).build()))
                .build(),
                OffsetDeleteResponse::read);
        assertEquals(2, node.metrics().get("kafka.server:type=group-coordinator-metrics.offset-commit-count"));
        assertEquals(1, node.metrics().get("kafka.server:type=group-coordinator-metrics.offset-deletion-count"));
    }
}
