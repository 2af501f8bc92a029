package dev.seedlog.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.machine.RecordingReply;
import dev.seedlog.machine.Rejection;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.JoinGroupResponse;
import dev.seedlog.wire.message.OffsetCommitResponse;
import dev.seedlog.wire.message.OffsetFetchResponse;
import dev.seedlog.wire.message.SyncGroupResponse;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CommitTest {

    private final GroupScenario scenario = new GroupScenario();
    private final Participant ada = scenario.participant("ada");

    @Test
    void aClientWithoutMembershipCommitsAndFetchesOffsets() {
        assertEquals(-1, scenario.committed("orders"));
        assertEquals(ErrorCode.NONE, ada.commit("orders", 17));
        assertEquals(17, scenario.committed("orders"));
        assertEquals("Empty", scenario.state());
    }

    @Test
    void anUnknownGroupReturnsTheErrorOfTheRequestVersion() {
        ada.generation(4);
        assertEquals(ErrorCode.GROUP_ID_NOT_FOUND, Participant.outcome(ada.committing("orders", 1, "", -1, 9)));
        assertEquals(ErrorCode.ILLEGAL_GENERATION, Participant.outcome(ada.committing("orders", 1, "", -1, 8)));
    }

    @Test
    void onlyMembersCommitOffsetsOfANonEmptyGroup() {
        stable();
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, scenario.participant("eve").commit("orders", 1));
        assertEquals(-1, scenario.committed("orders"));
        assertEquals(ErrorCode.NONE, ada.commit("orders", 5));
        assertEquals(5, scenario.committed("orders"));
    }

    @Test
    void membersCommitWhileARebalanceIsPreparedButNotWhileItCompletes() {
        stable();
        Participant bob = scenario.participant("bob");
        RecordingReply<JoinGroupResponse> second = bob.joinWithId();
        assertEquals(ErrorCode.NONE, ada.commit("orders", 6));
        Participant before = ada.twin();
        ada.hears(ada.join());
        bob.hears(second);
        assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, ada.commit("orders", 7));
        assertEquals(ErrorCode.ILLEGAL_GENERATION, before.commit("orders", 8));
        ada.sync(Map.of(ada, "p0", bob, "p1"));
        assertEquals(ErrorCode.ILLEGAL_GENERATION, before.commit("orders", 8));
        assertEquals(6, scenario.committed("orders"));
    }

    @Test
    void aCommitKeepsASessionAlive() {
        stable();
        for (int i = 0; i < 5; i++) {
            scenario.pass(GroupScenario.SESSION_MS - 1_000);
            assertEquals(ErrorCode.NONE, ada.commit("orders", i));
        }
    }

    @Test
    void rejectsPartitionsWithTooLongCommitMetadata() {
        assertEquals(ErrorCode.OFFSET_METADATA_TOO_LARGE,
                Participant.outcome(ada.committing("orders", 1, "seventeen letters")));
        assertEquals(ErrorCode.NONE, Participant.outcome(ada.committing("orders", 1, "sixteen letters!")));
        assertEquals("sixteen letters!",
                scenario.fetching("orders").response().topics().get(0).partitions().get(0).metadata());
    }

    @Test
    void aCommitIsAcknowledgedAndReadOnceItIsCommitted() {
        scenario.holdCommits();
        RecordingReply<OffsetCommitResponse> commit = ada.committing("orders", 9, "");
        RecordingReply<OffsetFetchResponse.OffsetFetchResponseGroup> fetch = scenario.fetching("orders");
        assertFalse(commit.isDone());
        assertFalse(fetch.isDone());
        scenario.commit();
        assertEquals(ErrorCode.NONE, Participant.outcome(commit));
        assertEquals(9, fetch.response().topics().get(0).partitions().get(0).committedOffset());
    }

    @Test
    void aCommitThatTimedOutCanStillSucceed() {
        scenario.holdCommits();
        RecordingReply<OffsetCommitResponse> commit = ada.committing("orders", 9, "");
        scenario.pass(GroupScenario.COMMIT_TIMEOUT_MS + 100);
        assertEquals(ErrorCode.COORDINATOR_NOT_AVAILABLE, commit.rejection().error());
        scenario.commit();
        assertEquals(9, scenario.committed("orders"));
    }

    @Test
    void rejectedAppendsCommitNoOffsets() {
        scenario.log.reject(Rejection.of(ErrorCode.COORDINATOR_NOT_AVAILABLE));
        assertEquals(ErrorCode.COORDINATOR_NOT_AVAILABLE, ada.commit("orders", 9));
        assertEquals(-1, scenario.committed("orders"));
    }

    @Test
    void theLeaderRetriesAnAssignmentAfterARejectedAppend() {
        Participant bob = scenario.participant("bob");
        RecordingReply<JoinGroupResponse> first = ada.joinWithId();
        RecordingReply<JoinGroupResponse> second = bob.joinWithId();
        scenario.pass(2 * GroupScenario.DELAY_MS);
        ada.hears(first);
        bob.hears(second);
        RecordingReply<SyncGroupResponse> waiting = bob.sync();
        scenario.log.reject(Rejection.of(ErrorCode.COORDINATOR_NOT_AVAILABLE));
        assertEquals(ErrorCode.COORDINATOR_NOT_AVAILABLE, ada.sync(Map.of(ada, "p0")).rejection().error());
        assertFalse(waiting.isDone(), "the followers wait until the leader retries");
        scenario.log.reject(null);

        assertEquals(1, ada.hears(ada.join()).generationId());
        ada.sync(Map.of(ada, "p0", bob, "p1"));
        assertEquals("p1", GroupScenario.text(waiting.response().assignment()));
    }

    @Test
    void aLeaderExpiresAfterItsAssignmentWasRejected() {
        ada.hears(joined());
        scenario.log.reject(Rejection.of(ErrorCode.COORDINATOR_NOT_AVAILABLE));
        ada.sync(Map.of(ada, "p0"));
        scenario.log.reject(null);
        scenario.pass(GroupScenario.SESSION_MS + 100);
        assertEquals("Empty", scenario.state());
    }

    @Test
    void aRepeatedSyncGetsAnAssignmentWhoseCommitTimedOut() {
        Participant bob = scenario.participant("bob");
        RecordingReply<JoinGroupResponse> first = ada.joinWithId();
        RecordingReply<JoinGroupResponse> second = bob.joinWithId();
        scenario.pass(2 * GroupScenario.DELAY_MS);
        ada.hears(first);
        bob.hears(second);
        RecordingReply<SyncGroupResponse> follower = bob.sync();
        scenario.holdCommits();
        RecordingReply<SyncGroupResponse> leader = ada.sync(Map.of(ada, "p0", bob, "p1"));
        scenario.pass(GroupScenario.COMMIT_TIMEOUT_MS + 100);
        assertTrue(leader.isRejected());
        assertEquals(ErrorCode.COORDINATOR_NOT_AVAILABLE, follower.rejection().error());
        RecordingReply<SyncGroupResponse> again = bob.sync();
        assertFalse(again.isDone());
        scenario.commit();
        assertEquals("p1", GroupScenario.text(again.response().assignment()));
    }

    @Test
    void heartbeatsOfAStableGenerationGetAResponseImmediately() {
        stable();
        scenario.holdCommits();
        ada.committing("orders", 3, "");
        assertEquals(ErrorCode.NONE, ada.heartbeat());
    }

    private RecordingReply<JoinGroupResponse> joined() {
        RecordingReply<JoinGroupResponse> join = ada.joinWithId();
        scenario.pass(GroupScenario.DELAY_MS);
        return join;
    }

    private void stable() {
        ada.hears(joined());
        ada.sync(Map.of(ada, "p0"));
    }
}
