package dev.seedlog.log.segment;

/**
 * Limits the rolls of a shard's logs that are not flushed yet. Each needs several files and flushes.
 * Clients decide when segments roll, by sizes and timestamps, so one request could displace all other open files.
 * At the limit, segments grow beyond their settings until earlier rolls are flushed.
 */
public final class PendingRolls {
    private static final int MIN_ROLLS = 16;
    private static final int OPEN_FILES_PER_ROLL = 16;

    private final int maxRolls;
    private int rolls;

    PendingRolls(int maxOpenFiles) {
        this.maxRolls = Math.max(MIN_ROLLS, maxOpenFiles / OPEN_FILES_PER_ROLL);
    }

    /** Whether a segment may roll that does not have to. */
    public boolean hasRoom() {
        return rolls < maxRolls;
    }

    /** Counts rolls that have begun, or with a negative number those that are flushed. */
    public void add(int count) {
        rolls += count;
    }
}
