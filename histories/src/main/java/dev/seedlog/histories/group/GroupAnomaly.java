package dev.seedlog.histories.group;

/** The names of the anomalies that the consumer group checker reports. */
public final class GroupAnomaly {

    /** Two members own a partition in the same generation, or with the consumer protocol at the same time. */
    public static final String OVERLAP = "group-overlap";
    /** The generation or epoch of a member decreased. */
    public static final String NONMONOTONIC_GENERATION = "nonmonotonic-generation";
    /** An offset commit succeeded with an old generation, or with an old epoch for a revoked partition. */
    public static final String STALE_COMMIT = "stale-commit";
    /** A committed offset decreased without a reset. */
    public static final String NONMONOTONIC_COMMIT = "nonmonotonic-commit";
    /** The group returned another offset than the last committed one. */
    public static final String LOST_COMMIT = "lost-commit";
    /** The group returned an offset that was never committed. */
    public static final String UNCOMMITTED_OFFSET = "uncommitted-offset";

    private GroupAnomaly() {
    }
}
