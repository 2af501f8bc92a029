package dev.seedlog.log;

import dev.seedlog.log.io.LogContext;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Limits the disk reads that one fetch can queue. Prefetches run in FIFO order, so a fetch that prefetched hundreds of
 * cold partitions would delay all other readers of the disk, for far more data than fits in its response.
 *
 * <p>The fetch visits its logs in order, and counts their pending prefetches. Beyond the limit, it still reads cached
 * data, but starts no prefetch. The next completed prefetch wakes the fetch, which visits the logs again with a new
 * instance. Each log directory is counted separately, so that a stalled disk does not delay reads from another disk.
 */
public final class PrefetchLimit {

    private final long maxBytes;
    /** The pending bytes of the visited logs, by directory. Null while there are none, as in most fetches. */
    private @Nullable Map<LogContext, Long> pendingBytes;

    /** @param maxBytes the pending bytes per directory beyond which no prefetch starts; one log can exceed it */
    public PrefetchLimit(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Runs a fetch's read of one log, and counts at most {@code maxCountedBytes} of the log's pending prefetches. */
    public void read(PartitionLog log, int maxCountedBytes, Runnable read) {
        LogContext directory = log.state().context;
        PageCacheTracker tracker = log.reader().coldReads();
        if (pendingBytes != null && pendingBytes.getOrDefault(directory, 0L) > maxBytes) {
            directory.probes().hit("log.read.prefetch-limited");
            tracker.withoutPrefetching(read);
            return;
        }
        read.run();
        long bytes = Math.min(tracker.pendingBytes(), maxCountedBytes);
        if (bytes > 0) {
            if (pendingBytes == null) {
                pendingBytes = new LinkedHashMap<>();
            }
            pendingBytes.merge(directory, bytes, Long::sum);
        }
    }
}
