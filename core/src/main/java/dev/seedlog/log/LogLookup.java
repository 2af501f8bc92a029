package dev.seedlog.log;

import dev.seedlog.log.integrity.LogView;
import dev.seedlog.log.segment.AbortedTransaction;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds batches by offset or timestamp, and aborted transactions by offset range.
 *
 * <p>Call {@link PartitionLog#lookup} for each use: the instance changes when the log moves to another log directory.
 */
public final class LogLookup {

    private final LogStorage storage;
    private final LogState log;

    LogLookup(LogStorage storage) {
        this.storage = storage;
        this.log = storage.state;
    }

    /**
     * The first batch that has a record with this timestamp or a later one. The search starts at {@code
     * fromOffset}, or at the log start if that is higher. The caller searches the batch for the record. If the record
     * is below the log start, the caller searches again after the batch.
     */
    public @Nullable BatchPosition batchByTimestamp(long timestampMs, long fromOffset) {
        return log.search(
                () -> storage.reader.batchByTimestamp(timestampMs, Math.max(fromOffset, log.offsets.start())));
    }

    /** The first batch that has the log's largest timestamp. */
    public @Nullable BatchPosition batchOfMaxTimestamp() {
        return log.search(storage.reader::batchOfMaxTimestamp);
    }

    /**
     * The batch that contains this offset, or the next batch if compaction removed the offset; null if there is no such
     * batch.
     */
    public @Nullable BatchPosition batchAt(long offset) {
        return log.search(() -> storage.reader.batchAt(offset));
    }

    /**
     * The aborted transactions in the range of a read.
     *
     * @param fromOffset the start of the read
     * @param sizeBytes the number of bytes that the read returned
     */
    public List<AbortedTransaction> abortedTransactionsOfRead(long fromOffset, int sizeBytes) {
        return log.search(() -> storage.reader.abortedTransactions(fromOffset, sizeBytes, storage.lastStableOffset()));
    }

    /** The aborted transactions that have records between {@code fromOffset} and {@code upperBound}. */
    public List<AbortedTransaction> abortedTransactions(long fromOffset, long upperBound) {
        return log.search(() -> storage.reader.abortedTransactions(fromOffset, upperBound));
    }

    /** See {@link LogView#certainEpochOf}. */
    public int certainEpochOf(long offset) {
        return log.certainEpochOf(offset);
    }

    /**
     * Runs lookups in this log, provided that they read only data that is expected to be in the page cache.
     *
     * @throws NotLoadedException if they need other data; retry after {@link PartitionLog.Listener#onPrefetched}
     */
    public <T> T withoutBlocking(Supplier<T> lookups) {
        return storage.reader.withoutBlocking(lookups);
    }
}
