package dev.seedlog.sim.journal;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.produce.ProducerRecord;
import dev.seedlog.record.HeaderCursor;
import dev.seedlog.record.RecordHeader;
import dev.seedlog.record.RecordReader;
import dev.seedlog.record.TimestampType;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A copy of a committed record. {@code content} has its timestamp, key, value and headers. */
public record CommittedRecord(TopicPartition partition, long offset, int leaderEpoch, TimestampType timestampType,
        ProducerRecord content) {

    static CommittedRecord copyOf(TopicPartition partition, RecordReader record) {
        List<RecordHeader> headers = new ArrayList<>();
        for (HeaderCursor header = record.headers(); header.next();) {
            headers.add(new RecordHeader(header.key(), copy(header.value())));
        }
        return new CommittedRecord(partition, record.offset(), record.leaderEpoch(), record.batch().timestampType(),
                new ProducerRecord(0, partition.partition(), record.timestamp(), copy(record.key()),
                        copy(record.value()), headers));
    }

    private static @Nullable BufferSlice copy(@Nullable BufferSlice bytes) {
        return bytes == null ? null : BufferSlice.of(bytes.toByteArray());
    }

    public RecordRange position() {
        return new RecordRange(partition, offset, offset);
    }

    /** Decodes UTF-8. Other data is shown in hexadecimal, so that different binary ids stay different. */
    public static @Nullable String text(@Nullable BufferSlice slice) {
        if (slice == null) {
            return null;
        }
        byte[] bytes = slice.toByteArray();
        String text = new String(bytes, StandardCharsets.UTF_8);
        return Arrays.equals(bytes, text.getBytes(StandardCharsets.UTF_8)) ? text
                : "0x" + HexFormat.of().formatHex(bytes);
    }
}
