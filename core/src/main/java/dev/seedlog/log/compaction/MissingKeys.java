package dev.seedlog.log.compaction;

import dev.seedlog.env.RandomSource;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.record.RecordReader;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.function.IntPredicate;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Checks whether compaction explains why records of one log are missing from another log. That is the case if the other
 * log has a later record for each missing key. The caller passes the batches of both logs in offset order.
 */
public final class MissingKeys {
    private static final long MAX_MAP_BYTES = 8L << 20;
    private static final double LOAD_FACTOR = 0.9;
    /** A batch is read in a single event loop iteration, so its decompressed size is limited. */
    private static final int MAX_BATCH_BYTES = 16 << 20;
    private static final long RESOLVED = 0;

    private final RecordReader reader;
    private final KeyHash hash;
    /** For each key, the offset after its latest missing record, or {@link #RESOLVED}. */
    private final OffsetMap keys = new OffsetMap(ByteBuffer::allocateDirect);
    private final UnsafeBuffer recordPrefix = new UnsafeBuffer(new byte[2 * Long.BYTES]);
    private long count;
    private long work;

    /** @param maxKeys an upper bound of the number of keys, which saves memory for small logs */
    public MissingKeys(Codecs codecs, RandomSource secrets, long maxKeys) {
        reader = new RecordReader(codecs, MAX_BATCH_BYTES);
        hash = new KeyHash(secrets.nextLong(), secrets.nextLong());
        keys.begin(maxKeys + 1, MAX_MAP_BYTES, LOAD_FACTOR);
    }

    /**
     * Adds the records of a batch that the other log is missing, completely or in part.
     *
     * @return false if a record has no key, or there are too many keys
     * @throws dev.seedlog.record.BadBatchException if the batch cannot be read
     */
    public boolean add(RecordBatch batch) {
        try {
            for (reader.wrap(batch); reader.hasNext();) {
                if (hash.hashPiece(reader)) {
                    count += keys.offsetOf(hash) <= RESOLVED ? 1 : 0;
                    if (!reader.hasKey() || !keys.put(hash, reader.offset() + 1)) {
                        return false;
                    }
                }
            }
            work += KeyHash.work(reader);
            return true;
        } finally {
            reader.release();
        }
    }

    /** Marks a key as resolved if this batch from the other log contains the key's missing record or a newer record. */
    public void resolve(RecordBatch batch) {
        try {
            for (reader.wrap(batch); reader.hasNext();) {
                long nextOffset = hash.hashPiece(reader) && reader.hasKey() ? keys.offsetOf(hash) : RESOLVED;
                if (nextOffset > RESOLVED && reader.offset() + 1 >= nextOffset) {
                    keys.put(hash, RESOLVED);
                    count--;
                }
            }
            work += KeyHash.work(reader);
        } finally {
            reader.release();
        }
    }

    /** Whether each record of a batch is in another batch, with the same offset, timestamp, key, value and headers. */
    public boolean isSubset(RecordBatch part, RecordBatch whole) {
        BitSet offsetDeltas = new BitSet();
        hashRecords(part, delta -> {
            // A record with an implausible offset is hashed but not selected, so the hashes differ.
            if (delta >= 0 && delta < MAX_BATCH_BYTES) {
                offsetDeltas.set(delta);
            }
            return true;
        });
        long low = hash.low();
        long high = hash.high();
        hashRecords(whole, delta -> delta >= 0 && offsetDeltas.get(delta));
        return low == hash.low() && high == hash.high();
    }

    private void hashRecords(RecordBatch batch, IntPredicate selectsOffsetDelta) {
        hash.begin();
        try {
            for (reader.wrap(batch); reader.nextToCopy();) {
                if (selectsOffsetDelta.test(reader.offsetDelta())) {
                    recordPrefix.putLong(0, reader.offset());
                    recordPrefix.putLong(Long.BYTES, reader.timestamp());
                    hash.accept(recordPrefix, 0, recordPrefix.capacity());
                    boolean isComplete;
                    do {
                        isComplete = reader.copyPiece(hash);
                    } while (!isComplete);
                }
            }
            work += KeyHash.work(reader);
        } finally {
            reader.release();
        }
        hash.finish();
    }

    /** Frees the map's memory. */
    public void release() {
        keys.release();
    }

    /** The number of keys that are still missing. */
    public long count() {
        return count;
    }

    /** The total {@link dev.seedlog.record.RecordWork} so far. */
    public long work() {
        return work;
    }
}
