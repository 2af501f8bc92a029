package dev.seedlog.testkit;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.machine.GroupRecordCodec;
import dev.seedlog.machine.RecordCodec;
import dev.seedlog.metadata.InternalTopics;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.record.HeaderCursor;
import dev.seedlog.record.RecordReader;
import dev.seedlog.share.ShareRecord;
import dev.seedlog.share.ShareRecordCodec;
import dev.seedlog.sim.cluster.ReplicaLog;
import dev.seedlog.sim.oracle.replica.ReplicaWatch;
import dev.seedlog.wire.coordinator.OffsetCommitKey;
import dev.seedlog.wire.coordinator.OffsetCommitValue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a copy of every record that the simulated cluster has committed, for use in test assertions. It shows what a
 * {@code read_committed} consumer would have read before any retention or compaction. Reading the copy takes no virtual
 * time and works during any fault.
 */
final class CommittedRecords implements ReplicaWatch.Observer {

    private record Stored(ConsumerRecord<byte[], byte[]> record, ReplicaLog.Entry entry, long arrivalNanos) {
    }

    private final Supplier<MetadataImage> metadata;
    private final LongSupplier nowNanos;
    private final Map<Uuid, Map<Integer, TreeMap<Long, Stored>>> logs = new HashMap<>();

    CommittedRecords(Supplier<MetadataImage> metadata, LongSupplier nowNanos) {
        this.nowNanos = nowNanos;
        this.metadata = metadata;
    }

    @Override
    public void committed(String node, Uuid topicId, TopicPartition partition, RecordReader record) {
        TreeMap<Long, Stored> log = logs.computeIfAbsent(topicId, unseen -> new TreeMap<>())
                .computeIfAbsent(partition.partition(), unseen -> new TreeMap<>());
        Stored known = log.get(record.offset());
        if (known != null && known.entry.epoch() < record.leaderEpoch()) {
            // The test has allowed the loss of data, and a new leader overwrites these records.
            log.tailMap(record.offset()).clear();
        }
        log.computeIfAbsent(record.offset(),
                unseen -> new Stored(copy(partition, record), ReplicaLog.Entry.of(record), nowNanos.getAsLong()));
    }

    private static ConsumerRecord<byte[], byte[]> copy(TopicPartition partition, RecordReader record) {
        RecordHeaders headers = new RecordHeaders();
        for (HeaderCursor header = record.headers(); header.next();) {
            headers.add(header.key(), bytes(header.value()));
        }
        return new ConsumerRecord<>(partition.topic(), partition.partition(), record.offset(), record.timestamp(),
                TimestampType.valueOf(record.batch().timestampType().name()), record.keyLength(), record.valueLength(),
                bytes(record.key()), bytes(record.value()), headers, Optional.of(record.leaderEpoch()));
    }

    private static byte @Nullable [] bytes(@Nullable BufferSlice slice) {
        return slice == null ? null : slice.toByteArray();
    }

    /** The records of a topic, by partition and offset; none if it does not exist. */
    List<ConsumerRecord<byte[], byte[]>> of(String topic) {
        TopicImage image = metadata.get().topics().topic(topic);
        List<ConsumerRecord<byte[], byte[]>> visible = new ArrayList<>();
        if (image != null) {
            logs.getOrDefault(image.id(), Map.of()).values().forEach(log -> visible.addAll(withoutUncommitted(log)));
        }
        return visible;
    }

    static <K, V> ConsumerRecord<K, V> deserialize(ConsumerRecord<byte[], byte[]> raw, Deserializer<K> keys,
            Deserializer<V> values) {
        return new ConsumerRecord<>(raw.topic(), raw.partition(), raw.offset(), raw.timestamp(), raw.timestampType(),
                raw.serializedKeySize(), raw.serializedValueSize(),
                raw.key() == null ? null : keys.deserialize(raw.topic(), raw.headers(), raw.key()),
                raw.value() == null ? null : values.deserialize(raw.topic(), raw.headers(), raw.value()),
                raw.headers(), raw.leaderEpoch());
    }

    static ConsumerRecord<String, String> asText(ConsumerRecord<byte[], byte[]> raw) {
        return deserialize(raw, new StringDeserializer(), new StringDeserializer());
    }

    /** Scans backward, because the producer's next marker determines whether a transactional record is committed. */
    private static Deque<ConsumerRecord<byte[], byte[]>> withoutUncommitted(TreeMap<Long, Stored> log) {
        Deque<ConsumerRecord<byte[], byte[]>> visible = new ArrayDeque<>();
        Map<Long, ReplicaLog.Kind> nextMarkers = new HashMap<>();
        for (Stored stored : log.descendingMap().values()) {
            ReplicaLog.Entry entry = stored.entry;
            if (entry.kind().isMarker()) {
                nextMarkers.put(entry.producerId(), entry.kind());
            } else if (entry.kind() == ReplicaLog.Kind.PLAIN
                    || nextMarkers.get(entry.producerId()) == ReplicaLog.Kind.COMMIT) {
                visible.addFirst(stored.record);
            }
        }
        return visible;
    }

    /** The time at which the first record of a range was committed. */
    long arrivalNanos(RecordRange range) {
        Uuid topicId = requireNonNull(metadata.get().topics().topic(range.partition().topic())).id();
        TreeMap<Long, Stored> log =
                requireNonNull(logs.getOrDefault(topicId, Map.of()).get(range.partition().partition()));
        return requireNonNull(log.get(range.first())).arrivalNanos;
    }

    private List<GroupRecord> ofGroups() {
        return decode(InternalTopics.CONSUMER_OFFSETS, new GroupRecordCodec());
    }

    private <R> List<R> decode(String topic, RecordCodec<R> codec) {
        return of(topic).stream().flatMap(stored -> Stream.ofNullable(codec
                .read(BufferSlice.of(stored.key()), stored.value() == null ? null : BufferSlice.of(stored.value()))))
                .toList();
    }

    Assignments assignments() {
        return new Assignments(metadata.get().topics(), ofGroups());
    }

    /** The committed offsets of all groups, and the start offsets of share groups, by group id. */
    Map<String, Map<TopicPartition, Long>> offsets() {
        Map<String, Map<TopicPartition, Long>> groups = new TreeMap<>();
        for (GroupRecord record : ofGroups()) {
            // The coordinator writes keys with an empty topic name for its own bookkeeping.
            if (record.key() instanceof OffsetCommitKey key && !key.topic().isEmpty()) {
                groups.computeIfAbsent(key.group(), unseen -> new HashMap<>()).put(
                        new TopicPartition(key.topic(), key.partition()),
                        record.value() instanceof OffsetCommitValue value ? value.offset() : 0L);
            }
        }
        for (ShareRecord record : decode(InternalTopics.SHARE_GROUP_STATE, new ShareRecordCodec())) {
            TopicImage topic = metadata.get().topics().topic(record.key().id().topicId());
            if (topic != null) {
                groups.computeIfAbsent(record.key().groupId(), unseen -> new HashMap<>())
                        .put(new TopicPartition(topic.name(), record.key().id().partitionId()), startOffset(record));
            }
        }
        return groups;
    }

    private static long startOffset(ShareRecord record) {
        return record instanceof ShareRecord.Snapshot snapshot ? snapshot.state().startOffset()
                : record instanceof ShareRecord.Update update ? update.change().startOffset() : 0;
    }

    /** The records of a topic that a group has not committed, as a range for each partition. */
    List<RecordRange> lag(String group, String topic) {
        Map<TopicPartition, Long> committed = offsets().getOrDefault(group, Map.of());
        return RecordRange.spanning(of(topic).stream().map(RecordRange::of)
                .filter(record -> record.first() >= committed.getOrDefault(record.partition(), 0L)));
    }

    /** Returns the records in non-internal topics whose position, key or value matches the predicate. */
    List<RecordRange> find(Predicate<String> test) {
        return metadata.get().topics().byId().values().stream().filter(topic -> !InternalTopics.contains(topic.name()))
                .flatMap(topic -> of(topic.name()).stream()).map(CommittedRecords::asText)
                .filter(record -> test.test(RecordRange.of(record) + " " + record.key() + " " + record.value()))
                .map(RecordRange::of).toList();
    }
}
