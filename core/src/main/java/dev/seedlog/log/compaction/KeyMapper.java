package dev.seedlog.log.compaction;

import dev.seedlog.log.config.CleanerConfig;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.record.RecordReader;

/**
 * Incrementally builds the compaction key map, which maps each key in the dirty part of a log to its latest offset. An
 * instance serves one compaction at a time.
 */
final class KeyMapper {

    /** Returned by {@link #mapSlice} when the key map is full. */
    static final long FULL = -1;

    private final RecordReader reader;
    private final KeyHash hash;
    private final OffsetMap keys;
    private final long sliceWork;
    private long firstDirtyOffset;
    private long maxBytes;

    KeyMapper(Codecs codecs, KeyHash hash, OffsetMap keys, long sliceWork) {
        this.reader = new RecordReader(codecs);
        this.hash = hash;
        this.keys = keys;
        this.sliceWork = sliceWork;
    }

    /**
     * Starts with an empty map. It takes at most {@code log.cleaner.dedupe.buffer.size}, and is full at
     * {@code log.cleaner.io.buffer.load.factor}.
     */
    void begin(CleanableRange range, CleanerConfig settings) {
        firstDirtyOffset = range.firstDirtyOffset();
        maxBytes = settings.keyMapBytes();
        keys.begin(range.endOffset() - firstDirtyOffset, settings.keyMapBytes(), settings.keyMapLoadFactor());
    }

    /**
     * Adds the next keys of a batch.
     *
     * @param isInBatch whether the last slice ended within this batch
     * @return the work that was done, or {@link #FULL}
     */
    long mapSlice(RecordBatch batch, boolean isInBatch) {
        long before = KeyHash.work(isInBatch ? reader : reader.wrap(batch));
        while (reader.hasNext() && KeyHash.work(reader) - before < sliceWork) {
            if (hash.hashPiece(reader) && reader.hasKey() && reader.offset() >= firstDirtyOffset
                    && !keys.put(hash, reader.offset())) {
                return FULL;
            }
        }
        return KeyHash.work(reader) - before;
    }

    /** Whether the last mapping step stopped before the end of its batch. */
    boolean isInBatch() {
        return reader.hasNext();
    }

    long usedBytes() {
        return keys.size() * OffsetMap.SLOT_BYTES;
    }

    long maxBytes() {
        return maxBytes;
    }

    /** Releases the memory of the map. */
    void release() {
        keys.release();
        reader.release();
    }

    /** Releases the memory of the last batch. */
    void releaseBatch() {
        reader.release();
    }
}
