package dev.seedlog.log.segment;

/**
 * The file descriptors of one shard's logs in one log directory, and their division.
 *
 * @param descriptors the number of all descriptors
 * @param wantedFiles the number of files that should stay open, if the descriptors allow it
 */
public record FileLimits(int descriptors, int wantedFiles) {

    private static final int OPERATIONS_PART = 64;
    private static final int MIN_FLUSHES = 8;
    private static final int MIN_PREFETCHES = 2;
    private static final int MIN_OPEN_FILES = 4;
    private static final int CLOSING_PART = 16;

    /** The limit of concurrent flushes. */
    int maxFlushes() {
        return Math.max(MIN_FLUSHES, descriptors / OPERATIONS_PART);
    }

    /** The limit of concurrent prefetches for readers. */
    int maxPrefetches() {
        return Math.max(MIN_PREFETCHES, descriptors / OPERATIONS_PART);
    }

    /** The limit of open segments and indexes, including those that only responses keep open. */
    int maxOpenFiles() {
        return Math.max(MIN_OPEN_FILES, descriptors - maxFlushes() - maxPrefetches());
    }

    /** The limit of the files that responses hold. */
    int maxHeldFiles() {
        return maxOpenFiles() / 2;
    }

    /** The number of open files above which unused ones are closed. It leaves room for those that need a flush. */
    public int maxIdleFiles() {
        return Math.min(wantedFiles, maxOpenFiles() - maxOpenFiles() / CLOSING_PART);
    }
}
