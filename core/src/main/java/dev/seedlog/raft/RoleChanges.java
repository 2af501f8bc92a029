package dev.seedlog.raft;

import dev.seedlog.base.Invariant;
import dev.seedlog.wire.ErrorCode;
import java.util.ArrayList;
import java.util.List;

/** Performs Raft role transitions, and cleans up the state of the previous role. */
final class RoleChanges {

    private final KernelState state;

    RoleChanges(KernelState state) {
        this.state = state;
    }

    /** Sets the first role from the durable state. */
    void initialize() {
        QuorumState persisted = state.quorum.state();
        if (persisted.epoch() < state.log.lastEpoch()) {
            // quorum-state is older than the log, perhaps because it was lost. The log's epoch is used, and a vote in
            // it is unknown.
            persisted = new QuorumState(state.log.lastEpoch(), -1, ReplicaKey.NONE);
            state.quorum.update(persisted);
        }
        state.startEpoch = persisted.epoch();
        Endpoints leaderEndpoints = state.voters().endpoints(persisted.leaderId());
        boolean led = persisted.hasLeader() && persisted.leaderId() == state.localId();
        if (led) {
            // A restarted leader must not lead its old epoch again: unflushed records are lost, and new ones would get
            // their offsets in the same epoch.
            initialRole(resignedState(List.of()), state.identity.endpoints());
        } else if (persisted.hasLeader() && !leaderEndpoints.isEmpty()) {
            initialRole(followerState(persisted.leaderId()), leaderEndpoints);
        } else {
            // A former candidate may have led its epoch without persisting that fact, so it only starts elections in
            // later epochs.
            initialRole(new UnattachedState(voterDeadline()), Endpoints.NONE);
        }
        if (state.isOnlyVoter()) {
            toProspective();
        }
    }

    /** Changes to a higher epoch, or stops searching for the leader of the current epoch. */
    void toUnattached(int epoch, int leaderId, long electionDeadline) {
        QuorumState old = state.quorum.state();
        ReplicaKey voted = epoch == old.epoch() ? old.voted() : ReplicaKey.NONE;
        // Messages from older epochs are rejected or ignored before any role change (Raft 5.1).
        Invariant.check(epoch >= old.epoch(), "raft-epoch", "the epoch went back from %d to %d", old.epoch(), epoch);
        state.quorum.update(new QuorumState(epoch, leaderId, voted));
        enter(new UnattachedState(state.isVoter() ? electionDeadline : RaftOutput.NO_DEADLINE), Endpoints.NONE, -1);
    }

    /** Changes to a higher epoch without a known leader. A running election timeout continues. */
    void toUnattached(int epoch) {
        long deadline = state.newElectionDeadline();
        if (state.role instanceof UnattachedState unattached) {
            deadline = Math.min(deadline, unattached.electionDeadline);
        } else if (state.role instanceof NomineeState nominee) {
            deadline = Math.min(deadline, nominee.electionDeadline);
        }
        toUnattached(epoch, -1, deadline);
    }

    /** Records a vote. The election timeout restarts, to give the candidate time to win. */
    void voteFor(ReplicaKey candidate) {
        assert state.mayVote() : "a replica that may have forgotten a vote must abstain";
        QuorumState old = state.quorum.state();
        state.quorum.update(new QuorumState(old.epoch(), old.leaderId(), candidate));
        if (state.role instanceof UnattachedState unattached) {
            unattached.electionDeadline = voterDeadline();
        }
    }

    void toProspective() {
        // A removed voter still counts until it knows that its removal is committed (Raft dissertation 4.2.2).
        Invariant.check(state.isVoter(), "raft-voter", "an observer started an election");
        Endpoints endpoints = state.isRole(RaftRole.FOLLOWER) ? state.leaderEndpoints : Endpoints.NONE;
        NomineeState nominee = new NomineeState(RaftRole.PROSPECTIVE, state.voters(), state.newElectionDeadline());
        nominee.record(state.localId(), true);
        state.search.restart();
        enter(nominee, endpoints, -1);
    }

    /** Starts an election in a new epoch, with this replica's own vote. */
    void toCandidate() {
        state.quorum.update(new QuorumState(state.epoch() + 1, -1, state.identity.local()));
        enter(new NomineeState(RaftRole.CANDIDATE, state.voters(), state.newElectionDeadline()), Endpoints.NONE, -1);
    }

    /**
     * Becomes the leader, after the won election is durable. The first record of the epoch is its LeaderChange record.
     */
    void toLeader(List<Integer> grantingVoters) {
        // Otherwise a crash could erase the election, and the replica could vote again in this epoch (Raft 5.2).
        Invariant.check(state.quorum.isFlushed() && state.quorum.state().leaderId() == state.localId(),
                "raft-lead-flushed", "became leader before quorum-state was durable");
        assert !state.log.isRewriting() : "a leader cannot start during a truncation";
        assert grantingVoters.contains(state.localId()) || !state.voters().isVoter(state.identity.local())
                : "a candidate votes for itself";
        long startOffset = state.log.endOffset();
        LeaderState leader = new LeaderState(state.identity.local(), state.voters(), startOffset);
        leader.checkQuorumDeadline = state.now + state.timeouts.checkQuorumNanos();
        leader.beginQuorumEpochDeadline = state.timerNow;
        leader.localFlushed(state.log.flushedEndOffset());
        enter(leader, state.identity.endpoints(), startOffset);
        List<Integer> voterIds = new ArrayList<>();
        for (Voter voter : state.voters().voters()) {
            voterIds.add(voter.key().id());
        }
        state.out.add(new RaftEffect.AppendLeaderChange(startOffset,
                new LeaderChange(state.epoch(), state.localId(), List.copyOf(voterIds), grantingVoters)));
        state.log.appended(startOffset + 1, state.epoch());
        appendOwnVoters(leader);
    }

    /**
     * Appends the voter set if the log does not contain the current one. With dynamic voters, the first set is in a
     * snapshot that only the first node has, so others get it from the log (KIP-853). The leader also updates its own
     * address this way.
     */
    private void appendOwnVoters(LeaderState leader) {
        int version = state.controls.lastVersion();
        if (version > 0 && (state.controls.lastVotersOffset() < 0 || state.isVoterOutdated())) {
            long offset = state.log.endOffset();
            VoterSet voters = state.voters().with(state.localVoter());
            state.out.add(new RaftEffect.AppendVoters(offset, state.epoch(), version, voters));
            state.controls.add(new ControlRecord.Version(offset, version));
            state.controls.add(new ControlRecord.Voters(offset + 1, voters));
            state.log.appended(offset + 2, state.epoch());
            leader.changeVoters(voters, state.log.flushedEndOffset());
        }
    }

    void toFollower(int epoch, int leaderId, Endpoints endpoints) {
        QuorumState old = state.quorum.state();
        Invariant.check(epoch >= old.epoch(), "raft-epoch", "the epoch went back from %d to %d", old.epoch(), epoch);
        // A message that wrongly names this replica as the leader is rejected earlier (KIP-595).
        Invariant.check(leaderId != state.localId(), "raft-follow-self", "follows itself");
        ReplicaKey voted = epoch == old.epoch() ? old.voted() : ReplicaKey.NONE;
        state.quorum.update(new QuorumState(epoch, leaderId, voted));
        enter(followerState(leaderId), endpoints, -1);
    }

    private FollowerState followerState(int leaderId) {
        FollowerState follower = new FollowerState(leaderId, state.now + state.timeouts.fetchNanos());
        follower.updateVoterDeadline = state.now + state.timeouts.updateVoterNanos();
        return follower;
    }

    void toResigned(List<ReplicaKey> preferredSuccessors) {
        enter(resignedState(preferredSuccessors), state.identity.endpoints(), -1);
    }

    private ResignedState resignedState(List<ReplicaKey> preferredSuccessors) {
        ResignedState resigned = new ResignedState(state.newElectionDeadline(), preferredSuccessors);
        for (Voter voter : state.voters().voters()) {
            if (voter.key().id() != state.localId()) {
                resigned.unacknowledged.add(voter.key().id());
            }
        }
        return resigned;
    }

    private long voterDeadline() {
        return state.isVoter() ? state.newElectionDeadline() : RaftOutput.NO_DEADLINE;
    }

    private void enter(RoleState next, Endpoints leaderEndpoints, long epochStartOffset) {
        RaftRole from = state.role.role();
        Invariant.check(from.canBecome(next.role()), "raft-role", from + " cannot become " + next.role());
        // Responses from now on name the new leader, so they must not contain the old one's address.
        state.leaderEndpoints = leaderEndpoints;
        if (state.role instanceof LeaderState leader) {
            rejectParked(leader);
        } else if (state.role instanceof FollowerState follower && follower.snapshot != null) {
            state.out.add(new RaftEffect.AbandonSnapshot(follower.snapshot));
        }
        state.peers.forgetAll();
        set(next, leaderEndpoints, epochStartOffset);
    }

    private void initialRole(RoleState first, Endpoints leaderEndpoints) {
        set(first, leaderEndpoints, -1);
    }

    private void set(RoleState next, Endpoints leaderEndpoints, long epochStartOffset) {
        state.role = next;
        state.leaderEndpoints = leaderEndpoints;
        state.out.add(new RaftEffect.RoleChanged(next.role(), state.epoch(), state.quorum.state().leaderId(),
                epochStartOffset));
    }

    /** Rejects the waiting fetches at the end of the epoch. */
    private void rejectParked(LeaderState leader) {
        for (LeaderState.ParkedFetch fetch : leader.parked.values()) {
            state.quorum.reply(new RaftEffect.Reply(fetch.requestId(), new RaftResponse.Fetch(
                    ErrorCode.NOT_LEADER_OR_FOLLOWER, state.leaderInfo(), -1, state.view.startOffset(),
                    OffsetAndEpoch.NONE, SnapshotId.NONE, FetchedBatches.NONE)));
        }
        leader.parked.clear();
        if (leader.voterChange != null) {
            state.quorum.reply(new RaftEffect.Reply(leader.voterChange.requestId(),
                    new RaftResponse.VoterChange(ErrorCode.NOT_LEADER_OR_FOLLOWER, null)));
            leader.voterChange = null;
        }
    }
}
