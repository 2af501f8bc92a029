package dev.seedlog.log.config;

/**
 * The time from which retention measures the age of a segment.
 *
 * <p>Kafka measures age by record timestamps, so it deletes a backfill of old records seconds after acknowledging it. A
 * retention time that the user has set keeps that meaning. The default retention time also waits for the write.
 */
public enum AgeBasis {
    /** The newest record timestamp, as in Kafka. */
    TIMESTAMP,
    /**
     * The later of the newest record timestamp and the last write or upload. Each replica knows only its own writes, so
     * a replica that has copied a segment measures the segment's age from the copy.
     */
    TIMESTAMP_AND_WRITE;

    /** The time from which records with this newest timestamp and this last write or upload age. */
    public long startMs(long timestampMs, long writeMs) {
        return switch (this) {
            case TIMESTAMP -> timestampMs;
            case TIMESTAMP_AND_WRITE -> Math.max(timestampMs, writeMs);
        };
    }
}
