package dev.seedlog.log.segment;

import dev.seedlog.base.HeapShare;
import dev.seedlog.env.Shards;

/**
 * The limits of one shard in one log directory.
 *
 * @param maxOpenFiles the number of unused log files that stay open
 * @param segmentHeapBytes the heap above which small segments do not roll
 */
public record DirectoryLimits(int maxOpenFiles, long segmentHeapBytes) {

    /** The limits of the only shard and directory of a process with the default memory. */
    public static DirectoryLimits ofOpenFiles(int maxOpenFiles) {
        return new DirectoryLimits(maxOpenFiles, HeapShare.SEGMENTS.of(Shards.DEFAULT_MEMORY_BYTES));
    }
}
