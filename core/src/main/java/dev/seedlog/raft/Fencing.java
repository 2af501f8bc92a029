package dev.seedlog.raft;

import dev.seedlog.wire.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * Checks the cluster id, epoch and addressee of incoming Raft requests, and updates this replica's epoch and leader
 * from the values that responses carry.
 */
final class Fencing {

    /** The result of validating a response. */
    enum Outcome {
        /** Its epoch and leader are current: process the content. */
        CONTINUE,
        /** Ignore the content: the response is stale, or has changed this replica's role. */
        DONE,
        /** Ignore the content and back off from the peer. */
        FAILED
    }

    private final KernelState state;
    private final RoleChanges changes;

    Fencing(KernelState state, RoleChanges changes) {
        this.state = state;
        this.changes = changes;
    }

    boolean isOtherCluster(@Nullable String clusterId) {
        return clusterId != null && !clusterId.equals(state.identity.clusterId());
    }

    /** Validates a request to voters: Vote, BeginQuorumEpoch, EndQuorumEpoch. */
    ErrorCode checkVoterRequest(int senderId, int epoch) {
        if (epoch < state.epoch()) {
            return ErrorCode.FENCED_LEADER_EPOCH;
        }
        if (senderId < 0 || senderId == state.localId()) {
            return ErrorCode.INVALID_REQUEST;
        }
        return state.stopped || state.isSurveying() ? ErrorCode.BROKER_NOT_AVAILABLE : ErrorCode.NONE;
    }

    /** Validates a request to the leader: Fetch, FetchSnapshot. */
    ErrorCode checkLeaderRequest(int epoch) {
        if (epoch < state.epoch()) {
            return ErrorCode.FENCED_LEADER_EPOCH;
        }
        if (epoch > state.epoch()) {
            return ErrorCode.UNKNOWN_LEADER_EPOCH;
        }
        if (!state.isRole(RaftRole.LEADER)) {
            return ErrorCode.NOT_LEADER_OR_FOLLOWER;
        }
        return state.shuttingDown ? ErrorCode.BROKER_NOT_AVAILABLE : ErrorCode.NONE;
    }

    /** Whether a request with this voter key was sent to this replica and its directory. */
    boolean isMeantForThis(ReplicaKey voter) {
        return !voter.isPresent() || (voter.id() == state.localId()
                && (voter.directoryId().isZero() || voter.directoryId().equals(state.identity.local().directoryId())));
    }

    /** Whether the leader that a peer reports for an epoch is consistent with this replica's quorum state. */
    boolean isConsistent(int leaderId, int epoch) {
        QuorumState known = state.quorum.state();
        return epoch != known.epoch() || !known.hasLeader() || known.leaderId() == leaderId;
    }

    /** Handles a request from the leader of the current or a higher epoch, by following it. */
    void heardFromLeader(int leaderId, int epoch, Endpoints endpoints) {
        if (!isFollowing(leaderId, epoch)) {
            follow(leaderId, epoch, endpoints.isEmpty() ? state.voters().endpoints(leaderId) : endpoints);
        }
        if (state.role instanceof FollowerState follower && !endpoints.isEmpty()) {
            learnAddress(endpoints);
            follower.leaderSaidWhere = true;
        }
    }

    private boolean isFollowing(int leaderId, int epoch) {
        return state.role instanceof FollowerState follower && follower.leaderId == leaderId && epoch == state.epoch();
    }

    /**
     * Whether to accept the leader's address from other replicas' responses. A follower accepts it until the leader has
     * sent its own address. A prospective candidate accepts it if it was following a leader before.
     */
    private boolean takesAddressFromOthers() {
        return state.role instanceof FollowerState follower ? !follower.leaderSaidWhere
                : state.isRole(RaftRole.PROSPECTIVE) && !state.leaderEndpoints.isEmpty();
    }

    /**
     * Updates the leader's endpoints, unless all the given endpoints are already known. The leader's requests list all
     * its listeners, but a response lists only one, which must not replace the full list.
     */
    private void learnAddress(Endpoints endpoints) {
        if (!state.leaderEndpoints.all().containsAll(endpoints.all())) {
            state.leaderEndpoints = endpoints;
        }
    }

    /** Applies the epoch and leader in a response. */
    Outcome learnLeader(ErrorCode error, LeaderInfo leader) {
        QuorumState known = state.quorum.state();
        boolean namesLeader = leader.leaderId() >= 0 && leader.leaderId() != state.localId();
        if (leader.epoch() < known.epoch() || error == ErrorCode.UNKNOWN_LEADER_EPOCH) {
            return error == ErrorCode.NONE ? Outcome.DONE : Outcome.FAILED;
        }
        if (leader.epoch() > known.epoch()) {
            if (namesLeader) {
                followNamed(leader);
            } else {
                changes.toUnattached(leader.epoch());
            }
            return Outcome.DONE;
        }
        if (namesLeader && !isConsistent(leader.leaderId(), leader.epoch())) {
            return Outcome.FAILED;
        }
        if (known.hasLeader() && known.leaderId() == leader.leaderId() && takesAddressFromOthers()) {
            learnAddress(leader.endpoints());
        }
        // A replica that only knows the leader's id follows it as soon as a response contains the address.
        boolean learnsAddress = state.isRole(RaftRole.UNATTACHED) && !leader.endpoints().isEmpty();
        if (namesLeader && (!known.hasLeader() || learnsAddress)) {
            followNamed(leader);
            return error == ErrorCode.NONE ? Outcome.CONTINUE : Outcome.DONE;
        }
        return switch (error) {
            case NONE, SNAPSHOT_NOT_FOUND, POSITION_OUT_OF_RANGE -> Outcome.CONTINUE;
            default -> Outcome.FAILED;
        };
    }

    private void followNamed(LeaderInfo leader) {
        Endpoints endpoints = leader.endpoints().isEmpty()
                ? state.voters().endpoints(leader.leaderId()) : leader.endpoints();
        follow(leader.leaderId(), leader.epoch(), endpoints);
    }

    private void follow(int leaderId, int epoch, Endpoints endpoints) {
        if (endpoints.isEmpty()) {
            // The leader's address is unknown, so other replicas are asked.
            if (epoch > state.epoch() || !state.quorum.state().hasLeader()) {
                changes.toUnattached(epoch, leaderId, state.newElectionDeadline());
            }
        } else {
            changes.toFollower(epoch, leaderId, endpoints);
        }
    }
}
