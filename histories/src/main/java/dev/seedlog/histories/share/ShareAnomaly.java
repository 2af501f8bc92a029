package dev.seedlog.histories.share;

/** The names of the anomalies that the share group checker reports. */
public final class ShareAnomaly {

    /** A delivered value was never sent, was rejected, or is not the one that the log has at its offset. */
    public static final String WRONG_RECORD = "share-wrong-record";
    /** A group with read_committed got a record of an aborted or open transaction. */
    public static final String UNCOMMITTED = "share-uncommitted";
    /** A record was delivered after it was accepted or rejected, or from below the start offset. */
    public static final String REDELIVERED = "share-redelivered";
    /**
     * A record was delivered while a member held its lock, and no release, lock expiry, session end or reload explains
     * the delivery. A renewal restarts the lock timeout. {@link ClockDrift} allows for a fast broker clock.
     */
    public static final String OVERLAP = "share-overlap";
    /** An acknowledgement succeeded for an unfinished record that the member did not hold. */
    public static final String STALE_ACK = "share-stale-ack";
    /** A delivery count did not rise by one, or exceeded the limit. */
    public static final String DELIVERY_COUNT = "share-delivery-count";
    /** The start offset passed an unfinished record. */
    public static final String LOST = "share-lost";
    /** A record is unfinished at the end. */
    public static final String STALLED = "share-stalled";
    /** The start offset decreased without a reset. */
    public static final String NONMONOTONIC_START = "share-nonmonotonic-start";
    /** The lag is not 0 at the end, although all records are finished. */
    public static final String LAG = "share-lag";
    /** A fetch in the mode record_limit acquired more records than it asked for. */
    public static final String TOO_MANY_RECORDS = "share-too-many-records";

    private ShareAnomaly() {
    }
}
