package dev.seedlog.log.producer;

import dev.seedlog.env.DirectoryEntry;
import dev.seedlog.env.Disk;
import dev.seedlog.env.DiskException;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.SmallFiles;
import dev.seedlog.record.Crc32c;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A serialized snapshot of a log's producer state at a given offset. The file consists of a 16-bit version (1), a
 * CRC32C of the remaining bytes, an entry count, and 46-byte entries. Each entry describes a producer and one of its
 * batches.
 *
 * <p>Kafka writes a single entry per producer, for the producer's last batch. Because a producer may retry any of its
 * last five batches, Seedlog writes entries for the earlier batches before that entry. Kafka can read these files and
 * keeps the last entry for each producer.
 *
 * @param offset the log end offset when the snapshot was taken
 * @param bytes the file's content
 */
public record ProducerSnapshot(long offset, byte[] bytes) {

    static final int HEADER_BYTES = 10;
    static final int ENTRY_BYTES = 46;
    /** Above this producer count, only each producer's last batch is stored. This caps the extra entries at 18 MB. */
    private static final int MAX_PRODUCERS_WITH_ALL_BATCHES = 100_000;
    private static final short VERSION = 1;
    private static final int CRC_AT = 2;
    private static final int COUNT_AT = 6;
    private static final int EPOCH_AT = 8;
    private static final int LAST_SEQUENCE_AT = 10;
    private static final int LAST_OFFSET_AT = 14;
    private static final int OFFSET_DELTA_AT = 22;
    private static final int TIMESTAMP_AT = 26;
    private static final int COORDINATOR_EPOCH_AT = 34;
    private static final int TRANSACTION_AT = 38;

    /** The snapshot of these producers at {@code offset}. */
    public static ProducerSnapshot of(long offset, List<ProducerEntry> entries) {
        return new ProducerSnapshot(offset, encode(entries));
    }

    /**
     * Replaces a log's producer state with this snapshot.
     *
     * @return false if compaction has made the snapshot unusable; see {@link ProducerStateManager#load}
     * @throws CorruptFileException if the bytes are not a valid snapshot
     */
    public boolean loadInto(ProducerStateManager producers, long compactedBelow) {
        return producers.load(decode("producer snapshot at offset " + offset, bytes), offset, compactedBelow);
    }

    /** The number of producer ids in the latest snapshot of a log's directory; 0 if it cannot be read. */
    public static long countInLatest(Disk disk, String directory) {
        try {
            return disk.list(directory).stream().map(DirectoryEntry::name)
                    .filter(name -> name.endsWith(LogFileNames.SNAPSHOT)).max(Comparator.naturalOrder())
                    .map(name -> SmallFiles.read(disk, directory + "/" + name, Integer.MAX_VALUE))
                    .map(bytes -> decode(directory, bytes).stream().map(ProducerEntry::producerId).distinct().count())
                    .orElse(0L);
        } catch (DiskException | CorruptFileException e) {
            return 0;
        }
    }

    /** Whether the bytes form a valid snapshot. */
    public boolean isValid() {
        try {
            decode("producer snapshot", bytes);
            return true;
        } catch (CorruptFileException e) {
            return false;
        }
    }

    private static byte[] encode(List<ProducerEntry> producers) {
        boolean hasAllBatches = producers.size() <= MAX_PRODUCERS_WITH_ALL_BATCHES;
        int earlier = hasAllBatches ? producers.stream().mapToInt(ProducerSnapshot::earlierBatches).sum() : 0;
        int count = producers.size() + earlier;
        byte[] bytes = new byte[HEADER_BYTES + count * ENTRY_BYTES];
        UnsafeBuffer buffer = new UnsafeBuffer(bytes);
        buffer.putShort(0, VERSION, ByteOrder.BIG_ENDIAN);
        buffer.putInt(COUNT_AT, count, ByteOrder.BIG_ENDIAN);
        int at = HEADER_BYTES;
        for (ProducerEntry producer : producers) {
            for (int i = 0; hasAllBatches && i < earlierBatches(producer); i++) {
                putBatch(buffer, at, producer.lastSequenceOf(i), producer.lastOffsetOf(i), producer.offsetDeltaOf(i));
                // Kafka skips entries with expired timestamps. An earlier entry must not outlive the producer's last
                // entry.
                putProducer(buffer, at, producer, Math.min(producer.timestampOf(i), producer.lastTimestampMs));
                at += ENTRY_BYTES;
            }
            putBatch(buffer, at, producer.lastSequence(), producer.lastOffset(), producer.lastOffsetDelta());
            putProducer(buffer, at, producer, producer.lastTimestampMs);
            at += ENTRY_BYTES;
        }
        buffer.putInt(CRC_AT, crc(buffer), ByteOrder.BIG_ENDIAN);
        return bytes;
    }

    private static int earlierBatches(ProducerEntry producer) {
        return Math.max(0, producer.batches() - 1);
    }

    private static void putBatch(UnsafeBuffer buffer, int at, int lastSequence, long lastOffset, int offsetDelta) {
        buffer.putInt(at + LAST_SEQUENCE_AT, lastSequence, ByteOrder.BIG_ENDIAN);
        buffer.putLong(at + LAST_OFFSET_AT, lastOffset, ByteOrder.BIG_ENDIAN);
        buffer.putInt(at + OFFSET_DELTA_AT, offsetDelta, ByteOrder.BIG_ENDIAN);
    }

    private static void putProducer(UnsafeBuffer buffer, int at, ProducerEntry producer, long timestampMs) {
        buffer.putLong(at, producer.producerId, ByteOrder.BIG_ENDIAN);
        buffer.putShort(at + EPOCH_AT, producer.epoch, ByteOrder.BIG_ENDIAN);
        buffer.putLong(at + TIMESTAMP_AT, timestampMs, ByteOrder.BIG_ENDIAN);
        buffer.putInt(at + COORDINATOR_EPOCH_AT, producer.coordinatorEpoch, ByteOrder.BIG_ENDIAN);
        buffer.putLong(at + TRANSACTION_AT, producer.transactionFirstOffset, ByteOrder.BIG_ENDIAN);
    }

    /**
     * Decodes the producers.
     *
     * @throws CorruptFileException if the checksum or the size is wrong
     */
    static List<ProducerEntry> decode(String path, byte[] bytes) {
        UnsafeBuffer buffer = new UnsafeBuffer(bytes);
        if (bytes.length < HEADER_BYTES) {
            throw new CorruptFileException(path, "it has only " + bytes.length + " bytes");
        }
        if (buffer.getShort(0, ByteOrder.BIG_ENDIAN) != VERSION) {
            throw new CorruptFileException(path, "version " + buffer.getShort(0, ByteOrder.BIG_ENDIAN));
        }
        int count = buffer.getInt(COUNT_AT, ByteOrder.BIG_ENDIAN);
        if (count < 0 || HEADER_BYTES + (long) count * ENTRY_BYTES != bytes.length) {
            throw new CorruptFileException(path, count + " entries in " + bytes.length + " bytes");
        }
        if (buffer.getInt(CRC_AT, ByteOrder.BIG_ENDIAN) != crc(buffer)) {
            throw new CorruptFileException(path, "the checksum is wrong");
        }
        List<ProducerEntry> producers = new ArrayList<>();
        for (int at = HEADER_BYTES; at < bytes.length; at += ENTRY_BYTES) {
            long producerId = buffer.getLong(at, ByteOrder.BIG_ENDIAN);
            if (producers.isEmpty() || producers.getLast().producerId != producerId) {
                producers.add(new ProducerEntry(producerId));
            }
            decodeInto(producers.getLast(), buffer, at);
        }
        return producers;
    }

    private static void decodeInto(ProducerEntry entry, UnsafeBuffer buffer, int at) {
        entry.enterEpoch(buffer.getShort(at + EPOCH_AT, ByteOrder.BIG_ENDIAN));
        long timestampMs = buffer.getLong(at + TIMESTAMP_AT, ByteOrder.BIG_ENDIAN);
        long lastOffset = buffer.getLong(at + LAST_OFFSET_AT, ByteOrder.BIG_ENDIAN);
        if (lastOffset >= 0) {
            entry.addBatch(buffer.getInt(at + LAST_SEQUENCE_AT, ByteOrder.BIG_ENDIAN), lastOffset,
                    buffer.getInt(at + OFFSET_DELTA_AT, ByteOrder.BIG_ENDIAN), timestampMs);
        }
        entry.lastTimestampMs = timestampMs;
        entry.coordinatorEpoch = buffer.getInt(at + COORDINATOR_EPOCH_AT, ByteOrder.BIG_ENDIAN);
        entry.transactionFirstOffset = Math.max(ProducerEntry.NO_TRANSACTION,
                buffer.getLong(at + TRANSACTION_AT, ByteOrder.BIG_ENDIAN));
    }

    private static int crc(UnsafeBuffer buffer) {
        return new Crc32c().compute(buffer, COUNT_AT, buffer.capacity() - COUNT_AT);
    }
}
