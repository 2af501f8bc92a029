package dev.seedlog.record;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.LateInit;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Validates produced batches using the same rules as a Kafka broker. The checks run in this order:
 *
 * <ol>
 *   <li>there is exactly one batch, with magic 2, a known compression type and base offset 0 (Produce version 3 and
 *       later reject older formats with INVALID_RECORD);
 *   <li>the batch's size, checksum and counts are valid;
 *   <li>the batch is not a control batch;
 *   <li>an idempotent batch has a sequence number;
 *   <li>each record is valid.
 * </ol>
 *
 * <p>Records are decompressed incrementally, without allocating memory per record.
 */
public final class BatchValidator {

    private static final short FIRST_PRODUCE_VERSION_WITH_ZSTD = 7;

    private final Codecs codecs;
    private final BatchCursor cursor = new BatchCursor();
    private final BatchValidation validation = new BatchValidation();

    private @Nullable RecordReader reader;
    private int readerLimitBytes;

    @LateInit
    private ValidationRules rules;
    private long nowMs;
    /** The records of the current batch; null if its header was rejected. */
    private @Nullable RecordReader records;
    private long batchWork;
    private long largest;
    private int largestAt;
    private boolean consecutive;
    private int defectCount;

    /** A validator that uses a shard's codecs. */
    public BatchValidator(Codecs codecs) {
        this.codecs = codecs;
    }

    /**
     * Validates the records of a Produce request for one partition.
     *
     * @param produceVersion the version of the request, 3 or later
     * @param batchNowMs the current time in milliseconds since 1970, for the timestamp limits and LogAppendTime
     * @return the result, valid until the next call
     */
    public BatchValidation validate(DirectBuffer buffer, int offset, int lengthBytes, ValidationRules batchRules,
            short produceVersion, long batchNowMs) {
        begin(buffer, offset, lengthBytes, batchRules, produceVersion, batchNowMs);
        return requireNonNull(advance(Long.MAX_VALUE));
    }

    /**
     * Starts to {@link #validate} a batch incrementally. Until there is a result, the batch must not change and no
     * other code may use the codecs.
     */
    public void begin(DirectBuffer buffer, int offset, int lengthBytes, ValidationRules batchRules,
            short produceVersion, long batchNowMs) {
        validation.begin();
        rules = batchRules;
        nowMs = batchNowMs;
        records = null;
        batchWork = 0;
        try {
            if (loneBatch(buffer, offset, lengthBytes, produceVersion) && headerIsValid(cursor.batch())) {
                beginWalk(cursor.batch());
            }
        } catch (BadBatchException e) {
            validation.reject(e.error(), String.valueOf(e.getMessage()));
        }
    }

    /**
     * Continues until there is a result, or {@link #work()} has reached a limit.
     *
     * @return the result, valid until the next batch; null if there is none yet
     */
    public @Nullable BatchValidation advance(long untilWork) {
        try {
            if (records != null && !walk(cursor.batch(), untilWork - batchWork)) {
                return null;
            }
        } catch (BadBatchException e) {
            validation.reject(e.error(), String.valueOf(e.getMessage()));
        }
        return validation;
    }

    /** Drops the batch. The result stays valid. */
    public void release() {
        cursor.release();
        if (reader != null) {
            reader.release();
        }
    }

    /** The {@link RecordWork} for this batch so far. */
    public long work() {
        return batchWork + (records == null ? 0 : records.work());
    }

    /** Estimates the {@link RecordWork} to write the batch that has just been validated in its stored form. */
    public long rewriteWork(CompressionLevels levels) {
        long sizeBytes = Math.max(validation.batchSizeBytes(), records == null ? 0 : records.decompressedBytes());
        return RecordWork.ofWriting(validation.storedAs(), levels) * sizeBytes;
    }

    /** Moves the cursor to the batch, which must be the only one. */
    private boolean loneBatch(DirectBuffer buffer, int offset, int lengthBytes, short produceVersion) {
        int magic = magicOf(buffer, offset, lengthBytes);
        // An unknown magic value indicates corruption, which the cursor reports.
        if (magic >= 0 && magic < RecordBatch.MAGIC) {
            return reject(BatchError.INVALID, "a batch of magic " + magic + ", but only magic 2 is accepted");
        }
        BatchCursor.Step first = cursor.wrap(buffer, offset, lengthBytes).next();
        if (first == BatchCursor.Step.CORRUPT) {
            return reject(BatchError.CORRUPT, cursor.problem());
        }
        if (first != BatchCursor.Step.BATCH) {
            return reject(BatchError.INVALID, "there is no complete batch: "
                    + (first == BatchCursor.Step.END ? "nothing was sent" : cursor.problem()));
        }
        int sizeBytes = cursor.batch().sizeBytes();
        validation.sized(sizeBytes, cursor.batch().recordCount());
        int compressionId = cursor.batch().compressionId();
        if (!Compression.isKnown(compressionId)) {
            return reject(BatchError.BAD_COMPRESSION, "unknown compression type " + compressionId);
        }
        if (compressionId == Compression.ZSTD.id() && produceVersion < FIRST_PRODUCE_VERSION_WITH_ZSTD) {
            return reject(BatchError.BAD_COMPRESSION, "zstd requires Produce version 7 or later, but the request has"
                    + " version " + produceVersion);
        }
        BatchCursor.Step second = cursor.next();
        if (second == BatchCursor.Step.BATCH) {
            return reject(BatchError.INVALID, "more than one batch was sent for a partition");
        }
        if (second == BatchCursor.Step.CORRUPT) {
            return reject(BatchError.CORRUPT, cursor.problem());
        }
        // Like Kafka, ignores an incomplete batch at the end.
        cursor.wrap(buffer, offset, sizeBytes).next();
        return true;
    }

    private static int magicOf(DirectBuffer buffer, int offset, int lengthBytes) {
        boolean hasMagic = lengthBytes >= RecordBatch.SIZE_UP_TO_MAGIC_BYTES;
        return hasMagic ? buffer.getByte(offset + RecordBatch.MAGIC_AT) : RecordBatch.MAGIC;
    }

    private boolean headerIsValid(RecordBatch batch) {
        if (batch.baseOffset() != 0) {
            return reject(BatchError.INVALID, "the base offset is " + batch.baseOffset() + " where 0 is expected");
        }
        // The default of a topic's max.message.bytes is message.max.bytes.
        if (batch.sizeBytes() > rules.maxBatchBytes()) {
            return reject(BatchError.TOO_LARGE, "the batch has " + batch.sizeBytes() + " bytes, more than the "
                    + rules.maxBatchBytes() + " of max.message.bytes");
        }
        if (!batch.isCrcValid()) {
            return reject(BatchError.CORRUPT, "the computed checksum " + batch.computeCrc() + " does not match the"
                    + " stored checksum " + batch.crc());
        }
        int count = batch.recordCount();
        if (count <= 0 || batch.lastOffsetDelta() < 0 || count != batch.lastOffsetDelta() + 1L) {
            return reject(BatchError.INVALID, "the batch header declares " + count
                    + " records and the last offset delta " + batch.lastOffsetDelta());
        }
        if (batch.isControl()) {
            return reject(BatchError.INVALID, "a producer may not write control records");
        }
        return producerIsConsistent(batch);
    }

    /**
     * Checks the producer fields of the header. Kafka finds some of these errors only when it rewrites the batch. No
     * client sends them.
     */
    private boolean producerIsConsistent(RecordBatch batch) {
        if (batch.producerId() == RecordBatch.NO_PRODUCER_ID) {
            return !batch.isTransactional() || reject(BatchError.INVALID, "a transactional batch has no producer id");
        }
        if (batch.producerId() < 0 || batch.producerEpoch() < 0 || batch.baseSequence() < 0) {
            return reject(BatchError.INVALID, "producer " + batch.producerId() + " sent a negative id, epoch or"
                    + " sequence: epoch " + batch.producerEpoch() + ", sequence " + batch.baseSequence());
        }
        return true;
    }

    private void beginWalk(RecordBatch batch) {
        batchWork = RecordWork.ofBatch(batch);
        largest = RecordBatch.NO_TIMESTAMP;
        largestAt = batch.lastOffsetDelta();
        consecutive = true;
        defectCount = 0;
        records = readerFor(rules.maxDecompressedBytes()).wrap(batch);
    }

    /** Returns whether all records are read. */
    private boolean walk(RecordBatch batch, long untilWork) {
        do {
            if (requireRecords().skimPiece()) {
                check(batch);
            }
            if (!requireRecords().hasNext()) {
                conclude(batch);
                return true;
            }
        } while (requireRecords().work() < untilWork);
        return false;
    }

    private void check(RecordBatch batch) {
        if (requireRecords().bodyBytes() > rules.maxRecordBytes() && batch.compression() != Compression.NONE) {
            throw new BadBatchException(BatchError.INVALID, "a record has " + requireRecords().bodyBytes()
                    + " bytes after decompression, and max.decompressed.message.bytes is " + rules.maxRecordBytes());
        }
        consecutive &= requireRecords().offsetDelta() == requireRecords().index();
        if (requireRecords().timestamp() > largest) {
            largest = requireRecords().timestamp();
            largestAt = requireRecords().index();
        }
        BatchError defect = defectOf(requireRecords(), batch, rules, nowMs);
        if (defect != BatchError.NONE) {
            validation.defect(requireRecords().index(), defect);
            defectCount++;
        }
    }

    private void conclude(RecordBatch batch) {
        if (defectCount > 0) {
            validation.defective(defectCount);
            return;
        }
        // message.timestamp.type (log.message.timestamp.type) may replace the producer's timestamps.
        if (rules.timestampType() == TimestampType.LOG_APPEND_TIME) {
            validation.timestamps(nowMs, batch.lastOffsetDelta());
        } else {
            validation.timestamps(largest, largestAt);
        }
        // compression.type decides whether the batch must be recompressed.
        Compression stored = rules.compression().storedAs(batch.compression());
        validation.stored(stored, !consecutive || stored != batch.compression());
    }

    private static BatchError defectOf(RecordReader record, RecordBatch batch, ValidationRules rules, long nowMs) {
        if (rules.keysRequired() && !record.hasKey()) {
            return BatchError.INVALID;
        }
        if (rules.timestampType() == TimestampType.CREATE_TIME && record.timestamp() != RecordBatch.NO_TIMESTAMP) {
            // Overflows for extreme timestamps, as in Kafka.
            long ageMs = nowMs - record.timestamp();
            // The limits are message.timestamp.before.max.ms and message.timestamp.after.max.ms
            // (log.message.timestamp.before.max.ms, log.message.timestamp.after.max.ms).
            boolean tooFar = ageMs > rules.timestampBeforeMaxMs() || -ageMs > rules.timestampAfterMaxMs();
            return tooFar ? BatchError.BAD_TIMESTAMP : BatchError.NONE;
        }
        boolean appendTime = batch.timestampType() == TimestampType.LOG_APPEND_TIME;
        return appendTime ? BatchError.BAD_TIMESTAMP : BatchError.NONE;
    }

    private RecordReader readerFor(int maxDecompressedBytes) {
        if (reader == null || readerLimitBytes != maxDecompressedBytes) {
            reader = new RecordReader(codecs, maxDecompressedBytes);
            readerLimitBytes = maxDecompressedBytes;
        }
        return reader;
    }

    private boolean reject(BatchError error, String message) {
        validation.reject(error, message);
        return false;
    }

    /** The reader, during the walk over the records. */
    private RecordReader requireRecords() {
        return requireNonNull(records);
    }
}
