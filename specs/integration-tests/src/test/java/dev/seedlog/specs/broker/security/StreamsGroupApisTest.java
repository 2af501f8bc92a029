package dev.seedlog.specs.broker.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.specs.broker.OnOneAndThreeShards;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.CreateAclsRequest;
import dev.seedlog.wire.message.CreateAclsResponse;
import dev.seedlog.wire.message.FindCoordinatorRequest;
import dev.seedlog.wire.message.FindCoordinatorResponse;
import dev.seedlog.wire.message.StreamsGroupDescribeRequest;
import dev.seedlog.wire.message.StreamsGroupDescribeResponse;
import dev.seedlog.wire.message.StreamsGroupHeartbeatRequest;
import dev.seedlog.wire.message.StreamsGroupHeartbeatResponse;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node creates the internal topics of a streams group in the name of its client, from any shard. */
@OnOneAndThreeShards
class StreamsGroupApisTest extends SingleNodeTest {

    private static final byte TOPIC = 2;
    private static final byte CREATE = 5;
    private static final byte DESCRIBE = 8;
    private static final byte DENY = 2;
    private static final byte ALLOW = 3;
    /** With several shards, these groups are on different ones. */
    private static final List<String> GROUPS = List.of("a", "b", "c");

    @Override
    protected void configure(SimulatedCluster.Builder builder) {
        builder.config("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .config("allow.everyone.if.no.acl.found", "true").config("offsets.topic.num.partitions", "3")
                .config("group.streams.initial.rebalance.delay.ms", "0");
    }

    @BeforeEach
    void loadCoordinators() {
        createTopic("orders", 2);
        client.call(Api.FIND_COORDINATOR, 1, FindCoordinatorRequest.builder().key("a").build(),
                FindCoordinatorResponse::read);
        cluster.awaitUntil("the coordinators have loaded", () -> client.call(Api.STREAMS_GROUP_DESCRIBE, 0,
                StreamsGroupDescribeRequest.builder().groupIds(GROUPS).build(), StreamsGroupDescribeResponse::read)
                .groups().stream().allMatch(group -> group.errorCode() == ErrorCode.GROUP_ID_NOT_FOUND.code()));
    }

    private StreamsGroupHeartbeatResponse join(String group, String cleanupPolicy) {
        var changelog = StreamsGroupHeartbeatRequest.TopicInfo.builder().name(group + "-store").topicConfigs(
                List.of(StreamsGroupHeartbeatRequest.KeyValue.builder().key("cleanup.policy").value(cleanupPolicy)
                        .build()))
                .build();
        var subtopology = StreamsGroupHeartbeatRequest.Subtopology.builder().subtopologyId("0")
                .sourceTopics(List.of("orders")).stateChangelogTopics(List.of(changelog)).build();
        return client.call(Api.STREAMS_GROUP_HEARTBEAT, 0, StreamsGroupHeartbeatRequest.builder().groupId(group)
                .memberId("m").rebalanceTimeoutMs(10_000).activeTasks(List.of()).standbyTasks(List.of())
                .warmupTasks(List.of())
                .topology(StreamsGroupHeartbeatRequest.Topology.builder().subtopologies(List.of(subtopology)).build())
                .build(), StreamsGroupHeartbeatResponse::read);
    }

    private void acl(String topic, byte operation, byte permission) {
        acl(TOPIC, topic, operation, permission);
    }

    private void acl(byte type, String name, byte operation, byte permission) {
        assertEquals(0, client.call(Api.CREATE_ACLS, 3, CreateAclsRequest.builder().creations(List.of(
                CreateAclsRequest.AclCreation.builder().resourceType(type).resourceName(name)
                        .resourcePatternType((byte) 3)
                        .principal("User:ANONYMOUS").host("*").operation(operation).permissionType(permission).build()))
                .build(), CreateAclsResponse::read).results().get(0).errorCode());
    }

    @Test
    void theNextHeartbeatHasTheTasks() {
        for (String group : GROUPS) {
            assertEquals("Internal topics are missing: " + group + "-store",
                    join(group, "compact").status().get(0).statusDetail());
            assertEquals("compact", describe(group + "-store", "cleanup.policy"));
            assertEquals(List.of(0, 1), join(group, "compact").activeTasks().get(0).partitions());
        }
    }

    @Test
    void theStatusTellsWhyATopicWasNotCreated() {
        String detail = join("a", "never").status().get(0).statusDetail();
        assertTrue(detail.matches(".*Creation failed: a-store \\(.*cleanup.policy.*"), detail);
    }

    @Test
    void theClientNeedsPermissionsForItsTopics() {
        byte ofCluster = 4;
        byte all = 2;
        acl(ofCluster, "kafka-cluster", all, ALLOW);
        acl(ofCluster, "kafka-cluster", CREATE, DENY);
        for (String group : GROUPS) {
            acl(group + "-store", DESCRIBE, ALLOW);
            String detail = join(group, "compact").status().get(0).statusDetail();
            assertTrue(detail.toLowerCase(Locale.ROOT).contains("authoriz"), detail);
            acl(group + "-store", CREATE, ALLOW);
            cluster.runFor(Duration.ofSeconds(1));
            join(group, "compact");
            assertEquals(1, join(group, "compact").activeTasks().size());
        }
        acl("orders", DESCRIBE, DENY);
        assertEquals(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code(), join("a", "compact").errorCode());
        assertEquals(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code(), client.call(Api.STREAMS_GROUP_DESCRIBE, 0,
                StreamsGroupDescribeRequest.builder().groupIds(List.of("a")).build(),
                StreamsGroupDescribeResponse::read)
                .groups().get(0).errorCode());
    }

    @Test
    void groupsAreCountedByTheirState() {
        String bean = "kafka.server:type=group-coordinator-metrics";
        join("a", "compact");
        assertEquals(1, node.metrics().get(bean + ",state=NotReady.streams-group-count"));
        join("a", "compact");
        assertEquals(1, node.metrics().get(bean + ",state=Stable.streams-group-count"));
        assertEquals(1, node.metrics().get(bean + ",protocol=streams.group-count"));
        assertEquals(2, node.metrics().get(bean + ".streams-group-rebalance-count"));
    }
}
