package dev.seedlog.group.offsets;

import dev.seedlog.env.event.CoordinatorEvent;
import dev.seedlog.env.event.Subject;
import dev.seedlog.group.Group;
import dev.seedlog.group.GroupContext;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.DecisionBuilder;
import dev.seedlog.machine.DecisionPoint;
import dev.seedlog.machine.EntrySizes;
import dev.seedlog.machine.ScanBudget;
import java.util.function.BiPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the longer default retention of committed offsets from taking memory that clients need.
 *
 * <p>If {@code offsets.retention.minutes} is unset, an idle offset outlasts Kafka's seven days, possibly forever. From
 * that age on, the offset is {@linkplain dev.seedlog.machine.ReclaimableState reclaimable}: it counts against no limit,
 * and is deleted when the budget needs its memory. The budget therefore admits what it would admit if such offsets had
 * expired. A group loses all its reclaimable offsets together, and the newest of them determines the group's turn.
 *
 * <p>The budget learns of reclaimable offsets when the coordinator is activated, and at each expiration check. A group
 * may have returned since then, so {@link #reclaim} examines the group again.
 */
public final class ReclaimableOffsets {

    private static final Logger LOG = LoggerFactory.getLogger(ReclaimableOffsets.class);

    private final GroupContext context;
    private final OffsetStore offsets;
    private final PendingOffsets pending;
    private final EntrySizes sizes;
    private final ScanBudget scans;

    /** The number, size and age of some offsets of a group. */
    private static final class Total {
        private int count;
        private long sizeBytes;
        private long idleSinceMs = Long.MIN_VALUE;
    }

    public ReclaimableOffsets(GroupContext context, OffsetStore offsets, PendingOffsets pending, EntrySizes sizes,
            ScanBudget scans) {
        this.context = context;
        this.offsets = offsets;
        this.pending = pending;
        this.sizes = sizes;
        this.scans = scans;
    }

    /** Tells the budget which part of a group is reclaimable. The offsets that the decision deletes do not count. */
    void update(Group group, BiPredicate<String, CommittedOffset> isDeleted, DecisionBuilder<GroupRecord> decision) {
        if (!context.config().extendsOffsetsRetention()) {
            return;
        }
        Total total = total(group, isDeleted.negate(), decision.at().expiryMillis());
        long sizeBytes = total.sizeBytes + (isWholeGroup(group, total) ? group.sizeBytes() : 0);
        decision.change(() -> sizes.setReclaimable(group.id(), sizeBytes, total.idleSinceMs));
    }

    /** Finds the reclaimable offsets among the loaded offsets, which would otherwise cause rejections. */
    public void activate(DecisionBuilder<GroupRecord> decision) {
        context.groups().all().forEach(group -> update(group, (_, _) -> false, decision));
    }

    /** Deletes the reclaimable offsets of a group, and the group if nothing else is left of it. */
    public Decision<GroupRecord, Void> reclaim(String groupId, DecisionPoint at) {
        DecisionBuilder<GroupRecord> decision = new DecisionBuilder<>(at);
        decision.change(() -> sizes.setReclaimable(groupId, 0, 0));
        Group group = context.groups().find(groupId);
        if (group != null) {
            delete(group, decision);
        }
        scans.spend(Decision.WORK_PER_RECORD * (1 + offsets.count(groupId)));
        return decision.splittable(null);
    }

    private void delete(Group group, DecisionBuilder<GroupRecord> decision) {
        long nowMs = decision.at().expiryMillis();
        Idleness idleness = Idleness.of(group, pending);
        Total total = total(group, (_, _) -> true, nowMs);
        if (idleness == null || total.count == 0) {
            return;
        }
        offsets.forget(group.id(), (topic, offset) -> isReclaimable(topic, offset, idleness, nowMs), decision);
        if (isWholeGroup(group, total)) {
            group.tombstones().forEach(decision::append);
        }
        decision.change(() -> {
            context.metrics().offsetsExpired(total.count);
            context.env().probes().report(LOG, new CoordinatorEvent.OffsetsReclaimed(Subject.group(group.id()),
                    total.count, nowMs - total.idleSinceMs));
        });
    }

    /** Adds up the selected offsets that are reclaimable. A group that a member is about to join has none. */
    private Total total(Group group, BiPredicate<String, CommittedOffset> isSelected, long nowMs) {
        Total total = new Total();
        Idleness idleness = group.hasPendingMembers() ? null : Idleness.of(group, pending);
        if (idleness != null) {
            offsets.ofGroup(group.id()).forEach((topic, partitions) -> partitions.values().forEach(offset -> {
                if (isReclaimable(topic, offset, idleness, nowMs) && isSelected.test(topic, offset)) {
                    total.count++;
                    total.sizeBytes += OffsetStore.sizeBytes(group.id(), topic, offset.metadata());
                    total.idleSinceMs = Math.max(total.idleSinceMs, idleness.sinceMs(offset));
                }
            }));
        }
        return total;
    }

    private boolean isWholeGroup(Group group, Total total) {
        return group.isEmpty() && total.count > 0 && total.count == offsets.count(group.id());
    }

    private boolean isReclaimable(String topic, CommittedOffset offset, Idleness idleness, long nowMs) {
        return offset.expireTimestampMs() == CommittedOffset.NO_EXPIRY
                && nowMs - idleness.sinceMs(offset) >= context.config().offsetsRetentionMs() && idleness.isIdle(topic);
    }
}
