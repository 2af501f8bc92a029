package dev.seedlog.log.producer;

import dev.seedlog.record.RecordBatch;
import dev.seedlog.record.Sequences;

/**
 * The state of one idempotent producer: its epoch, its last five batches, which identify duplicates (KIP-98), and the
 * first offset of its open transaction.
 */
public final class ProducerEntry {

    /** The most batches that a producer may have in flight. */
    static final int REMEMBERED_BATCHES = 5;
    /** Stands for no open transaction. */
    public static final long NO_TRANSACTION = -1;
    static final long ACTIVE = Long.MIN_VALUE;

    final long producerId;
    short epoch = RecordBatch.NO_PRODUCER_EPOCH;
    int coordinatorEpoch = -1;
    long lastTimestampMs = RecordBatch.NO_TIMESTAMP;
    long transactionFirstOffset = NO_TRANSACTION;
    /** The first time that {@link ProducerStates#expire} saw this entry; {@link #ACTIVE} before that. */
    long idleSinceNanos = ACTIVE;

    // The batches, oldest first.
    private int batches;
    private final int[] lastSequences = new int[REMEMBERED_BATCHES];
    private final int[] offsetDeltas = new int[REMEMBERED_BATCHES];
    private final long[] lastOffsets = new long[REMEMBERED_BATCHES];
    private final long[] timestamps = new long[REMEMBERED_BATCHES];

    ProducerEntry(long producerId) {
        this.producerId = producerId;
    }

    /** A copy for the next batch, with which the producer is active again. */
    ProducerEntry copy() {
        ProducerEntry copy = new ProducerEntry(producerId);
        copy.epoch = epoch;
        copy.coordinatorEpoch = coordinatorEpoch;
        copy.lastTimestampMs = lastTimestampMs;
        copy.transactionFirstOffset = transactionFirstOffset;
        copy.batches = batches;
        for (int i = 0; i < batches; i++) {
            copy.lastSequences[i] = lastSequences[i];
            copy.offsetDeltas[i] = offsetDeltas[i];
            copy.lastOffsets[i] = lastOffsets[i];
            copy.timestamps[i] = timestamps[i];
        }
        return copy;
    }

    void addBatch(int lastSequence, long lastOffset, int offsetDelta, long timestampMs) {
        if (batches == REMEMBERED_BATCHES) {
            batches--;
            for (int i = 0; i < batches; i++) {
                lastSequences[i] = lastSequences[i + 1];
                offsetDeltas[i] = offsetDeltas[i + 1];
                lastOffsets[i] = lastOffsets[i + 1];
                timestamps[i] = timestamps[i + 1];
            }
        }
        lastSequences[batches] = lastSequence;
        offsetDeltas[batches] = offsetDelta;
        lastOffsets[batches] = lastOffset;
        timestamps[batches] = timestampMs;
        batches++;
        lastTimestampMs = timestampMs;
    }

    /** Adds a batch from before the last one and after all others that are known. */
    void recallBatch(int lastSequence, long lastOffset, int offsetDelta, long timestampMs) {
        int last = --batches;
        int newestSequence = lastSequences[last];
        long newestOffset = lastOffsets[last];
        int newestDelta = offsetDeltas[last];
        long newestTimestampMs = timestamps[last];
        addBatch(lastSequence, lastOffset, offsetDelta, timestampMs);
        addBatch(newestSequence, newestOffset, newestDelta, newestTimestampMs);
    }

    /** Starts a new epoch, which has its own sequences. */
    void enterEpoch(short newEpoch) {
        if (epoch != newEpoch) {
            epoch = newEpoch;
            batches = 0;
        }
    }

    /** Whether the batch with this last offset is one that the producer may retry. */
    public boolean remembers(long lastOffset) {
        for (int i = 0; i < batches; i++) {
            if (lastOffsets[i] == lastOffset) {
                return true;
            }
        }
        return false;
    }

    /** The index of the known batch with exactly these sequences; -1 if there is none. */
    int find(int firstSequence, int lastSequence) {
        for (int i = 0; i < batches; i++) {
            if (lastSequences[i] == lastSequence
                    && Sequences.decrement(lastSequence, offsetDeltas[i]) == firstSequence) {
                return i;
            }
        }
        return -1;
    }

    /** Whether a known batch belongs to a transaction that has no marker yet. */
    boolean isInOpenTransaction(int batch) {
        return transactionFirstOffset != NO_TRANSACTION && lastOffsets[batch] >= transactionFirstOffset;
    }

    long firstOffsetOf(int batch) {
        return lastOffsets[batch] - offsetDeltas[batch];
    }

    long lastOffsetOf(int batch) {
        return lastOffsets[batch];
    }

    long timestampOf(int batch) {
        return timestamps[batch];
    }

    public long producerId() {
        return producerId;
    }

    public short epoch() {
        return epoch;
    }

    /** The last sequence, or {@link RecordBatch#NO_SEQUENCE}. */
    public int lastSequence() {
        return batches == 0 ? RecordBatch.NO_SEQUENCE : lastSequences[batches - 1];
    }

    /** The last record's offset, or -1. */
    public long lastOffset() {
        return batches == 0 ? -1 : lastOffsets[batches - 1];
    }

    int lastOffsetDelta() {
        return batches == 0 ? 0 : offsetDeltas[batches - 1];
    }

    /** The timestamp of the producer's last batch, in milliseconds since 1970. */
    public long lastTimestampMs() {
        return lastTimestampMs;
    }

    /** The epoch of the coordinator that sent the last marker, or -1. */
    public int coordinatorEpoch() {
        return coordinatorEpoch;
    }

    /** The first offset of the open transaction, or {@link #NO_TRANSACTION}. */
    public long transactionFirstOffset() {
        return transactionFirstOffset;
    }
}
