package dev.seedlog.specs.cluster.security;

import static dev.seedlog.specs.cluster.TopicRequests.awaitKnownToAllBrokers;
import static dev.seedlog.specs.cluster.TopicRequests.createTopicThrough;
import static dev.seedlog.specs.cluster.TopicRequests.tryCreateTopic;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.HostPort;
import dev.seedlog.logging.CollectedLog;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.AlterConfigsRequest;
import dev.seedlog.wire.message.AlterConfigsResponse;
import dev.seedlog.wire.message.CreateAclsRequest;
import dev.seedlog.wire.message.CreateAclsResponse;
import dev.seedlog.wire.message.CreateTopicsRequest;
import dev.seedlog.wire.message.CreateTopicsResponse;
import dev.seedlog.wire.message.DeleteAclsRequest;
import dev.seedlog.wire.message.DeleteTopicsRequest;
import dev.seedlog.wire.message.EnvelopeRequest;
import dev.seedlog.wire.message.EnvelopeResponse;
import dev.seedlog.wire.message.FindCoordinatorRequest;
import dev.seedlog.wire.message.FindCoordinatorResponse;
import dev.seedlog.wire.message.IncrementalAlterConfigsRequest;
import dev.seedlog.wire.message.IncrementalAlterConfigsResponse;
import dev.seedlog.wire.message.MetadataRequest;
import dev.seedlog.wire.message.MetadataResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The controller authorizes the client of a forwarded request, not the broker that forwards it. */
class ForwardedAclsTest {

    private static final String OFFSETS = "__consumer_offsets";
    private static final String TRANSACTIONS = "__transaction_state";
    private static final String DEAD_LETTER_TOPIC = "errors.deadletterqueue.topic.name";
    private static final byte ANY = 1;
    private static final byte TOPIC = 2;
    private static final byte GROUP = 3;
    private static final byte CLUSTER = 4;
    private static final byte WRITE = 4;
    private static final byte CREATE = 5;
    private static final byte ALTER = 7;
    private static final byte DESCRIBE = 8;
    private static final byte CLUSTER_ACTION = 9;

    @AutoClose
    private final SimulatedCluster cluster = ClusterDriver.simulated(1).controllers(1).brokers(2)
            .config("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
            .config("allow.everyone.if.no.acl.found", "true").start();

    private final SimulatedNode broker = cluster.node(2);

    private static CreateAclsRequest.AclCreation allow(byte type, String name, String host, byte operation) {
        return CreateAclsRequest.AclCreation.builder().resourceType(type).resourceName(name)
                .resourcePatternType((byte) 3).principal("User:ANONYMOUS").host(host).operation(operation)
                .permissionType((byte) 3).build();
    }

    /** Restricts the nodes to the requests of nodes, and allows the client to change ACLs. */
    private void restrict(CreateAclsRequest.AclCreation... more) {
        List<CreateAclsRequest.AclCreation> acls = new ArrayList<>(List.of(more));
        acls.add(allow(CLUSTER, "kafka-cluster", "client", ALTER));
        for (SimulatedNode node : cluster.nodes()) {
            acls.add(allow(CLUSTER, "kafka-cluster", node.host(), CLUSTER_ACTION));
        }
        assertEquals(0, broker.call(Api.CREATE_ACLS, 3,
                CreateAclsRequest.builder().creations(acls).build(), CreateAclsResponse::read).results().stream()
                .mapToInt(CreateAclsResponse.AclCreationResult::errorCode).sum());
        cluster.runFor(Duration.ofSeconds(1));
    }

    @Test
    void aClientCreatesTheTopicsThatItMay() {
        restrict(allow(TOPIC, "mine", "client", CREATE), allow(TOPIC, "theirs", "node-2", CREATE),
                allow(TOPIC, "auto", "client", CREATE), allow(TOPIC, "auto", "client", DESCRIBE));
        assertEquals(0, tryCreateTopic(broker, "mine"));
        assertEquals(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code(), tryCreateTopic(broker, "theirs"));
        assertEquals(0, broker.call(Api.METADATA, 12, MetadataRequest.builder().topics(List.of(
                MetadataRequest.MetadataRequestTopic.builder().name("auto").build())).allowAutoTopicCreation(true)
                .build(), MetadataResponse::read).topics().get(0).errorCode());
    }

    /** The controller decides the earlier request first. The broker has both changes before it responds. */
    @Test
    void aMetadataRequestThatWaitsForANewTopicIsDeniedAfterItsAclWasRemoved() {
        createTopicThrough(broker, "t");
        restrict(allow(TOPIC, "t", "client", DESCRIBE), allow(TOPIC, "t", "node-2", DESCRIBE));
        cluster.node(1).pause();
        broker.connect().send(Api.DELETE_ACLS, 3, DeleteAclsRequest.builder().filters(List.of(
                DeleteAclsRequest.DeleteAclsFilter.builder().resourceTypeFilter(TOPIC).resourceNameFilter("t")
                        .patternTypeFilter(ANY).principalFilter(null).hostFilter("client").operation(ANY)
                        .permissionType(ANY).build()))
                .build());
        cluster.runFor(Duration.ofMillis(100));
        WireClient client = broker.connect();
        client.send(Api.METADATA, 12, MetadataRequest.builder().topics(List.of(
                MetadataRequest.MetadataRequestTopic.builder().name("t").build(),
                MetadataRequest.MetadataRequestTopic.builder().name("new").build())).allowAutoTopicCreation(true)
                .build());
        cluster.runFor(Duration.ofMillis(100));
        assertFalse(client.hasResponse());
        cluster.node(1).resume();
        List<MetadataResponse.MetadataResponseTopic> topics =
                client.receive(Api.METADATA, 12, MetadataResponse::read).topics();

        assertEquals(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code(), topics.get(0).errorCode());
        assertEquals(List.of(), topics.get(0).partitions());
        assertEquals(0, topics.get(1).errorCode());
    }

    @Test
    void brokersWithClusterActionCanDoTheirWork() {
        restrict(allow(TOPIC, "t", "client", DESCRIBE), allow(TOPIC, "t", "client", CREATE));
        createTopicThrough(broker, "t");
        for (SimulatedNode node : List.of(cluster.node(2), cluster.node(3))) {
            node.kill().start();
        }
        cluster.awaitServing();
        awaitKnownToAllBrokers(cluster, "t");
    }

    @Test
    void brokersCreateInternalTopicsForAClientWithFewPermissions() {
        restrict(allow(GROUP, "g", "client", DESCRIBE), allow(TOPIC, TRANSACTIONS, "client", CREATE),
                allow(TOPIC, TRANSACTIONS, "client", DESCRIBE), allow(TOPIC, OFFSETS, "other", CREATE));
        broker.call(Api.FIND_COORDINATOR, 2, FindCoordinatorRequest.builder().key("g").build(),
                FindCoordinatorResponse::read);
        broker.call(Api.METADATA, 12, MetadataRequest.builder().topics(List.of(
                MetadataRequest.MetadataRequestTopic.builder().name(TRANSACTIONS).build())).allowAutoTopicCreation(true)
                .build(), MetadataResponse::read);
        for (String topic : List.of(OFFSETS, TRANSACTIONS)) {
            cluster.awaitUntil(topic + " exists", () -> cluster.metadata().topics().topic(topic) != null);
        }
    }

    @Test
    void internalTopicsNeedCreateOnTheClusterAlsoOnAControllerListener() {
        restrict(allow(TOPIC, OFFSETS, "client", CREATE));
        CreateTopicsRequest request = CreateTopicsRequest.builder().timeoutMs(5_000).topics(List.of(
                CreateTopicsRequest.CreatableTopic.builder().name(OFFSETS).numPartitions(1).replicationFactor((short) 1)
                        .build()))
                .build();
        assertEquals(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code(), cluster.call(cluster.node(1).controllerAddress(),
                Api.CREATE_TOPICS, 7, request, CreateTopicsResponse::read).topics().get(0).errorCode());
    }

    @Test
    void onlyNodesMaySendEnvelopes() {
        EnvelopeRequest envelope = EnvelopeRequest.builder().requestData(BufferSlice.EMPTY)
                .clientHostAddress(BufferSlice.of(new byte[4])).build();
        assertEquals(ErrorCode.INVALID_REQUEST.code(),
                cluster.call(cluster.node(1).controllerAddress(), Api.ENVELOPE, 0,
                        envelope, EnvelopeResponse::read).errorCode());
        restrict();
        assertEquals(ErrorCode.CLUSTER_AUTHORIZATION_FAILED.code(), cluster.call(cluster.node(1).controllerAddress(),
                Api.ENVELOPE, 0, envelope, EnvelopeResponse::read).errorCode());
    }

    @Test
    void settingADeadLetterTopicNeedsWriteOnThatTopic() {
        restrict(allow(TOPIC, "dlq.mine", "client", WRITE), allow(TOPIC, "dlq.theirs", "other", WRITE));
        int denied = ErrorCode.TOPIC_AUTHORIZATION_FAILED.code();
        for (HostPort address : List.of(broker.address(), cluster.node(1).controllerAddress())) {
            for (String topic : List.of("dlq.theirs", " dlq.theirs\t", "\1dlq.theirs", "\1dlq.mine", "dlq.mine", "")) {
                int expected = topic.contains("theirs") ? denied : 0;
                assertEquals(expected, alterDeadLetterTopic(address, 0, topic), topic);
                assertEquals(expected, replaceDeadLetterTopic(address, topic), topic);
            }
            assertEquals(0, alterDeadLetterTopic(address, 1, "dlq.theirs"), "DELETE ignores the value");
            assertEquals(denied, alterDeadLetterTopic(address, 2, "dlq.theirs"), "APPEND");
            assertEquals(denied, alterDeadLetterTopic(address, 3, "dlq.theirs"), "SUBTRACT");
        }
    }

    private int alterDeadLetterTopic(HostPort address, int operation, String topic) {
        var config = IncrementalAlterConfigsRequest.AlterableConfig.builder().name(DEAD_LETTER_TOPIC).value(topic)
                .configOperation((byte) operation).build();
        var group = IncrementalAlterConfigsRequest.AlterConfigsResource.builder().resourceType(ConfigResource.GROUP)
                .resourceName("g").configs(List.of(config)).build();
        return cluster.call(address, Api.INCREMENTAL_ALTER_CONFIGS, 1,
                IncrementalAlterConfigsRequest.builder().resources(List.of(group)).build(),
                IncrementalAlterConfigsResponse::read).responses().get(0).errorCode();
    }

    private int replaceDeadLetterTopic(HostPort address, String topic) {
        var config = AlterConfigsRequest.AlterableConfig.builder().name(DEAD_LETTER_TOPIC).value(topic).build();
        var group = AlterConfigsRequest.AlterConfigsResource.builder().resourceType(ConfigResource.GROUP)
                .resourceName("g").configs(List.of(config)).build();
        return cluster.call(address, Api.ALTER_CONFIGS, 2,
                AlterConfigsRequest.builder().resources(List.of(group)).build(), AlterConfigsResponse::read)
                .responses().get(0).errorCode();
    }

    @Test
    void aForwardedChangeIsAuditedOnBothNodesEvenIfTheClientDisconnects() {
        createTopicThrough(broker, "t");
        try (CollectedLog log = new CollectedLog("audit")) {
            cluster.node(1).pause();
            WireClient client = broker.connect();
            client.send(Api.DELETE_TOPICS, 5,
                    DeleteTopicsRequest.builder().topicNames(List.of("t")).timeoutMs(30_000).build());
            cluster.runFor(Duration.ofMillis(100));
            cluster.resetClientsOf(broker);
            cluster.runFor(Duration.ofMillis(100));
            cluster.node(1).resume();
            cluster.runFor(Duration.ofSeconds(1));
            assertLinesMatch(List.of(".*CHANGE.*address=\"client\" listener=\"PLAINTEXT\".*TOPIC:t.*UNKNOWN.*",
                    ".*CHANGE.*address=\"client\" listener=\"CONTROLLER\".*TOPIC:t.*SUCCESS.*"), log.lines());
            assertEquals(List.of(false, true),
                    log.lines().stream().map(line -> line.contains("forwardedBy=\"User:")).toList());
        }
    }
}
