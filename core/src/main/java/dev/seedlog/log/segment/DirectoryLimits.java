package dev.seedlog.log.segment;

import dev.seedlog.base.HeapShare;
import dev.seedlog.env.Shards;

/**
 * The limits of one shard in one log directory.
 *
 * @param files the file descriptors
 * @param segmentHeapBytes the heap above which small segments do not roll
 * @param reserveBytes the free space that records leave, or {@link DirectorySpace#DERIVED_RESERVE}
 * @param writers the shards times the log directories, all of which may write to one volume
 */
public record DirectoryLimits(FileLimits files, long segmentHeapBytes, long reserveBytes, int writers) {

    /** The limits of the only shard and directory of a process with the default memory and no reserve. */
    public static DirectoryLimits ofOpenFiles(int maxOpenFiles) {
        return new DirectoryLimits(new FileLimits(Integer.MAX_VALUE, maxOpenFiles),
                HeapShare.SEGMENTS.of(Shards.DEFAULT_MEMORY_BYTES), 0, 1);
    }
}
