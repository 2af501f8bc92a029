package dev.seedlog.sim.share;

import static dev.seedlog.share.AcknowledgeType.ACCEPT;
import static dev.seedlog.share.AcknowledgeType.RELEASE;
import static dev.seedlog.sim.share.Worker.batch;
import static dev.seedlog.wire.ErrorCode.INVALID_GROUP_ID;
import static dev.seedlog.wire.ErrorCode.INVALID_RECORD_STATE;
import static dev.seedlog.wire.ErrorCode.INVALID_SHARE_SESSION_EPOCH;
import static dev.seedlog.wire.ErrorCode.NONE;
import static dev.seedlog.wire.ErrorCode.SHARE_SESSION_NOT_FOUND;
import static dev.seedlog.wire.ErrorCode.TOPIC_AUTHORIZATION_FAILED;
import static dev.seedlog.wire.ErrorCode.UNSUPPORTED_VERSION;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.client.admin.FeatureCalls;
import dev.seedlog.metadata.feature.SupportedFeatures;
import dev.seedlog.metadata.security.AclOperation;
import dev.seedlog.metadata.security.ResourceType;
import dev.seedlog.share.AcknowledgeType;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.AlterClientQuotasRequest;
import dev.seedlog.wire.message.AlterClientQuotasResponse;
import dev.seedlog.wire.message.CreateAclsRequest;
import dev.seedlog.wire.message.CreateAclsResponse;
import dev.seedlog.wire.message.DescribeShareGroupOffsetsRequest;
import dev.seedlog.wire.message.DescribeShareGroupOffsetsResponse;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.stream.IntStream;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Share sessions: their epochs, their end, their limit, and the permissions of their members. */
class ShareSessionTest {

    private static final String METRIC = "kafka.server:type=ShareSessionCache,name=";

    @AutoClose
    private WorkQueue q;

    @Test
    void aResponseNamesAnIdlePartitionOnlyWhenItJoinsTheSession() {
        q = WorkQueue.simple();
        Worker a = q.worker("a");
        assertEquals("", a.fetch());
        assertEquals(1, a.lastResponse().responses().size());
        assertEquals("", a.fetch());
        assertEquals(List.of(), a.lastResponse().responses());
    }

    /** An empty id has no share coordinator, so these requests would wait in vain. */
    @Test
    void anEmptyGroupIdIsRejected() {
        q = WorkQueue.simple();
        assertEquals("INVALID_REQUEST", q.worker("a").with(request -> request.groupId("")).fetch());

        var topic = DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestTopic.builder()
                .topicName(WorkQueue.TOPIC).partitions(List.of(0)).build();
        var group = DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestGroup.builder()
                .topics(List.of(topic)).build();
        assertEquals(INVALID_GROUP_ID.code(), q.ask(Api.DESCRIBE_SHARE_GROUP_OFFSETS,
                DescribeShareGroupOffsetsRequest.builder().groups(List.of(group)).build(),
                DescribeShareGroupOffsetsResponse::read, response -> response.groups().get(0).errorCode())
                .groups().get(0).errorCode());
    }

    @Test
    void requestsOutOfOrderAreRejectedAndTheSessionGoesOn() {
        q = WorkQueue.simple().produce(1);
        Worker a = q.worker("a");
        assertEquals("SHARE_SESSION_NOT_FOUND", a.atEpoch(1).fetch());
        assertEquals(SHARE_SESSION_NOT_FOUND, a.close());
        assertEquals("INVALID_REQUEST", a.atEpoch(0).beginFetch(batch(0, 0, ACCEPT)).receive());
        assertEquals("INVALID_REQUEST", q.worker("x".repeat(37)).fetch());
        assertEquals("INVALID_REQUEST", q.worker("b").with(request -> request.isRenewAck(true)).fetch());

        assertEquals("0", a.atEpoch(0).fetch());
        assertEquals("INVALID_SHARE_SESSION_EPOCH", a.atEpoch(2).fetch());
        assertEquals(INVALID_SHARE_SESSION_EPOCH, a.atEpoch(0).accept(0, 0));
        assertEquals(NONE, a.atEpoch(1).accept(0, 0));
    }

    @Test
    void aSessionIsFoundFromEachShardAndReplacedFromEach() {
        q = WorkQueue.simple().produce(8);
        Worker a = q.worker("a");
        assertEquals("0-7", a.fetch());

        for (int offset = 0; offset < 4; offset++) {
            assertEquals(NONE, a.onAnotherConnection().accept(offset, offset));
        }
        for (int offset = 4; offset < 8; offset++) {
            assertEquals("", a.onAnotherConnection().atEpoch(0).fetch());
            assertEquals(NONE, a.accept(offset, offset));
        }
        assertEquals(1, q.leader().metric(METRIC + "ShareSessionsCount"));
        assertEquals(1, q.leader().metric(METRIC + "SharePartitionsCount"));
    }

    @Test
    void theEndOfASessionReleasesItsRecords() {
        q = WorkQueue.simple().produce(2);
        Worker a = q.worker("a");
        assertEquals("0-1", a.fetch());
        assertEquals(NONE, a.close(batch(0, 0, ACCEPT)));

        Worker b = q.worker("b");
        assertEquals("1#2", b.fetch());
        b.beginFetch().crash();
        assertEquals("1#3", q.worker("c").fetch());
        assertEquals(1, q.leader().metric(METRIC + "ShareSessionEvictionsPerSec"));
    }

    @Test
    void aFetchAsksNoShardAfterItsSessionHasEndedAndItsWaitIsOver() {
        q = WorkQueue.cluster(1).create(12).startAt(0);
        for (int events = 0; events < 60; events++) {
            Worker a = q.worker("a").with(request -> request.maxWaitMs(50));
            q.pass(10);
            a.beginFetch();
            int[] left = {events};
            q.cluster.stepUntil(() -> left[0]-- == 0);
            SimulatedNode broker = q.cluster.node(1).pause();
            a.crash();
            broker.resume();
            q.pass(100);
        }
        assertEquals(0, q.leader().metric(METRIC + "ShareSessionsCount"));
    }

    @Test
    void anotherUserGainsNothingFromAMemberId() {
        q = WorkQueue.withSasl().produce(2);
        Worker a = q.worker("a");
        assertEquals("0-1", a.fetch());

        Worker other = q.worker("a").as("other");
        assertEquals(SHARE_SESSION_NOT_FOUND, other.atEpoch(1).reject(0, 0));
        assertEquals(SHARE_SESSION_NOT_FOUND, other.close());
        assertEquals("", other.atEpoch(0).fetch());
        assertEquals(INVALID_RECORD_STATE, other.reject(0, 0));
        assertEquals(NONE, other.close());
        assertEquals(NONE, a.accept(0, 1));
    }

    @Test
    void anIdleSessionKeepsNoStateOfAnUnloadedPartitionInTheHeap() throws JMException {
        q = WorkQueue.simple().produce(5_000);
        Worker idle = q.worker("idle");
        assertEquals("0-4999", idle.fetch());
        assertEquals(NONE, idle.acknowledge(batch(0, 4_999, IntStream.range(0, 5_000)
                .mapToObj(offset -> offset % 2 == 0 ? RELEASE : ACCEPT).toArray(AcknowledgeType[]::new))));
        long before = rangesInTheHeap();

        assertEquals("", q.startAt(5_000).worker("b").fetch());
        assertEquals(5_000, before - rangesInTheHeap(), 100);
    }

    private static long rangesInTheHeap() throws JMException {
        String histogram = (String) ManagementFactory.getPlatformMBeanServer().invoke(
                new ObjectName("com.sun.management:type=DiagnosticCommand"), "gcClassHistogram", new Object[] {null},
                new String[] {String[].class.getName()});
        return histogram.lines().filter(line -> line.endsWith(" dev.seedlog.share.InFlightRange"))
                .mapToLong(line -> Long.parseLong(line.strip().split(" +")[1])).sum();
    }

    @Test
    void theShardsTogetherHaveALimitOfSessions() {
        q = WorkQueue.simple("group.share.max.share.sessions", "3");
        List<Worker> workers = IntStream.range(0, 4).mapToObj(number -> q.worker("w" + number)).toList();

        assertEquals(List.of("", "", "", "SHARE_SESSION_LIMIT_REACHED"), workers.stream().map(Worker::fetch).toList());
        workers.get(0).crash();
        assertEquals("", workers.get(3).atEpoch(0).fetch());
    }

    /** The broker cannot tell a half-open connection from an idle connection. */
    @Test
    void anIdleConnectionKeepsItsSessionUntilTheBrokerClosesIt() {
        q = WorkQueue.simple("group.share.max.share.sessions", "1", "connections.max.idle.ms", "30000");
        assertEquals("", q.worker("silent").fetch());

        assertEquals("SHARE_SESSION_LIMIT_REACHED", q.pass(25_000).worker("a").fetch());
        assertEquals("", q.pass(10_000).worker("b").fetch());
    }

    @Test
    void aPartitionWithoutAStateIsNotServed() {
        q = WorkQueue.cluster(1).create(1).produce(1);

        assertEquals("UNKNOWN_SERVER_ERROR", q.worker("a").with(request -> request.maxWaitMs(10_000)).fetch());
    }

    @Test
    void aWaitingFetchGetsNoRecordsAfterItsPermissionWasRevoked() {
        q = WorkQueue.cluster(1, "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "allow.everyone.if.no.acl.found", "true").create(1).startAt(0).produce(1);
        Worker a = q.worker("a");
        assertEquals("0", a.fetch());
        a.beginFetch();

        allowOnly(ResourceType.TOPIC, WorkQueue.TOPIC, AclOperation.WRITE);
        q.produce(1);
        assertEquals("TOPIC_AUTHORIZATION_FAILED", a.receive());
        assertEquals(TOPIC_AUTHORIZATION_FAILED, a.accept(0, 0));
        allowOnly(ResourceType.GROUP, WorkQueue.GROUP, AclOperation.DESCRIBE);
        assertEquals("GROUP_AUTHORIZATION_FAILED", a.fetch());
    }

    private void allowOnly(ResourceType type, String name, AclOperation operation) {
        var acl = CreateAclsRequest.AclCreation.builder().resourceType(type.code()).resourceName(name)
                .resourcePatternType((byte) 3).principal("User:*").host("*").operation((byte) operation.code())
                .permissionType((byte) 3).build();
        assertEquals(0, q.leader().call(Api.CREATE_ACLS, 3, CreateAclsRequest.builder().creations(List.of(acl)).build(),
                CreateAclsResponse::read).results().get(0).errorCode());
        q.pass(500);
    }

    @Test
    void aMemberIsThrottledByItsFetchQuota() {
        q = WorkQueue.simple().produce(400);
        var entry = AlterClientQuotasRequest.EntryData.builder()
                .entity(List.of(
                        AlterClientQuotasRequest.EntityData.builder().entityType("client-id").entityName(null).build()))
                .ops(List.of(AlterClientQuotasRequest.OpData.builder().key("consumer_byte_rate").value(100).build()));
        q.leader().call(Api.ALTER_CLIENT_QUOTAS, 1, AlterClientQuotasRequest.builder().entries(List.of(entry.build()))
                .build(), AlterClientQuotasResponse::read);
        Worker a = q.pass(500).worker("a");

        assertEquals("0-399", a.fetch());
        assertTrue(a.lastResponse().throttleTimeMs() > 0);
        q.produce(1).pass(200);
        assertEquals("", q.worker("b").fetch(), "another connection does not escape the debt");
    }

    @Test
    void withoutTheFeatureNothingIsServed() {
        q = WorkQueue.simple().produce(1);
        Worker a = q.worker("a");
        assertEquals("0", a.fetch());

        q.cluster.call(FeatureCalls.update(SupportedFeatures.SHARE, (short) 0, FeatureCalls.Change.SAFE_DOWNGRADE));
        q.pass(500);
        assertEquals("UNSUPPORTED_VERSION", a.fetch());
        assertEquals(UNSUPPORTED_VERSION.code(), q.heartbeat("a", 0).errorCode());
        assertEquals(0, q.leader().metric(METRIC + "ShareSessionsCount"));
    }
}
