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
 * Enforces the group coordinator's memory budget. Estimates how much group and offset state a {@link GroupStateMachine}
 * operation would add, and rejects the operation if the new state would not fit.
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
