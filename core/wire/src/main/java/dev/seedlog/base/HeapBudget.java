package dev.seedlog.base;

/**
 * Divides a node's heap among its memory budgets. Each constant is the default size of one budget, as a fraction of the
 * heap. On a combined broker and controller, the heap budgets add up to the entire heap. An operator who overrides a
 * budget with a setting is responsible for keeping the total within the heap.
 *
 * <p>The process is assumed to have as much direct memory as heap. Connection buffers can be on or off the heap, so the
 * connection budgets count in full against both kinds of memory. The {@code DIRECT} budgets divide the remaining direct
 * memory.
 */
public enum HeapBudget {
    /** Topics, ACLs, users and tokens. */
    METADATA(4, Kind.OWN),
    /** The replicas of a broker, each with one segment. */
    REPLICAS(10, Kind.REUSABLE),
    /** The additional segments of all logs, beyond each replica's first segment. */
    SEGMENTS(4, Kind.OWN),
    /** Groups with their members and offsets. */
    GROUPS(8, Kind.REUSABLE),
    /** The states of share partitions at their coordinators. */
    SHARE_STATES(2, Kind.REUSABLE),
    /** Transactional ids. A stream processor may use a new id for each task and checkpoint. */
    TRANSACTIONS(8, Kind.REUSABLE),
    /** The producer ids in all partitions. */
    PRODUCERS(8, Kind.REUSABLE),
    /** The usage of client quotas. */
    QUOTAS(2, Kind.OWN),
    /** The blocks of compression codecs. */
    CODECS(2, Kind.OWN),
    /** The cached indexes of segments in an object store. */
    REMOTE_INDEXES(2, Kind.OWN),
    /** The parts that are being uploaded or verified. */
    UPLOADS(2, Kind.OWN),
    /** The connections and requests of the controller listeners. */
    CONTROLLER_CLIENTS(4, Kind.OWN),
    /** The reserve for the connections and requests of other nodes, which clients cannot take. */
    NODES(5, Kind.OWN),
    /** Client connections, requests and fetch sessions. This minimum applies when the other budgets are full. */
    CLIENTS(3, Kind.OWN),
    /** The cached records of segments in an object store. */
    REMOTE_CHUNKS(6, Kind.DIRECT),
    /** The compaction key maps. */
    CLEANER_KEYS(4, Kind.DIRECT),
    /** The fetch responses that followers are receiving. */
    FOLLOWERS(7, Kind.DIRECT),
    /** The free buffers that wait for the next frame or send. */
    POOLS(4, Kind.DIRECT),
    /** Records that are too large for a shard's portion of the other budgets. This budget is node-wide. */
    LARGE_RECORDS(28, Kind.SURPLUS);

    /** The kind of memory that backs a budget. */
    enum Kind {
        /** The heap. */
        OWN,
        /** The heap. Clients and large records may use whatever this budget leaves unused. */
        REUSABLE,
        /** The heap that clients and the {@code REUSABLE} budgets leave unused. */
        SURPLUS,
        /** Direct memory. */
        DIRECT
    }

    /** The number of parts in a heap. */
    static final int PARTS = 64;
    private static final int MAX_CLIENT_PARTS = 32;

    private final int parts;
    private final Kind kind;

    HeapBudget(int parts, Kind kind) {
        this.parts = parts;
        this.kind = kind;
    }

    Kind kind() {
        return kind;
    }

    /** The size of this budget for a given heap size, in bytes. */
    public long of(long heapBytes) {
        return heapBytes / PARTS * parts;
    }

    /**
     * The size to which a stored-state budget can be raised at runtime: half of the heap. The metadata gets a quarter,
     * because the active controller keeps a second copy.
     */
    public long maxLoadableBytes(long heapBytes) {
        return heapBytes / (this == METADATA ? 4 : 2);
    }

    /** The memory of clients on a node with little stored state: half of the heap. */
    public static long maxClientBytes(long heapBytes) {
        return heapBytes / PARTS * MAX_CLIENT_PARTS;
    }

    /**
     * The memory available to clients. Clients may use whatever the stored state leaves unused, because evicting
     * clients frees that memory immediately.
     *
     * @param stateBytes the size of the replicas, groups, share states, transactional ids and producer ids in this heap
     */
    public static long clientBytes(long heapBytes, long stateBytes) {
        return Math.min(maxClientBytes(heapBytes), bytesBesideState(heapBytes, stateBytes));
    }

    /** The memory that stored state leaves to clients and large records together. */
    public static long bytesBesideState(long heapBytes, long stateBytes) {
        long unusedBytes = -stateBytes;
        for (HeapBudget share : values()) {
            unusedBytes += share.kind == Kind.REUSABLE ? share.of(heapBytes) : 0;
        }
        return CLIENTS.of(heapBytes) + Math.max(0, unusedBytes);
    }
}
