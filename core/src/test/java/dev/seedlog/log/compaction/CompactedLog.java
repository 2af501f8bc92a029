package dev.seedlog.log.compaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.log.Batches;
import dev.seedlog.log.LogInternals;
import dev.seedlog.log.LogRead;
import dev.seedlog.log.LogWorld;
import dev.seedlog.log.MemoryDisk;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.append.AppendOrigin;
import dev.seedlog.log.append.AppendResult;
import dev.seedlog.log.append.AppendStatus;
import dev.seedlog.log.config.CleanerConfig;
import dev.seedlog.log.config.CompactionConfig;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.BatchCursor;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.Compression;
import dev.seedlog.record.CompressionLevels;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.record.RecordReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.concurrent.UnsafeBuffer;

/** A log with keys and values, and a cleaner that compacts it. */
public final class CompactedLog {

    static final long BACKOFF_MS = 1_000;
    static final long DELETE_RETENTION_MS = 50_000;

    /** A record as text; a value of null is a tombstone. */
    public record Entry(long offset, String key, String value) {

        @Override
        public String toString() {
            return offset + ":" + key + (value == null ? "" : "=" + value);
        }
    }

    /** A batch's header. */
    public record Header(long baseOffset, long lastOffset, int records, boolean control, long horizonMs) {
    }

    public final LogWorld world;
    Codecs codecs = new Codecs(CodecInstances.pureJava());
    private final BatchBuilder builder = new BatchBuilder(codecs, CompressionLevels.DEFAULT);
    private final RecordReader reader = new RecordReader(codecs, RecordReader.DEFAULT_MAX_DECOMPRESSED_BYTES);
    public PartitionLog log;
    LogCleaner cleaner;
    public CleanerConfig settings = new CleanerConfig(true, BACKOFF_MS, 1 << 20, 0.9, Double.MAX_VALUE);
    public Compression compression = Compression.NONE;
    public int leaderEpoch;
    public boolean hasTimestamps = true;
    long sliceWork = 8_000_000;
    /** The maximum number of event loop iterations that the cleaner may take to finish. */
    public int patienceTurns = 400;

    CompactedLog(LogWorld world) {
        this.world = world;
        world.config = LogConfig.DEFAULT.withSegmentBytes(600).withIndexIntervalBytes(100)
                .withFlushesAcknowledged(true).withCleanupPolicy(false, true)
                .withCompaction(new CompactionConfig(0, 0, Long.MAX_VALUE, DELETE_RETENTION_MS));
    }

    /** A new log on a new disk. */
    public static CompactedLog fresh() {
        return on(new MemoryDisk(), 1_000_000);
    }

    /** A new log on a disk, at a time. */
    public static CompactedLog on(MemoryDisk disk, long nowMs) {
        CompactedLog fresh = new CompactedLog(LogWorld.on(disk));
        fresh.world.nowMs = nowMs;
        fresh.world.start();
        fresh.log = fresh.world.create();
        return fresh.startCleaner();
    }

    /** Starts a cleaner with the current settings. It replaces the former one. */
    public CompactedLog startCleaner() {
        if (cleaner != null) {
            cleaner.stop();
        }
        cleaner = new LogCleaner(world.env, codecs, sliceWork, () -> List.of(log), settings);
        cleaner.start();
        return this;
    }

    /** Loads the log after a stop or a crash. */
    public void restart() {
        world.start();
        log = world.load();
        assertNotNull(log, () -> "recovery failed: " + world.recovery.failure());
        if (log.topicId().isZero()) {
            log.rememberTopicId(LogWorld.TOPIC_ID);
        }
        log.highWatermark(log.logEndOffset());
        startCleaner();
    }

    /** Appends keys and values in one batch; a key without {@code =} is a tombstone. */
    public long put(String... records) {
        builder.begin(0, compression);
        return append(records);
    }

    /** Appends as {@link #put}, for a producer, in a transaction or not. */
    public long putBy(long producer, int sequence, boolean transactional, String... records) {
        builder.begin(0, compression).producer(producer, (short) 0, sequence).transactional(transactional);
        return append(records);
    }

    /** Queues a batch as {@link #put}. It is written in the next turn. */
    void queue(String... records) {
        builder.begin(0, compression);
        enqueue(records);
    }

    /** Queues a batch as {@link #queue}, for a producer. */
    void queueBy(long producer, int sequence, String... records) {
        builder.begin(0, compression).producer(producer, (short) 0, sequence);
        enqueue(records);
    }

    private long append(String... records) {
        long base = enqueue(records);
        settle();
        return base;
    }

    private long enqueue(String... records) {
        AppendResult result = offer(records);
        assertEquals(AppendStatus.APPENDED, result.status());
        return result.baseOffset();
    }

    /** Sends a producer's batch again. Returns its offset. */
    public long repeatBy(long producer, int sequence, String... records) {
        builder.begin(0, compression).producer(producer, (short) 0, sequence);
        AppendResult result = offer(records);
        assertEquals(AppendStatus.DUPLICATE, result.status());
        return result.baseOffset();
    }

    private AppendResult offer(String... records) {
        for (String record : records) {
            int equals = record.indexOf('=');
            builder.append(hasTimestamps ? world.nowMs : RecordBatch.NO_TIMESTAMP,
                    slice(equals < 0 ? record : record.substring(0, equals)),
                    equals < 0 ? null : slice(record.substring(equals + 1)));
        }
        return offer(builder.build().toByteArray());
    }

    /** Appends a batch that the test has built. */
    void put(byte[] batch) {
        assertEquals(AppendStatus.APPENDED, offer(batch).status());
        settle();
    }

    private AppendResult offer(byte[] bytes) {
        return log.appendAsLeader(new UnsafeBuffer(bytes), 0, bytes.length, leaderEpoch, AppendOrigin.CLIENT);
    }

    /** Ends a producer's transaction. */
    public void end(long producer, boolean commit) {
        UnsafeBuffer marker = Batches.at(world.nowMs).producer(producer, 0, -1).marker(commit, 1);
        log.appendAsLeader(marker, 0, marker.capacity(), 0, AppendOrigin.COORDINATOR);
        settle();
    }

    /** Writes and flushes the queued batches. */
    private void settle() {
        turns(3);
        log.highWatermark(log.logEndOffset());
    }

    private static BufferSlice slice(String text) {
        return BufferSlice.of(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Rolls a new segment, so that all earlier records can be compacted. */
    public void roll() {
        long segments = log.segmentCount();
        for (int i = 0; log.segmentCount() == segments; i++) {
            put("~filler=" + "x".repeat(100));
            assertTrue(i < 100, "the log does not roll");
        }
        turns(5);
    }

    /** Runs a turn and advances the clock by a millisecond, because work over several turns needs time. */
    public void turn() {
        world.nowMs++;
        world.turn();
    }

    public void turns(int count) {
        for (int i = 0; i < count; i++) {
            turn();
        }
    }

    /** Runs the cleaner until it has nothing to do. */
    public void clean() {
        world.nowMs += BACKOFF_MS + 1;
        for (int i = 0; i < patienceTurns; i++) {
            turn();
        }
        assertEquals(null, LogInternals.compaction(log),
                () -> "the cleaner does not end: " + LogInternals.compaction(log));
    }

    /** All records of the log except fillers. */
    public List<Entry> entries() {
        List<Entry> found = new ArrayList<>();
        for (Entry entry : all()) {
            if (!entry.key.startsWith("~")) {
                found.add(entry);
            }
        }
        return found;
    }

    public List<Entry> all() {
        List<Entry> found = new ArrayList<>();
        forEachBatch(batch -> {
            for (reader.wrap(batch); !batch.isControl() && reader.next();) {
                found.add(new Entry(reader.offset(), text(reader.key()), text(reader.value())));
            }
        });
        return found;
    }

    public List<Header> headers() {
        List<Header> found = new ArrayList<>();
        forEachBatch(batch -> found.add(new Header(batch.baseOffset(), batch.lastOffset(), batch.recordCount(),
                batch.isControl(), batch.hasDeleteHorizon() ? batch.baseTimestamp() : -1)));
        return found;
    }

    /** The latest value of each key for a reader of the whole log. */
    Map<String, String> view() {
        Map<String, String> view = new TreeMap<>();
        for (Entry entry : entries()) {
            view.put(entry.key, entry.value);
            if (entry.value == null) {
                view.remove(entry.key);
            }
        }
        return view;
    }

    private static String text(BufferSlice slice) {
        return slice == null ? null : new String(slice.toByteArray(), StandardCharsets.UTF_8);
    }

    private void forEachBatch(java.util.function.Consumer<RecordBatch> each) {
        long offset = log.logStartOffset();
        while (offset < log.logEndOffset()) {
            LogRead read = log.read(offset, 1 << 20, true, Long.MAX_VALUE);
            if (read.region() == null) {
                // The whole last segment was removed.
                return;
            }
            UnsafeBuffer bytes = new UnsafeBuffer(new byte[read.sizeBytes()]);
            read.region().read(0, bytes, 0, bytes.capacity());
            read.region().release();
            BatchCursor cursor = new BatchCursor().wrap(bytes, 0, bytes.capacity());
            while (cursor.next() == BatchCursor.Step.BATCH) {
                RecordBatch batch = cursor.batch();
                assertTrue(batch.isCrcValid(), () -> "wrong checksum of " + batch);
                assertTrue(batch.lastOffset() >= offset, () -> "out of order: " + batch);
                offset = batch.nextOffset();
                each.accept(batch);
            }
        }
    }

    /** The names of the files in the log's directory. */
    public List<String> files() {
        return world.disk.list(log.directory()).stream().map(entry -> entry.name()).toList();
    }
}
