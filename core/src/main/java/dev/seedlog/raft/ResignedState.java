package dev.seedlog.raft;

import java.util.List;
import java.util.TreeSet;

/** The state of a leader that has resigned and sends EndQuorumEpoch. */
final class ResignedState implements RoleState {

    final long electionDeadline;
    final List<ReplicaKey> preferredSuccessors;
    /** The voters that have not responded to EndQuorumEpoch. */
    final TreeSet<Integer> unacknowledged = new TreeSet<>();

    ResignedState(long electionDeadline, List<ReplicaKey> preferredSuccessors) {
        this.electionDeadline = electionDeadline;
        this.preferredSuccessors = preferredSuccessors;
    }

    @Override
    public RaftRole role() {
        return RaftRole.RESIGNED;
    }
}
