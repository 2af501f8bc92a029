package dev.seedlog.sim.workload.history;

/** The kinds of group member activity that are counted in a run's statistics. */
public enum MemberActivity {
    /** A member joins. */
    JOINED,
    /** A static member joins. */
    JOINED_AS_STATIC,
    /** A member was fenced and joins again. */
    FENCED,
    /** A member subscribes by a regular expression. */
    SUBSCRIBED_BY_REGEX,
    /** A member changes its subscription. */
    RESUBSCRIBED,
    /** The coordinator asks a member to revoke partitions. */
    REVOKING,
    /** A member takes longer than its rebalance timeout to revoke partitions. */
    REVOKING_TOO_SLOWLY,
    /** A heartbeat gets no response. */
    HEARTBEAT_LOST,
    /** A commit fails with STALE_MEMBER_EPOCH. */
    STALE_COMMIT_REJECTED,
    /** A thread joins a streams group. */
    STREAMS_JOINED,
    /** A thread of a streams group was fenced. */
    STREAMS_FENCED,
    /** A thread gets an active task. */
    TASK_ACQUIRED,
    /** A thread gets a standby task. */
    STANDBY_ACQUIRED,
    /** A member of a share group crashes while it holds locks. */
    CRASHED_WITH_LOCKS
}
