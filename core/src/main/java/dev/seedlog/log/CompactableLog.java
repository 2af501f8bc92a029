package dev.seedlog.log;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.DiskDone;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.log.producer.ProducerStateManager;
import dev.seedlog.log.segment.AbortedTransaction;
import dev.seedlog.log.segment.LogContext;
import dev.seedlog.log.segment.Segment;
import java.util.List;

/**
 * The log operations available to the log cleaner. The cleaner can read and replace segments, but cannot append records
 * or change the log's offsets.
 */
public interface CompactableLog {

    LogContext context();

    TopicPartition partition();

    String directory();

    LogConfig config();

    /** The segments, oldest first. Callers must not change the list. */
    List<Segment> segments();

    /** The index of the last segment that begins at or before an offset; 0 if there is none. */
    int segmentNumberOf(long offset);

    /** Whether an offset is between the log start and the log end, both included. */
    boolean isInRange(long offset);

    long logStartOffset();

    /** The upper bound for compaction: the minimum of the last stable offset and the recovery point. */
    long cleanableEndOffset();

    /** The idempotent producers. Callers must not change them. */
    ProducerStateManager producers();

    /** The aborted transactions that have records between {@code fromOffset} and {@code upperBound}. */
    List<AbortedTransaction> abortedTransactions(long fromOffset, long upperBound);

    /** Asks the scrubber to verify a segment that the cleaner failed to read. */
    void suspect(Segment segment);

    /** Whether a truncation is pending. No segment may be replaced until it ends. */
    boolean isTruncating();

    boolean isClosed();

    /** Whether a compaction is in progress, between {@link #beginCompaction} and {@link #endCompaction}. */
    boolean isCompacting();

    /**
     * Registers a compaction, which prevents retention from deleting segments. The compaction is notified if the log is
     * truncated or closed.
     */
    void beginCompaction(OngoingCompaction compaction);

    /** Creates a validator for the batch offsets in a segment, positioned before the first batch. */
    BatchSequence sequenceOf(Segment segment);

    /**
     * Durably updates the {@link Inventory} before a segment swap: removes the segments that are about to be replaced,
     * and permits offset gaps below {@code compactedBelow}.
     */
    void prepareReplacement(List<Segment> replaced, long compactedBelow, DiskDone done);

    /** Makes the current recovery point, log start and high watermark durable. */
    void checkpoint(DiskDone done);

    /**
     * Replaces a group of segments with the segment produced by compacting them.
     *
     * @param compactedBelow the end of the compacted range
     */
    void replaceSegments(List<Segment> replaced, Segment compacted, long compactedBelow);

    /** Ends the compaction. Segment deletion resumes on {@link #resumeRetention} or at the next retention check. */
    void endCompaction();

    Uuid topicId();

    /** See {@link LogCleanup#setFullyReplicated}. */
    boolean isFullyReplicated();

    /** Deletes the segments below the log start offset that were kept because the compaction was reading them. */
    void resumeRetention();
}
