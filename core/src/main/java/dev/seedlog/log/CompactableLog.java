package dev.seedlog.log;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.DiskDone;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.log.producer.ProducerStates;
import dev.seedlog.log.segment.AbortedTransaction;
import dev.seedlog.log.segment.LogContext;
import dev.seedlog.log.segment.Segment;
import java.util.List;

/** A log as the cleaner sees it. The cleaner reads segments and replaces them. It cannot append, or move an offset. */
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

    /** The end of the records that may be compacted: the lower one of last stable offset and recovery point. */
    long cleanableEndOffset();

    /** The idempotent producers. Callers must not change them. */
    ProducerStates producers();

    /** The aborted transactions that have records between {@code fromOffset} and {@code upperBound}. */
    List<AbortedTransaction> abortedTransactions(long fromOffset, long upperBound);

    /** Has the scrubber verify a segment that the cleaner cannot read. */
    void suspect(Segment segment);

    /** Whether a truncation is pending. No segment may be replaced until it ends. */
    boolean isTruncating();

    boolean isClosed();

    /** Whether a compaction runs, between {@link #beginCompaction} and {@link #endCompaction}. */
    boolean isCompacting();

    /** Keeps retention from deleting segments. The log notifies the compaction if it is truncated or closed. */
    void beginCompaction(OngoingCompaction compaction);

    /** Starts to check the offsets of a segment's batches, from the first one on. */
    BatchSequence sequenceOf(Segment segment);

    /** Durably removes segments from the {@link Inventory} that will be replaced, and allows gaps below an offset. */
    void prepareReplacement(List<Segment> replaced, long compactedBelow, DiskDone done);

    /** Makes the current recovery point, log start and high watermark durable. */
    void checkpoint(DiskDone done);

    /**
     * Replaces segments by the compacted one that was made from them.
     *
     * @param compactedBelow the end of the compacted range
     */
    void replaceSegments(List<Segment> replaced, Segment compacted, long compactedBelow);

    /** Ends the compaction. Retention stays paused until {@link #resumeRetention} or its next check. */
    void endCompaction();

    Uuid topicId();

    /** See {@link PartitionLog#setFullyReplicated}. */
    boolean isFullyReplicated();

    /** Deletes the segments below the log start that the compaction was reading. */
    void resumeRetention();
}
