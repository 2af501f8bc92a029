package dev.seedlog.sim.cluster;

import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.record.BadBatchException;
import dev.seedlog.record.BatchCursor;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.ControlRecordType;
import dev.seedlog.record.HeaderCursor;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.record.RecordReader;
import dev.seedlog.simworld.disk.SimDisk;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A replica's log, read directly from the node's simulated disk. If a fault has corrupted bytes, the original bytes are
 * read instead.
 *
 * @param firstOffset the first segment's base offset
 * @param endOffset the offset after the last batch
 * @param records the log's records, by offset
 */
public record ReplicaLog(long firstOffset, long endOffset, TreeMap<Long, Entry> records) {

    /** The role of a record in a transaction. */
    public enum Kind {
        /** A record outside of transactions. */
        PLAIN,
        /** A record of a transaction. */
        TRANSACTIONAL,
        /** The marker of a committed transaction. */
        COMMIT,
        /** The marker of an aborted transaction. */
        ABORT;

        private static Kind of(RecordReader record) {
            if (record.batch().isControl()) {
                return ControlRecordType.of(record) == ControlRecordType.COMMIT ? COMMIT : ABORT;
            }
            return record.batch().isTransactional() ? TRANSACTIONAL : PLAIN;
        }

        /** Whether it ends a transaction. */
        public boolean isMarker() {
            return this == COMMIT || this == ABORT;
        }
    }

    /**
     * A record.
     *
     * @param epoch the epoch of the leader that appended it
     * @param hash the hash of its timestamp, key, value and headers
     * @param key the hash of its key, or null without one
     * @param kind its role in a transaction
     * @param producerId the id of its producer, or -1
     * @param isTombstone whether it has no value
     */
    public record Entry(int epoch, int hash, @Nullable Integer key, Kind kind, long producerId, boolean isTombstone) {

        /** The record at the reader's position. */
        public static Entry of(RecordReader record) {
            int hash = mix(Long.hashCode(record.timestamp()), record.buffer(), record.keyOffset(), record.keyLength());
            hash = mix(hash, record.buffer(), record.valueOffset(), record.valueLength());
            for (HeaderCursor header = record.headers(); header.next();) {
                hash = mix(hash, header.buffer(), header.keyOffset(), header.keyLength());
                hash = mix(hash, header.buffer(), header.valueOffset(), header.valueLength());
            }
            Integer key = record.hasKey() ? mix(0, record.buffer(), record.keyOffset(), record.keyLength()) : null;
            return new Entry(record.leaderEpoch(), hash, key, Kind.of(record), record.batch().producerId(),
                    !record.hasValue());
        }

        /** For example {@code a commit marker of producer 7}. */
        public String describe() {
            String what = switch (kind) {
                case COMMIT -> "a commit marker";
                case ABORT -> "an abort marker";
                case PLAIN -> isTombstone ? "a tombstone" : "a record";
                case TRANSACTIONAL -> isTombstone ? "a transactional tombstone" : "a transactional record";
            };
            return what + (producerId < 0 ? "" : " of producer " + producerId);
        }
    }

    /** Reads a log, from the batch that contains {@code offset}. */
    public static ReplicaLog read(SimDisk disk, String directory, long offset) {
        return read(disk, directory, offset, record -> {});
    }

    /** Reads a log, from the batch that contains {@code offset}, and passes on each record. */
    public static ReplicaLog read(SimDisk disk, String directory, long offset, Consumer<RecordReader> action) {
        TreeMap<Long, Entry> records = new TreeMap<>();
        long end = forEachRecord(disk, directory, offset, record -> {
            records.put(record.offset(), Entry.of(record));
            action.accept(record);
        });
        return new ReplicaLog(firstOffset(disk, directory), end, records);
    }

    /**
     * Passes on the records of a log, from the batch that contains {@code offset}.
     *
     * @return the offset after the last batch
     */
    public static long forEachRecord(SimDisk disk, String directory, long offset, Consumer<RecordReader> action) {
        return forEachRecord(directory, batches -> forEachBatch(disk, directory, offset, batches), action);
    }

    /** Reads the batches of an uploaded segment, up to the first corrupt batch. */
    public static ReplicaLog of(byte[] segment) {
        TreeMap<Long, Entry> records = new TreeMap<>();
        long end = forEachRecord("an uploaded segment", batches -> forEachBatch(segment, 0, 0, batches),
                record -> records.put(record.offset(), Entry.of(record)));
        return new ReplicaLog(records.isEmpty() ? end : records.firstKey(), end, records);
    }

    /** The size of a log's batches, from the one that contains {@code offset}. */
    public static long sizeFrom(SimDisk disk, String directory, long offset) {
        LongSummaryStatistics sizes = new LongSummaryStatistics();
        forEachBatch(disk, directory, offset, batch -> sizes.accept(batch.sizeBytes()));
        return sizes.getSum();
    }

    private static long forEachRecord(String source, ToLongFunction<Consumer<RecordBatch>> forEachBatch,
            Consumer<RecordReader> action) {
        try (Codecs codecs = new Codecs(CodecInstances.pureJava())) {
            RecordReader reader = new RecordReader(codecs, RecordReader.DEFAULT_MAX_DECOMPRESSED_BYTES);
            return forEachBatch.applyAsLong(batch -> {
                for (reader.wrap(batch); reader.next();) {
                    action.accept(reader);
                }
            });
        } catch (BadBatchException e) {
            throw new IllegalStateException("a batch of " + source + " cannot be read", e);
        }
    }

    private static long forEachBatch(SimDisk disk, String directory, long offset, Consumer<RecordBatch> action) {
        List<String> segments = withRecords(disk, directory);
        long end = 0;
        for (int i = 0; i < segments.size(); i++) {
            end = Math.max(end, LogFileNames.offsetOf(segments.get(i)));
            if (i + 1 == segments.size() || LogFileNames.offsetOf(segments.get(i + 1)) > offset) {
                end = forEachBatch(disk.soundContent(directory + "/" + segments.get(i)), end, offset, action);
            }
        }
        return end;
    }

    private static long forEachBatch(byte[] segment, long baseOffset, long offset, Consumer<RecordBatch> action) {
        long end = baseOffset;
        for (BatchCursor cursor = batches(segment); isNext(cursor, end);) {
            end = cursor.batch().nextOffset();
            if (end > offset) {
                action.accept(cursor.batch());
            }
        }
        return end;
    }

    /** A cursor before the first batch of a segment. */
    public static BatchCursor batches(byte[] segment) {
        return new BatchCursor().wrap(new UnsafeBuffer(segment), 0, segment.length);
    }

    /** Whether the next batch belongs to the log. After a power failure, the end may have torn or outdated batches. */
    public static boolean isNext(BatchCursor cursor, long endOffset) {
        return cursor.next() == BatchCursor.Step.BATCH && cursor.batch().baseOffset() >= endOffset
                && cursor.batch().isCrcValid();
    }

    private static int mix(int before, DirectBuffer buffer, int offset, int length) {
        long hash = mix(before, length);
        int at = offset;
        for (; at + Long.BYTES <= offset + length; at += Long.BYTES) {
            hash = mix(hash, buffer.getLong(at));
        }
        for (; at < offset + length; at++) {
            hash = mix(hash, buffer.getByte(at));
        }
        return Long.hashCode(hash);
    }

    private static long mix(long hash, long value) {
        return Long.rotateLeft((hash ^ value) * 0x9E3779B97F4A7C15L, 29);
    }

    /** The base offset of the first segment in a directory; 0 if there is none. */
    public static long firstOffset(SimDisk disk, String directory) {
        List<String> segments = withRecords(disk, directory);
        return segments.isEmpty() ? 0 : LogFileNames.offsetOf(segments.get(0));
    }

    /** Whether a compacted segment replaces others at present. */
    public static boolean isBeingReplaced(SimDisk disk, String directory) {
        return disk.names(directory, false).stream().anyMatch(name -> name.endsWith(LogFileNames.SWAP));
    }

    /** The segments, with a compacted one in the place of the first one that it replaces. It hides the other ones. */
    private static List<String> withRecords(SimDisk disk, String directory) {
        List<String> segments = new ArrayList<>();
        // Names are sorted, so a compacted segment follows the one with the same base offset.
        for (String name : disk.names(directory, false)) {
            if (name.endsWith(LogFileNames.LOG)) {
                segments.add(name);
            } else if (name.endsWith(LogFileNames.LOG + LogFileNames.SWAP)) {
                segments.remove(name.substring(0, name.length() - LogFileNames.SWAP.length()));
                segments.add(name);
            }
        }
        return segments;
    }

    /** The names of the segments in a directory. */
    public static List<String> segments(SimDisk disk, String directory) {
        return disk.names(directory, false).stream().filter(name -> name.endsWith(LogFileNames.LOG)).toList();
    }
}
