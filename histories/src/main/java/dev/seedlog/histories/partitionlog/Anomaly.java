package dev.seedlog.histories.partitionlog;

/** The names of partition log anomalies, following Jepsen where possible. */
public final class Anomaly {

    /** A lost record: it was acknowledged or read, and is missing without having been deleted or compacted. */
    public static final String LOST_WRITE = "lost-write";
    /**
     * There are acknowledged records after the last record that was read, in a history without final reads, or with
     * final reads that stop before the last listed end offset.
     */
    public static final String UNSEEN = "unseen";
    /** A value is at two offsets. */
    public static final String DUPLICATE = "duplicate";
    /** An offset has two values. */
    public static final String INCONSISTENT_OFFSETS = "inconsistent-offsets";
    /** A read returned a record that was rejected or aborted. */
    public static final String G1A = "G1a";
    /** A value was read before it was sent. */
    public static final String G1C_REALTIME = "G1c-realtime";
    /** A transaction read a value that it had sent itself. */
    public static final String PRECOMMITTED_READ = "precommitted-read";
    /** A value was read that was never sent. */
    public static final String UNWRITTEN = "unwritten";
    /** One operation skipped records between those that it returned. */
    public static final String INT_POLL_SKIP = "int-poll-skip";
    /**
     * The next poll of a consumer skipped records. In a compacted topic, a skipped record is an anomaly only if no
     * newer record has the same record key.
     */
    public static final String POLL_SKIP = "poll-skip";
    /** One operation returned records out of order, or twice. */
    public static final String INT_NONMONOTONIC_POLL = "int-nonmonotonic-poll";
    /** The next poll of a consumer returned records before its position. */
    public static final String NONMONOTONIC_POLL = "nonmonotonic-poll";
    /** The records of one operation are not in the order in which they were sent. */
    public static final String INT_NONMONOTONIC_SEND = "int-nonmonotonic-send";
    /**
     * The records of a session are not in the order in which they were sent. Non-idempotent requests that timed out are
     * ignored, because they may arrive late.
     */
    public static final String NONMONOTONIC_SEND = "nonmonotonic-send";
    /** A record is before one that was known to be in the log when it was sent. */
    public static final String G0_REALTIME = "G0-realtime";
    /** The end offset of a partition decreased (KIP-207). */
    public static final String NONMONOTONIC_LATEST = "nonmonotonic-latest";
    /** A consumer got OFFSET_OUT_OF_RANGE for an offset that was in the log. */
    public static final String OFFSET_OUT_OF_RANGE = "offset-out-of-range";

    private Anomaly() {
    }
}
