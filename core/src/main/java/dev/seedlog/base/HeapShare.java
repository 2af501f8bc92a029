package dev.seedlog.base;

/**
 * The table that divides a node's heap among its budgets. The shares add up to one heap on a node with both roles. A
 * setting can replace a share, and then the sum is the operator's concern.
 */
public enum HeapShare {
    /** Topics, ACLs, users and tokens. */
    METADATA(4, false),
    /** The replicas of a broker, each with one segment. */
    REPLICAS(12, true),
    /** The further segments of all logs. */
    SEGMENTS(4, false),
    /** Groups with their members and offsets. */
    GROUPS(8, true),
    /** Transactional ids. */
    TRANSACTIONS(4, true),
    /** The producer ids in all partitions. */
    PRODUCERS(8, true),
    /** The usage of client quotas. */
    QUOTAS(2, false),
    /** The blocks of compression codecs. */
    CODECS(6, false),
    /** The connections and requests of the controller listeners. */
    CONTROLLER_CLIENTS(8, false),
    /** The reserve for the connections and requests of other nodes, which clients cannot take. */
    NODES(5, false),
    /** The connections, requests and fetch sessions of clients, if no other share has room to lend. */
    CLIENTS(3, false);

    /** The number of parts in a heap. */
    static final int PARTS = 64;
    private static final int MAX_CLIENT_PARTS = 32;
    private static final int REMOTE_READ_PARTS = 8;

    private final int parts;
    private final boolean isLent;

    HeapShare(int parts, boolean isLent) {
        this.parts = parts;
        this.isLent = isLent;
    }

    /** This share of a heap, in bytes. */
    public long of(long heapBytes) {
        return heapBytes / PARTS * parts;
    }

    /** The cache of records from an object store. Its used part counts as stored state, which clients cannot borrow. */
    public static long remoteReadBytes(long heapBytes) {
        return heapBytes / PARTS * REMOTE_READ_PARTS;
    }

    /** The memory of clients on a node with little stored state: half of the heap. */
    public static long maxClientBytes(long heapBytes) {
        return heapBytes / PARTS * MAX_CLIENT_PARTS;
    }

    /**
     * The memory of clients. They borrow what stored state leaves unused, because an eviction can return it at once.
     *
     * @param stateBytes the size of the replicas, groups, transactional ids and producer ids in this heap
     */
    public static long clientBytes(long heapBytes, long stateBytes) {
        long unusedBytes = -stateBytes;
        for (HeapShare share : values()) {
            unusedBytes += share.isLent ? share.of(heapBytes) : 0;
        }
        return Math.min(maxClientBytes(heapBytes), CLIENTS.of(heapBytes) + Math.max(0, unusedBytes));
    }
}
