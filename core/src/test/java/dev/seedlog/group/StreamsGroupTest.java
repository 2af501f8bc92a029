package dev.seedlog.group;

import static dev.seedlog.group.StreamsThread.COUNTING;
import static dev.seedlog.group.StreamsThread.internal;
import static dev.seedlog.group.StreamsThread.stabilize;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.StreamsGroupHeartbeatRequest;
import dev.seedlog.wire.message.StreamsGroupHeartbeatRequest.CopartitionGroup;
import dev.seedlog.wire.message.StreamsGroupHeartbeatRequest.Subtopology;
import java.lang.management.ManagementFactory;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The members of a streams group bring a topology, and get its tasks (KIP-1071). */
class StreamsGroupTest {

    private static final int STALE_TOPOLOGY = 0;
    private static final int MISSING_SOURCE_TOPICS = 1;
    private static final int INCORRECTLY_PARTITIONED_TOPICS = 2;
    private static final int MISSING_INTERNAL_TOPICS = 3;
    private static final int SHUTDOWN_APPLICATION = 4;
    private static final int ASSIGNMENT_DELAYED = 5;
    private static final int MISSING_CLIENT_TAGS = 6;

    private final GroupScenario scenario = new GroupScenario();
    private final StreamsThread a = new StreamsThread(scenario, "a", "one");
    private final StreamsThread b = new StreamsThread(scenario, "b", "two");

    @BeforeEach
    void createTopics() {
        scenario.metadata.topic("orders", 2);
        scenario.metadata.topic("counts", 2);
        scenario.metadata.set("group.streams.initial.rebalance.delay.ms", 0);
    }

    private static Subtopology.Builder reading(String id, String... topics) {
        return Subtopology.builder().subtopologyId(id).sourceTopics(List.of(topics));
    }

    @Test
    void anEmptyGroupWaitsForMoreMembers() {
        scenario.metadata.set("group.streams.initial.rebalance.delay.ms", 2_000);
        assertEquals(List.of(ASSIGNMENT_DELAYED), a.heartbeat().status());
        scenario.pass(1_900);
        assertEquals(List.of(), b.heartbeat().active());
        scenario.pass(100);
        assertEquals(List.of("0_0"), a.heartbeat().active());
        assertEquals(List.of("0_1"), b.heartbeat().active());

        a.leave();
        b.leave();
        scenario.metadata.setForGroup("streams.initial.rebalance.delay.ms", 0);
        assertEquals(2, a.heartbeat().active().size());
    }

    @Test
    void tasksWaitForSourcesAndInternalTopics() {
        scenario.metadata.delete("orders");
        scenario.metadata.delete("counts");
        assertEquals(List.of(MISSING_SOURCE_TOPICS), a.heartbeat().status());
        assertEquals("NotReady", scenario.streamsGroup().groupState());

        scenario.metadata.topic("orders", 3);
        assertEquals(List.of(MISSING_INTERNAL_TOPICS), a.heartbeat().status());
        assertEquals(List.of("counts:3"), a.missingTopics());
        assertEquals(List.of(), a.heartbeat().missingTopics(), "an attempt has just begun");
        scenario.pass(500);
        assertEquals(List.of("counts:3"), a.heartbeat().missingTopics());

        scenario.metadata.topic("counts", 3);
        assertEquals(List.of("0_0", "0_1", "0_2"), a.heartbeat().active());
        assertEquals(List.of(), a.status());

        scenario.metadata.topic("orders", 4);
        assertEquals(List.of(INCORRECTLY_PARTITIONED_TOPICS), a.heartbeat().status());
        assertEquals(List.of(), a.revoke().active());
    }

    @Test
    void repartitionTopicsTakeTheCountsOfTheirWritersAndOfTheirJoins() {
        scenario.metadata.topic("users", 5);
        CopartitionGroup join = CopartitionGroup.builder().sourceTopics(List.of((short) 0))
                .repartitionSourceTopics(List.of((short) 0)).build();
        a.topology(0,
                reading("0").repartitionSourceTopics(List.of(internal("second", 0)))
                        .stateChangelogTopics(List.of(internal("store", 0))).build(),
                reading("1").repartitionSourceTopics(List.of(internal("first", 7)))
                        .repartitionSinkTopics(List.of("second")).build(),
                reading("2", "orders").repartitionSinkTopics(List.of("first", "joined")).build(),
                reading("3", "users").repartitionSourceTopics(List.of(internal("joined", 0)))
                        .copartitionGroups(List.of(join)).build());
        assertEquals(List.of("first:7", "joined:5", "second:7", "store:7"), a.heartbeat().missingTopics());
    }

    @Test
    void joinedSourcesNeedEqualCounts() {
        scenario.metadata.topic("users", 5);
        a.topology(0, reading("0", "orders", "users").copartitionGroups(
                List.of(CopartitionGroup.builder().sourceTopics(List.of((short) 0, (short) 1)).build())).build());
        assertEquals(List.of(INCORRECTLY_PARTITIONED_TOPICS), a.heartbeat().status());
    }

    @Test
    void invalidTopologiesCreateNoGroup() {
        List<List<Subtopology>> invalid = List.of(List.of(COUNTING, COUNTING), List.of(reading("0").build()),
                List.of(COUNTING, reading("1", "orders").build()),
                List.of(reading("0", "orders").stateChangelogTopics(List.of(internal("counts", 2))).build()),
                List.of(reading("0").repartitionSourceTopics(List.of(internal("loop", 0)))
                        .repartitionSinkTopics(List.of("loop")).build()),
                List.of(reading("0", "orders").copartitionGroups(
                        List.of(CopartitionGroup.builder().sourceTopics(List.of((short) 1)).build())).build()),
                List.of(reading("0").sourceTopics(Collections.nCopies(1_000_000, "orders")).build()));
        for (List<Subtopology> topology : invalid) {
            assertEquals(ErrorCode.STREAMS_INVALID_TOPOLOGY,
                    a.topology(0, topology.toArray(Subtopology[]::new)).tryHeartbeat());
        }
        assertEquals(ErrorCode.INVALID_REQUEST,
                a.topology(0, reading("0").sourceTopicRegex(List.of(".*")).build()).tryHeartbeat());
        assertEquals(List.of(), scenario.log.records());
    }

    @Test
    void aLongSubtopologyIdIsNotCopiedForEachJoin() {
        a.topology(0, reading("x".repeat(32_000), "orders")
                .copartitionGroups(Collections.nCopies(49_000, CopartitionGroup.builder().build())).build());
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long beforeBytes = threads.getCurrentThreadAllocatedBytes();
        assertEquals(ErrorCode.STREAMS_INVALID_TOPOLOGY, a.tryHeartbeat());
        long allocatedBytes = threads.getCurrentThreadAllocatedBytes() - beforeBytes;
        assertTrue(allocatedBytes < 200_000_000, allocatedBytes + " bytes");
    }

    @Test
    void onlyAnEmptyGroupTakesAnotherTopology() {
        Subtopology stateless = reading("0", "orders").build();
        a.topology(1, COUNTING).heartbeat();
        assertEquals(ErrorCode.INVALID_REQUEST, b.topology(1, stateless).tryHeartbeat());
        assertTrue(b.topology(0, stateless).heartbeat().status().contains(STALE_TOPOLOGY));

        a.leave();
        b.leave();
        assertEquals(List.of(), b.heartbeat().status());
        assertEquals(List.of(), scenario.streamsGroup().topology().subtopologies().get(0).stateChangelogTopics());
    }

    @Test
    void aMemberCreatesNoTopicsOfATopologyThatItHasNotSent() {
        a.topology(1, reading("0", "orders").stateChangelogTopics(List.of(internal("planted", 0))).build());
        assertEquals(List.of("planted:2"), a.heartbeat().missingTopics());
        assertEquals(List.of(), b.heartbeat().missingTopics());
    }

    @Test
    void anActiveTaskMovesOnlyAfterItsRevocationAndFencesOlderCommits() {
        a.heartbeat();
        scenario.pass(ModernConsumer.INTERVAL_MS);
        b.heartbeat();
        a.heartbeat();
        assertEquals(List.of(), b.heartbeat().active());
        assertEquals(ErrorCode.NONE, a.commitInTransaction(1, 2));

        a.revoke().heartbeat();
        assertEquals(List.of("0_1"), b.heartbeat().active());
        scenario.failOver();
        assertEquals(ErrorCode.NONE, a.commitInTransaction(0, 2));
        assertEquals(ErrorCode.STALE_MEMBER_EPOCH, a.commitInTransaction(1, 2));
        assertEquals(3, a.heartbeat().epoch());
    }

    @Test
    void aMemberGetsAnAssignmentWhoseResponseWasLost() {
        stabilize(scenario, a, b);
        b.leave();
        a.send();
        assertEquals(List.of("0_0", "0_1"), a.heartbeat().active());
        assertNull(a.heartbeat().response().activeTasks());
    }

    @Test
    void standbyTasksFollowTheSettingWithinItsLimit() {
        StreamsThread c = new StreamsThread(scenario, "c", "three");
        scenario.metadata.set("group.streams.num.standby.replicas", 1);
        stabilize(scenario, a, b, c);
        assertEquals(2, a.standby().size() + b.standby().size() + c.standby().size());

        scenario.metadata.setForGroup("streams.num.standby.replicas", 2);
        stabilize(scenario, a, b, c);
        assertEquals(List.of("0_0", "0_1"), c.standby());

        scenario.metadata.set("group.streams.max.standby.replicas", 0);
        stabilize(scenario, a, b, c);
        assertEquals(List.of(), c.standby());
    }

    @Test
    void aResponseHasTheSettingsForTaskOffsets() {
        scenario.metadata.set("group.streams.task.offset.interval.ms", 30_000);
        scenario.metadata.set("group.streams.acceptable.recovery.lag", 7);
        assertEquals(30_000, a.heartbeat().response().taskOffsetIntervalMs());
        assertEquals(7, a.response().acceptableRecoveryLag());

        scenario.metadata.set("group.streams.min.task.offset.interval.ms", 20_000);
        scenario.metadata.setForGroup("streams.task.offset.interval.ms", 16_000);
        scenario.metadata.setForGroup("streams.acceptable.recovery.lag", Long.MAX_VALUE);
        assertEquals(20_000, a.heartbeat().response().taskOffsetIntervalMs());
        assertEquals(Long.MAX_VALUE, a.response().acceptableRecoveryLag());
    }

    @Test
    void aMemberIsToldWhichTagsItIsMissing() {
        scenario.metadata.set("group.streams.rack.aware.assignment.tags", "zone,row");
        a.with(next -> next.clientTags(
                List.of(StreamsGroupHeartbeatRequest.KeyValue.builder().key("zone").value("west").build())));
        assertEquals(List.of(MISSING_CLIENT_TAGS), a.heartbeat().status());
        int epoch = a.epoch();
        scenario.failOver();
        assertEquals(epoch, a.heartbeat().epoch());

        scenario.metadata.setForGroup("streams.rack.aware.assignment.tags", "zone");
        assertEquals(List.of(), a.heartbeat().status());
        assertEquals(epoch + 1, a.epoch());
    }

    @Test
    void aTaskGoesToTheMemberWithItsMostRecentState() {
        scenario.metadata.set("group.streams.initial.rebalance.delay.ms", 1);
        a.with(next -> next.taskOffsets(List.of(state(1, 90), state(0, 10), state(7, 1))));
        b.with(next -> next.taskOffsets(List.of(state(0, 50), state(1, 20))));
        stabilize(scenario, a, b);
        assertEquals(List.of("0_1"), a.active());

        a.with(next -> next.taskOffsets(null)).heartbeat();
        assertEquals(10, scenario.streamsGroup().members().get(0).taskOffsets().get(0).offset());
        a.with(next -> next.taskEndOffsets(List.of(state(0, 1), state(0, 2))));
        assertEquals(ErrorCode.INVALID_REQUEST, a.tryHeartbeat());

        a.with(next -> next.taskEndOffsets(null)).leave();
        a.heartbeat();
        assertEquals(List.of(), scenario.streamsGroup().members().get(0).taskOffsets());
    }

    private static StreamsGroupHeartbeatRequest.TaskOffset state(int partition, long offset) {
        return StreamsGroupHeartbeatRequest.TaskOffset.builder().subtopologyId("0").partition(partition).offset(offset)
                .build();
    }

    @Test
    void theMembersLearnTheEndpointsOfAllInstancesWhenTheyChange() {
        StreamsThread sibling = new StreamsThread(scenario, "sibling", "one");
        var endpoint = StreamsGroupHeartbeatRequest.Endpoint.builder().host("one").port(80).build();
        stabilize(scenario, a.with(next -> next.userEndpoint(endpoint)),
                sibling.with(next -> next.userEndpoint(endpoint)));
        scenario.failOver();
        assertNull(a.heartbeat().response().partitionsByUserEndpoint());

        var entries = b.heartbeat().response().partitionsByUserEndpoint();
        assertEquals(1, entries.size());
        assertEquals(List.of(0, 1), entries.get(0).activePartitions().get(0).partitions());
    }

    @Test
    void aShutdownReachesAllMembersAndEndsWithTheLast() {
        stabilize(scenario, a, b);
        a.with(next -> next.shutdownApplication(true)).leave();
        assertEquals(List.of(SHUTDOWN_APPLICATION), b.heartbeat().status());
        b.leave();
        assertEquals(List.of(), b.heartbeat().status());
    }

    @Test
    void aLoadedGroupContinuesAboveTheBudget() {
        a.heartbeat();
        scenario.budget(1);
        assertEquals(ErrorCode.NONE, a.tryHeartbeat());
    }

    @Test
    void aShutdownEndsWhenAllStaticMembersHaveStopped() {
        stabilize(scenario, a.with(next -> next.instanceId("first")), b.with(next -> next.instanceId("second")));
        a.with(next -> next.shutdownApplication(true)).epoch(-2).heartbeat();
        assertEquals(List.of(SHUTDOWN_APPLICATION), b.heartbeat().status());
        b.epoch(-2).heartbeat();

        StreamsThread restarted = new StreamsThread(scenario, "c", "one").with(next -> next.instanceId("first"));
        assertEquals(List.of(), restarted.heartbeat().status());
    }

    @Test
    void aFullGroupRejectsNewMembers() {
        scenario.metadata.set("group.streams.max.size", 1);
        a.heartbeat();
        assertEquals(ErrorCode.GROUP_MAX_SIZE_REACHED, b.tryHeartbeat());
    }

    @Test
    void theTimesHaveTheirOwnSettingsAndLimits() {
        Map<String, Integer> settings = Map.of("group.streams.min.heartbeat.interval.ms", 6_000,
                "group.streams.heartbeat.interval.ms", 7_000, "group.streams.max.heartbeat.interval.ms", 8_000,
                "group.streams.min.session.timeout.ms", 10_000, "group.streams.session.timeout.ms", 11_000,
                "group.streams.max.session.timeout.ms", 12_000, "group.streams.min.assignment.interval.ms", 2_000,
                "group.streams.assignment.interval.ms", 3_000, "group.streams.max.assignment.interval.ms", 4_000);
        settings.forEach(scenario.metadata::set);
        expectTimes(7_000, 11_000, 3_000);
        List<String> own = List.of("streams.heartbeat.interval.ms", "streams.session.timeout.ms",
                "streams.assignment.interval.ms");
        own.forEach(key -> scenario.metadata.setForGroup(key, 1));
        expectTimes(6_000, 10_000, 2_000);
        own.forEach(key -> scenario.metadata.setForGroup(key, 100_000));
        expectTimes(8_000, 12_000, 4_000);
    }

    private void expectTimes(int heartbeatMs, int sessionMs, int assignmentMs) {
        assertEquals(heartbeatMs, a.heartbeat().response().heartbeatIntervalMs());
        scenario.pass(assignmentMs - 100);
        assertEquals(List.of(ASSIGNMENT_DELAYED), b.heartbeat().status());
        scenario.pass(100);
        assertEquals(List.of(), b.heartbeat().status());
        scenario.pass(sessionMs - 100);
        assertEquals(1, scenario.streamsGroup().members().size());
        scenario.pass(100);
        assertEquals("Empty", scenario.streamsGroup().groupState());
        a.leave();
        b.leave();
    }

    @Test
    void aGroupIdBelongsToOneType() {
        ModernConsumer consumer = new ModernConsumer(scenario, "consumer");
        consumer.commit(0, -1);
        a.heartbeat();
        assertEquals(ErrorCode.GROUP_ID_NOT_FOUND, consumer.tryHeartbeat());
        assertEquals(ErrorCode.INCONSISTENT_GROUP_PROTOCOL,
                Participant.rejectionOf(scenario.participant("old").join()));
        assertEquals(42, scenario.committed("orders"));

        a.leave();
        assertEquals(0, scenario.delete(GroupScenario.GROUP));
        scenario.failOver();
        assertEquals(0, scenario.sizeBytes());
        consumer.heartbeat();
        assertEquals(ErrorCode.GROUP_ID_NOT_FOUND, a.tryHeartbeat());
    }

    @Property(tries = 100)
    void aTaskIsActiveOnceAndOpenOnceInEachProcess(@ForAll long seed) {
        Random random = new Random(seed);
        GroupScenario world = new GroupScenario();
        world.metadata.topic("orders", 5);
        world.metadata.topic("counts", 5);
        world.metadata.set("group.streams.num.standby.replicas", 1);
        List<StreamsThread> all = IntStream.range(0, 5).mapToObj(i -> new StreamsThread(world, "m" + i, "p" + i / 2))
                .toList();
        all.get(0).heartbeat();
        for (int step = 0; step < 150; step++) {
            StreamsThread member = all.get(random.nextInt(all.size()));
            switch (random.nextInt(12)) {
                case 0 -> member.leave();
                case 1 -> {
                    var before = world.streamsGroup();
                    world.failOver();
                    assertEquals(before, world.streamsGroup());
                }
                case 2 -> member.send();
                case 3, 4 -> member.revoke();
                case 5 -> world.pass(700);
                default -> member.heartbeat();
            }
            assertDistinct(all.stream().flatMap(each -> each.active().stream()));
            for (int first = 0; first < all.size(); first += 2) {
                assertDistinct(all.stream().skip(first).limit(2)
                        .flatMap(each -> Stream.concat(each.active().stream(), each.standby().stream())));
            }
        }
        stabilize(world, all.toArray(StreamsThread[]::new));
        all.forEach(member -> assertEquals(1, member.revoke().active().size()));
        assertEquals(5, all.stream().mapToInt(member -> member.standby().size()).sum());
    }

    private static void assertDistinct(Stream<String> tasks) {
        List<String> all = tasks.toList();
        assertEquals(new TreeSet<>(all).size(), all.size(), all::toString);
    }
}
