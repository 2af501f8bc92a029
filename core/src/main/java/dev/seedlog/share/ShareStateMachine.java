package dev.seedlog.share;

import dev.seedlog.base.Nanos;
import dev.seedlog.machine.Command;
import dev.seedlog.machine.CoordinatorStateMachine;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.DecisionBuilder;
import dev.seedlog.machine.DecisionPoint;
import dev.seedlog.machine.EntrySizes;
import dev.seedlog.machine.Growth;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.machine.ScanBudget;
import dev.seedlog.machine.StateBudget;
import dev.seedlog.machine.StateMachineTimers;
import dev.seedlog.machine.StateScan;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.metadata.TopicsImage;
import dev.seedlog.wire.ErrorCode;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The share coordinator's state machine. It holds the state of every share partition that maps to one partition of
 * {@code __share_group_state}.
 *
 * <p>{@code __share_group_state} is not compacted, because a share partition's state consists of a snapshot plus all
 * later updates. Instead, the coordinator writes a new snapshot for a share partition after a number of updates or a
 * period of time, and the log is deleted below the oldest snapshot that is still needed.
 *
 * <p>Two epochs fence stale writers. A partition leader sends its leader epoch when it reads the state, after which
 * earlier leaders can no longer write. An offset reset increases the state epoch, so the current leader must read the
 * state again.
 *
 * <p>A group's state is charged to the user who most recently increased its size. Share groups never expire, so the
 * records store that user. Otherwise, each restart would give a user who has filled the budget a new allowance.
 */
public final class ShareStateMachine implements CoordinatorStateMachine<ShareRecord> {

    private static final int ENTRY_BYTES = 256;
    private static final int BATCH_BYTES = 40;

    private final int updatesPerSnapshot;
    private final long coldSnapshotIntervalMs;
    private final Supplier<TopicsImage> topics;
    private final EntrySizes sizes;
    /** In the order of the snapshots in the log. */
    private final Map<SharePartitionKey, Entry> entries = new LinkedHashMap<>();
    private final StateMachineTimers<ShareRecord> timers = new StateMachineTimers<>();
    private final StateScan<ShareRecord, SharePartitionKey> coldSnapshots;
    private final StateScan<ShareRecord, SharePartitionKey> cleanup;
    /** Whether a topic was deleted during the cleanup, which may have passed the topic's states already. */
    private boolean needsAnotherCleanup;

    /** A share partition's state, with the offset of its latest snapshot and the number of updates since then. */
    private record Entry(ShareState state, int snapshotEpoch, long snapshotOffset, long createTimestampMs,
            long writeTimestampMs, int updates) {
    }

    /**
     * Starts without states.
     *
     * @param updatesPerSnapshot {@code share.coordinator.snapshot.update.records.per.snapshot}
     * @param coldSnapshotIntervalMs {@code share.coordinator.cold.partition.snapshot.interval.ms}
     * @param sizes counts the states of each group in their budget; it is empty
     */
    public ShareStateMachine(int updatesPerSnapshot, long coldSnapshotIntervalMs, Supplier<TopicsImage> topics,
            EntrySizes sizes, ScanBudget scans) {
        this.updatesPerSnapshot = updatesPerSnapshot;
        this.coldSnapshotIntervalMs = coldSnapshotIntervalMs;
        this.topics = topics;
        this.sizes = sizes;
        coldSnapshots = new StateScan<>(timers, scans, Nanos.ofMillis(coldSnapshotIntervalMs),
                this::coldSnapshotCandidates, this::snapshotIfCold, this::scheduleColdSnapshots);
        cleanup = new StateScan<>(timers, scans, StateScan.RETRY_NANOS, at -> entries.keySet(),
                this::deleteIfTopicIsDeleted, this::finishCleanup);
    }

    /**
     * InitializeShareGroupState: creates or resets a state. A late copy of the request changes nothing once a leader
     * has read its result.
     */
    public Command<ShareRecord, ShareState> initialize(SharePartitionKey key, ShareState initial,
            @Nullable String user) {
        return at -> {
            requirePartition(key);
            Entry entry = entries.get(key);
            if (entry != null) {
                requireEpoch(initial.stateEpoch(), entry.state.stateEpoch(), ErrorCode.FENCED_STATE_EPOCH);
                if (initial.stateEpoch() == entry.state.stateEpoch() && entry.state.leaderEpoch() != ShareState.UNSET) {
                    return Decision.read(entry.state);
                }
            }
            return snapshot(key, entry, initial, user, at);
        };
    }

    /**
     * ReadShareGroupState: returns a state and fences earlier leaders. It appends a record even for a known leader
     * epoch, so that a deposed coordinator cannot respond with an old state.
     *
     * <p>If an earlier leader's state reaches into the new epoch, the log has lost its end, as in a power cut. Other
     * records get these offsets, so the state is truncated too.
     */
    public Command<ShareRecord, ShareState> read(SharePartitionKey key, ShareState ofLeader) {
        return at -> {
            Entry entry = require(key, ofLeader, "Read");
            ShareState fence = ShareState.ofLeader(ofLeader.leaderEpoch());
            long epochStartOffset = ofLeader.startOffset();
            boolean isOfEarlierLeader =
                    entry.state.leaderEpoch() != ShareState.UNSET && entry.state.leaderEpoch() < fence.leaderEpoch();
            return isOfEarlierLeader && epochStartOffset >= 0 && entry.state.endOffset() > epochStartOffset
                    ? snapshot(key, entry, entry.state.truncatedTo(epochStartOffset).plus(fence), null, at)
                    : update(key, entry, fence, null, at);
        };
    }

    /** WriteShareGroupState. A leader that has not read the state since its initialization has that of another one. */
    public Command<ShareRecord, ShareState> write(SharePartitionKey key, ShareState change, @Nullable String user) {
        return at -> {
            Entry entry = require(key, change, "Write");
            if (change.leaderEpoch() != ShareState.UNSET && entry.state.leaderEpoch() == ShareState.UNSET) {
                throw new RejectedException(ErrorCode.FENCED_STATE_EPOCH, null);
            }
            return update(key, entry, change, user, at);
        };
    }

    /** ReadShareGroupStateSummary. A state that does not exist has no offsets, and epochs of 0. */
    public Command<ShareRecord, ShareState> summarize(SharePartitionKey key) {
        return at -> {
            requirePartition(key);
            Entry entry = entries.get(key);
            return Decision.read(entry != null ? entry.state
                    : new ShareState(0, 0, ShareState.UNSET, ShareState.UNSET, List.of()));
        };
    }

    /** DeleteShareGroupState. */
    public Command<ShareRecord, ShareState> delete(SharePartitionKey key) {
        return at -> {
            requirePartition(key);
            // The record is appended in any case, because a deposed coordinator may not know the state.
            return Decision.atomic(List.of(new ShareRecord.Tombstone(key)), ShareState.NONE);
        };
    }

    private Decision<ShareRecord, ShareState> update(SharePartitionKey key, Entry entry, ShareState change,
            @Nullable String user, DecisionPoint at) {
        ShareState next = entry.state.plus(change);
        if (entry.updates >= updatesPerSnapshot) {
            return snapshot(key, entry, next, user, at);
        }
        String owner = ownerAfter(key, entry, next, user);
        return Decision.atomic(List.of(new ShareRecord.Update(key, entry.snapshotEpoch,
                next.withBatches(StateBatch.merge(List.of(), change.batches(), next.startOffset())),
                Objects.equals(owner, sizes.userOf(key.groupId())) ? null : owner)), next);
    }

    private Decision<ShareRecord, ShareState> snapshot(SharePartitionKey key, @Nullable Entry entry,
            ShareState next, @Nullable String user, DecisionPoint at) {
        return Decision.atomic(List.of(new ShareRecord.Snapshot(key, entry == null ? 0 : entry.snapshotEpoch + 1, next,
                at.epochMillis(), at.epochMillis(), ownerAfter(key, entry, next, user))), next);
    }

    /** The user who is charged for the group after a change by {@code user}; null if unknown. */
    private @Nullable String ownerAfter(SharePartitionKey key, @Nullable Entry entry, ShareState next,
            @Nullable String user) {
        String owner = sizes.userOf(key.groupId());
        boolean isGrowing = entry == null || next.batches().size() > entry.state.batches().size();
        return owner == null || (isGrowing && user != null) ? user : owner;
    }

    private Entry require(SharePartitionKey key, ShareState sent, String operation) {
        requireNotNegative(key);
        Entry entry = entries.get(key);
        if (entry == null) {
            // A leader may not know yet that the topic was deleted. INVALID_REQUEST would be fatal for its consumers.
            requirePartition(key);
            throw new RejectedException(ErrorCode.INVALID_REQUEST,
                    operation + " operation on uninitialized share partition not allowed.");
        }
        requireEpoch(sent.leaderEpoch(), entry.state.leaderEpoch(), ErrorCode.FENCED_LEADER_EPOCH);
        requireEpoch(sent.stateEpoch(), entry.state.stateEpoch(), ErrorCode.FENCED_STATE_EPOCH);
        requirePartition(key);
        return entry;
    }

    private static void requireEpoch(int sent, int current, ErrorCode error) {
        if (sent != ShareState.UNSET && sent < current) {
            throw new RejectedException(error, null);
        }
    }

    private void requirePartition(SharePartitionKey key) {
        requireNotNegative(key);
        if (topics.get().partition(key.id().topicId(), key.id().partitionId()) == null) {
            throw new RejectedException(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, null);
        }
    }

    private static void requireNotNegative(SharePartitionKey key) {
        if (key.id().partitionId() < 0) {
            throw new RejectedException(ErrorCode.INVALID_REQUEST, "The partition id cannot be a negative number.");
        }
    }

    /** The offset of the oldest snapshot that still counts. No state needs an earlier record. */
    public Command<ShareRecord, Long> firstNeededOffset() {
        return at -> Decision.read(firstNeededOffset(at));
    }

    private long firstNeededOffset(DecisionPoint at) {
        return entries.isEmpty() ? at.nextOffset() : entries.values().iterator().next().snapshotOffset;
    }

    @Override
    public void topicsDeleted(SortedSet<String> deleted, MetadataView metadata, long nowNanos) {
        // Commands reject deleted topics, so their states only take memory until the scan reaches them.
        if (cleanup.isStarted()) {
            needsAnotherCleanup = true;
        } else {
            cleanup.startAt(nowNanos);
        }
    }

    private int deleteIfTopicIsDeleted(SharePartitionKey key, DecisionBuilder<ShareRecord> decision) {
        if (topics.get().topic(key.id().topicId()) == null && entries.containsKey(key)) {
            decision.append(new ShareRecord.Tombstone(key));
        }
        return 0;
    }

    private void finishCleanup(DecisionBuilder<ShareRecord> decision) {
        if (needsAnotherCleanup) {
            decision.change(() -> needsAnotherCleanup = false);
            cleanup.startAfter(0, decision);
        }
    }

    @Override
    public void apply(ShareRecord record, long offset) {
        SharePartitionKey key = record.key();
        Entry before = entries.get(key);
        Entry after = after(before, record, offset);
        if (!(record instanceof ShareRecord.Update)) {
            entries.remove(key);
        }
        if (after != null) {
            entries.put(key, after);
        }
        sizes.add(key.groupId(), sizeBytes(key, after) - sizeBytes(key, before));
        sizes.restoreUser(key.groupId(), record.user());
    }

    /** An update may be the first record of its key, because the log was pruned up to a later snapshot. */
    private static @Nullable Entry after(@Nullable Entry before, ShareRecord record, long offset) {
        if (record instanceof ShareRecord.Snapshot snapshot) {
            return new Entry(snapshot.state().plus(ShareState.NONE), snapshot.snapshotEpoch(), offset,
                    snapshot.createTimestampMs(), snapshot.writeTimestampMs(), 0);
        } else if (record instanceof ShareRecord.Update update) {
            Entry base = before != null ? before : new Entry(ShareState.NONE, update.snapshotEpoch(), offset, 0, 0, 0);
            return new Entry(base.state.plus(update.change()), base.snapshotEpoch, base.snapshotOffset,
                    base.createTimestampMs, base.writeTimestampMs, base.updates + 1);
        }
        return null;
    }

    private static long sizeBytes(SharePartitionKey key, @Nullable Entry entry) {
        return entry == null ? 0 : ENTRY_BYTES + StateBudget.sizeBytes(key.groupId())
                + (long) BATCH_BYTES * entry.state.batches().size();
    }

    @Override
    public void admit(Decision<ShareRecord, ?> decision, @Nullable String user) {
        Growth growth = Growth.of(decision, record -> {
            Entry before = entries.get(record.key());
            return Growth.between(record.key().groupId(), sizeBytes(record.key(), before),
                    sizeBytes(record.key(), after(before, record, 0)));
        });
        if (growth.bytes() > 0) {
            sizes.admit(growth, user);
        }
    }

    @Override
    public void reset() {
        timers.clear();
        needsAnotherCleanup = false;
        entries.clear();
        sizes.clear();
    }

    @Override
    public Decision<ShareRecord, ?> activate(DecisionPoint at) {
        DecisionBuilder<ShareRecord> decision = new DecisionBuilder<>(at);
        scheduleColdSnapshots(decision);
        return decision.unasked();
    }

    private void scheduleColdSnapshots(DecisionBuilder<ShareRecord> decision) {
        coldSnapshots.startAfter(Nanos.ofMillis(coldSnapshotIntervalMs), decision);
    }

    /**
     * The old snapshot of an idle share partition would prevent the log from being pruned. Such snapshots are rewritten
     * if that frees more records than it adds.
     */
    private Collection<SharePartitionKey> coldSnapshotCandidates(DecisionPoint at) {
        return at.nextOffset() - firstNeededOffset(at) > 2L * entries.size() ? entries.keySet() : List.of();
    }

    private int snapshotIfCold(SharePartitionKey key, DecisionBuilder<ShareRecord> decision) {
        Entry entry = entries.get(key);
        long nowMs = decision.at().epochMillis();
        if (entry == null || Math.abs(nowMs - entry.writeTimestampMs) < coldSnapshotIntervalMs) {
            return 0;
        }
        decision.append(new ShareRecord.Snapshot(key, entry.snapshotEpoch + 1, entry.state, entry.createTimestampMs,
                nowMs, sizes.userOf(key.groupId())));
        return entry.state.batches().size();
    }

    @Override
    public long nextDeadlineNanos() {
        return timers.nextDeadlineNanos();
    }

    @Override
    public Decision<ShareRecord, ?> onDeadline(DecisionPoint at) {
        return timers.onDeadline(at);
    }
}
