package dev.seedlog.group.modern;

import dev.seedlog.group.GroupRecord;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates the records of one group in the formats of its type. A null value gives a tombstone. */
public interface ModernRecords<K extends Comparable<K>, M extends MemberMetadata> {

    /** The group epoch, with all that the group has derived it from. */
    GroupRecord epoch();

    GroupRecord targetEpoch(@Nullable TargetEpoch value);

    GroupRecord member(String memberId, @Nullable M value);

    GroupRecord target(String memberId, @Nullable Assignment<K> value);

    GroupRecord current(String memberId, @Nullable CurrentAssignment<K> value);

    /** The tombstones of the group epoch and of the type's further records, in the order that Kafka needs. */
    List<GroupRecord> lastTombstones();

    /** The tombstones of a member, in the order that Kafka needs. */
    default List<GroupRecord> tombstones(String memberId) {
        return List.of(current(memberId, null), target(memberId, null), member(memberId, null));
    }
}
