package dev.seedlog.group.offsets;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.Uuid;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.GroupStore;
import dev.seedlog.group.Groups;
import dev.seedlog.machine.DecisionBuilder;
import dev.seedlog.machine.ScanBudget;
import dev.seedlog.machine.StateMachineTimers;
import dev.seedlog.machine.StateScan;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.wire.coordinator.OffsetCommitKey;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the offsets of deleted topics, also those in open transactions. The cleanup scans the groups over several
 * event loop iterations, and {@linkplain #isOfDeletedTopic hides} the offsets that it has not reached yet.
 *
 * <p>Meanwhile, a topic may be created again and receive offsets. Each offset is therefore checked by its topic id
 * against the latest metadata. Only older Kafka versions wrote offsets without a topic id, so such an offset is deleted
 * if a topic of its name was deleted.
 *
 * <p>A tombstone also discards the partition's offsets in open transactions. If a transaction has an offset for the new
 * topic, the partition is left for a later scan.
 */
public final class DeletedTopicCleanup {

    private static final long RESCAN_NANOS = Nanos.ofSeconds(1);

    private final OffsetStore offsets;
    private final PendingOffsets pending;
    private final Function<String, Groups> typeOf;
    private final StateScan<GroupRecord, String> scan;
    /** The names of the deleted topics that the current scan cleans up completely. */
    private final SortedSet<String> names = new TreeSet<>();
    /** The names of the topics that were deleted during the current scan. They need another scan. */
    private final SortedSet<String> laterNames = new TreeSet<>();
    /** The latest metadata; null while there is nothing to clean up. */
    private @Nullable MetadataView metadata;
    /** Whether the current scan has skipped a partition because of an open transaction. */
    private boolean hasSkipped;

    /** {@code typeOf} returns the rules for a group id. */
    public DeletedTopicCleanup(GroupStore groups, OffsetStore offsets, PendingOffsets pending,
            Function<String, Groups> typeOf, StateMachineTimers<GroupRecord> timers, ScanBudget budget) {
        this.offsets = offsets;
        this.pending = pending;
        this.typeOf = typeOf;
        this.scan = new StateScan<>(timers, budget, StateScan.RETRY_NANOS, at -> groups.ids(), this::clean,
                this::finishScan);
    }

    /** Starts a scan, or requests another scan. Restarting the current scan could prevent it from ever finishing. */
    public void topicsDeleted(SortedSet<String> deleted, MetadataView latest, long nowNanos) {
        if (metadata == null) {
            metadata = latest;
            names.addAll(deleted);
            scan.startAt(nowNanos);
        } else {
            laterNames.addAll(deleted);
        }
    }

    /** Whether an offset that was committed with this topic id only waits for the cleanup. */
    boolean isOfDeletedTopic(String topic, Uuid topicId) {
        if (metadata == null) {
            return false;
        }
        TopicImage present = metadata.image().topics().topic(topic);
        if (present == null) {
            return true;
        }
        return topicId.isZero() ? names.contains(topic) || laterNames.contains(topic) : !topicId.equals(present.id());
    }

    private int clean(String groupId, DecisionBuilder<GroupRecord> decision) {
        offsets.ofGroup(groupId).forEach((topic, partitions) -> partitions.forEach((partition, committed) -> {
            if (isOfDeletedTopic(topic, committed.topicId()) && !pending.contains(groupId, topic, partition)) {
                decision.append(OffsetStore.record(groupId, topic, partition, null));
            }
        }));
        List<OffsetCommitKey> open = pending.ofGroup(groupId);
        open.forEach(key -> cleanPending(key, decision));
        typeOf.apply(groupId).topicsDeleted(groupId, requireNonNull(metadata).image(), decision);
        return offsets.count(groupId) + open.size();
    }

    /** Cleans up a partition that has offsets in open transactions. */
    private void cleanPending(OffsetCommitKey key, DecisionBuilder<GroupRecord> decision) {
        Collection<PendingOffsets.Pending> open = pending.of(key);
        long deletedCount = open.stream().filter(each -> isOfDeletedTopic(key.topic(), each.value().topicId())).count();
        CommittedOffset committed = offsets.find(key.group(), key.topic(), key.partition());
        boolean isCommittedDeleted = committed != null && isOfDeletedTopic(key.topic(), committed.topicId());
        if (deletedCount == open.size()) {
            // The later record wins when the transaction is committed, so a valid offset is written again.
            decision.append(OffsetStore.record(key.group(), key.topic(), key.partition(),
                    isCommittedDeleted ? null : committed));
        } else if (deletedCount > 0 || isCommittedDeleted) {
            decision.change(() -> hasSkipped = true);
        }
    }

    private void finishScan(DecisionBuilder<GroupRecord> decision) {
        long nowNanos = decision.at().nowNanos();
        decision.change(() -> {
            if (!hasSkipped && laterNames.isEmpty()) {
                clear();
                return;
            }
            if (!hasSkipped) {
                names.clear();
            }
            names.addAll(laterNames);
            scan.startAt(laterNames.isEmpty() ? nowNanos + RESCAN_NANOS : nowNanos);
            laterNames.clear();
            hasSkipped = false;
        });
    }

    /** Forgets the deleted topics. The scan must have finished, or its timer must have been cancelled. */
    public void clear() {
        metadata = null;
        names.clear();
        laterNames.clear();
        hasSkipped = false;
    }
}
