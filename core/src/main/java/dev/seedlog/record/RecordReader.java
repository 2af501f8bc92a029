package dev.seedlog.record;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.LateInit;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the records of a compressed or uncompressed batch. This is a flyweight that exposes one record at a
 * time. A decompressed record is held in the reader's memory and is valid until the reader advances. An uncompressed
 * record is read in place from its batch.
 *
 * <p>The reader validates every field of a record: the size, the numeric fields and the headers. No bytes may follow
 * the last record. Offsets may have gaps, because compaction removes records.
 *
 * <pre>
 * record: length varint | attributes int8 | timestampDelta varlong | offsetDelta varint | keyLength varint | key
 *         valueLength varint | value | headerCount varint | headers
 * header: keyLength varint | key (UTF-8) | valueLength varint | value
 * </pre>
 *
 * <p>A negative key or value length means null.
 */
public final class RecordReader {

    /** The default limit for the decompressed size of a batch. */
    public static final int DEFAULT_MAX_DECOMPRESSED_BYTES = 128 * 1_024 * 1_024;

    private final RecordInput input;

    private final RecordBatch released = new RecordBatch();
    private RecordBatch batch = released;
    @LateInit
    private Compression compression;
    private long baseOffset;
    private long baseTimestamp;
    private int baseSequence;
    private boolean logAppendTime;
    private int recordCount;
    private int shown;

    private int offsetDelta;
    private long timestamp;
    private int sizeBytes;
    private int keyOffset;
    private int bodyBytes;
    private int keyLength;
    private int valueOffset;
    private int valueLength;
    private int headerCount;
    private int headersOffset;
    private long bodyEnd;

    private final HeaderCursor headers = new HeaderCursor();
    private long headersRead;
    /** The field in which {@link #skimPiece()} has stopped, and its bytes that are not read yet. */
    private Field stoppedIn = Field.NONE;
    private int fieldBytesLeft;
    private long headerFieldsLeft;

    /** The record fields that can be arbitrarily large. */
    private enum Field {
        NONE, KEY, VALUE, HEADERS
    }

    /** A reader that rejects batches with more than {@code maxDecompressedBytes} decompressed bytes. */
    public RecordReader(Codecs codecs, int maxDecompressedBytes) {
        this.input = new RecordInput(codecs, maxDecompressedBytes);
    }

    /** A reader with the default limit for decompressed bytes. */
    public RecordReader(Codecs codecs) {
        this(codecs, DEFAULT_MAX_DECOMPRESSED_BYTES);
    }

    /**
     * Starts a batch whose size was validated.
     *
     * @throws BadBatchException if the compression type is unknown or the record count is negative
     */
    public RecordReader wrap(RecordBatch recordBatch) {
        if (!Compression.isKnown(recordBatch.compressionId())) {
            throw new BadBatchException(BatchError.BAD_COMPRESSION,
                    "unknown compression type " + recordBatch.compressionId());
        }
        batch = recordBatch;
        compression = batch.compression();
        baseOffset = batch.baseOffset();
        baseTimestamp = batch.baseTimestamp();
        baseSequence = batch.baseSequence();
        logAppendTime = batch.timestampType() == TimestampType.LOG_APPEND_TIME;
        recordCount = batch.recordCount();
        shown = 0;
        headersRead = 0;
        stoppedIn = Field.NONE;
        if (recordCount < 0) {
            throw new BadBatchException(BatchError.INVALID, "the batch header declares " + recordCount + " records");
        }
        if (recordCount > 0) {
            input.wrap(batch);
        }
        return this;
    }

    /**
     * Advances to the next record.
     *
     * @return false after the last record
     * @throws BadBatchException if a record is malformed; the reader cannot continue then
     */
    public boolean next() {
        if (shown == recordCount) {
            return false;
        }
        int bodyBytes = beginBody();
        input.require(bodyBytes);
        readFields(null, null);
        headersOffset = input.position();
        skipHeaders();
        endBody();
        return true;
    }

    /** Advances to the next record without its key, value and headers. Faster than {@link #next()}. */
    public boolean skim() {
        if (shown == recordCount) {
            return false;
        }
        beginBody();
        readFields(null, null);
        skipHeaders();
        endBody();
        return true;
    }

    /** Whether the batch has a record that was not read to its end. */
    public boolean hasNext() {
        return shown < recordCount;
    }

    /**
     * Like {@link #skim()}, but reads only a piece of a large record. The next call continues there.
     *
     * @return whether the record is complete
     */
    public boolean skimPiece() {
        return skimPiece(null);
    }

    /** Like {@link #skimPiece()}, but passes the key to a sink. A record of any size needs no additional memory. */
    public boolean skimPiece(@Nullable ByteSink key) {
        return skimPiece(key, null);
    }

    /**
     * Like {@link #skimPiece()}, but passes the key and the value to sinks. A sink may query the record's offset, and
     * the length of its own field and of earlier fields.
     */
    public boolean skimPiece(@Nullable ByteSink key, @Nullable ByteSink value) {
        if (stoppedIn == Field.NONE) {
            if (beginBody() <= RecordWork.PIECE_BYTES) {
                readFields(key, value);
                skipHeaders();
                endBody();
                return true;
            }
            readTimestampAndOffset();
            keyLength = beginField(Field.KEY);
        }
        long pieceEnd = input.consumed() + RecordWork.PIECE_BYTES;
        while (stoppedIn != Field.NONE && input.consumed() < pieceEnd) {
            int partBytes = Math.min(fieldBytesLeft, RecordWork.PIECE_BYTES);
            input.skip(partBytes, switch (stoppedIn) {
                case KEY -> key;
                case VALUE -> value;
                default -> null;
            });
            fieldBytesLeft -= partBytes;
            if (fieldBytesLeft == 0) {
                beginNextField();
            }
        }
        return stoppedIn == Field.NONE;
    }

    /** Whether {@link #skimPiece()} has stopped within a record. */
    public boolean isInRecord() {
        return stoppedIn != Field.NONE;
    }

    private void beginNextField() {
        if (stoppedIn == Field.KEY) {
            valueLength = beginField(Field.VALUE);
        } else if (stoppedIn == Field.VALUE) {
            readHeaderCount();
            headerFieldsLeft = 2L * headerCount;
            stoppedIn = Field.HEADERS;
        } else if (headerFieldsLeft == 0) {
            stoppedIn = Field.NONE;
            endBody();
        } else if (headerFieldsLeft-- % 2 == 0) {
            headersRead++;
            requireHeaderKey(beginField(Field.HEADERS));
        } else {
            beginField(Field.HEADERS);
        }
    }

    private int beginField(Field field) {
        int lengthBytes = Math.max(Varints.NULL_LENGTH, input.readVarint());
        requireWithinBody(lengthBytes);
        stoppedIn = field;
        fieldBytesLeft = Math.max(0, lengthBytes);
        return lengthBytes;
    }

    /** The {@link RecordWork} for the records of this batch so far. */
    public long work() {
        return recordCount <= 0 ? 0
                : RecordWork.ofReading(compression, input.decompressedBytes(), shown, headersRead);
    }

    /** The bytes that have been decompressed for this batch so far. */
    long decompressedBytes() {
        return input.decompressedBytes();
    }

    /**
     * Advances to the next record, and reads only its offset and timestamp. {@link BatchBuilder#beginCopy} can then
     * copy the record in pieces. The other fields are not checked, so the batch must have been read before.
     */
    public boolean nextToCopy() {
        if (shown == recordCount) {
            return false;
        }
        if (shown > 0) {
            input.skip(unreadBytes(), null);
        }
        beginBody();
        readTimestampAndOffset();
        shown++;
        return true;
    }

    /** The size of key, value and headers after {@link #nextToCopy()}, with their lengths. */
    int unreadBytes() {
        return (int) (bodyEnd - input.consumed());
    }

    /**
     * Consumes a piece of the {@link #unreadBytes()}, and passes it to a sink unless that is null.
     *
     * @return whether it was the last piece of the record
     */
    public boolean copyPiece(@Nullable ByteSink sink) {
        input.skip(Math.min(RecordWork.PIECE_BYTES, unreadBytes()), sink);
        return unreadBytes() == 0;
    }

    private int beginBody() {
        long recordStart = input.consumed();
        bodyBytes = input.readVarint();
        if (bodyBytes < 0) {
            throw invalid("a record declares " + bodyBytes + " bytes");
        }
        long bodyStart = input.consumed();
        bodyEnd = bodyStart + bodyBytes;
        sizeBytes = (int) Math.min(Integer.MAX_VALUE, bodyEnd - recordStart);
        return bodyBytes;
    }

    private void readTimestampAndOffset() {
        input.readByte();
        long timestampDelta = input.readVarlong();
        timestamp = logAppendTime ? batch.maxTimestamp() : baseTimestamp + timestampDelta;
        offsetDelta = input.readVarint();
    }

    private void readFields(@Nullable ByteSink key, @Nullable ByteSink value) {
        readTimestampAndOffset();
        keyLength = Math.max(Varints.NULL_LENGTH, input.readVarint());
        keyOffset = input.position();
        skipWithinBody(keyLength, key);
        valueLength = Math.max(Varints.NULL_LENGTH, input.readVarint());
        valueOffset = input.position();
        skipWithinBody(valueLength, value);
        readHeaderCount();
    }

    private void readHeaderCount() {
        headerCount = input.readVarint();
        // Each header has at least two bytes.
        if (headerCount < 0 || headerCount > bodyEnd - input.consumed()) {
            throw invalid("a record declares " + headerCount + " headers");
        }
    }

    private void skipHeaders() {
        headersRead += headerCount;
        for (int i = 0; i < headerCount; i++) {
            int headerKeyLength = input.readVarint();
            requireHeaderKey(headerKeyLength);
            skipWithinBody(headerKeyLength, null);
            skipWithinBody(input.readVarint(), null);
        }
    }

    private static void requireHeaderKey(int lengthBytes) {
        if (lengthBytes < 0) {
            throw invalid("a header's key has " + lengthBytes + " bytes");
        }
    }

    private void endBody() {
        if (input.consumed() != bodyEnd) {
            throw invalid("a record ends " + (bodyEnd - input.consumed()) + " bytes away from its declared end");
        }
        shown++;
        if (shown == recordCount && !input.exhausted()) {
            throw invalid("bytes follow the last of " + recordCount + " records");
        }
    }

    private void skipWithinBody(int lengthBytes, @Nullable ByteSink sink) {
        if (lengthBytes > 0) {
            requireWithinBody(lengthBytes);
            input.skip(lengthBytes, sink);
        }
    }

    private void requireWithinBody(int lengthBytes) {
        if (lengthBytes > 0 && lengthBytes > bodyEnd - input.consumed()) {
            throw invalid("a field of " + lengthBytes + " bytes is longer than its record");
        }
    }

    private static BadBatchException invalid(String message) {
        return new BadBatchException(BatchError.INVALID, message);
    }

    /** The leader epoch of the batch. */
    public int leaderEpoch() {
        return batch.partitionLeaderEpoch();
    }

    public RecordBatch batch() {
        return batch;
    }

    public long offset() {
        return baseOffset + offsetDelta;
    }

    /** The offset minus the batch's base offset. */
    public int offsetDelta() {
        return offsetDelta;
    }

    /** The position in the batch, from 0. */
    public int index() {
        return shown - 1;
    }

    /** The timestamp in milliseconds since 1970, according to the batch's timestamp type. */
    public long timestamp() {
        return timestamp;
    }

    /** The sequence number, or {@link RecordBatch#NO_SEQUENCE}. */
    public int sequence() {
        return baseSequence < 0 ? RecordBatch.NO_SEQUENCE : Sequences.increment(baseSequence, offsetDelta);
    }

    /** The decompressed size of the record without its length. */
    int bodyBytes() {
        return bodyBytes;
    }

    /** The decompressed size of the record. */
    public int sizeBytes() {
        return sizeBytes;
    }

    /** The buffer with key, value and headers; valid until the next record. */
    public DirectBuffer buffer() {
        return input.buffer();
    }

    /** Whether the key is not null. */
    public boolean hasKey() {
        return keyLength >= 0;
    }

    /** The position of the key in {@link #buffer()}. */
    public int keyOffset() {
        return keyOffset;
    }

    /** The length of the key, or -1 for null. */
    public int keyLength() {
        return keyLength;
    }

    /** Whether the value is not null. A record with a null value is a tombstone. */
    public boolean hasValue() {
        return valueLength >= 0;
    }

    /** The position of the value in {@link #buffer()}. */
    public int valueOffset() {
        return valueOffset;
    }

    /** The length of the value, or -1 for null. */
    public int valueLength() {
        return valueLength;
    }

    /** The key; valid until the next record. */
    public @Nullable BufferSlice key() {
        return hasKey() ? new BufferSlice(buffer(), keyOffset, keyLength) : null;
    }

    /** The value; valid until the next record. */
    public @Nullable BufferSlice value() {
        return hasValue() ? new BufferSlice(buffer(), valueOffset, valueLength) : null;
    }

    public int headerCount() {
        return headerCount;
    }

    /** Returns the reader's header cursor, positioned before the first header. */
    public HeaderCursor headers() {
        return headers.wrap(buffer(), headersOffset, headerCount);
    }

    /** Drops the records, and the large blocks of their codec, which no other reader may be using. */
    public void release() {
        input.release();
        batch = released;
    }
}
