package dev.seedlog.raft;

/** The state of the current role. It is replaced when the role changes. */
interface RoleState {

    RaftRole role();
}
