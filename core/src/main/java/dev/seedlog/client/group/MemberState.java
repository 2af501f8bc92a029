package dev.seedlog.client.group;

import java.util.EnumSet;
import java.util.Set;

/** The state of a group member. */
public enum MemberState {
    /** In no generation. Joins as soon as the coordinator is reachable. */
    UNJOINED,
    /** Revokes partitions and commits offsets before it joins. */
    PREPARING,
    /** The JoinGroup response is pending. */
    JOINING,
    /** The SyncGroup response is pending. */
    SYNCING,
    /** Has its assignment and sends heartbeats. */
    STABLE,
    /** The LeaveGroup response is pending. */
    LEAVING,
    /** Not a member any more, for good. */
    STOPPED;

    /** The states that may follow this one. */
    Set<MemberState> next() {
        return switch (this) {
            case UNJOINED -> EnumSet.of(PREPARING, LEAVING, STOPPED);
            case PREPARING -> EnumSet.of(JOINING, UNJOINED, LEAVING, STOPPED);
            case JOINING -> EnumSet.of(SYNCING, UNJOINED, LEAVING, STOPPED);
            case SYNCING -> EnumSet.of(STABLE, UNJOINED, LEAVING, STOPPED);
            case STABLE -> EnumSet.of(UNJOINED, LEAVING, STOPPED);
            case LEAVING -> EnumSet.of(STOPPED);
            case STOPPED -> EnumSet.noneOf(MemberState.class);
        };
    }
}
