package dev.seedlog.sim.run;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.coordinator.InternalTopics;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.GroupRecordCodec;
import dev.seedlog.record.ControlRecordType;
import dev.seedlog.record.RecordReader;
import dev.seedlog.sim.oracle.ReplicaWatch;
import dev.seedlog.sim.report.Timeline;
import dev.seedlog.txn.Transaction;
import dev.seedlog.txn.TransactionRecord;
import dev.seedlog.txn.TransactionRecordCodec;
import dev.seedlog.wire.WireFormatException;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.coordinator.GroupMetadataKey;
import dev.seedlog.wire.coordinator.GroupMetadataValue;
import dev.seedlog.wire.coordinator.OffsetCommitKey;
import dev.seedlog.wire.coordinator.OffsetCommitValue;
import dev.seedlog.wire.message.ConsumerProtocolAssignment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Adds to a timeline what nodes do not log, from their committed records: the assignments and offsets of groups, the
 * states and markers of transactions, and deleted records.
 */
final class RecordEvents implements ReplicaWatch.Observer {

    private final Timeline timeline;
    private final GroupRecordCodec groups = new GroupRecordCodec();
    private final TransactionRecordCodec transactions = new TransactionRecordCodec();
    /** The transactional ids by producer id. */
    private final Map<Long, String> transactionalIds = new HashMap<>();
    /** The last record with an event, by topic id and partition. */
    private final Map<Map.Entry<Uuid, TopicPartition>, Position> positions = new HashMap<>();
    private final Map<List<Object>, Long> logStartOffsets = new HashMap<>();

    private record Position(int leaderEpoch, long offset) {
    }

    RecordEvents(Timeline timeline) {
        this.timeline = timeline;
    }

    @Override
    public void committed(String node, Uuid topicId, TopicPartition partition, RecordReader record) {
        boolean isOfGroup = partition.topic().equals(InternalTopics.CONSUMER_OFFSETS);
        boolean hasEvent = isOfGroup || record.batch().isControl()
                || partition.topic().equals(InternalTopics.TRANSACTION_STATE);
        if (!hasEvent || !record.hasKey()
                || !isNew(Map.entry(topicId, partition), new Position(record.leaderEpoch(), record.offset()))) {
            return;
        }
        String text;
        if (record.batch().isControl()) {
            text = marker(partition, record);
        } else {
            BufferSlice key = requireNonNull(record.key());
            BufferSlice value = record.hasValue() ? record.value() : null;
            text = isOfGroup ? group(groups.read(key, value), record) : transaction(transactions.read(key, value));
        }
        if (text != null) {
            timeline.add(node, text);
        }
    }

    /** A record is reported again after an election, and replaced if it was lost. */
    private boolean isNew(Map.Entry<Uuid, TopicPartition> log, Position position) {
        Position last = positions.get(log);
        if (last != null && position.offset <= last.offset && position.leaderEpoch <= last.leaderEpoch) {
            return false;
        }
        positions.put(log, position);
        return true;
    }

    private String marker(TopicPartition partition, RecordReader record) {
        String id = transactionalIds.get(record.batch().producerId());
        return (id == null ? "Partition " + partition : "Transaction of " + id) + ": "
                + (ControlRecordType.of(record) == ControlRecordType.COMMIT ? "commit" : "abort")
                + " marker of producer "
                + record.batch().producerId() + ", epoch " + record.batch().producerEpoch() + " in " + partition
                + " at offset " + record.offset();
    }

    private @Nullable String transaction(@Nullable TransactionRecord record) {
        if (record == null) {
            return null;
        }
        String subject = "Transaction of " + record.transactionalId() + ": ";
        if (record.value() == null) {
            return subject + "expired";
        }
        Transaction transaction = new Transaction(record.transactionalId(), record.value());
        transactionalIds.put(transaction.producer().id(), record.transactionalId());
        return subject + transaction.state() + ", producer " + transaction.producer().id() + ", epoch "
                + transaction.producer().epoch()
                + (transaction.partitions().isEmpty() ? "" : ", " + transaction.partitions());
    }

    private static @Nullable String group(@Nullable GroupRecord record, RecordReader stored) {
        if (record != null && record.key() instanceof OffsetCommitKey key && !key.topic().isEmpty()) {
            String partition = key.topic() + "-" + key.partition();
            String transaction = stored.batch().isTransactional() ? " in a transaction of producer "
                    + stored.batch().producerId() + ", epoch " + stored.batch().producerEpoch() : "";
            return "Group " + key.group() + ": " + (record.value() instanceof OffsetCommitValue value
                    ? "committed offset " + value.offset() + " of " + partition + transaction
                    : "deleted the offset of " + partition);
        }
        if (record != null && record.key() instanceof GroupMetadataKey key) {
            return "Group " + key.group() + ": "
                    + (record.value() instanceof GroupMetadataValue value ? generation(value) : "deleted");
        }
        return null;
    }

    private static String generation(GroupMetadataValue group) {
        return "generation " + group.generation() + (group.members().isEmpty() ? " is empty"
                : " assigns " + group.members().stream()
                        .map(member -> member.memberId() + " " + partitions(member.assignment()))
                        .collect(Collectors.joining(", ")));
    }

    /** Later versions of an assignment only append fields. */
    private static String partitions(BufferSlice assignment) {
        if (assignment.lengthBytes() == 0) {
            return "[]";
        }
        try {
            WireReader in = new WireReader().wrap(assignment);
            in.readInt16("version");
            StringJoiner names = new StringJoiner(", ", "[", "]");
            ConsumerProtocolAssignment.read(in, (short) 0).assignedPartitions()
                    .forEach(topic -> topic.partitions().forEach(index -> names.add(topic.topic() + "-" + index)));
            return names.toString();
        } catch (WireFormatException e) {
            return assignment.lengthBytes() + " bytes";
        }
    }

    @Override
    public void deleted(String node, Uuid topicId, TopicPartition partition, long logStartOffset) {
        Long before = logStartOffsets.put(List.of(node, topicId, partition), logStartOffset);
        long fromOffset = before == null || before >= logStartOffset ? 0 : before;
        timeline.add(node,
                "Partition " + partition + ": deleted offsets " + fromOffset + " to " + (logStartOffset - 1));
    }
}
