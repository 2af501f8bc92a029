package dev.seedlog.group.machine;

import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.GroupStore;
import dev.seedlog.group.Groups;
import dev.seedlog.group.offsets.OffsetStore;
import dev.seedlog.group.offsets.PendingOffsets;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.EntrySizes;
import dev.seedlog.machine.Growth;
import dev.seedlog.wire.coordinator.OffsetCommitKey;
import dev.seedlog.wire.coordinator.OffsetCommitValue;
import org.jspecify.annotations.Nullable;

/**
 * Estimates how much group and offset state a {@link GroupStateMachine} decision would add, and rejects the decision if
 * that exceeds the memory budget.
 *
 * @param ofOffsets the group type to create when an offset is committed for a group that does not exist
 */
record GroupBudget(GroupStore groups, Groups ofOffsets, OffsetStore offsets, EntrySizes sizes) {

    void admit(Decision<GroupRecord, ?> decision, @Nullable String user) {
        Growth growth = Growth.of(decision, this::growth);
        if (growth.isNewEntry() && !decision.records().isEmpty()
                && decision.records().get(0).key() instanceof OffsetCommitKey first
                && groups.find(first.group()) == null) {
            growth = growth.plus(Growth.between(first.group(), 0, ofOffsets.newGroup(first.group(), 0).sizeBytes()));
        }
        sizes.admit(growth, user);
    }

    /** The record of a group adds nothing to the volatile change that it comes with. */
    private Growth growth(GroupRecord record) {
        if (!(record.key() instanceof OffsetCommitKey key && record.value() instanceof OffsetCommitValue value)) {
            return Growth.NONE;
        }
        long committedBytes = offsets.sizeBytes(key);
        return Growth.between(key.group(), committedBytes,
                record.producer() == null ? OffsetStore.sizeBytes(key, value.metadata())
                        : committedBytes + PendingOffsets.sizeBytes(key, value));
    }
}
