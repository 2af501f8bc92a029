package dev.seedlog.env;

/** A number, mostly of bytes, that all shards of a process add to. It begins at 0. */
public enum NodeTotal {
    /** The stored state whose unused shares are lent. */
    STATE,
    /** The memory in the shards' budgets for clients. */
    CLIENTS,
    /** The memory of all {@link HeapLoan}s. */
    LOANS,
    /** The memory that loans were denied so far. It grows while any work waits for one. */
    DENIED,
    /** The records in the heap that fetches have read on other shards, until a response takes them. */
    COPIES,
    /** The number of share sessions. */
    SHARE_SESSIONS
}
