package dev.seedlog.raft;

/**
 * The state specific to a replica's current Raft role, such as leader or follower. It is replaced when the role
 * changes.
 */
interface RoleState {

    RaftRole role();
}
