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

    private final GroupStory story = new GroupStory();
    private final Participant ada = story.participant("ada");

    @Test
    void aClientWithoutMembershipCommitsAndFetchesOffsets() {
        assertEquals(-1, story.committed("orders"));
        assertEquals(ErrorCode.NONE, ada.commit("orders", 17));
        assertEquals(17, story.committed("orders"));
        assertEquals("Empty", story.state());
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
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, story.participant("eve").commit("orders", 1));
        assertEquals(-1, story.committed("orders"));
        assertEquals(ErrorCode.NONE, ada.commit("orders", 5));
        assertEquals(5, story.committed("orders"));
    }

    @Test
    void membersCommitWhileARebalanceIsPreparedButNotWhileItCompletes() {
        stable();
        Participant bob = story.participant("bob");
        RecordingReply<JoinGroupResponse> second = bob.joinWithId();
        assertEquals(ErrorCode.NONE, ada.commit("orders", 6));
        Participant before = ada.twin();
        ada.hears(ada.join());
        bob.hears(second);
        assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, ada.commit("orders", 7));
        assertEquals(ErrorCode.ILLEGAL_GENERATION, before.commit("orders", 8));
        ada.sync(Map.of(ada, "p0", bob, "p1"));
        assertEquals(ErrorCode.ILLEGAL_GENERATION, before.commit("orders", 8));
        assertEquals(6, story.committed("orders"));
    }

    @Test
    void aCommitKeepsASessionAlive() {
        stable();
        for (int i = 0; i < 5; i++) {
            story.pass(GroupStory.SESSION_MS - 1_000);
            assertEquals(ErrorCode.NONE, ada.commit("orders", i));
        }
    }

    @Test
    void rejectsPartitionsWithTooLongCommitMetadata() {
        assertEquals(ErrorCode.OFFSET_METADATA_TOO_LARGE,
                Participant.outcome(ada.committing("orders", 1, "seventeen letters")));
        assertEquals(ErrorCode.NONE, Participant.outcome(ada.committing("orders", 1, "sixteen letters!")));
        assertEquals("sixteen letters!",
                story.fetching("orders").response().topics().get(0).partitions().get(0).metadata());
    }

    @Test
    void aCommitIsAcknowledgedAndReadOnceItIsCommitted() {
        story.holdCommits();
        RecordingReply<OffsetCommitResponse> commit = ada.committing("orders", 9, "");
        RecordingReply<OffsetFetchResponse.OffsetFetchResponseGroup> fetch = story.fetching("orders");
        assertFalse(commit.isDone());
        assertFalse(fetch.isDone());
        story.commit();
        assertEquals(ErrorCode.NONE, Participant.outcome(commit));
        assertEquals(9, fetch.response().topics().get(0).partitions().get(0).committedOffset());
    }

    @Test
    void aCommitThatTimedOutCanStillSucceed() {
        story.holdCommits();
        RecordingReply<OffsetCommitResponse> commit = ada.committing("orders", 9, "");
        story.pass(GroupStory.COMMIT_TIMEOUT_MS + 100);
        assertEquals(ErrorCode.COORDINATOR_NOT_AVAILABLE, commit.rejection().error());
        story.commit();
        assertEquals(9, story.committed("orders"));
    }

    @Test
    void rejectedAppendsCommitNoOffsets() {
        story.log.reject(Rejection.of(ErrorCode.COORDINATOR_NOT_AVAILABLE));
        assertEquals(ErrorCode.COORDINATOR_NOT_AVAILABLE, ada.commit("orders", 9));
        assertEquals(-1, story.committed("orders"));
    }

    @Test
    void theLeaderRetriesAnAssignmentAfterARejectedAppend() {
        Participant bob = story.participant("bob");
        RecordingReply<JoinGroupResponse> first = ada.joinWithId();
        RecordingReply<JoinGroupResponse> second = bob.joinWithId();
        story.pass(2 * GroupStory.DELAY_MS);
        ada.hears(first);
        bob.hears(second);
        RecordingReply<SyncGroupResponse> waiting = bob.sync();
        story.log.reject(Rejection.of(ErrorCode.COORDINATOR_NOT_AVAILABLE));
        assertEquals(ErrorCode.COORDINATOR_NOT_AVAILABLE, ada.sync(Map.of(ada, "p0")).rejection().error());
        assertFalse(waiting.isDone(), "the followers wait until the leader retries");
        story.log.reject(null);

        assertEquals(1, ada.hears(ada.join()).generationId());
        ada.sync(Map.of(ada, "p0", bob, "p1"));
        assertEquals("p1", GroupStory.text(waiting.response().assignment()));
    }

    @Test
    void aLeaderExpiresAfterItsAssignmentWasRejected() {
        ada.hears(joined());
        story.log.reject(Rejection.of(ErrorCode.COORDINATOR_NOT_AVAILABLE));
        ada.sync(Map.of(ada, "p0"));
        story.log.reject(null);
        story.pass(GroupStory.SESSION_MS + 100);
        assertEquals("Empty", story.state());
    }

    @Test
    void aRepeatedSyncGetsAnAssignmentWhoseCommitTimedOut() {
        Participant bob = story.participant("bob");
        RecordingReply<JoinGroupResponse> first = ada.joinWithId();
        RecordingReply<JoinGroupResponse> second = bob.joinWithId();
        story.pass(2 * GroupStory.DELAY_MS);
        ada.hears(first);
        bob.hears(second);
        RecordingReply<SyncGroupResponse> follower = bob.sync();
        story.holdCommits();
        RecordingReply<SyncGroupResponse> leader = ada.sync(Map.of(ada, "p0", bob, "p1"));
        story.pass(GroupStory.COMMIT_TIMEOUT_MS + 100);
        assertTrue(leader.isRejected());
        assertEquals(ErrorCode.COORDINATOR_NOT_AVAILABLE, follower.rejection().error());
        RecordingReply<SyncGroupResponse> again = bob.sync();
        assertFalse(again.isDone());
        story.commit();
        assertEquals("p1", GroupStory.text(again.response().assignment()));
    }

    @Test
    void heartbeatsOfAStableGenerationGetAResponseAtOnce() {
        stable();
        story.holdCommits();
        ada.committing("orders", 3, "");
        assertEquals(ErrorCode.NONE, ada.heartbeat());
    }

    private RecordingReply<JoinGroupResponse> joined() {
        RecordingReply<JoinGroupResponse> join = ada.joinWithId();
        story.pass(GroupStory.DELAY_MS);
        return join;
    }

    private void stable() {
        ada.hears(joined());
        ada.sync(Map.of(ada, "p0"));
    }
}
