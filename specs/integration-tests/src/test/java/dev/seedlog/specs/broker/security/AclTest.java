package dev.seedlog.specs.broker.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Uuid;
import dev.seedlog.log.Batches;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.broker.OnOneAndThreeShards;
import dev.seedlog.specs.broker.SingleNodeSaslListeners;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.specs.broker.TransactionalId;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.message.ConsumerGroupDescribeRequest;
import dev.seedlog.wire.message.ConsumerGroupDescribeResponse;
import dev.seedlog.wire.message.ConsumerGroupHeartbeatRequest;
import dev.seedlog.wire.message.ConsumerGroupHeartbeatResponse;
import dev.seedlog.wire.message.CreateAclsRequest;
import dev.seedlog.wire.message.CreateAclsResponse;
import dev.seedlog.wire.message.CreateTopicsRequest;
import dev.seedlog.wire.message.CreateTopicsResponse;
import dev.seedlog.wire.message.DeleteAclsRequest;
import dev.seedlog.wire.message.DeleteAclsResponse;
import dev.seedlog.wire.message.DeleteTopicsRequest;
import dev.seedlog.wire.message.DeleteTopicsResponse;
import dev.seedlog.wire.message.FetchRequest;
import dev.seedlog.wire.message.FetchResponse;
import dev.seedlog.wire.message.FindCoordinatorRequest;
import dev.seedlog.wire.message.FindCoordinatorResponse;
import dev.seedlog.wire.message.InitProducerIdRequest;
import dev.seedlog.wire.message.InitProducerIdResponse;
import dev.seedlog.wire.message.JoinGroupRequest;
import dev.seedlog.wire.message.JoinGroupResponse;
import dev.seedlog.wire.message.ListGroupsRequest;
import dev.seedlog.wire.message.ListGroupsResponse;
import dev.seedlog.wire.message.ListOffsetsRequest;
import dev.seedlog.wire.message.ListOffsetsResponse;
import dev.seedlog.wire.message.ListTransactionsRequest;
import dev.seedlog.wire.message.ListTransactionsResponse;
import dev.seedlog.wire.message.MetadataRequest;
import dev.seedlog.wire.message.MetadataResponse;
import dev.seedlog.wire.message.ProduceRequest;
import dev.seedlog.wire.message.ProduceResponse;
import dev.seedlog.wire.message.SaslAuthenticateRequest;
import dev.seedlog.wire.message.SaslAuthenticateResponse;
import dev.seedlog.wire.message.SaslHandshakeRequest;
import dev.seedlog.wire.message.SaslHandshakeResponse;
import dev.seedlog.wire.message.SyncGroupRequest;
import dev.seedlog.wire.message.SyncGroupResponse;
import dev.seedlog.wire.message.TxnOffsetCommitRequest;
import dev.seedlog.wire.message.TxnOffsetCommitResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Permissions by the settings of the authorizer and by ACLs, which change while the node runs. */
@OnOneAndThreeShards
class AclTest extends SingleNodeTest {

    private static final String AUTHORIZER = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";
    private static final int DENIED = ErrorCode.TOPIC_AUTHORIZATION_FAILED.code();
    /** With several shards, these topics are on different ones. */
    private static final List<String> READABLE = List.of("a", "b", "c", "d");
    private static final byte TOPIC = 2;
    private static final byte GROUP = 3;
    private static final byte TRANSACTIONAL_ID = 5;
    private static final byte READ = 3;
    private static final byte WRITE = 4;
    private static final byte CREATE = 5;

    @Override
    protected void configure(SimulatedCluster.Builder builder) {
        SingleNodeSaslListeners.addTo(builder)
                .config("listener.name.clients.sasl.enabled.mechanisms", "PLAIN")
                .config("listener.name.clients.plain.sasl.jaas.config",
                        "org.apache.kafka.common.security.plain.PlainLoginModule required user_admin=x user_alice=x;");
    }

    private WireClient authenticate(String user) {
        WireClient client = node.connect();
        client.call(Api.SASL_HANDSHAKE, 1, SaslHandshakeRequest.builder().mechanism("PLAIN").build(),
                SaslHandshakeResponse::read);
        assertEquals(0, client.call(Api.SASL_AUTHENTICATE, 2, SaslAuthenticateRequest.builder().authBytes(
                BufferSlice.of(("\u0000" + user + "\u0000x").getBytes(StandardCharsets.UTF_8))).build(),
                SaslAuthenticateResponse::read).errorCode());
        return client;
    }

    private int create(WireClient client, String topic) {
        return client.call(Api.CREATE_TOPICS, 7, CreateTopicsRequest.builder().timeoutMs(30_000).topics(List.of(
                CreateTopicsRequest.CreatableTopic.builder().name(topic).numPartitions(4)
                        .replicationFactor((short) 1).build()))
                .build(), CreateTopicsResponse::read)
                .topics().get(0).errorCode();
    }

    private void allow(WireClient admin, String topic, byte operation) {
        allow(admin, TOPIC, topic, operation);
    }

    private void allow(WireClient admin, byte type, String name, byte operation) {
        assertEquals(0, admin.call(Api.CREATE_ACLS, 3, CreateAclsRequest.builder().creations(List.of(
                CreateAclsRequest.AclCreation.builder().resourceType(type).resourceName(name)
                        .resourcePatternType((byte) 3).principal("User:alice").host("*").operation(operation)
                        .permissionType((byte) 3).build()))
                .build(), CreateAclsResponse::read)
                .results().get(0).errorCode());
    }

    private void forbid(WireClient admin, String name) {
        assertEquals(1, admin.call(Api.DELETE_ACLS, 3, DeleteAclsRequest.builder().filters(List.of(
                DeleteAclsRequest.DeleteAclsFilter.builder().resourceTypeFilter((byte) 1).resourceNameFilter(name)
                        .patternTypeFilter((byte) 3).principalFilter(null).hostFilter(null).operation((byte) 1)
                        .permissionType((byte) 1).build()))
                .build(), DeleteAclsResponse::read)
                .filterResults().get(0).matchingAcls().size());
    }

    @Test
    void withAnAuthorizerUsersNeedAclsExceptSuperUsers() {
        assertEquals(0, create(authenticate("alice"), "before"));
        restartWith("authorizer.class.name", AUTHORIZER, "super.users", "User:admin;User:ANONYMOUS");
        WireClient alice = authenticate("alice");
        assertEquals(DENIED, create(alice, "a"));
        WireClient admin = authenticate("admin");
        assertEquals(0, create(admin, "b"));
        allow(admin, "a", CREATE);
        assertEquals(0, create(alice, "a"));
        forbid(admin, "a");
        assertEquals(DENIED, create(alice, "a"));
    }

    @Test
    void groupsAreAuthorizedBeforeTheyAreListed() {
        WireClient admin = withReadableTopics();
        loadGroupCoordinator(admin);
        allow(admin, GROUP, "7", READ);
        assertHiddenEntriesAreNotBuilt(
                id -> admin.call(Api.JOIN_GROUP, 3,
                        join().toBuilder().groupId(id).sessionTimeoutMs(600_000).build(), JoinGroupResponse::read),
                user -> user.call(Api.LIST_GROUPS, 4, ListGroupsRequest.builder().build(), ListGroupsResponse::read)
                        .groups());
    }

    @Test
    void transactionsAreAuthorizedBeforeTheyAreListed() {
        WireClient admin = withReadableTopics();
        admin.call(Api.FIND_COORDINATOR, 1, FindCoordinatorRequest.builder().key("t").keyType((byte) 1).build(),
                FindCoordinatorResponse::read);
        cluster.runFor(Duration.ofSeconds(1));
        allow(admin, TRANSACTIONAL_ID, "7", WRITE);
        assertHiddenEntriesAreNotBuilt(
                id -> admin.call(Api.INIT_PRODUCER_ID, 1, InitProducerIdRequest.builder().transactionalId(id)
                        .transactionTimeoutMs(1_000).build(), InitProducerIdResponse::read),
                user -> user.call(Api.LIST_TRANSACTIONS, 0, ListTransactionsRequest.builder().build(),
                        ListTransactionsResponse::read).transactionStates());
    }

    /** Alice may see only the entry "7". */
    private void assertHiddenEntriesAreNotBuilt(Consumer<String> create, Function<WireClient, List<?>> list) {
        int count = 500;
        WireClient alice = authenticate("alice");
        long emptyBytes = RequestAllocations.leastBytes(() -> list.apply(alice));
        IntStream.range(0, count).mapToObj(Integer::toString).forEach(create);

        assertEquals(count, list.apply(authenticate("admin")).size());
        assertEquals(1, list.apply(alice).size());
        long bytesPerEntry = (RequestAllocations.leastBytes(() -> list.apply(alice)) - emptyBytes) / count;
        assertTrue(bytesPerEntry < 64, bytesPerEntry + " bytes per hidden entry");
    }

    @Test
    void aUserWhoMayOnlyDescribeLearnsThatTheTopicToDeleteIsMissing() {
        restartWith("authorizer.class.name", AUTHORIZER, "super.users", "User:admin;User:ANONYMOUS");
        WireClient admin = authenticate("admin");
        WireClient alice = authenticate("alice");
        assertEquals(List.of(DENIED, DENIED), delete(alice, "a"));
        allow(admin, "a", READ);
        int unknown = ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code();
        assertEquals(List.of(unknown, unknown), delete(alice, "a"));
        assertEquals(0, create(admin, "a"));
        assertEquals(List.of(DENIED, DENIED), delete(alice, "a"));
    }

    /** The errors of the last version with only names, and of the first with ids. */
    private static List<Integer> delete(WireClient client, String topic) {
        return Stream.of(client.call(Api.DELETE_TOPICS, 5,
                DeleteTopicsRequest.builder().timeoutMs(30_000).topicNames(List.of(topic)).build(),
                DeleteTopicsResponse::read),
                client.call(Api.DELETE_TOPICS, 6, DeleteTopicsRequest.builder().timeoutMs(30_000)
                        .topics(List.of(DeleteTopicsRequest.DeleteTopicState.builder().name(topic).build())).build(),
                        DeleteTopicsResponse::read))
                .map(response -> (int) response.responses().get(0).errorCode()).toList();
    }

    /** A broker loads the ACLs before it serves any listener, including those that start early. */
    @Test
    void aRestartedNodeHasItsAclsWithTheFirstRequest() {
        restartWith("authorizer.class.name", AUTHORIZER, "super.users", "User:admin;User:ANONYMOUS",
                "early.start.listeners", "CLIENTS,CONTROLLER");
        allow(authenticate("admin"), "a", CREATE);
        restartWith();
        assertEquals(0, create(authenticate("alice"), "a"));
    }

    @Test
    void resourcesWithoutAclsAreAllowedIfConfigured() {
        restartWith("authorizer.class.name", AUTHORIZER, "super.users", "User:admin;User:ANONYMOUS",
                "allow.everyone.if.no.acl.found", "true");
        WireClient alice = authenticate("alice");
        assertEquals(0, create(alice, "a"));
        allow(authenticate("admin"), "b", READ);
        // The cluster has no ACLs, so CREATE on it is still allowed.
        assertEquals(0, create(alice, "b"));
        assertEquals(List.of(0), errors(fetch(alice, 0, 0, "b")));
        assertEquals(DENIED, produce(alice, "b").get(0));
        assertEquals(0, produce(alice, "a").get(0));
    }

    /** A forged record can be far larger than a coordinator's budget, and is loaded at each start. */
    @Test
    void writingToAnInternalTopicNeedsAlterOnTheCluster() {
        // The oracle cannot check transactions against a forged record.
        cluster.allowDataLoss();
        restartWith("authorizer.class.name", AUTHORIZER, "super.users", "User:admin;User:ANONYMOUS",
                "seedlog.internal.topics.writable", "true");
        WireClient admin = authenticate("admin");
        assertEquals(0, create(admin, "__transaction_state"));
        allow(admin, "*", WRITE);
        assertEquals(ErrorCode.INVALID_TOPIC_EXCEPTION.code(), produceAsTool(authenticate("alice")));
        assertEquals(0, produceAsTool(admin));
    }

    private static int produceAsTool(WireClient client) {
        client.clientId("__admin_client").send(Api.PRODUCE, 9,
                DataPath.produceRequest("__transaction_state", Uuid.ZERO, 0, DataPath.ALL,
                        DataPath.bytes(Batches.at(DataPath.NOW).keyed().records(1, 1))));
        return DataPath.only(client.receive(Api.PRODUCE, 9, ProduceResponse::read)).errorCode();
    }

    private List<Integer> produce(WireClient client, String... topics) {
        return client.call(Api.PRODUCE, 9, ProduceRequest.builder().acks((short) -1).timeoutMs(1_000)
                .topicData(Arrays.stream(topics).map(topic -> ProduceRequest.TopicProduceData.builder()
                        .name(topic).partitionData(List.of(ProduceRequest.PartitionProduceData.builder().index(0)
                                .records(Payload.of(BufferSlice.of(DataPath.batch(1)))).build()))
                        .build())
                        .toList())
                .build(), ProduceResponse::read).responses().stream()
                .map(topic -> (int) topic.partitionResponses().get(0).errorCode()).toList();
    }

    private FetchResponse fetch(WireClient client, int session, int epoch, String... topics) {
        return client.call(Api.FETCH, 12, fetchRequest(session, epoch, topics).build(), FetchResponse::read);
    }

    private static FetchRequest.Builder fetchRequest(int session, int epoch, String... topics) {
        return FetchRequest.builder().maxWaitMs(0).minBytes(0).maxBytes(1_000).sessionId(session).sessionEpoch(epoch)
                .topics(Arrays.stream(topics).map(topic -> FetchRequest.FetchTopic.builder().topic(topic)
                        .partitions(List.of(DataPath.from(0, 0))).build()).toList());
    }

    @Test
    void eachTopicOfARequestIsCheckedAlsoThoseOfAFetchSession() {
        restartWith("authorizer.class.name", AUTHORIZER, "super.users", "User:admin;User:ANONYMOUS");
        WireClient admin = authenticate("admin");
        WireClient alice = authenticate("alice");
        for (String topic : List.of("a", "b", "c", "d")) {
            assertEquals(0, create(admin, topic));
        }
        allow(admin, "a", WRITE);
        allow(admin, "c", WRITE);
        allow(admin, "b", READ);
        allow(admin, "d", READ);
        assertEquals(List.of(0, DENIED, 0, DENIED), produce(alice, "a", "b", "c", "d"));
        FetchResponse first = fetch(alice, 0, 0, "a", "b", "d");
        assertEquals(List.of(DENIED, 0, 0), errors(first));
        assertEquals(List.of(DENIED), errors(fetch(alice, first.sessionId(), 1)), "only errors are repeated");
        forbid(admin, "b");
        assertEquals(List.of(0), produce(admin, "d"));
        assertEquals(List.of("a 29", "b 29", "d 0"), fetch(alice, first.sessionId(), 2).responses().stream()
                .map(topic -> topic.topic() + " " + topic.partitions().get(0).errorCode()).sorted().toList());
    }

    /** Restarts with an authorizer and creates topics, of which Alice may read "a" to "d". Returns a super user. */
    private WireClient withReadableTopics() {
        restartWith("authorizer.class.name", AUTHORIZER, "super.users", "User:admin;User:ANONYMOUS");
        WireClient admin = authenticate("admin");
        assertEquals(0, create(admin, "secret"));
        for (String topic : READABLE) {
            assertEquals(0, create(admin, topic));
            allow(admin, topic, READ);
        }
        return admin;
    }

    /** Sends a fetch that waits a second for more bytes than any test appends. */
    private void sendWaitingFetch(WireClient client, int session, int epoch, String... topics) {
        client.send(Api.FETCH, 12, fetchRequest(session, epoch, topics).maxWaitMs(1_000).minBytes(1_000).build());
        cluster.runFor(Duration.ofMillis(100));
    }

    private static List<String> topicsWithRecords(FetchResponse response) {
        return response.responses().stream().filter(topic -> topic.partitions().get(0).records().sizeBytes() > 0)
                .map(FetchResponse.FetchableTopicResponse::topic).toList();
    }

    @Test
    void aWaitingFetchDoesNotReadADeniedTopicThatALaterRequestAddsToItsSession() {
        assertEquals(List.of(0), produce(withReadableTopics(), "secret"));
        WireClient alice = authenticate("alice");
        for (String topic : READABLE) {
            int session = fetch(alice, 0, 0, topic).sessionId();
            sendWaitingFetch(alice, session, 1);
            sendWaitingFetch(alice, session, 2, "secret");
            assertEquals(List.of(), topicsWithRecords(alice.receive(Api.FETCH, 12, FetchResponse::read)));
            assertEquals(List.of(DENIED), errors(alice.receive(Api.FETCH, 12, FetchResponse::read)));
        }
    }

    /** With several shards, some of the records were read before the ACL was removed. */
    @Test
    void aWaitingFetchIsDeniedAfterItsAclWasRemoved() {
        WireClient admin = withReadableTopics();
        WireClient alice = authenticate("alice");
        for (String topic : READABLE) {
            assertEquals(List.of(0), produce(admin, topic));
            sendWaitingFetch(alice, 0, -1, topic);
            forbid(admin, topic);
            FetchResponse response = alice.receive(Api.FETCH, 12, FetchResponse::read);
            assertEquals(List.of(DENIED), errors(response));
            assertEquals(List.of(), topicsWithRecords(response));
            assertEquals(-1, DataPath.partitions(response).get(0).highWatermark());
        }
    }

    @Test
    void anotherUserCanNeitherContinueNorCloseAFetchSession() {
        WireClient admin = withReadableTopics();
        int session = fetch(admin, 0, 0, "secret").sessionId();
        // Connections are spread over the shards.
        for (int i = 0; i < shards(); i++) {
            WireClient alice = authenticate("alice");
            for (int epoch : List.of(1, 2)) {
                assertEquals(ErrorCode.FETCH_SESSION_ID_NOT_FOUND.code(), fetch(alice, session, epoch).errorCode());
            }
            fetch(alice, session, -1, "a");
            fetch(alice, session, 0, "a");
        }
        assertEquals(0, fetch(authenticate("admin"), session, 1).errorCode());
    }

    @Test
    void aDeferredJoinIsDeniedAfterItsAclWasRemoved() {
        restartWith("authorizer.class.name", AUTHORIZER, "super.users", "User:admin;User:ANONYMOUS",
                "group.initial.rebalance.delay.ms", "3000", "offsets.topic.num.partitions", "1");
        WireClient admin = authenticate("admin");
        allow(admin, GROUP, "g", READ);
        loadGroupCoordinator(admin);
        WireClient alice = authenticate("alice");
        alice.send(Api.JOIN_GROUP, 3, join());
        cluster.runFor(Duration.ofSeconds(1));
        assertFalse(alice.hasResponse());
        forbid(admin, "g");
        JoinGroupResponse response = alice.receive(Api.JOIN_GROUP, 3, JoinGroupResponse::read);
        assertEquals(ErrorCode.GROUP_AUTHORIZATION_FAILED.code(), response.errorCode());
        assertEquals(List.of(), response.members());
    }

    @Test
    void aDeferredSyncIsDeniedAfterItsAclWasRemoved() {
        restartWith("authorizer.class.name", AUTHORIZER, "super.users", "User:admin;User:ANONYMOUS",
                "group.initial.rebalance.delay.ms", "3000", "offsets.topic.num.partitions", "1");
        WireClient admin = authenticate("admin");
        allow(admin, GROUP, "g", READ);
        loadGroupCoordinator(admin);
        WireClient alice = authenticate("alice");
        admin.send(Api.JOIN_GROUP, 3, join());
        cluster.runFor(Duration.ofSeconds(1));
        JoinGroupResponse follower = alice.call(Api.JOIN_GROUP, 3, join(), JoinGroupResponse::read);
        JoinGroupResponse leader = admin.receive(Api.JOIN_GROUP, 3, JoinGroupResponse::read);
        SyncGroupRequest.Builder sync = SyncGroupRequest.builder().groupId("g").generationId(leader.generationId());
        alice.send(Api.SYNC_GROUP, 3, sync.memberId(follower.memberId()).build());
        cluster.runFor(Duration.ofSeconds(1));
        assertFalse(alice.hasResponse());
        forbid(admin, "g");
        assertEquals(0, admin.call(Api.SYNC_GROUP, 3, sync.memberId(leader.memberId()).assignments(List.of(
                SyncGroupRequest.SyncGroupRequestAssignment.builder().memberId(follower.memberId())
                        .assignment(BufferSlice.of(new byte[8])).build()))
                .build(), SyncGroupResponse::read)
                .errorCode());
        SyncGroupResponse response = alice.receive(Api.SYNC_GROUP, 3, SyncGroupResponse::read);
        assertEquals(ErrorCode.GROUP_AUTHORIZATION_FAILED.code(), response.errorCode());
        assertEquals(0, response.assignment().lengthBytes());
    }

    @Test
    void aConsumerGroupShowsAndAssignsOnlyTopicsThatTheClientMayDescribe() {
        restartWith("authorizer.class.name", AUTHORIZER, "super.users", "User:admin;User:ANONYMOUS",
                "offsets.topic.num.partitions", "1");
        WireClient admin = authenticate("admin");
        create(admin, "a");
        create(admin, "secret");
        allow(admin, "a", READ);
        loadGroupCoordinator(admin);
        WireClient alice = authenticate("alice");
        assertEquals(ErrorCode.GROUP_AUTHORIZATION_FAILED.code(),
                subscribe(alice, "alice", List.of("a"), "").errorCode());
        allow(admin, GROUP, "g", READ);
        assertEquals(DENIED, subscribe(alice, "alice", List.of("a", "secret"), "").errorCode());
        assertEquals(0, subscribe(alice, "alice", List.of(), ".*").errorCode());
        cluster.runFor(Duration.ofSeconds(1));
        assertEquals(1, subscribe(alice, "alice", List.of(), ".*").assignment().topicPartitions().size());
        assertEquals(0, describeErrorCode(alice));

        cluster.runFor(Duration.ofSeconds(1));
        assertEquals(0, subscribe(admin, "admin", List.of("secret"), "").errorCode());
        assertEquals(DENIED, describeErrorCode(alice));
    }

    private static ConsumerGroupHeartbeatResponse subscribe(WireClient client, String memberId, List<String> topics,
            String regex) {
        return client.call(Api.CONSUMER_GROUP_HEARTBEAT, 1, ConsumerGroupHeartbeatRequest.builder().groupId("g")
                .memberId(memberId).rebalanceTimeoutMs(10_000).subscribedTopicNames(topics).subscribedTopicRegex(regex)
                .topicPartitions(List.of()).build(), ConsumerGroupHeartbeatResponse::read);
    }

    private static int describeErrorCode(WireClient client) {
        return client.call(Api.CONSUMER_GROUP_DESCRIBE, 1,
                ConsumerGroupDescribeRequest.builder().groupIds(List.of("g")).build(),
                ConsumerGroupDescribeResponse::read)
                .groups().get(0).errorCode();
    }

    private void loadGroupCoordinator(WireClient admin) {
        admin.call(Api.FIND_COORDINATOR, 1, FindCoordinatorRequest.builder().key("g").build(),
                FindCoordinatorResponse::read);
        cluster.runFor(Duration.ofSeconds(1));
    }

    private static JoinGroupRequest join() {
        return JoinGroupRequest.builder().groupId("g").sessionTimeoutMs(10_000).rebalanceTimeoutMs(10_000)
                .protocolType("consumer").protocols(List.of(
                        JoinGroupRequest.JoinGroupRequestProtocol.builder().name("range").build()))
                .build();
    }

    @Test
    void aWaitingCommitInATransactionIsDeniedAfterTheAclOfItsGroupWasRemoved() {
        assertEquals(ErrorCode.GROUP_AUTHORIZATION_FAILED.code(), errorOfWaitingCommitWithout("g"));
    }

    @Test
    void aWaitingCommitInATransactionIsDeniedAfterTheAclOfItsTopicWasRemoved() {
        assertEquals(DENIED, errorOfWaitingCommitWithout("a"));
    }

    /** There is no transaction coordinator, so the verification is retried for two seconds. */
    private int errorOfWaitingCommitWithout(String resource) {
        restartWith("authorizer.class.name", AUTHORIZER, "super.users", "User:admin;User:ANONYMOUS",
                "add.partitions.to.txn.retry.backoff.max.ms", "2000", "offsets.topic.num.partitions", "1");
        WireClient admin = authenticate("admin");
        assertEquals(0, create(admin, "a"));
        allow(admin, "a", READ);
        allow(admin, GROUP, "g", READ);
        allow(admin, TRANSACTIONAL_ID, "t", WRITE);
        loadGroupCoordinator(admin);
        WireClient alice = authenticate("alice");
        alice.send(Api.TXN_OFFSET_COMMIT, 5, TxnOffsetCommitRequest.builder().transactionalId("t").groupId("g")
                .producerId(7).topics(List.of(TxnOffsetCommitRequest.TxnOffsetCommitRequestTopic.builder().name("a")
                        .partitions(List.of(TxnOffsetCommitRequest.TxnOffsetCommitRequestPartition.builder().build()))
                        .build()))
                .build());
        cluster.runFor(Duration.ofSeconds(1));
        assertFalse(alice.hasResponse());
        forbid(admin, resource);
        return alice.receive(Api.TXN_OFFSET_COMMIT, 5, TxnOffsetCommitResponse::read).topics().get(0).partitions()
                .get(0).errorCode();
    }

    /** There is no transaction coordinator, so the verification is retried for two seconds. */
    @Test
    void aProduceThatWaitsForItsVerificationIsDeniedAfterItsAclWasRemoved() {
        restartWith("authorizer.class.name", AUTHORIZER, "super.users", "User:admin;User:ANONYMOUS",
                "add.partitions.to.txn.retry.backoff.max.ms", "2000");
        WireClient admin = authenticate("admin");
        assertEquals(0, create(admin, "a"));
        allow(admin, "a", WRITE);
        allow(admin, TRANSACTIONAL_ID, "t", WRITE);
        WireClient alice = authenticate("alice");
        byte[] batch = DataPath.bytes(Batches.at(DataPath.NOW).producer(7, 0, 0).transactional().records(1, 1));
        alice.send(Api.PRODUCE, 12, DataPath.produceRequest("a", Uuid.ZERO, 0, DataPath.ALL, batch).toBuilder()
                .transactionalId("t").build());
        cluster.runFor(Duration.ofSeconds(1));
        assertFalse(alice.hasResponse());
        forbid(admin, "a");
        assertEquals(DENIED, DataPath.only(alice.receive(Api.PRODUCE, 12, ProduceResponse::read)).errorCode());
    }

    @Test
    void aTransactionCompletesAfterTheAclOfItsTopicWasRemoved() {
        restartWith("authorizer.class.name", AUTHORIZER, "super.users", "User:admin;User:ANONYMOUS",
                "transaction.state.log.num.partitions", "1");
        WireClient admin = authenticate("admin");
        assertEquals(0, create(admin, "a"));
        allow(admin, "a", WRITE);
        allow(admin, TRANSACTIONAL_ID, "t", WRITE);
        WireClient alice = authenticate("alice");
        TransactionalId transaction = new TransactionalId(() -> alice, cluster, "t");
        assertEquals(ErrorCode.NONE, transaction.awaitInit(60_000));
        assertEquals(ErrorCode.NONE, transaction.add("a", 0));
        forbid(admin, "a");
        assertEquals(ErrorCode.NONE, transaction.end(true));
        cluster.runFor(Duration.ofSeconds(1));
        assertEquals("CompleteCommit", transaction.describe().transactionState());
        assertEquals(1, DataPath.fetch(admin, "a", 0, 0).lastStableOffset(), "the marker");
    }

    /** Followers see uncommitted records and have no quotas. */
    @Test
    void onlyNodesMayAskAsAFollower() {
        restartWith("authorizer.class.name", AUTHORIZER, "super.users", "User:admin;User:ANONYMOUS");
        WireClient admin = authenticate("admin");
        assertEquals(0, create(admin, "a"));
        allow(admin, "a", READ);
        WireClient alice = authenticate("alice");
        assertEquals(0, end(alice, -1));
        assertEquals(ErrorCode.CLUSTER_AUTHORIZATION_FAILED.code(), end(alice, 1));
        assertEquals(0, end(admin, 1));
    }

    private static int end(WireClient client, int replicaId) {
        return client.call(Api.LIST_OFFSETS, 7, ListOffsetsRequest.builder().replicaId(replicaId).topics(List.of(
                ListOffsetsRequest.ListOffsetsTopic.builder().name("a").partitions(List.of(
                        ListOffsetsRequest.ListOffsetsPartition.builder().partitionIndex(0).timestamp(-1)
                                .currentLeaderEpoch(-1).build()))
                        .build()))
                .build(), ListOffsetsResponse::read)
                .topics().get(0).partitions().get(0).errorCode();
    }

    private static List<Integer> errors(FetchResponse response) {
        return response.responses().stream().map(topic -> (int) topic.partitions().get(0).errorCode()).toList();
    }

    @Test
    void aTopicThatAClientMayNotDescribeCannotBeFound() {
        restartWith("authorizer.class.name", AUTHORIZER, "super.users", "User:admin;User:ANONYMOUS");
        WireClient admin = authenticate("admin");
        WireClient alice = authenticate("alice");
        assertEquals(0, create(admin, "secret"));
        assertEquals(0, create(admin, "known"));
        allow(admin, "known", READ);
        MetadataResponse all = metadata(admin, null);
        assertEquals(2, all.topics().size());
        assertEquals(List.of("known"), metadata(alice, null).topics().stream()
                .map(MetadataResponse.MetadataResponseTopic::name).toList());
        Uuid id = all.topics().stream().filter(topic -> topic.name().equals("secret")).findFirst().orElseThrow()
                .topicId();
        List<MetadataResponse.MetadataResponseTopic> denied = metadata(alice, List.of(named("secret"), named("none"),
                MetadataRequest.MetadataRequestTopic.builder().name(null).topicId(id).build(),
                MetadataRequest.MetadataRequestTopic.builder().name(null).topicId(new Uuid(7, 7)).build())).topics();
        assertEquals(List.of("none 29", "null 100", "null 100", "secret 29"), denied.stream()
                .map(topic -> topic.name() + " " + topic.errorCode()).sorted().toList());
        // Versions before 12 do not support ids. Their responses cannot have topics without names.
        assertEquals(ErrorCode.INVALID_REQUEST.code(), metadata(alice, 11, List.of(
                MetadataRequest.MetadataRequestTopic.builder().name(null).topicId(id).build())).topics().get(0)
                .errorCode());
        assertEquals(2, metadata(admin, null).topics().size(), "nothing was created");
    }

    private static MetadataRequest.MetadataRequestTopic named(String topic) {
        return MetadataRequest.MetadataRequestTopic.builder().name(topic).build();
    }

    private static MetadataResponse metadata(WireClient client, List<MetadataRequest.MetadataRequestTopic> topics) {
        return metadata(client, 12, topics);
    }

    private static MetadataResponse metadata(WireClient client, int version,
            List<MetadataRequest.MetadataRequestTopic> topics) {
        return client.call(Api.METADATA, version, MetadataRequest.builder().topics(topics).allowAutoTopicCreation(true)
                .build(), MetadataResponse::read);
    }
}
