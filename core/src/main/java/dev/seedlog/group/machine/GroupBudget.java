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
 * Checks the decisions of a {@link GroupMachine} against the limits for its groups and offsets.
 *
 * @param ofOffsets creates the group of an offset that has none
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
