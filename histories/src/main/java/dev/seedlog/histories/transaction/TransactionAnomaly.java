package dev.seedlog.histories.transaction;

/** The names of transaction anomalies, following Jepsen and Adya where possible. */
public final class TransactionAnomaly {

    /** Transactions read from each other in a cycle. */
    public static final String G1C = "G1c";
    /** A transaction read from one that started after it had committed, directly or indirectly. */
    public static final String G1C_REALTIME = "G1c-realtime";
    /** A record was read before the commit of its transaction was requested. */
    public static final String UNCOMMITTED_READ = "uncommitted-read";
    /**
     * For a transaction with an unknown outcome, some records were read and others are missing, although they cannot
     * have been deleted or superseded.
     */
    public static final String TORN = "torn";
    /** Two committed transactions of a group consumed the same offset. */
    public static final String CONSUMED_TWICE = "consumed-twice";

    private TransactionAnomaly() {
    }
}
