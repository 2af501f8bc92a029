package dev.seedlog.group.modern;

import dev.seedlog.group.GroupRecord;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates the log records for one group, in the formats of its group type. A null value produces a tombstone. */
public interface ModernRecords<K extends Comparable<K>, M extends MemberMetadata> {

    /** The group epoch, with all that the group has derived it from. */
    GroupRecord epoch();

    GroupRecord targetEpoch(@Nullable TargetEpoch value);

    GroupRecord member(String memberId, @Nullable M value);

    GroupRecord target(String memberId, @Nullable Assignment<K> value);

    GroupRecord current(String memberId, @Nullable CurrentAssignment<K> value);

    /** Tombstones for the group epoch record and any type-specific records, in the order that Kafka requires. */
    List<GroupRecord> lastTombstones();

    /** The tombstones of a member, in the order that Kafka needs. */
    default List<GroupRecord> tombstones(String memberId) {
        return List.of(current(memberId, null), target(memberId, null), member(memberId, null));
    }
}
