package dev.seedlog.group;

import static dev.seedlog.group.GroupScenario.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.machine.RecordingReply;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.JoinGroupResponse;
import dev.seedlog.wire.message.SyncGroupResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MembershipTest {

    private final GroupScenario scenario = new GroupScenario();
    private final Participant ada = scenario.participant("ada");

    @Test
    void sessionTimeoutsHaveLimits() {
        assertEquals(ErrorCode.INVALID_SESSION_TIMEOUT, ada.sessionMs(5_999).join().rejection().error());
        assertEquals(ErrorCode.INVALID_SESSION_TIMEOUT, ada.sessionMs(60_001).join().rejection().error());
    }

    @Test
    void aRejectedFirstJoinCreatesNoGroup() {
        assertEquals(ErrorCode.INCONSISTENT_GROUP_PROTOCOL, ada.protocolType("").join().rejection().error());
        assertEquals(List.of(), scenario.list(List.of(), List.of()));
    }

    @Test
    void rejectsMembersWithoutACommonProtocol() {
        alone();
        Participant bob = scenario.participant("bob").knowsOnly("robin", GroupScenario.bytes("b"));
        assertEquals(ErrorCode.INCONSISTENT_GROUP_PROTOCOL, bob.join().rejection().error());
        Participant eve = scenario.participant("eve").protocolType("connect");
        assertEquals(ErrorCode.INCONSISTENT_GROUP_PROTOCOL, eve.join().rejection().error());
    }

    @Test
    void theMemberIdOfTheLongestClientIdCanBeEncoded() {
        JoinGroupResponse response = scenario.participant("c".repeat(Short.MAX_VALUE)).join().response();
        assertEquals(ErrorCode.MEMBER_ID_REQUIRED.code(), response.errorCode());
        assertTrue(response.memberId().length() <= Short.MAX_VALUE);
    }

    @Test
    void rejectsUnknownMemberIds() {
        alone();
        Participant stranger = ada.twin();
        ada.leave();
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, stranger.join().rejection().error());
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, stranger.sync().rejection().error());
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, stranger.heartbeat());
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, stranger.leave());
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, stranger.commit("orders", 1));
    }

    @Test
    void withoutTheGroupEveryMemberIsUnknown() {
        Participant stranger = scenario.participant("eve").generation(3);
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, stranger.heartbeat());
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, stranger.sync().rejection().error());
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, stranger.leave());
    }

    @Test
    void otherGenerationsAreIllegal() {
        alone();
        ada.generation(0);
        assertEquals(ErrorCode.ILLEGAL_GENERATION, ada.heartbeat());
        assertEquals(ErrorCode.ILLEGAL_GENERATION, ada.sync().rejection().error());
        assertEquals(ErrorCode.ILLEGAL_GENERATION, ada.commit("orders", 1));
        ada.generation(2);
        assertEquals(ErrorCode.ILLEGAL_GENERATION, ada.heartbeat());
    }

    @Test
    void aSyncThatNamesAnotherProtocolIsRejected() {
        ada.hears(joined(ada));
        assertEquals(ErrorCode.INCONSISTENT_GROUP_PROTOCOL,
                ada.syncRaw(List.of(), "connect", "range").rejection().error());
        assertEquals(ErrorCode.INCONSISTENT_GROUP_PROTOCOL,
                ada.syncRaw(List.of(), "consumer", "robin").rejection().error());
        assertEquals("", text(ada.syncRaw(List.of(), null, null).response().assignment()));
    }

    @Test
    void aPendingMemberCanLeave() {
        alone();
        Participant bob = scenario.participant("bob");
        String promised = bob.join().response().memberId();
        assertEquals(ErrorCode.NONE, bob.leaveAs(promised, null));
        RecordingReply<JoinGroupResponse> again = ada.join();
        assertTrue(again.isDone(), "the rebalance does not wait for bob");
    }

    @Test
    void thePendingMemberOfAnEmptyGroupLeavesWithoutARebalance() {
        String promised = ada.join().response().memberId();
        ada.leaveAs(promised, null);
        assertEquals("Empty", scenario.state());
    }

    @Test
    void aFullGroupRejectsNewMembers() {
        GroupScenario small = new GroupScenario(1);
        Participant one = small.participant("one");
        RecordingReply<JoinGroupResponse> join = one.joinWithId();
        Participant two = small.participant("two");
        assertEquals(ErrorCode.GROUP_MAX_SIZE_REACHED.code(), two.join().response().errorCode());
        small.pass(GroupScenario.DELAY_MS);
        one.hears(join);
        assertEquals(ErrorCode.GROUP_MAX_SIZE_REACHED.code(), two.join().response().errorCode());
    }

    @Test
    void aGroupAboveALoweredLimitKeepsTheFirstMembersToRejoin() {
        Participant bob = scenario.participant("bob");
        RecordingReply<JoinGroupResponse> first = ada.joinWithId();
        RecordingReply<JoinGroupResponse> second = bob.joinWithId();
        scenario.pass(2 * GroupScenario.DELAY_MS);
        ada.hears(first);
        bob.hears(second);
        ada.sync(Map.of());
        scenario.limit(1);
        scenario.failOver();

        assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, ada.heartbeat());
        RecordingReply<JoinGroupResponse> stays = bob.join();
        assertEquals(ErrorCode.GROUP_MAX_SIZE_REACHED.code(), ada.join().response().errorCode());
        assertEquals(1, bob.hears(stays).members().size());
    }

    @Test
    void aPendingFirstJoinExpires() {
        alone();
        Participant ghost = scenario.participant("ghost").joinVersion(3).rebalanceMs(2_000_000);
        RecordingReply<JoinGroupResponse> join = ghost.join();
        for (int i = 0; i < 59; i++) {
            scenario.pass(5_000);
            ada.heartbeat();
        }
        assertFalse(join.isDone());
        scenario.pass(5_000);
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, join.rejection().error());
    }

    @Test
    void aRestartedStaticMemberCausesNoRebalance() {
        ada.instance("desk-1").hears(joined(ada));
        Participant bob = scenario.participant("bob");
        RecordingReply<JoinGroupResponse> second = bob.joinWithId();
        RecordingReply<JoinGroupResponse> first = ada.join();
        ada.hears(first);
        bob.hears(second);
        bob.sync();
        ada.sync(Map.of(ada, "p0", bob, "p1"));

        Participant restarted = scenario.participant("ada").instance("desk-1");
        JoinGroupResponse response = restarted.hears(restarted.join());
        assertEquals(2, response.generationId());
        assertTrue(response.skipAssignment(), "the leader must not assign partitions again");
        assertNotEquals(ada.memberId(), restarted.memberId());
        assertEquals("p0", text(restarted.sync().response().assignment()));
        assertEquals(ErrorCode.NONE, bob.heartbeat());
        assertEquals(ErrorCode.FENCED_INSTANCE_ID, ada.heartbeat());
        assertEquals(ErrorCode.FENCED_INSTANCE_ID, ada.sync().rejection().error());
        assertEquals(ErrorCode.FENCED_INSTANCE_ID, ada.commit("orders", 1));
        assertEquals(ErrorCode.FENCED_INSTANCE_ID, ada.join().rejection().error());
        assertEquals(ErrorCode.FENCED_INSTANCE_ID, ada.leave());
        scenario.failOver();
        assertEquals(ErrorCode.NONE, restarted.heartbeat());
    }

    @Test
    void anOldStaticLeaderRejoinsAsAFollower() {
        ada.instance("desk-1").hears(joined(ada));
        ada.sync(Map.of(ada, "p0"));
        Participant restarted = scenario.participant("ada").instance("desk-1").joinVersion(8);
        JoinGroupResponse response = restarted.hears(restarted.join());
        assertFalse(response.skipAssignment());
        assertFalse(restarted.leads());
    }

    @Test
    void aRestartedStaticMemberFencesItsPendingJoin() {
        RecordingReply<JoinGroupResponse> waiting = ada.instance("desk-1").join();
        RecordingReply<JoinGroupResponse> second = scenario.participant("ada").instance("desk-1").join();
        assertEquals(ErrorCode.FENCED_INSTANCE_ID, waiting.rejection().error());
        scenario.pass(GroupScenario.DELAY_MS);
        assertEquals(1, second.response().generationId());
    }

    @Test
    void anAdministratorRemovesAStaticMemberByItsInstance() {
        ada.instance("desk-1").hears(joined(ada));
        ada.sync(Map.of(ada, "p0"));
        Participant admin = scenario.participant("admin");
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, admin.leaveAs("", "desk-2"));
        assertEquals(ErrorCode.NONE, admin.leaveAs("", "desk-1"));
        assertEquals("Empty", scenario.state());
    }

    @Test
    void staticMembersStayWhenTheyMissARebalance() {
        ada.instance("desk-1").sessionMs(60_000).rebalanceMs(10_000).hears(joined(ada));
        ada.sync(Map.of(ada, "p0"));
        Participant bob = scenario.participant("bob").rebalanceMs(10_000);
        RecordingReply<JoinGroupResponse> second = bob.joinWithId();
        scenario.pass(10_000);
        assertEquals(2, bob.hears(second).members().size());
        assertTrue(bob.leads());
        RecordingReply<SyncGroupResponse> sync = bob.sync(Map.of(ada, "p0", bob, "p1"));
        assertEquals("p1", text(sync.response().assignment()));
    }

    private RecordingReply<JoinGroupResponse> joined(Participant member) {
        RecordingReply<JoinGroupResponse> join = member.joinWithId();
        scenario.pass(GroupScenario.DELAY_MS);
        return join;
    }

    private void alone() {
        ada.hears(joined(ada));
        ada.sync(Map.of(ada, "p0"));
    }
}
