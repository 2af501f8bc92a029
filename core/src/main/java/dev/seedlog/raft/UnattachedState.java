package dev.seedlog.raft;

/** The state of a replica that has no leader to fetch from and is waiting for its election timeout. */
final class UnattachedState implements RoleState {

    long electionDeadline;

    UnattachedState(long electionDeadline) {
        this.electionDeadline = electionDeadline;
    }

    @Override
    public RaftRole role() {
        return RaftRole.UNATTACHED;
    }
}
