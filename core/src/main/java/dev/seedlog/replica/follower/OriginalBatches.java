package dev.seedlog.replica.follower;

import dev.seedlog.log.epoch.LeaderEpochCache;
import dev.seedlog.log.segment.CorruptRange;
import dev.seedlog.record.CorruptBatches;
import dev.seedlog.record.RecordBatch;
import org.jspecify.annotations.Nullable;

/**
 * Reconstructs the original contents of a corrupt range in a follower's log from the leader's batches.
 *
 * <p>Without compaction, batches with the same offset and leader epoch are identical on all replicas (KIP-101). In the
 * compacted part of a log, a batch from the leader is used only if it partly matches the corrupt bytes, which shows
 * that the follower had the same batch. Other batches are skipped, because this replica has already compacted them
 * away, possibly along with the tombstones for their keys. Restoring those batches could bring deleted keys back.
 */
final class OriginalBatches {

    /** The result so far. */
    enum Progress {
        /** More batches are needed, from {@link #nextOffset} on. */
        INCOMPLETE,
        /** {@link #bytes} has all batches. */
        COMPLETE,
        /** The leader does not have the original batches, or they cannot be identified with certainty. */
        UNAVAILABLE
    }

    private final CorruptRange range;
    private final LeaderEpochCache epochs;
    private final @Nullable CorruptBatches evidence;
    private byte[] bytes = new byte[0];
    private int collectedBytes;
    private long nextOffset;

    /**
     * Prepares to collect the leader's batches for a corrupt range.
     *
     * @param evidence the corrupt bytes if the range is in the compacted part; otherwise null
     */
    OriginalBatches(CorruptRange range, LeaderEpochCache epochs, @Nullable CorruptBatches evidence) {
        this.range = range;
        this.epochs = epochs;
        this.evidence = evidence;
        // Skip the offset gap before the first batch, where the leader's log may be corrupt too.
        long storedOffset = evidence == null ? -1 : evidence.baseOffsetAt(0);
        this.nextOffset = range.overlaps(storedOffset, storedOffset + 1) ? storedOffset : range.startOffset();
    }

    /** The offset of the next batch to offer. */
    long nextOffset() {
        return nextOffset;
    }

    /** The batches, once they are complete. They have the size of the range. */
    byte[] bytes() {
        return bytes;
    }

    /** Collects the leader's next valid batch if it is one of the range's original batches. */
    Progress offer(RecordBatch batch) {
        if (isOriginal(batch)) {
            bytes = collectedBytes == 0 ? new byte[range.sizeBytes()] : bytes;
            batch.buffer().getBytes(batch.bufferOffset(), bytes, collectedBytes, batch.sizeBytes());
            collectedBytes += batch.sizeBytes();
        } else if (evidence == null) {
            return Progress.UNAVAILABLE;
        }
        nextOffset = batch.nextOffset();
        if (collectedBytes == range.sizeBytes() && (evidence != null || nextOffset == range.endOffset())) {
            return Progress.COMPLETE;
        }
        return nextOffset < range.endOffset() ? Progress.INCOMPLETE : Progress.UNAVAILABLE;
    }

    private boolean isOriginal(RecordBatch batch) {
        if (batch.baseOffset() < nextOffset || batch.partitionLeaderEpoch() != epochs.epochOf(batch.baseOffset())) {
            return false;
        }
        return evidence != null ? evidence.wasAt(collectedBytes, batch)
                : batch.baseOffset() == nextOffset && batch.sizeBytes() <= range.sizeBytes() - collectedBytes;
    }
}
