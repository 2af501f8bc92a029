package dev.seedlog.sim.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.client.ClusterClient;
import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.AdminClient;
import dev.seedlog.client.admin.AdminListener;
import dev.seedlog.client.admin.ConfigCalls;
import dev.seedlog.client.admin.GroupCalls;
import dev.seedlog.client.admin.RecordCalls;
import dev.seedlog.client.admin.SimpleCall;
import dev.seedlog.client.admin.TopicCalls;
import dev.seedlog.sim.driver.AdminResult;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.WireReader;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Requests of the admin client to a real broker, and its handling of errors. */
class AdminClientTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final SimulatedCluster cluster = TestClients.singleBroker().start();
    private AdminClient admin;

    @AfterEach
    void closeCluster() {
        cluster.close();
    }

    private Uuid create(String topic) {
        AdminResult<Uuid> told = cluster.call(
                TopicCalls.create(topic, 1, (short) 1, Map.of("retention.ms", "-1")));
        assertEquals(ErrorCode.NONE, told.error());
        return told.value();
    }

    @Test
    void aTopicIsCreatedGrownDeletedAndRecreated() {
        Uuid first = create("orders");
        assertEquals(ErrorCode.TOPIC_ALREADY_EXISTS,
                cluster.call(TopicCalls.create("orders", 1, (short) 1, Map.of())).error());
        assertEquals(ErrorCode.NONE, cluster.call(TopicCalls.addPartitions("orders", 3)).error());
        assertEquals(ErrorCode.INVALID_PARTITIONS, cluster.call(TopicCalls.addPartitions("orders", 2)).error());
        assertEquals(ErrorCode.NONE, cluster.call(TopicCalls.delete(first)).error());
        assertEquals(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, cluster.call(TopicCalls.delete("orders")).error());
        assertNotEquals(first, create("orders"));
    }

    @Test
    void settingsAreChangedAndGoBackToTheirDefaults() {
        create("orders");
        Map<String, String> changes = new TreeMap<>();
        changes.put("segment.ms", "5000");
        changes.put("retention.ms", null);
        assertEquals(ErrorCode.NONE, cluster.call(ConfigCalls.alterTopic("orders", changes)).error());
        assertEquals(Map.of("segment.ms", "5000", "retention.ms", "604800000"),
                cluster.call(ConfigCalls.describeTopic("orders", List.of("segment.ms", "retention.ms"))).value());
        assertEquals(ErrorCode.INVALID_CONFIG,
                cluster.call(ConfigCalls.alterTopic("orders", Map.of("segment.ms", "soon"))).error());
    }

    @Test
    void listsOffsetsAndRejectsDeletionsBehindTheEnd() {
        create("orders");
        assertEquals(0, cluster.call(RecordCalls.offset(ORDERS, RecordCalls.LATEST)).value());
        assertEquals(0, cluster.call(RecordCalls.offset(ORDERS, RecordCalls.EARLIEST)).value());
        assertEquals(0, cluster.call(RecordCalls.deleteBefore(ORDERS, -1)).value());
        AdminResult<Long> rejected = cluster.call(RecordCalls.deleteBefore(ORDERS, 5));
        assertEquals(ErrorCode.OFFSET_OUT_OF_RANGE, rejected.error());
        assertTrue(rejected.isCertain());
    }

    @Test
    void anUnknownGroupIsDeadAndCannotBeDeleted() {
        create("orders");
        assertEquals("GROUP_ID_NOT_FOUND", String.valueOf(cluster.call(GroupCalls.describe("nobody")).error()));
        assertEquals(ErrorCode.GROUP_ID_NOT_FOUND, cluster.call(GroupCalls.delete("nobody")).error());
        assertEquals(List.of(), cluster.call(GroupCalls.list(SimpleCall.ANY)).value());
    }

    @Test
    void aCallSurvivesARestartAndALostResponseIsUncertain() {
        create("orders");
        TestClients.start(cluster, "admin", (env, client) -> admin = new AdminClient(env, client, Nanos.ofSeconds(20)));
        cluster.runFor(Duration.ofSeconds(1));
        cluster.node(1).kill();
        Outcome<Long> offset = begin(RecordCalls.offset(ORDERS, RecordCalls.LATEST));
        cluster.runFor(Duration.ofSeconds(3));
        cluster.node(1).start();
        cluster.stepUntil("the call ends", () -> offset.error != null);
        assertEquals(ErrorCode.NONE, offset.error);
        Outcome<Void> lost = begin(TopicCalls.addPartitions("orders", 2));
        cluster.node(1).kill();
        cluster.stepUntil("the call ends", () -> lost.error != null);
        assertEquals(ErrorCode.REQUEST_TIMED_OUT, lost.error);
        assertFalse(lost.certain);
    }

    @Test
    void aCallThatExpiresEarlyClosesTheConnectionThatItBlocks() {
        ClusterClient[] shared = new ClusterClient[1];
        TestClients.start(cluster, "admin", (env, client) -> {
            shared[0] = client;
            admin = new AdminClient(env, client, Nanos.ofSeconds(20));
        });
        cluster.runFor(Duration.ofSeconds(1));
        cluster.node(1).pause();
        Outcome<List<GroupCalls.Listed>> listed = new Outcome<>();
        admin.call(GroupCalls.list(SimpleCall.ANY), Nanos.ofSeconds(1), listed);
        cluster.runFor(Duration.ofSeconds(2));
        assertEquals(ErrorCode.REQUEST_TIMED_OUT, listed.error);
        assertNull(shared[0].anyChannel());
        cluster.node(1).resume();
    }

    /** Seed 21002513: a controller had removed a voter and lost power. Then the broker forwarded the request again. */
    @Test
    void aCallWithoutAControllerMayHaveTakenEffect() {
        create("orders");
        AdminCall<Void> growing = TopicCalls.addPartitions("orders", 2);
        AdminResult<Void> told = cluster.call(new AdminCall<>() {
            @Override
            public Api api() {
                return growing.api();
            }

            @Override
            public Target target() {
                return growing.target();
            }

            @Override
            public WireMessage request(short version) {
                return growing.request(version);
            }

            @Override
            public Response<Void> read(WireReader body, short version) {
                growing.read(body, version);
                return Response.failed(ErrorCode.BROKER_NOT_AVAILABLE.code(), null);
            }
        });
        assertFalse(told.isCertain());
    }

    private <T> Outcome<T> begin(AdminCall<T> call) {
        Outcome<T> outcome = new Outcome<>();
        admin.call(call, outcome);
        return outcome;
    }

    /** The end of a call that the test does not wait for. */
    private static final class Outcome<T> implements AdminListener<T> {
        private ErrorCode error;
        private boolean certain;

        @Override
        public void onDone(T value) {
            error = ErrorCode.NONE;
        }

        @Override
        public void onFailed(ErrorCode why, String message, boolean isCertain) {
            error = why;
            certain = isCertain;
        }
    }
}
