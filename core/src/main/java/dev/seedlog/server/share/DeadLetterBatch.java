package dev.seedlog.server.share;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.record.BadBatchException;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.BatchCursor;
import dev.seedlog.record.BatchError;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.Compression;
import dev.seedlog.record.RecordHeader;
import dev.seedlog.record.RecordReader;
import dev.seedlog.share.InFlightRecords;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Builds one batch for a dead-letter topic (KIP-1191). Each dead-letter record identifies the source record in its
 * headers, and optionally includes a copy of the source record's key and value.
 */
final class DeadLetterBatch {

    private static final String PREFIX = "__dlq.errors.";
    /** An upper bound for a record without key, value, topic and group. */
    private static final int OVERHEAD_BYTES = 320;

    private final Codecs codecs;
    private final BatchBuilder builder;
    private final TopicPartition source;
    private final String groupId;
    private final InFlightRecords.DeadLetters letters;
    private final long nowMs;
    private final int maxBytes;
    private long nextOffset;

    DeadLetterBatch(Codecs codecs, SharePartition partition, InFlightRecords.DeadLetters letters, long nowMs,
            int maxBytes) {
        this.codecs = codecs;
        this.builder = new BatchBuilder(codecs).begin(0, Compression.NONE);
        this.source = partition.leader().log().partition();
        this.groupId = partition.key().groupId();
        this.letters = letters;
        this.nowMs = nowMs;
        this.maxBytes = maxBytes;
        nextOffset = letters.firstOffset();
    }

    /**
     * Adds the offsets that the batches cover, with their keys and values, as far as they fit.
     *
     * @return the work of decoding
     * @throws BadBatchException if a batch is corrupt, or if the codecs have too little memory
     */
    long addCopies(BufferSlice batches) {
        BatchCursor cursor = new BatchCursor().wrap(batches.buffer(), batches.offset(), batches.lengthBytes());
        RecordReader reader = new RecordReader(codecs);
        long work = 0;
        try {
            boolean hasSpace = true;
            while (hasSpace && nextOffset <= letters.lastOffset() && cursor.next() == BatchCursor.Step.BATCH) {
                if (!cursor.batch().isCrcValid()) {
                    throw new BadBatchException(BatchError.INVALID, "the checksum of " + cursor.batch() + " is wrong");
                }
                hasSpace = addCopies(reader.wrap(cursor.batch())) && addUpTo(cursor.batch().lastOffset());
                work += reader.work();
            }
        } finally {
            reader.release();
        }
        return work;
    }

    private boolean addCopies(RecordReader reader) {
        while (nextOffset <= letters.lastOffset() && reader.next()) {
            if (reader.offset() >= nextOffset && !(addUpTo(reader.offset() - 1) && nextOffset <= letters.lastOffset()
                    && add(reader.key(), reader.value()))) {
                return false;
            }
        }
        return true;
    }

    /** Adds offsets without keys and values, and returns whether all have fit. */
    boolean addUpTo(long lastOffset) {
        while (nextOffset <= Math.min(lastOffset, letters.lastOffset())) {
            if (!add(null, null)) {
                return false;
            }
        }
        return true;
    }

    /** A first record that exceeds the topic's limit loses its key and value, and keeps its place. */
    private boolean add(@Nullable BufferSlice key, @Nullable BufferSlice value) {
        long sizeBytes = (long) builder.uncompressedSizeBytes() + OVERHEAD_BYTES + source.topic().length()
                + 3L * groupId.length() + (key == null ? 0 : key.lengthBytes())
                + (value == null ? 0 : value.lengthBytes());
        boolean fits = sizeBytes <= maxBytes;
        if (!fits && !isEmpty()) {
            return false;
        }
        builder.append(nowMs, fits ? key : null, fits ? value : null, List.of(header("topic", source.topic()),
                header("partition", source.partition()), header("offset", nextOffset), header("group", groupId),
                header("delivery.count", letters.deliveryCount()), header("message", letters.isRejected()
                        ? "Offset rejected by client." : "Offset delivery count exceeded the threshold.")));
        nextOffset++;
        return true;
    }

    private static RecordHeader header(String name, Object value) {
        return new RecordHeader(PREFIX + name, BufferSlice.of(value.toString().getBytes(StandardCharsets.UTF_8)));
    }

    boolean isEmpty() {
        return nextOffset == letters.firstOffset();
    }

    /** The last source offset that the batch has. */
    long lastOffset() {
        return nextOffset - 1;
    }

    BufferSlice build() {
        return builder.build();
    }
}
