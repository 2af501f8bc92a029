package dev.seedlog.testkit;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.sim.journal.CommittedRecord;
import dev.seedlog.sim.journal.RecordRange;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.serialization.Deserializer;
import org.jspecify.annotations.Nullable;

/** Converts between Seedlog's records and the Kafka client's {@link ConsumerRecord}. */
final class KafkaRecords {

    private KafkaRecords() {
    }

    static ConsumerRecord<byte[], byte[]> of(CommittedRecord record) {
        RecordHeaders headers = new RecordHeaders();
        record.content().headers().forEach(header -> headers.add(header.key(), bytes(header.value())));
        byte[] key = bytes(record.content().key());
        byte[] value = bytes(record.content().value());
        return new ConsumerRecord<>(record.partition().topic(), record.partition().partition(), record.offset(),
                record.content().timestampMs(), TimestampType.valueOf(record.timestampType().name()),
                key == null ? -1 : key.length, value == null ? -1 : value.length, key, value, headers,
                Optional.of(record.leaderEpoch()));
    }

    private static byte @Nullable [] bytes(@Nullable BufferSlice slice) {
        return slice == null ? null : slice.toByteArray();
    }

    static <K, V> ConsumerRecord<K, V> deserialize(ConsumerRecord<byte[], byte[]> raw, Deserializer<K> keys,
            Deserializer<V> values) {
        return new ConsumerRecord<>(raw.topic(), raw.partition(), raw.offset(), raw.timestamp(), raw.timestampType(),
                raw.serializedKeySize(), raw.serializedValueSize(),
                raw.key() == null ? null : keys.deserialize(raw.topic(), raw.headers(), raw.key()),
                raw.value() == null ? null : values.deserialize(raw.topic(), raw.headers(), raw.value()),
                raw.headers(), raw.leaderEpoch());
    }

    static RecordRange positionOf(ConsumerRecord<?, ?> record) {
        return new RecordRange(new TopicPartition(record.topic(), record.partition()), record.offset(),
                record.offset());
    }
}
