package dev.seedlog.base;

/**
 * The table that divides a node's heap among its budgets. The shares add up to one heap on a node with both roles. A
 * setting can replace a share, and then the sum is the operator's concern.
 *
 * <p>A process has as much direct memory as heap. Connections may have their whole budgets in either, and the direct
 * shares divide the rest.
 */
public enum HeapShare {
    /** Topics, ACLs, users and tokens. */
    METADATA(4, Kind.OWN),
    /** The replicas of a broker, each with one segment. */
    REPLICAS(12, Kind.LENT),
    /** The further segments of all logs. */
    SEGMENTS(4, Kind.OWN),
    /** Groups with their members and offsets. */
    GROUPS(8, Kind.LENT),
    /** The states of share partitions at their coordinators. */
    SHARE_STATES(2, Kind.LENT),
    /** Transactional ids. */
    TRANSACTIONS(4, Kind.LENT),
    /** The producer ids in all partitions. */
    PRODUCERS(8, Kind.LENT),
    /** The usage of client quotas. */
    QUOTAS(2, Kind.OWN),
    /** The blocks of compression codecs. */
    CODECS(2, Kind.OWN),
    /** The cached indexes of segments in an object store. */
    REMOTE_INDEXES(2, Kind.OWN),
    /** The parts that are being uploaded or verified. */
    UPLOADS(2, Kind.OWN),
    /** The connections and requests of the controller listeners. */
    CONTROLLER_CLIENTS(6, Kind.OWN),
    /** The reserve for the connections and requests of other nodes, which clients cannot take. */
    NODES(5, Kind.OWN),
    /** The connections, requests and fetch sessions of clients, if no other share has room to lend. */
    CLIENTS(3, Kind.OWN),
    /** The cached records of segments in an object store. */
    REMOTE_CHUNKS(6, Kind.DIRECT),
    /** The keys of the logs that are being compacted. */
    CLEANER_KEYS(4, Kind.DIRECT),
    /** The responses that followers are receiving. */
    FOLLOWERS(7, Kind.DIRECT),
    /** The free buffers that wait for the next frame or send. */
    POOLS(4, Kind.DIRECT),
    /** The records that are too large for their shard's parts of the other shares. The shards do not divide it. */
    LARGE_RECORDS(28, Kind.BORROWED);

    /** The memory that a share comes from. */
    enum Kind {
        /** The heap. */
        OWN,
        /** The heap; others borrow the unused part. */
        LENT,
        /** The heap that clients and lent shares leave unused. */
        BORROWED,
        /** Direct memory. */
        DIRECT
    }

    /** The number of parts in a heap. */
    static final int PARTS = 64;
    private static final int MAX_CLIENT_PARTS = 32;

    private final int parts;
    private final Kind kind;

    HeapShare(int parts, Kind kind) {
        this.parts = parts;
        this.kind = kind;
    }

    Kind kind() {
        return kind;
    }

    /** This share of a heap, in bytes. */
    public long of(long heapBytes) {
        return heapBytes / PARTS * parts;
    }

    /** The memory of clients on a node with little stored state: half of the heap. */
    public static long maxClientBytes(long heapBytes) {
        return heapBytes / PARTS * MAX_CLIENT_PARTS;
    }

    /**
     * The memory of clients. They borrow what stored state leaves unused, because an eviction can return it at once.
     *
     * @param stateBytes the size of the replicas, groups, share states, transactional ids and producer ids in this heap
     */
    public static long clientBytes(long heapBytes, long stateBytes) {
        return Math.min(maxClientBytes(heapBytes), bytesBesideState(heapBytes, stateBytes));
    }

    /** The memory that stored state leaves to clients and large records together. */
    public static long bytesBesideState(long heapBytes, long stateBytes) {
        long unusedBytes = -stateBytes;
        for (HeapShare share : values()) {
            unusedBytes += share.kind == Kind.LENT ? share.of(heapBytes) : 0;
        }
        return CLIENTS.of(heapBytes) + Math.max(0, unusedBytes);
    }
}
