package dev.seedlog.specs.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.cli.ExitStatus;
import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.GroupCalls;
import dev.seedlog.client.admin.RecordCalls;
import dev.seedlog.client.admin.SimpleCall;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.RealCluster;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.ConsumerGroupHeartbeatRequest;
import dev.seedlog.wire.message.ConsumerGroupHeartbeatResponse;
import dev.seedlog.wire.message.StreamsGroupHeartbeatRequest;
import dev.seedlog.wire.message.StreamsGroupHeartbeatRequest.Subtopology;
import dev.seedlog.wire.message.StreamsGroupHeartbeatResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** {@code seedlog group} against a real cluster. */
class GroupCommandTest {

    private final RealCluster cluster = ClusterDriver.real().config("offsets.topic.num.partitions", "1")
            .config("group.initial.rebalance.delay.ms", "0").config("group.streams.initial.rebalance.delay.ms", "0")
            .topic(TopicSpec.named("refunds").partitions(1))
            .topic(TopicSpec.named("orders").partitions(2).config("retention.ms", "-1")).start();

    @AfterEach
    void closeCluster() {
        cluster.close();
    }

    private CommandRun group(String line) {
        return CommandRun.of(cluster, "group " + line);
    }

    @Test
    void anActiveGroupShowsMembersAndLagAndIsNeitherMovedNorDeleted() {
        KafkaGroupMember.produce(cluster.bootstrapServers());
        try (var member = new KafkaGroupMember(cluster.bootstrapServers(), "classic")) {
            assertEquals("""
                    GROUP    STATE   TYPE     PROTOCOL  COORDINATOR
                    billing  Stable  classic  consumer  1
                    """, group("list").succeeds());
            assertEquals("""
                    {"group":"billing","type":"classic","state":"Stable","assignor":"range","total_lag":2,\
                    "members":[{"member":"M","instance":null,"client":"app","host":"127.0.0.1","partitions":2}],\
                    "partitions":[\
                    {"topic":"orders","partition":0,"offset":1,"end_offset":3,"lag":2,"member":"M"},\
                    {"topic":"orders","partition":1,"offset":null,"end_offset":0,"lag":null,"member":"M"}]}
                    """, group("describe billing --json").succeeds().replace(member.memberId(), "M"));
            assertNeitherMovedNorDeleted();
        }
        group("describe biling").fails(ExitStatus.FAILURE, "there is no group 'biling'; did you mean 'billing'?");
        assertEquals("DELETED\nbilling\n",
                group("delete nobody billing").fails(ExitStatus.FAILURE, "there is no group 'nobody'").out());
        assertEquals("[]\n", group("list --json").succeeds());
    }

    @Test
    void aConsumerGroupShowsItsEpochs() {
        KafkaGroupMember.produce(cluster.bootstrapServers());
        try (var member = new KafkaGroupMember(cluster.bootstrapServers(), "consumer")) {
            assertTrue(group("list").succeeds().contains("billing  Stable  consumer"));
            assertEquals("""
                    {"group":"billing","type":"consumer","state":"Stable","assignor":"uniform","epoch":2,\
                    "target_epoch":2,"total_lag":2,"members":[\
                    {"member":"M","instance":null,"client":"app","host":"127.0.0.1","partitions":2,\
                    "target_partitions":2,"epoch":2,"protocol":"consumer"}],"partitions":[\
                    {"topic":"orders","partition":0,"offset":1,"end_offset":3,"lag":2,"member":"M",\
                    "target_member":"M"},\
                    {"topic":"orders","partition":1,"offset":null,"end_offset":0,"lag":null,"member":"M",\
                    "target_member":"M"}]}
                    """, group("describe billing --json").succeeds().replace(member.memberId(), "M"));
            assertNeitherMovedNorDeleted();
        }
        assertMovedAndDeleted();
    }

    @Test
    void aMixedGroupShowsItsClassicMemberAndTheTargetOfThePartitionThatMoves() {
        KafkaGroupMember.produce(cluster.bootstrapServers());
        try (var member = new KafkaGroupMember(cluster.bootstrapServers(), "classic")) {
            assertTrue(cluster.call(new SimpleCall<Void>(Api.CONSUMER_GROUP_HEARTBEAT,
                    new AdminCall.CoordinatorOf("billing"),
                    version -> ConsumerGroupHeartbeatRequest.builder().groupId("billing").memberId("new")
                            .rebalanceTimeoutMs(60_000).subscribedTopicNames(List.of("orders"))
                            .topicPartitions(List.of()).build(),
                    (body, version) -> AdminCall.Response
                            .failed(ConsumerGroupHeartbeatResponse.read(body, version).errorCode(), null)))
                    .isOk());
            String shown = group("describe billing").succeeds().replace(member.memberId(), "old")
                    .replaceAll(" +", " ").replaceAll("\\S+(?= 127)", "C");
            assertEquals("""
                    MEMBERS
                    MEMBER INSTANCE CLIENT HOST PARTITIONS TARGET PARTITIONS EPOCH PROTOCOL
                    old - C 127.0.0.1 2 1 1 classic
                    new - C 127.0.0.1 0 1 2 consumer

                    PARTITIONS
                    TOPIC PARTITION OFFSET END OFFSET LAG MEMBER TARGET MEMBER
                    orders 0 1 3 2 old old
                    orders 1 - 0 - old new
                    """, shown.substring(shown.indexOf("MEMBERS")));
        }
    }

    @Test
    void aStreamsGroupShowsItsTasksAndTheirPartitions() {
        KafkaGroupMember.produce(cluster.bootstrapServers());
        Subtopology merge = Subtopology.builder().subtopologyId("0").sourceTopics(List.of("orders", "refunds")).build();
        streamsHeartbeat(StreamsGroupHeartbeatRequest.builder().processId("process").rebalanceTimeoutMs(60_000)
                .topology(StreamsGroupHeartbeatRequest.Topology.builder().subtopologies(List.of(merge)).build())
                .activeTasks(List.of()).standbyTasks(List.of()).warmupTasks(List.of()));
        assertTrue(group("list").succeeds().contains("billing  Stable  streams"));
        assertEquals("""
                GROUP billing
                TYPE streams
                STATE Stable
                ASSIGNOR -
                EPOCH 2
                TARGET EPOCH 2
                TOTAL LAG -

                MEMBERS
                MEMBER INSTANCE CLIENT HOST PARTITIONS TARGET PARTITIONS EPOCH ACTIVE TASKS STANDBY TASKS
                thread - C 127.0.0.1 3 3 2 0_0,0_1 -

                PARTITIONS
                TOPIC PARTITION OFFSET END OFFSET LAG MEMBER TARGET MEMBER
                orders 0 - 3 - thread thread
                orders 1 - 0 - thread thread
                refunds 0 - 0 - thread thread
                """, group("describe billing").succeeds().replaceAll(" +", " ").replaceAll("\\S+(?= 127)", "C"));
        assertNeitherMovedNorDeleted();
        streamsHeartbeat(StreamsGroupHeartbeatRequest.builder().memberEpoch(-1));
        assertMovedAndDeleted();
    }

    private void streamsHeartbeat(StreamsGroupHeartbeatRequest.Builder request) {
        assertTrue(cluster.call(new SimpleCall<Void>(Api.STREAMS_GROUP_HEARTBEAT,
                new AdminCall.CoordinatorOf("billing"),
                version -> request.groupId("billing").memberId("thread").build(), (body, version) -> AdminCall.Response
                        .failed(StreamsGroupHeartbeatResponse.read(body, version).errorCode(), null)))
                .isOk());
    }

    private void assertNeitherMovedNorDeleted() {
        group("seek billing --to start --execute").fails(ExitStatus.FAILURE, "stop its consumers first");
        group("delete billing").fails(ExitStatus.FAILURE, "NON_EMPTY_GROUP");
    }

    private void assertMovedAndDeleted() {
        group("seek billing --topic orders --to start --execute").succeeds();
        assertTrue(group("describe billing --json").succeeds().contains("\"total_lag\":3"));
        group("delete billing").succeeds();
        assertEquals("[]\n", group("list --json").succeeds());
    }

    @Test
    void aSeekCommitsOnlyWithExecuteAndStaysInsideTheLog() {
        KafkaGroupMember.produce(cluster.bootstrapServers());
        CommandRun preview = group("seek billing --topic orders --to end");
        assertEquals("""
                TOPIC   PARTITION  OLD OFFSET  NEW OFFSET
                orders  0          -           3
                orders  1          -           0
                """, preview.succeeds());
        assertTrue(preview.err().contains("nothing was changed"), preview::err);
        group("describe billing").fails(ExitStatus.FAILURE, "there is no group");

        assertTrue(cluster.call(RecordCalls.deleteBefore(new TopicPartition("orders", 0), 1)).isOk());
        Map.of("start", 1L, "end", 3L, "2", 2L, "0", 1L, "99", 3L, "@2500", 2L, "-1h", 3L, "-1", 2L)
                .forEach((to, offset) -> {
                    group("seek billing --topic orders:0 --execute --to " + to).succeeds();
                    assertEquals(Map.of(new TopicPartition("orders", 0), offset),
                            cluster.call(GroupCalls.committedOffsets("billing")).value(), to);
                });
        assertEquals(3, group("seek billing --to start").succeeds().lines().count(), "the whole topic by default");
    }

    @Test
    void aSeekRejectsWhatDoesNotExist() {
        group("seek billing --to start").fails(ExitStatus.FAILURE, "there is no group 'billing'");
        group("seek billing --to start -t ordres").fails(ExitStatus.FAILURE, "topic 'ordres'");
        group("seek billing --to start -t orders:2").fails(ExitStatus.USAGE, "has no partition 2");
        group("seek billing --to start -t orders:x").fails(ExitStatus.USAGE, "must have the form orders or orders:0,1");
        group("seek billing --to soon").fails(ExitStatus.USAGE, "'soon' is not start, end, an offset, -N");
    }
}
