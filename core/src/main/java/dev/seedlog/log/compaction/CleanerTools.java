package dev.seedlog.log.compaction;

import dev.seedlog.env.RandomSource;
import dev.seedlog.log.config.CleanerConfig;
import dev.seedlog.log.segment.BatchChunks;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.RecordReader;
import java.nio.ByteBuffer;

/** The buffers and settings that the compactions of a shard use one after the other. */
final class CleanerTools {

    private final long sliceWork;
    private final KeyHash hash;
    private final OffsetMap keys;
    private final RecordReader reader;
    private final BatchFilter filter;
    private final BatchChunks chunks = new BatchChunks();
    private final Runnable wake;
    private final CleanerMetrics metrics;
    private CleanerConfig settings;

    CleanerTools(Codecs codecs, long sliceWork, RandomSource secrets, CleanerConfig settings, CleanerMetrics metrics,
            Runnable wake) {
        this.sliceWork = sliceWork;
        this.hash = new KeyHash(secrets.nextLong(), secrets.nextLong());
        this.keys = new OffsetMap(ByteBuffer::allocateDirect);
        this.reader = new RecordReader(codecs, RecordReader.DEFAULT_MAX_DECOMPRESSED_BYTES);
        this.filter = new BatchFilter(codecs, hash, keys, sliceWork);
        this.settings = settings;
        this.metrics = metrics;
        this.wake = wake;
    }

    /** The work on records after which a compaction continues in a later turn. */
    long sliceWork() {
        return sliceWork;
    }

    KeyHash hash() {
        return hash;
    }

    OffsetMap keys() {
        return keys;
    }

    RecordReader reader() {
        return reader;
    }

    BatchFilter filter() {
        return filter;
    }

    BatchChunks chunks() {
        return chunks;
    }

    CleanerConfig settings() {
        return settings;
    }

    void settings(CleanerConfig changed) {
        settings = changed;
    }

    CleanerMetrics metrics() {
        return metrics;
    }

    /** A waiting compaction can continue. */
    void wake() {
        wake.run();
    }

    /** Releases the memory that only a running compaction needs. */
    void release() {
        keys.release();
        filter.release();
        chunks.release();
    }
}
