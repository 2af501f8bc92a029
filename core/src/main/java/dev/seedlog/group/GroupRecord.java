package dev.seedlog.group;

import dev.seedlog.machine.ProducerIdAndEpoch;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.coordinator.CoordinatorRecordType;
import dev.seedlog.wire.coordinator.OffsetCommitKey;
import org.jspecify.annotations.Nullable;

/**
 * A record of {@code __consumer_offsets}.
 *
 * @param type the type of key and value
 * @param key the group, or the group and partition
 * @param value the new state; null for a tombstone
 * @param producer the producer if the record belongs to a transaction, otherwise null
 */
public record GroupRecord(CoordinatorRecordType type, WireMessage key, @Nullable WireMessage value,
        @Nullable ProducerIdAndEpoch producer) {

    /** A record outside of a transaction. */
    public GroupRecord(CoordinatorRecordType type, WireMessage key, @Nullable WireMessage value) {
        this(type, key, value, null);
    }

    /** A record without an effect: it deletes an offset that cannot exist, because the topic has no name. */
    public static GroupRecord noOp(String groupId) {
        return new GroupRecord(CoordinatorRecordType.OFFSET_COMMIT,
                OffsetCommitKey.builder().group(groupId).topic("").build(), null);
    }

    /** This record as a part of a transaction. */
    public GroupRecord in(@Nullable ProducerIdAndEpoch transaction) {
        return new GroupRecord(type, key, value, transaction);
    }
}
