package dev.seedlog.group;

import static dev.seedlog.group.GroupScenario.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.seedlog.machine.RecordingReply;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.DescribeGroupsResponse;
import dev.seedlog.wire.message.JoinGroupResponse;
import dev.seedlog.wire.message.SyncGroupResponse;
import java.util.Map;
import org.junit.jupiter.api.Test;

class GroupFailoverTest {

    private final GroupScenario scenario = new GroupScenario();
    private final Participant ada = scenario.participant("ada");
    private final Participant bob = scenario.participant("bob");

    @Test
    void aStableGenerationContinuesUnderTheNextCoordinator() {
        stable();
        ada.commit("orders", 12);
        scenario.failOver();
        assertEquals(ErrorCode.NONE, ada.heartbeat());
        assertEquals("p1", text(bob.sync().response().assignment()));
        assertEquals(ErrorCode.NONE, bob.commit("refunds", 3));
        assertEquals(12, scenario.committed("orders"));
        assertEquals(1, bob.join().response().generationId(),
                "a repeated JoinGroup with the same metadata causes no rebalance");
    }

    @Test
    void failoverRestartsSessionTimeouts() {
        stable();
        scenario.pass(GroupScenario.SESSION_MS - 100);
        scenario.failOver();
        scenario.pass(GroupScenario.SESSION_MS - 100);
        assertEquals(ErrorCode.NONE, ada.heartbeat());
        scenario.pass(200);
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, bob.heartbeat());
    }

    @Test
    void failoverCompletesPendingRequestsWithErrors() {
        RecordingReply<JoinGroupResponse> first = ada.joinWithId();
        RecordingReply<JoinGroupResponse> second = bob.joinWithId();
        scenario.pass(2 * GroupScenario.DELAY_MS);
        ada.hears(first);
        bob.hears(second);
        RecordingReply<SyncGroupResponse> sync = bob.sync();
        RecordingReply<JoinGroupResponse> join = scenario.participant("eve").joinVersion(3).join();
        scenario.failOver();
        assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, sync.rejection().error());
        assertEquals(ErrorCode.NOT_COORDINATOR, join.rejection().error());
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, ada.heartbeat(), "the generation was not committed");
    }

    @Test
    void failoverDiscardsUncommittedAssignments() {
        stable();
        bob.knowsOnly("range", GroupScenario.subscription("orders", "refunds"));
        RecordingReply<JoinGroupResponse> second = bob.join();
        Participant adaBefore = ada.twin();
        ada.hears(ada.join());
        bob.hears(second);
        scenario.holdCommits();
        RecordingReply<SyncGroupResponse> follower = bob.sync();
        RecordingReply<SyncGroupResponse> leader = ada.sync(Map.of(ada, "all"));
        scenario.failOver();
        scenario.commit();
        assertEquals(ErrorCode.NOT_COORDINATOR, leader.rejection().error());
        assertEquals(ErrorCode.NOT_COORDINATOR, follower.rejection().error());
        assertEquals(ErrorCode.ILLEGAL_GENERATION, ada.heartbeat());
        assertEquals("p0", text(adaBefore.sync().response().assignment()));
    }

    @Test
    void failoverKeepsTheNewestSubscriptions() {
        stable();
        bob.knowsOnly("range", GroupScenario.subscription("refunds")).rebalanceMs(7_000);
        RecordingReply<JoinGroupResponse> second = bob.join();
        ada.hears(ada.join());
        bob.hears(second);
        ada.sync(Map.of(ada, "p0", bob, "p1"));
        scenario.failOver();
        DescribeGroupsResponse.DescribedGroup group = scenario.describing(GroupScenario.GROUP, true).response();
        assertEquals(GroupScenario.subscription("refunds"), group.members().stream()
                .filter(member -> member.memberId().equals(bob.memberId())).findFirst().orElseThrow()
                .memberMetadata());
        assertEquals(2, bob.join().response().generationId());
    }

    @Test
    void anAppendWithoutLeadershipUnloadsTheCoordinator() {
        stable();
        scenario.log.lose();
        assertEquals(ErrorCode.NOT_COORDINATOR, ada.commit("orders", 1));
        assertEquals(ErrorCode.NOT_COORDINATOR, ada.heartbeat());
    }

    @Test
    void failoverDiscardsAPreparedRebalance() {
        stable();
        RecordingReply<JoinGroupResponse> join = ada.join();
        assertFalse(join.isDone());
        scenario.failOver();
        assertEquals(ErrorCode.NOT_COORDINATOR, join.rejection().error());
        assertEquals("Stable", scenario.state());
    }

    private void stable() {
        RecordingReply<JoinGroupResponse> first = ada.joinWithId();
        RecordingReply<JoinGroupResponse> second = bob.joinWithId();
        scenario.pass(2 * GroupScenario.DELAY_MS);
        ada.hears(first);
        bob.hears(second);
        bob.sync();
        ada.sync(Map.of(ada, "p0", bob, "p1"));
    }
}
