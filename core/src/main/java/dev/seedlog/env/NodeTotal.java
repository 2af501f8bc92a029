package dev.seedlog.env;

/** Node-wide counters that all shards of a process update. Each counter starts at 0, and most count bytes. */
public enum NodeTotal {
    /** The size of the stored state, such as replicas and groups, whose unused budgets are available to clients. */
    STATE,
    /** The memory in the shards' budgets for clients. */
    CLIENTS,
    /** The memory of all {@link HeapReservation}s. */
    RESERVATIONS,
    /** The fetch responses that followers are receiving, if they are larger than their shard's budget. */
    LARGE_FRAMES,
    /** The native memory that is reserved for large zstd windows. */
    NATIVE_CODECS,
    /** The cumulative size of denied reservations. It keeps growing while any operation waits for a reservation. */
    DENIED,
    /** The records in the heap that fetches have read on other shards, until a response takes them. */
    COPIES,
    /** The cumulative size of the log data that was written or prefetched, and so entered the page cache. */
    CACHED,
    /** The number of share sessions. */
    SHARE_SESSIONS
}
