package dev.seedlog.log.epoch;

/**
 * The end of a leader epoch in a log: the result of OffsetForLeaderEpoch (KIP-101, KIP-279).
 *
 * @param epoch the largest epoch in the log that is not above the requested epoch, or -1 if it is unknown
 * @param endOffset the offset after that epoch's last record, or -1
 */
public record EpochEnd(int epoch, long endOffset) {

    /** The requested epoch is unknown. */
    public static final EpochEnd UNKNOWN = new EpochEnd(-1, -1);
}
