package dev.seedlog.coordinator;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.FileRegion;
import dev.seedlog.base.Invariant;
import dev.seedlog.base.Nanos;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.event.CoordinatorEvent;
import dev.seedlog.log.LogRead;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.file.BadSectors;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.machine.ProducerIdAndEpoch;
import dev.seedlog.machine.RecordCodec;
import dev.seedlog.record.BadBatchException;
import dev.seedlog.record.BatchCursor;
import dev.seedlog.record.BatchError;
import dev.seedlog.record.ControlRecordType;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.record.RecordReader;
import dev.seedlog.wire.UnsupportedVersionException;
import dev.seedlog.wire.WireFormatException;
import dev.seedlog.wire.WireReader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Replays an internal topic partition from start to end, processing a bounded amount per event loop iteration. */
final class LogLoad<T> {

    private static final Logger LOG = LoggerFactory.getLogger(LogLoad.class);

    /** The number of bytes to replay per event loop iteration. */
    private static final int STEP_BYTES = 1_024 * 1_024;
    private static final long MIN_COLD_DELAY_NANOS = Nanos.ofMillis(1);
    private static final long MAX_COLD_DELAY_NANOS = Nanos.ofMillis(100);

    /** Receives the replayed records in log order. */
    interface Target<T> {

        /** A record, perhaps of a transaction. */
        void replay(T record, long offset);

        /** The end of a producer's transaction. */
        void transactionEnded(long producerId, boolean isCommitted);
    }

    private final PartitionLog log;
    private final int loadBytes;
    private final Target<T> target;
    private final RecordCodec<T> codec;
    private final RecordReader records;
    private final BatchCursor cursor = new BatchCursor();
    private final LoadBuffer buffer;
    private LoadState state = LoadState.READING;
    private long position;
    private long replayedEndOffset;
    /** The offset of the last read, and whether its buffer has unprocessed batches. */
    private long readFrom;
    private int readBytes;
    private boolean moreRead;
    private long delayNanos;
    private boolean hasUnsupportedTypes;

    LogLoad(PartitionLog log, RecordCodec<T> codec, RecordReader records, LoadBuffer buffer, int loadBytes,
            Target<T> target) {
        this.buffer = buffer;
        this.loadBytes = loadBytes;
        this.log = log;
        this.codec = codec;
        this.records = records;
        this.target = target;
        this.position = log.logStartOffset();
    }

    LoadState state() {
        return state;
    }

    /** The offset after the last replayed record. */
    long replayedEndOffset() {
        return replayedEndOffset;
    }

    /** How long to wait before the next {@link #advance}; 0 unless the load is waiting for the disk. */
    long delayNanos() {
        return delayNanos;
    }

    /** Reads the next part. */
    LoadState advance() {
        Invariant.check(state == LoadState.READING, "coordinator-load-once", "read in state " + state);
        try {
            step();
            // Appends queued in an earlier leader epoch are written at the end of the event loop iteration.
            if (position >= log.queuedEndOffset()) {
                become(LoadState.LOADED);
            }
        } catch (BadBatchException | WireFormatException | UnsupportedVersionException | CorruptFileException
                | DiskException | LogDirectoryOffline e) {
            log.probes().report(LOG,
                    new CoordinatorEvent.CoordinatorUnavailable(log.partition(), position, e.getMessage()));
            log.corruption().suspect(position, 0);
            release();
            become(LoadState.FAILED);
        }
        return state;
    }

    /** Cancels the load. */
    void abandon() {
        release();
    }

    private void release() {
        cursor.release();
        records.release();
        buffer.release(this);
    }

    private void step() {
        if (!buffer.take(this)) {
            return;
        }
        if (moreRead || read()) {
            replayStep();
        }
        if (!moreRead) {
            release();
        }
    }

    /**
     * Reads from the log.
     *
     * @return false at the end, or if the data is still being prefetched
     */
    private boolean read() {
        position = Math.max(position, log.logStartOffset());
        if (position >= log.logEndOffset()) {
            return false;
        }
        LogRead found = log.readWarm(position, loadBytes, true, log.logEndOffset());
        if (found.cold()) {
            delayNanos = Math.min(MAX_COLD_DELAY_NANOS, Math.max(MIN_COLD_DELAY_NANOS, 2 * delayNanos));
            return false;
        }
        delayNanos = 0;
        if (found.region() == null) {
            // The last records were compacted away.
            position = log.logEndOffset();
            return false;
        }
        try {
            read(found.region());
        } finally {
            found.region().release();
        }
        return true;
    }

    private void read(FileRegion region) {
        int sizeBytes = region.sizeBytes();
        buffer.bytes().checkLimit(sizeBytes);
        int read = BadSectors.readAll(region, buffer.bytes(), 0);
        if (read < sizeBytes) {
            throw new BadBatchException(BatchError.INVALID, "the file was truncated during loading");
        }
        cursor.wrap(buffer.bytes(), 0, sizeBytes);
        readFrom = position;
        readBytes = sizeBytes;
    }

    private void replayStep() {
        int until = cursor.position() + STEP_BYTES;
        BatchCursor.Step step;
        do {
            step = cursor.next();
            if (step == BatchCursor.Step.BATCH) {
                replay(cursor.batch());
            }
        } while (step == BatchCursor.Step.BATCH && cursor.position() < until);
        if (step == BatchCursor.Step.CORRUPT || position == readFrom) {
            throw new BadBatchException(BatchError.INVALID, cursor.problem());
        }
        moreRead = step == BatchCursor.Step.BATCH && cursor.position() < readBytes;
    }

    private void replay(RecordBatch batch) {
        if (!batch.isCrcValid()) {
            throw new BadBatchException(BatchError.INVALID, "the checksum of " + batch + " is wrong");
        }
        records.wrap(batch);
        while (records.next()) {
            if (batch.isControl()) {
                replayMarker(batch.producerId());
            } else if (records.hasKey() && records.offset() >= position) {
                replayRecord(batch);
            }
        }
        position = batch.nextOffset();
        replayedEndOffset = position;
    }

    private void replayRecord(RecordBatch batch) {
        BufferSlice value = records.hasValue() ? records.value() : null;
        T record = codec.read(requireNonNull(records.key()), value);
        if (record == null) {
            warnOfUnsupportedType();
            return;
        }
        target.replay(batch.isTransactional() ? codec.inTransaction(record,
                new ProducerIdAndEpoch(batch.producerId(), batch.producerEpoch())) : record, records.offset());
    }

    private void warnOfUnsupportedType() {
        if (!hasUnsupportedTypes) {
            hasUnsupportedTypes = true;
            LOG.warn("Partition {}: coordinator ignores records of unsupported types; the first is at offset {}, with"
                    + " type {}", log.partition(), records.offset(),
                    new WireReader().wrap(requireNonNull(records.key())).readInt16("key type"));
        }
    }

    private void replayMarker(long producerId) {
        ControlRecordType type = ControlRecordType.of(records);
        if (type == ControlRecordType.COMMIT || type == ControlRecordType.ABORT) {
            target.transactionEnded(producerId, type == ControlRecordType.COMMIT);
        }
    }

    private void become(LoadState next) {
        Invariant.check(state.canBecome(next), "coordinator-load-state", state + " cannot become " + next);
        state = next;
    }
}
