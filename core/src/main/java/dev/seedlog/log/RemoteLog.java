package dev.seedlog.log;

import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.producer.ProducerSnapshot;
import dev.seedlog.log.segment.AbortedTransaction;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The records of a partition that are in an object store. No method waits for the store: bytes that are not in memory
 * are requested, and the requests that wait for the partition are woken when they arrive.
 *
 * <p>Only the leader reads records. All offsets from {@link #startOffset()} to the local log start are in the store,
 * unless it has lost objects. Their readers wait.
 */
public interface RemoteLog {
    /** A search needs bytes that are on their way. It can be repeated when the partition has changed. */
    final class NotLoadedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public NotLoadedException() {
            super(null, null, false, false);
        }
    }

    /**
     * The result of a read.
     *
     * @param aborted the aborted transactions that have records in it, if they were requested
     * @param minWaitMs the time that a fetch waits for a cold read, whatever its own limit
     */
    record Read(LogRead batches, List<AbortedTransaction> aborted, int minWaitMs) {
    }

    /** The first offset of the partition in any tier; only a lower bound unless {@link #isLoaded()}. */
    long startOffset();

    /** Whether this broker leads the partition, and has read its manifest. */
    boolean isLoaded();

    /** The offset after the last uploaded record; -1 if there is none, or unless {@link #isLoaded()}. */
    long endOffset();

    /** The leader epochs of the uploaded records after their last gap; empty unless {@link #isLoaded()}. */
    List<EpochEntry> epochs();

    /**
     * Finds batches for a consumer, as {@link PartitionLog#readForConsumer} does.
     *
     * @param committedOnly whether the aborted transactions are needed
     * @throws CorruptFileException if the object is missing or damaged
     */
    Read read(long offset, int maxBytes, boolean minOneBatch, long upperBound, boolean committedOnly);

    /**
     * The first batch from an offset on that has this timestamp or a later one; null if only the local log can have it.
     *
     * @throws NotLoadedException if the result is not known yet
     * @throws CorruptFileException if an object is missing or damaged
     */
    @Nullable BatchPosition batchByTimestamp(long timestampMs, long fromOffset);

    /**
     * The largest timestamp in the segments that have records below the local log start; -1 if there is none.
     *
     * @throws NotLoadedException if it is not known yet
     */
    long maxTimestampMs();

    /** Has the leader advance the start of the partition: first in the manifest, then in the local log. */
    void deleteRecordsBefore(long offset);

    /** The leader has told this follower that the partition starts at this offset or later. That deletes no object. */
    void onLeaderStart(long offset);

    /**
     * Finds the offset at which a follower can begin its log, with the state of the producers there.
     *
     * @param minOffset the lowest offset that will do, unless the uploads end before it
     * @param leaderEpoch the epoch of the leader; a manifest of another one is not used
     * @param ofLeader the state at {@code minOffset}, if the leader has sent it. Then the search does not fail
     * @param done gets null if the search has failed
     */
    void findRestartPoint(long minOffset, int leaderEpoch, @Nullable ProducerSnapshot ofLeader,
            Consumer<@Nullable RestartPoint> done);

    /**
     * An offset at which a follower can begin its log.
     *
     * @param producers the state at that offset
     * @param epochBefore the leader epoch of the record before the requested offset; -1 if it is not in the store
     * @param isOnlyCopy whether the follower has earlier records that the store lacks, which it must set aside
     */
    record RestartPoint(ProducerSnapshot producers, int epochBefore, boolean isOnlyCopy) {
    }

    /** Cold bytes of the local log can be read now. */
    void onLocalReadable();
}
