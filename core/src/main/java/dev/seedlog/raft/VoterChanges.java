package dev.seedlog.raft;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Invariant;
import dev.seedlog.wire.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Handles AddRaftVoter, RemoveRaftVoter and UpdateRaftVoter at the leader (KIP-853). One voter changes at a time, so
 * that every majority of the old set overlaps with every majority of the new set (Raft, section 4.1). The new set takes
 * effect as soon as it is appended to the log. The response waits until the change is committed.
 *
 * <p>The leader accepts a voter change only after committing a record in its own epoch, and only if no other voter
 * change is pending. Otherwise two leaders could remove different voters from the same set, and both find a majority.
 */
final class VoterChanges {

    private final KernelState state;
    private final RoleChanges changes;
    private final Fencing fencing;

    VoterChanges(KernelState state, RoleChanges changes, Fencing fencing) {
        this.state = state;
        this.changes = changes;
        this.fencing = fencing;
    }

    void add(long requestId, RaftRequest.AddVoter request) {
        LeaderState leader = leaderFor(requestId, request.clusterId());
        if (leader == null) {
            return;
        }
        Voter voter = request.voter();
        if (!voter.key().isPresent() || voter.key().directoryId().isZero() || voter.endpoints().isEmpty()) {
            reject(requestId, ErrorCode.INVALID_REQUEST, "A voter must have an id, a directory id and a listener.");
        } else if (state.voters().voter(voter.key().id()) != null) {
            reject(requestId, ErrorCode.DUPLICATE_VOTER, "Node " + voter.key().id() + " is already a voter.");
        } else if (!isCaughtUp(leader, voter.key())) {
            reject(requestId, ErrorCode.REQUEST_TIMED_OUT, "Node " + voter.key().id() + " with directory "
                    + voter.key().directoryId() + " has not caught up with the leader.");
        } else {
            List<Voter> voters = new ArrayList<>(state.voters().voters());
            voters.add(voter);
            begin(leader, requestId, new VoterSet(voters));
            if (!request.ackWhenCommitted()) {
                respond(leader, ErrorCode.NONE, null);
            }
        }
    }

    void remove(long requestId, RaftRequest.RemoveVoter request) {
        LeaderState leader = leaderFor(requestId, request.clusterId());
        if (leader == null) {
            return;
        }
        Voter known = state.voters().voter(request.voter().id());
        if (!request.voter().isPresent() || request.voter().directoryId().isZero()) {
            reject(requestId, ErrorCode.INVALID_REQUEST, "A voter must have an id and a directory id.");
        } else if (known == null || !known.key().equals(request.voter())) {
            reject(requestId, ErrorCode.VOTER_NOT_FOUND, "Node " + request.voter().id() + " with directory "
                    + request.voter().directoryId() + " is not a voter.");
        } else if (state.voters().size() == 1) {
            reject(requestId, ErrorCode.INVALID_REQUEST, "The only voter cannot be removed.");
        } else {
            List<Voter> voters = new ArrayList<>(state.voters().voters());
            voters.remove(known);
            begin(leader, requestId, new VoterSet(voters));
        }
    }

    /**
     * Applies a voter's new address or supported versions. The response does not wait for the commit, since the voter
     * checks the result itself.
     */
    void update(long requestId, RaftRequest.UpdateVoter request) {
        ErrorCode error = fencing.isOtherCluster(request.clusterId()) ? ErrorCode.INCONSISTENT_CLUSTER_ID
                : fencing.checkLeaderRequest(request.currentLeaderEpoch());
        if (error == ErrorCode.NONE) {
            error = update((LeaderState) state.role, request.voter());
        }
        state.quorum.reply(new RaftEffect.Reply(requestId, new RaftResponse.UpdateVoter(error, state.leaderInfo())));
    }

    private ErrorCode update(LeaderState leader, Voter voter) {
        int level = state.controls.lastVersion();
        if (!voter.key().isPresent() || voter.key().directoryId().isZero() || voter.endpoints().isEmpty()
                || voter.minSupportedVersion() < 0 || voter.maxSupportedVersion() < voter.minSupportedVersion()) {
            return ErrorCode.INVALID_REQUEST;
        }
        Rejection rejection = rejection(leader);
        if (rejection != null) {
            return rejection.error;
        }
        if (voter.minSupportedVersion() > level || voter.maxSupportedVersion() < level) {
            return ErrorCode.INVALID_REQUEST;
        }
        Voter known = state.voters().voter(voter.key().id());
        if (known == null || !known.key().equals(voter.key())) {
            return ErrorCode.VOTER_NOT_FOUND;
        }
        append(leader, state.voters().with(voter));
        return ErrorCode.NONE;
    }

    /** The reason to reject a change. */
    private record Rejection(ErrorCode error, @Nullable String message) {
    }

    /** The leader state if a change can start now. Otherwise rejects the request and returns null. */
    private @Nullable LeaderState leaderFor(long requestId, @Nullable String clusterId) {
        Rejection rejection;
        if (fencing.isOtherCluster(clusterId)) {
            rejection = new Rejection(ErrorCode.INCONSISTENT_CLUSTER_ID, null);
        } else if (!(state.role instanceof LeaderState leader)) {
            rejection = new Rejection(ErrorCode.NOT_LEADER_OR_FOLLOWER, null);
        } else if (state.shuttingDown) {
            rejection = new Rejection(ErrorCode.BROKER_NOT_AVAILABLE, null);
        } else {
            rejection = rejection(leader);
        }
        if (rejection != null) {
            reject(requestId, rejection.error, rejection.message);
        }
        return rejection == null ? (LeaderState) state.role : null;
    }

    /** The reason why a change cannot start now. */
    private @Nullable Rejection rejection(LeaderState leader) {
        if (leader.voterChange != null) {
            return new Rejection(ErrorCode.REQUEST_TIMED_OUT, "Another voter change is in progress.");
        } else if (leader.highWatermark < 0) {
            return new Rejection(ErrorCode.REQUEST_TIMED_OUT,
                    "The leader has not committed anything in its epoch yet.");
        } else if (state.controls.lastVersion() < ControlHistory.DYNAMIC_VOTERS_VERSION) {
            return new Rejection(ErrorCode.UNSUPPORTED_VERSION,
                    "The voter set is static: kraft.version is " + state.controls.lastVersion() + ".");
        } else if (state.controls.lastVotersOffset() >= leader.highWatermark) {
            return new Rejection(ErrorCode.REQUEST_TIMED_OUT, "The previous voter change is not committed yet.");
        }
        return null;
    }

    /** Whether the replica was caught up recently, so that it will not delay the high watermark as a voter. */
    private boolean isCaughtUp(LeaderState leader, ReplicaKey replica) {
        for (ReplicaProgress observer : leader.observers()) {
            if (observer.key.equals(replica)) {
                return observer.lastCaughtUpNanos >= 0
                        && state.now - observer.lastCaughtUpNanos <= state.timeouts.fetchNanos();
            }
        }
        return false;
    }

    private void begin(LeaderState leader, long requestId, VoterSet voters) {
        long offset = append(leader, voters);
        leader.voterChange = new LeaderState.VoterChange(requestId, offset, state.now + state.timeouts.requestNanos());
    }

    /** Appends a new voter set. */
    private long append(LeaderState leader, VoterSet voters) {
        // Every majority of the old voters must overlap every majority of the new voters (Raft dissertation 4.1).
        Invariant.check(state.voters().hasOverlappingMajority(voters), "raft-voters-overlap",
                "the voter sets differ by more than one voter");
        long offset = state.log.endOffset();
        state.out.add(new RaftEffect.AppendVoters(offset, state.epoch(),
                RaftEffect.AppendVoters.SAME_VERSION, voters));
        state.controls.add(new ControlRecord.Voters(offset, voters));
        state.log.appended(offset + 1, state.epoch());
        leader.changeVoters(voters, state.log.flushedEndOffset());
        // Restart the quorum check, because a leader that was the only voter has not been extending this deadline.
        leader.checkQuorumDeadline = state.now + state.timeouts.checkQuorumNanos();
        leader.beginQuorumEpochDeadline = state.timerNow;
        return offset;
    }

    /** Completes a change when it is committed. A leader that was removed resigns then. */
    void committed(LeaderState leader) {
        if (state.controls.lastVotersOffset() >= leader.highWatermark) {
            return;
        }
        if (leader.voterChange != null && leader.voterChange.offset() < leader.highWatermark) {
            respond(leader, ErrorCode.NONE, null);
        }
        if (!leader.voterSet().isVoter(state.identity.local())) {
            changes.toResigned(leader.preferredSuccessors());
        }
    }

    /**
     * Fails a change that has timed out.
     *
     * @return the next deadline
     */
    long poll(LeaderState leader) {
        LeaderState.VoterChange change = leader.voterChange;
        if (change == null) {
            return RaftOutput.NO_DEADLINE;
        }
        if (state.isDue(change.deadline())) {
            respond(leader, ErrorCode.REQUEST_TIMED_OUT, "The voter change was not committed in time; it may still be"
                    + " committed later.");
            return RaftOutput.NO_DEADLINE;
        }
        return change.deadline();
    }

    private void respond(LeaderState leader, ErrorCode error, @Nullable String message) {
        LeaderState.VoterChange change = requireNonNull(leader.voterChange);
        leader.voterChange = null;
        state.quorum.reply(new RaftEffect.Reply(change.requestId(), new RaftResponse.VoterChange(error, message)));
    }

    private void reject(long requestId, ErrorCode error, @Nullable String message) {
        state.quorum.reply(new RaftEffect.Reply(requestId, new RaftResponse.VoterChange(error, message)));
    }
}
