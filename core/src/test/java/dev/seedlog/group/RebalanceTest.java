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
import java.util.Map;
import org.junit.jupiter.api.Test;

class RebalanceTest {

    private final GroupScenario scenario = new GroupScenario();
    private final Participant ada = scenario.participant("ada");
    private final Participant bob = scenario.participant("bob");

    @Test
    void aNewMemberJoinsWithItsAssignedId() {
        JoinGroupResponse first = ada.join().response();
        assertEquals(ErrorCode.MEMBER_ID_REQUIRED.code(), first.errorCode());
        assertTrue(first.memberId().startsWith("ada-"), first.memberId());

        RecordingReply<JoinGroupResponse> second = ada.joinWithId();
        assertFalse(second.isDone(), "an empty group waits for more members");
    }

    @Test
    void olderClientsJoinWithoutAnAssignedId() {
        RecordingReply<JoinGroupResponse> join = ada.joinVersion(3).join();
        assertFalse(join.isDone());
        scenario.pass(GroupScenario.DELAY_MS);
        assertEquals(1, ada.hears(join).generationId());
    }

    @Test
    void anInitialRebalanceLastsLongerWhileMembersKeepComing() {
        RecordingReply<JoinGroupResponse> first = ada.joinWithId();
        scenario.pass(GroupScenario.DELAY_MS - 100);
        RecordingReply<JoinGroupResponse> second = bob.joinWithId();
        scenario.pass(GroupScenario.DELAY_MS - 100);
        assertFalse(first.isDone());
        scenario.pass(200);

        assertEquals(2, ada.hears(first).members().size());
        assertEquals(0, bob.hears(second).members().size(), "only the leader gets the members");
        assertTrue(ada.leads());
    }

    @Test
    void twoMembersGetTheirAssignmentsWhenTheLeadersIsCommitted() {
        bothJoin();
        RecordingReply<SyncGroupResponse> follower = bob.sync();
        assertFalse(follower.isDone());
        scenario.holdCommits();
        RecordingReply<SyncGroupResponse> leader = ada.sync(Map.of(ada, "p0", bob, "p1"));
        assertFalse(leader.isDone());
        assertFalse(follower.isDone());
        scenario.commit();

        assertEquals("p0", text(leader.response().assignment()));
        assertEquals("p1", text(follower.response().assignment()));
        assertEquals("range", follower.response().protocolName());
        assertEquals("Stable", scenario.state());
    }

    @Test
    void aLateSyncWaitsForTheCommittedAssignment() {
        bothJoin();
        scenario.holdCommits();
        ada.sync(Map.of(ada, "p0", bob, "p1"));
        RecordingReply<SyncGroupResponse> late = bob.sync();
        assertFalse(late.isDone());
        scenario.commit();
        assertEquals("p1", text(late.response().assignment()));
    }

    @Test
    void aThirdMemberMakesTheOthersJoinAgain() {
        stable();
        Participant eve = scenario.participant("eve");
        RecordingReply<JoinGroupResponse> third = eve.joinWithId();
        assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, ada.heartbeat());
        assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, bob.heartbeat());
        assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, bob.sync().rejection().error());

        RecordingReply<JoinGroupResponse> first = ada.join();
        assertFalse(first.isDone(), "bob is still missing");
        RecordingReply<JoinGroupResponse> second = bob.join();
        assertEquals(3, ada.hears(first).members().size());
        assertEquals(2, bob.hears(second).generationId());
        assertEquals(2, eve.hears(third).generationId());
    }

    @Test
    void aCooperativeRebalanceTakesTwoGenerations() {
        stable();
        Participant eve = scenario.participant("eve");
        RecordingReply<JoinGroupResponse> third = eve.joinWithId();
        RecordingReply<JoinGroupResponse> first = ada.join();
        RecordingReply<JoinGroupResponse> second = bob.join();
        ada.hears(first);
        bob.hears(second);
        eve.hears(third);
        RecordingReply<SyncGroupResponse> nothingYet = eve.sync();
        RecordingReply<SyncGroupResponse> less = bob.sync();
        ada.sync(Map.of(ada, "p0", bob, "p1", eve, ""));
        assertEquals("", text(nothingYet.response().assignment()));
        assertEquals("p1", text(less.response().assignment()));

        // Bob has revoked the partitions, and joins again with other metadata.
        bob.knowsOnly("range", GroupScenario.subscription("orders", "refunds"));
        second = bob.join();
        assertFalse(second.isDone());
        first = ada.join();
        third = eve.join();
        assertEquals(3, ada.hears(first).generationId());
        assertEquals(3, bob.hears(second).generationId());
        assertEquals(3, eve.hears(third).generationId());
    }

    @Test
    void aMemberThatDoesNotRejoinIsRemoved() {
        stable();
        Participant eve = scenario.participant("eve");
        RecordingReply<JoinGroupResponse> third = eve.joinWithId();
        RecordingReply<JoinGroupResponse> first = ada.join();
        for (int i = 0; i < GroupScenario.REBALANCE_MS / 5_000 - 1; i++) {
            scenario.pass(5_000);
            assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, bob.heartbeat());
        }
        assertFalse(first.isDone());
        scenario.pass(5_000);

        assertEquals(2, ada.hears(first).members().size());
        assertEquals(2, eve.hears(third).generationId());
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, bob.heartbeat());
    }

    @Test
    void electsANewLeaderWhenTheLeaderLeaves() {
        stable();
        assertEquals(ErrorCode.NONE, ada.leave());
        assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, bob.heartbeat());
        JoinGroupResponse response = bob.hears(bob.join());
        assertTrue(bob.leads());
        assertEquals(1, response.members().size());
        assertEquals(2, response.generationId());
    }

    @Test
    void electsANewLeaderWhenTheLeaderDoesNotRejoin() {
        stable();
        RecordingReply<JoinGroupResponse> second = bob.knowsOnly("range", GroupScenario.subscription("x")).join();
        scenario.pass(GroupScenario.SESSION_MS);
        bob.hears(second);
        assertTrue(bob.leads());
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, ada.heartbeat());
    }

    @Test
    void aMemberWithoutHeartbeatsExpiresAfterItsSessionTimeout() {
        stable();
        for (int i = 0; i < 3; i++) {
            scenario.pass(GroupScenario.SESSION_MS / 2);
            ada.heartbeat();
        }
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, bob.heartbeat());
        assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, ada.heartbeat());
    }

    @Test
    void heartbeatsKeepAMemberIn() {
        stable();
        for (int i = 0; i < 10; i++) {
            scenario.pass(GroupScenario.SESSION_MS - 1_000);
            assertEquals(ErrorCode.NONE, ada.heartbeat());
            assertEquals(ErrorCode.NONE, bob.heartbeat());
        }
    }

    @Test
    void membersThatNeverSyncAreRemovedDespiteHeartbeats() {
        bothJoin();
        ada.sync(Map.of(ada, "p0", bob, "p1"));
        for (int i = 0; i < GroupScenario.REBALANCE_MS / 5_000; i++) {
            assertEquals(ErrorCode.NONE, bob.heartbeat());
            ada.heartbeat();
            scenario.pass(5_000);
        }
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, bob.heartbeat());
        assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, ada.heartbeat());
    }

    @Test
    void aLeaderThatNeverSyncsIsRemovedAndTheGroupRebalances() {
        bothJoin();
        RecordingReply<SyncGroupResponse> follower = bob.sync();
        for (int i = 0; i < GroupScenario.REBALANCE_MS / 5_000; i++) {
            ada.heartbeat();
            scenario.pass(5_000);
        }
        assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, follower.rejection().error());
        bob.hears(bob.join());
        assertTrue(bob.leads());
    }

    @Test
    void aRepeatedJoinReturnsTheSameGeneration() {
        bothJoin();
        JoinGroupResponse again = bob.join().response();
        assertEquals(1, again.generationId());
        assertEquals("CompletingRebalance", scenario.state());
        assertEquals(2, ada.join().response().members().size(), "the leader gets the members again");
        assertEquals(1, ada.generation());
    }

    @Test
    void onlyTheLeadersUnchangedJoinStartsARebalance() {
        stable();
        assertEquals(1, bob.join().response().generationId());
        assertEquals("Stable", scenario.state());
        assertFalse(ada.join().isDone());
        assertEquals("PreparingRebalance", scenario.state());
    }

    @Test
    void aSecondJoinOfAMemberReplacesTheFirst() {
        stable();
        RecordingReply<JoinGroupResponse> lost = ada.join();
        RecordingReply<JoinGroupResponse> heard = ada.join();
        assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, lost.rejection().error());
        bob.hears(bob.join());
        assertEquals(2, ada.hears(heard).generationId());
    }

    @Test
    void aSecondSyncOfAMemberReplacesTheFirst() {
        bothJoin();
        RecordingReply<SyncGroupResponse> lost = bob.sync();
        RecordingReply<SyncGroupResponse> heard = bob.sync();
        assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, lost.rejection().error());
        ada.sync(Map.of(ada, "p0", bob, "p1"));
        assertEquals("p1", text(heard.response().assignment()));
    }

    @Test
    void aRebalanceWaitsForPendingMembersUntilTheyExpire() {
        stable();
        Participant eve = scenario.participant("eve");
        assertEquals(ErrorCode.MEMBER_ID_REQUIRED.code(), eve.join().response().errorCode());
        RecordingReply<JoinGroupResponse> first = ada.join();
        RecordingReply<JoinGroupResponse> second = bob.join();
        assertFalse(first.isDone(), "the rebalance waits for eve, who has a member id");
        scenario.pass(GroupScenario.SESSION_MS);
        assertEquals(2, ada.hears(first).members().size());
        assertEquals(2, bob.hears(second).generationId());
    }

    @Test
    void choosesTheMostPreferredCommonProtocol() {
        Participant eve = scenario.participant("eve");
        ada.knowsOnly("sticky", GroupScenario.bytes("s")).knows("range", GroupScenario.bytes("r"))
                .knows("robin", GroupScenario.bytes("a"));
        bob.knowsOnly("robin", GroupScenario.bytes("b")).knows("range", GroupScenario.bytes("r"));
        eve.knowsOnly("robin", GroupScenario.bytes("e")).knows("range", GroupScenario.bytes("r"));
        RecordingReply<JoinGroupResponse> first = ada.joinWithId();
        RecordingReply<JoinGroupResponse> second = bob.joinWithId();
        RecordingReply<JoinGroupResponse> third = eve.joinWithId();
        scenario.pass(2 * GroupScenario.DELAY_MS);

        JoinGroupResponse response = ada.hears(first);
        assertEquals("robin", response.protocolName());
        assertEquals("a", text(response.members().get(0).metadata()));
        bob.hears(second);
        eve.hears(third);
    }

    @Test
    void theGroupIsEmptyAfterItsLastMemberLeft() {
        stable();
        ada.leave();
        bob.leave();
        assertEquals("Empty", scenario.state());
        assertNotEquals(0, scenario.log.records().size());
        scenario.failOver();
        assertEquals("Empty", scenario.state());
        scenario.pass(0);
        Participant eve = scenario.participant("eve");
        RecordingReply<JoinGroupResponse> join = eve.joinWithId();
        scenario.pass(GroupScenario.DELAY_MS);
        assertEquals(3, eve.hears(join).generationId(), "the next generation follows the last one");
    }

    @Test
    void acceptsARebalanceTimeoutOfZero() {
        RecordingReply<JoinGroupResponse> join = ada.rebalanceMs(0).joinWithId();
        scenario.pass(2 * GroupScenario.DELAY_MS);
        ada.hears(join);
        ada.sync(Map.of(ada, "p0"));
        scenario.participant("eve").rebalanceMs(-7).joinWithId();
        scenario.pass(GroupScenario.SESSION_MS);
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, ada.heartbeat());
    }

    private void bothJoin() {
        RecordingReply<JoinGroupResponse> first = ada.joinWithId();
        RecordingReply<JoinGroupResponse> second = bob.joinWithId();
        scenario.pass(2 * GroupScenario.DELAY_MS);
        ada.hears(first);
        bob.hears(second);
    }

    private void stable() {
        bothJoin();
        RecordingReply<SyncGroupResponse> follower = bob.sync();
        ada.sync(Map.of(ada, "p0", bob, "p1"));
        assertEquals("p1", text(follower.response().assignment()));
    }
}
