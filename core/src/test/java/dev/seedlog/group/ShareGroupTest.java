package dev.seedlog.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.seedlog.group.share.ShareGroups;
import dev.seedlog.group.share.StateChange;
import dev.seedlog.machine.Command;
import dev.seedlog.machine.RecordingReply;
import dev.seedlog.metadata.InternalTopics;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.ShareGroupDescribeResponse;
import dev.seedlog.wire.message.ShareGroupHeartbeatRequest;
import dev.seedlog.wire.message.ShareGroupHeartbeatResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The members of a share group, and the states of its partitions, at the group coordinator. */
class ShareGroupTest {

    private final GroupScenario scenario = new GroupScenario();
    private final Map<String, Integer> epochs = new TreeMap<>();
    private final Map<String, List<Integer>> assigned = new TreeMap<>();
    private StateChange change;

    @BeforeEach
    void createTopic() {
        scenario.metadata.topic("jobs", 2);
        scenario.metadata.topic(InternalTopics.SHARE_GROUP_STATE, 1);
    }

    @Test
    void aNewCoordinatorVerifiesTheStateUntilItSucceeds() {
        joinInitialized("a");
        scenario.failOver();
        heartbeat("a");
        StateChange failed = change;
        assertEquals(StateChange.Kind.REPAIR, failed.kind());
        end(Set.of(failed.startOffsets().lastKey()));

        heartbeat("a");
        StateChange repeated = change;
        assertNotSame(failed, repeated);
        end(Set.of());
        heartbeat("a");
        assertSame(repeated, change);
    }

    /** In seed 678932154017, a delayed deletion removed the state after it had been initialized again. */
    @Test
    void theStateIsVerifiedWithExponentialBackoffAfterEachInitialization() {
        heartbeat("a");
        end(Set.of());
        assertEquals(List.of(30, 60, 120, 240), secondsOfRepairs(300));

        scenario.metadata.topic("jobs", 3);
        heartbeat("a");
        end(Set.of());
        assertEquals(List.of(30, 60), secondsOfRepairs(100));
    }

    /** Sends a heartbeat every ten seconds, and returns the times at which repairs started. */
    private List<Integer> secondsOfRepairs(int durationSeconds) {
        List<Integer> repairs = new ArrayList<>();
        for (int second = 10; second <= durationSeconds; second += 10) {
            StateChange before = change;
            scenario.pass(10_000);
            heartbeat("a");
            if (change != before) {
                assertEquals(StateChange.Kind.REPAIR, change.kind());
                repairs.add(second);
                end(Set.of());
            }
        }
        return repairs;
    }

    @Test
    void partitionsAreAssignedOnlyAfterTheirStatesExist() {
        assertEquals(500, heartbeat("a").heartbeatIntervalMs());
        assertEquals(List.of(), assigned.get("a"));
        assertEquals(List.of(-1L, -1L), List.copyOf(change.startOffsets().values()));

        end(Set.of(change.startOffsets().lastKey()));
        heartbeat("a");
        assertEquals(List.of(0), assigned.get("a"));
        assertEquals(1, change.startOffsets().size());
        end(Set.of());
        assertEquals(5_000, heartbeat("a").heartbeatIntervalMs());
        assertEquals(List.of(0, 1), assigned.get("a"));
    }

    @Test
    void membersShareThePartitionsAndKeepThemThroughAFailover() {
        joinInitialized("a", "b", "c", "d");
        Map<String, List<Integer>> before = new TreeMap<>(assigned);
        assertEquals(List.of(List.of(0), List.of(0), List.of(1), List.of(1)),
                before.values().stream().sorted(Comparator.comparing(List::toString)).toList());
        int epoch = describe().groupEpoch();

        scenario.failOver();
        before.keySet().forEach(this::heartbeat);
        assertEquals(before, assigned);
        assertEquals(epoch, describe().groupEpoch());
    }

    @Test
    void anInitializationWithoutAResultIsRepeated() {
        scenario.metadata.set("group.share.initialize.retry.interval.ms", 4_000);
        heartbeat("a");
        StateChange lost = change;
        scenario.pass(3_900);
        heartbeat("a");
        assertSame(lost, change);

        scenario.pass(200);
        heartbeat("a");
        assertNotSame(lost, change);
        assertEquals(ErrorCode.COORDINATOR_NOT_AVAILABLE,
                submit(groups -> groups.end(lost, Set.of())).rejection().error());
        StateChange beforeFailover = change;
        scenario.failOver();
        heartbeat("a");
        assertNotSame(beforeFailover, change);
    }

    @Test
    void aMemberThatMissedAResponseGetsItsPartitionsAgainAndAnOlderOneIsFenced() {
        joinInitialized("a");
        int epoch = epochs.get("a");
        scenario.metadata.topic("jobs", 3);
        heartbeat("a");
        assertEquals(List.of(0L), List.copyOf(change.startOffsets().values()));

        epochs.put("a", epoch);
        assertNotNull(heartbeat("a").assignment());
        assertNull(heartbeat("a").assignment());
        assertEquals(ErrorCode.FENCED_MEMBER_EPOCH, send("a", epoch - 1).rejection().error());
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, send("b", 1).rejection().error());
    }

    @Test
    void aFullGroupRejectsNewMembers() {
        scenario.metadata.set("group.share.max.size", 1);
        heartbeat("a");

        assertEquals(ErrorCode.GROUP_MAX_SIZE_REACHED, send("b", 0).rejection().error());
    }

    @Test
    void theTimesHaveTheirOwnSettingsAndLimits() {
        Map.of("group.share.min.heartbeat.interval.ms", 6_000, "group.share.heartbeat.interval.ms", 7_000,
                "group.share.max.heartbeat.interval.ms", 8_000, "group.share.min.session.timeout.ms", 10_000,
                "group.share.session.timeout.ms", 11_000, "group.share.max.session.timeout.ms", 12_000,
                "group.share.min.assignment.interval.ms", 2_000, "group.share.assignment.interval.ms", 3_000,
                "group.share.max.assignment.interval.ms", 4_000).forEach(scenario.metadata::set);
        heartbeat("a");
        end(Set.of());
        expectTimes(7_000, 11_000, 3_000);
        List<String> own =
                List.of("share.heartbeat.interval.ms", "share.session.timeout.ms", "share.assignment.interval.ms");
        own.forEach(key -> scenario.metadata.setForGroup(key, 1));
        expectTimes(6_000, 10_000, 2_000);
        own.forEach(key -> scenario.metadata.setForGroup(key, 100_000));
        expectTimes(8_000, 12_000, 4_000);
    }

    private void expectTimes(int heartbeatMs, int sessionMs, int assignmentMs) {
        assertEquals(heartbeatMs, heartbeat("a").heartbeatIntervalMs());
        scenario.pass(assignmentMs - 100);
        heartbeat("b");
        assertEquals(List.of(), assigned.get("b"));
        scenario.pass(100);
        heartbeat("b");
        assertEquals(1, assigned.get("b").size());
        scenario.pass(sessionMs - 100);
        assertEquals(1, describe().members().size());
        scenario.pass(100);
        assertEquals("Empty", describe().groupState());
        epochs.clear();
    }

    @Test
    void anEmptyShareGroupKeepsItsIdAndItsStatesUntilItIsDeleted() {
        joinInitialized("a");
        send("a", -1);
        scenario.pass(3 * GroupScenario.RETENTION_MS);

        assertEquals(ErrorCode.INCONSISTENT_GROUP_PROTOCOL, scenario.participant("classic").join().rejection().error());
        assertEquals(ErrorCode.GROUP_ID_NOT_FOUND, scenario.commitInTransaction(1, "jobs", 5).rejection().error());
        assertEquals(ErrorCode.NON_EMPTY_GROUP.code(), scenario.delete(GroupScenario.GROUP));
        change = submit(groups -> groups.deleteAllOffsets(GroupScenario.GROUP)).response().orElseThrow();
        scenario.failOver();
        change = submit(groups -> groups.deleteAllOffsets(GroupScenario.GROUP)).response().orElseThrow();
        assertEquals(2, change.startOffsets().size());
        end(Set.of());
        assertEquals(0, scenario.delete(GroupScenario.GROUP));
        scenario.failOver();
        assertEquals(0, scenario.sizeBytes());
    }

    private void joinInitialized(String... members) {
        Stream.of(members).forEach(this::heartbeat);
        end(Set.of());
        scenario.pass(1_100);
        Stream.of(members).forEach(this::heartbeat);
    }

    private void end(Set<TopicPartitionId> failed) {
        submit(groups -> groups.end(change, failed)).response();
    }

    private ShareGroupHeartbeatResponse heartbeat(String member) {
        ShareGroups.HeartbeatResult result = send(member, epochs.getOrDefault(member, 0)).response();
        change = result.change() == null ? change : result.change();
        epochs.put(member, result.response().memberEpoch());
        if (result.response().assignment() != null) {
            assigned.put(member, result.response().assignment().topicPartitions().stream()
                    .flatMap(topic -> topic.partitions().stream()).toList());
        }
        return result.response();
    }

    private RecordingReply<ShareGroups.HeartbeatResult> send(String member, int epoch) {
        var request =
                ShareGroupHeartbeatRequest.builder().groupId(GroupScenario.GROUP).memberId(member).memberEpoch(epoch)
                        .subscribedTopicNames(epoch == 0 ? List.of("jobs") : null).build();
        return submit(groups -> groups.heartbeat(request, new ClientIdentity("worker", "/host")));
    }

    private ShareGroupDescribeResponse.DescribedGroup describe() {
        return submit(groups -> groups.describe(GroupScenario.GROUP)).response();
    }

    private <A> RecordingReply<A> submit(Function<ShareGroups, Command<GroupRecord, A>> command) {
        RecordingReply<A> reply = scenario.submit(machine -> command.apply(machine.of(ShareGroups.class)));
        scenario.settle();
        return reply;
    }
}
