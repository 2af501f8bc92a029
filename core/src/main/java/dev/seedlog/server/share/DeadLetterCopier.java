package dev.seedlog.server.share;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.record.BadBatchException;
import dev.seedlog.record.BatchCursor;
import dev.seedlog.record.BatchError;
import dev.seedlog.record.ByteSink;
import dev.seedlog.record.CodecMemory;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.record.RecordReader;
import dev.seedlog.record.RecordWork;
import java.util.function.IntPredicate;
import org.agrona.DirectBuffer;

/**
 * Streams keys and values from source batches into a {@link DeadLetterBuffer}, over several event loop iterations if
 * necessary. Headers, unwanted records and oversized records are skipped without being held in memory.
 */
final class DeadLetterCopier {

    private final DeadLetterBuffer target;
    private final IntPredicate reserve;
    private final BatchCursor cursor;
    private final RecordReader reader;
    private final ByteSink keySink = this::onKey;
    private final ByteSink valueSink = this::onValue;
    private boolean isInBatch;
    /** The work so far, excluding the records of the current batch. */
    private long earlierWork;

    /**
     * No other code may use the codecs until {@link #release}.
     *
     * @param reserve reserves memory for a key and value of the given total size, and returns whether it succeeded
     */
    DeadLetterCopier(Codecs codecs, BufferSlice batches, DeadLetterBuffer target, IntPredicate reserve) {
        this.target = target;
        this.reserve = reserve;
        cursor = new BatchCursor().wrap(batches.buffer(), batches.offset(), batches.lengthBytes());
        reader = new RecordReader(codecs);
    }

    /** The {@link RecordWork} so far. */
    long work() {
        return earlierWork + (isInBatch ? reader.work() : 0);
    }

    /**
     * Continues until {@link #work} reaches a limit, and returns whether copying has finished.
     *
     * @throws BadBatchException if a batch is corrupt, or if there is too little memory
     */
    boolean advance(long untilWork) {
        while (!target.isComplete() && work() < untilWork) {
            if (isInBatch) {
                readPiece();
            } else if (cursor.next() == BatchCursor.Step.BATCH) {
                begin(cursor.batch());
            } else {
                return true;
            }
        }
        return target.isComplete();
    }

    private void begin(RecordBatch batch) {
        earlierWork += RecordWork.ofBatch(batch);
        if (!batch.isCrcValid()) {
            throw new BadBatchException(BatchError.INVALID, "the checksum of " + batch + " is wrong");
        } else if (batch.lastOffset() >= target.nextOffset()) {
            reader.wrap(batch);
            isInBatch = true;
        }
    }

    private void readPiece() {
        if (!reader.hasNext() || cursor.batch().lastOffset() < target.nextOffset()) {
            skipBatch();
        } else if (reader.skimPiece(keySink, valueSink) && isWanted()) {
            target.add(reader.keyLength(), reader.valueLength());
        }
    }

    /** Adds the current batch's remaining offsets without keys and values. */
    void skipBatch() {
        if (isInBatch) {
            target.addUpTo(cursor.batch().lastOffset());
            earlierWork = work();
            isInBatch = false;
        }
    }

    private boolean isWanted() {
        // Compaction may have removed the preceding records.
        target.addUpTo(reader.offset() - 1);
        return reader.offset() == target.nextOffset();
    }

    private void onKey(DirectBuffer source, int offset, int lengthBytes) {
        copy(source, offset, lengthBytes, reader.keyLength());
    }

    private void onValue(DirectBuffer source, int offset, int lengthBytes) {
        copy(source, offset, lengthBytes, Math.max(0, reader.keyLength()) + reader.valueLength());
    }

    private void copy(DirectBuffer source, int offset, int lengthBytes, int totalBytes) {
        if (lengthBytes > 0 && isWanted() && target.prepareCopy(totalBytes)) {
            if (!reserve.test(totalBytes)) {
                throw CodecMemory.shortage();
            }
            target.copy(source, offset, lengthBytes, totalBytes);
            earlierWork += lengthBytes;
        }
    }

    void release() {
        reader.release();
    }
}
