package dev.seedlog.tier;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.event.LogEvent.DeletionCause;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.log.BatchPosition;
import dev.seedlog.log.LogRead;
import dev.seedlog.log.NotLoadedException;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.RemoteLog;
import dev.seedlog.log.epoch.EpochEntry;
import dev.seedlog.log.producer.ProducerEntry;
import dev.seedlog.log.producer.ProducerSnapshot;
import dev.seedlog.log.tier.LocalTier;
import dev.seedlog.metadata.LeaderRecoveryState;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.tier.bucket.PartitionManifest;
import dev.seedlog.tier.bucket.RemoteSegment;
import dev.seedlog.tier.bucket.RemoteSegments;
import dev.seedlog.tier.bucket.SegmentName;
import dev.seedlog.tier.catchup.LeaderCatchUp;
import dev.seedlog.tier.catchup.RestartSearch;
import dev.seedlog.tier.deletion.LocalRetention;
import dev.seedlog.tier.deletion.SegmentHealth;
import dev.seedlog.tier.manifest.ManifestOwner;
import dev.seedlog.tier.manifest.PartitionStores;
import dev.seedlog.tier.manifest.StartOffsets;
import dev.seedlog.tier.read.RemoteCaches;
import dev.seedlog.tier.read.RemoteReader;
import dev.seedlog.tier.task.CorruptReads;
import dev.seedlog.tier.task.TaskSteps;
import dev.seedlog.tier.task.TierContext;
import dev.seedlog.tier.task.TierMeter;
import dev.seedlog.tier.upload.UploadLimits;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Manages tiered storage for one partition replica, whether it is the leader or a follower.
 *
 * <p>A tiered partition keeps its older records in an object store and its recent records on local disk, but clients
 * must see a single log. While tiered storage is enabled, this class is attached to the local log as its
 * {@link RemoteLog} and handles the offsets below the local log start offset. A manifest in the object store lists the
 * remote segments and records the partition's log start offset.
 *
 * <p>For example, suppose that the manifest covers offsets 0 to 99 and the local log holds offsets 80 to 129. The log
 * start offset is 0. A fetch at offset 50 reads from the object store, a fetch at offset 90 reads from local disk, and
 * the next upload starts at offset 100. {@code log.logStartOffset()} is the <em>local</em> log start offset, 80.
 *
 * <p>The work is delegated to the following classes. All of them run on the shard's event loop, and a timer triggers
 * the periodic work every {@code remote.log.manager.task.interval.ms}.
 * <ul>
 * <li>On every replica, {@link LocalRetention} deletes expired local segments that have a verified remote copy.
 * <li>After an election, {@link LeaderCatchUp} compares the local log with the remote log if the replica may have lost
 *     records. The periodic work is suspended in the meantime.
 * <li>On the leader, {@link TierLeader} maintains the manifest, uploads segments and enforces retention across both
 *     tiers, while {@link RemoteReader} serves remote reads.
 * <li>On a follower that needs offsets the leader no longer has locally, {@link RestartSearch} finds the offset at
 *     which to restart the local log.
 * </ul>
 *
 * <p>Invariants:
 * <ul>
 * <li>Only the leader serves remote reads. A read waits while the manifest is not loaded or the remote segment for the
 *     offset is missing.
 * <li>Local records are deleted to match the manifest's start offset only after this leader has claimed the manifest
 *     (see {@link ManifestOwner}), and only below the high watermark.
 * <li>A start offset that was merely reported by another leader never causes remote records to be deleted.
 * </ul>
 */
final class PartitionTier implements RemoteLog, SegmentHealth {
    /** The generic problem that every partition reports while the object store itself has a problem. */
    static final String REQUESTS_FAIL = "object store requests are failing or delayed; see the broker's log";

    /** How long a failed read is reported as a problem, even if other reads succeed in the meantime. */
    private static final long FAILED_READ_NANOS = Nanos.ofSeconds(60);

    /** What this replica knows about whether its local log extends at least to the remote end offset. */
    private enum LogEnd {
        /** Log recovery found that records are missing from the end of the log. */
        LOST,
        /** The log is as the previous broker process left it, or may have been restored from a copy. */
        UNCONFIRMED,
        /** The replica has been a follower or leader since the log was loaded, so the ISR guarantees apply. */
        REPLICATED
    }

    final PartitionLog log;
    final LocalTier local;

    private final TierContext context;
    private final PartitionStores stores;
    private final UploadLimits uploadLimits;
    private final StartOffsets startOffsets = new StartOffsets();
    /** Tracks failed segment index reads across {@link RestartSearch} attempts. */
    private final CorruptReads restartReads = new CorruptReads();

    private final Consumer<PartitionLog> onChanged;
    private final TaskSteps ticks;
    private final LocalRetention localRetention;
    private final RemoteReader reader;

    /** The leader's tasks for the current leader epoch, or null if this replica is not the leader. */
    private @Nullable TierLeader leader;

    /** The catch-up that runs between an election and the start of leadership, or null. */
    private @Nullable LeaderCatchUp catchUp;

    /** Determines whether an election requires a catch-up, and whether the catch-up may time out. */
    private LogEnd logEnd;

    /** The highest offset that DeleteRecords has requested from this leader. Kept across consecutive leader epochs. */
    private long requestedStartOffset;

    /** The remote segment most recently found to be missing or corrupt, or null. */
    private @Nullable SegmentName brokenSegment;

    /** The time until which {@link #problem} reports the last failed remote read. */
    private long readsFailUntilNanos;

    /**
     * Attaches to the log in the follower role.
     *
     * @param onChanged called when the log start offset has changed or waiting requests may be able to continue
     */
    PartitionTier(TierContext context, PartitionStores stores, UploadLimits uploadLimits, RemoteCaches caches,
            Consumer<PartitionLog> onChanged) {
        this.context = context;
        this.stores = stores;
        this.uploadLimits = uploadLimits;
        this.log = stores.log;
        this.onChanged = onChanged;
        boolean hasLostEnd = log.corruption().isEndMissing() || log.logEndOffset() < log.corruption().usedBelow();
        this.logEnd = hasLostEnd ? LogEnd.LOST : LogEnd.UNCONFIRMED;
        this.readsFailUntilNanos = context.nowNanos();
        this.local = stores.local;
        this.ticks = new TaskSteps(context, "tier a partition");
        this.localRetention = new LocalRetention(context, stores, uploadLimits.slots(), this, this::manifestOwner,
                this::wake);
        this.reader = new RemoteReader(context, stores, caches, this::wake, this::onReadFailed);
        log.attach(this);
        ticks.runIn(Math.floorMod(context.random.nextLong(), context.settings().intervalNanos()), this::tick);
    }

    /** Returns the leader's tasks, or null on a follower. */
    @Nullable TierLeader leader() {
        return leader;
    }

    private @Nullable ManifestOwner manifestOwner() {
        return leader == null ? null : leader.manifest;
    }

    boolean isLeader() {
        return leader != null;
    }

    /** See {@link TieredStorage#prepareToLead}. */
    boolean prepareToLead(PartitionImage elected, Runnable onProgress) {
        boolean isUnclean = elected.recovery() == LeaderRecoveryState.RECOVERING;
        if (catchUp == null || catchUp.leaderEpoch != elected.leaderEpoch()) {
            endCatchUp();
            boolean hasAllUploadedRecords = logEnd == LogEnd.REPLICATED && !isUnclean;
            if (elected.leaderEpoch() == 0 || hasAllUploadedRecords) {
                return true;
            }
            boolean mayHaveLostRecords =
                    isUnclean || logEnd == LogEnd.LOST || log.logEndOffset() <= stores.restoredOffset();
            catchUp = new LeaderCatchUp(context, stores, elected.leaderEpoch(), mayHaveLostRecords, onProgress);
            catchUp.start();
        }
        return catchUp.advance();
    }

    /** See {@link LeaderCatchUp#forEachLostMarker}. */
    void forEachLostMarker(BiConsumer<ProducerEntry, Boolean> action) {
        if (catchUp != null) {
            catchUp.forEachLostMarker(action);
        }
    }

    private void endCatchUp() {
        if (catchUp != null) {
            catchUp.stop();
            catchUp = null;
        }
    }

    /** Starts leading in the given epoch. The replica may already be the leader in an earlier epoch. */
    void lead(int leaderEpoch) {
        assert leader == null || leader.leaderEpoch != leaderEpoch : "a leader epoch starts only once";
        if (leader != null) {
            leader.stop();
        }
        endCatchUp();
        logEnd = LogEnd.REPLICATED;
        localRetention.onElected();
        leader = new TierLeader(context, stores, uploadLimits, startOffsets, this, this::onManifestChanged,
                leaderEpoch);
        leader.start();
        deleteRecordsBefore(requestedStartOffset);
    }

    void resign() {
        if (leader != null) {
            leader.stop();
            leader = null;
        }
        requestedStartOffset = 0;
        startOffsets.onResigned();
    }

    void stop() {
        resign();
        endCatchUp();
        ticks.stop();
        localRetention.stop();
    }

    private void tick() {
        ticks.runIn(context.settings().intervalNanos(), this::tick);
        if (!local.isUsable()) {
            return;
        }
        PartitionImage partition = stores.metadata();
        if (catchUp != null && (partition == null || partition.leaderEpoch() != catchUp.leaderEpoch)) {
            endCatchUp();
        }
        if (catchUp != null) {
            return;
        }
        followManifest();
        // Roll only on the timer. If records have old timestamps, rolling after each upload would immediately trigger
        // the next upload.
        local.rollIfExpired();
        localRetention.advance();
        if (needsNoRemoteRecords() || claimedSegments() != null) {
            stores.setReliesOnStore(!needsNoRemoteRecords());
        }
        if (leader != null) {
            leader.tick();
        }
    }

    /** Whether all records below the local log have been deleted, as far as this replica knows. */
    private boolean needsNoRemoteRecords() {
        return startOffsets.lastSeen() >= log.logStartOffset();
    }

    private void onManifestChanged() {
        PartitionManifest claimed = leader == null ? null : leader.manifest.claimed();
        if (claimed != null) {
            startOffsets.onClaimed(claimed);
            followManifest();
            localRetention.advance();
        }
        wake();
    }

    /**
     * Deletes the local records below the manifest's start offset. The deletion stops at the high watermark, which may
     * still be lower on a new leader.
     */
    private void followManifest() {
        RemoteSegments claimed = claimedSegments();
        if (claimed != null && claimed.startOffset() > log.logStartOffset() && local.isUsable()) {
            // Remove the marker that says that earlier records are in the object store. If it stayed, a restart with a
            // lost manifest would wait for the deleted records, which may never have been uploaded.
            stores.setReliesOnStore(false);
            log.deleteRecordsBefore(Math.min(claimed.startOffset(), log.highWatermark()),
                    DeletionCause.START_OF_MANIFEST);
            wake();
        }
    }

    private void wake() {
        onChanged.accept(log);
    }

    /** Returns the manifest's segments if this replica has claimed the manifest as leader, or null otherwise. */
    private @Nullable RemoteSegments claimedSegments() {
        return leader == null ? null : leader.manifest.claimedSegments();
    }

    /**
     * Returns the remote segments, or null unless this replica is the leader and has loaded them. An empty segment list
     * from an object store that has not passed its check says nothing about the offsets below the local log.
     */
    @Nullable RemoteSegments loadedSegments() {
        PartitionManifest current = leader == null ? null : leader.manifest.current();
        if (current == null) {
            return null;
        }
        RemoteSegments segments = current.segments();
        boolean isMissingEarlierRecords = segments.all().isEmpty() && segments.endOffset() < log.logStartOffset();
        return isMissingEarlierRecords && !stores.check.isPassed() ? null : segments;
    }

    private List<RemoteSegments.Gap> gaps() {
        return leader == null ? List.of() : leader.manifest.gaps();
    }

    @Override
    public void onBroken(RemoteSegment segment, StoreError error) {
        context.env.probes().hit("tier.object.broken");
        context.logFailure("use an uploaded segment of " + log.partition(), error);
        brokenSegment = segment.name();
        if (leader != null) {
            leader.uploader.onBroken(segment);
        }
    }

    @Override
    public void onIntact(RemoteSegment segment) {
        if (segment.name().equals(brokenSegment)) {
            brokenSegment = null;
        }
    }

    private void onReadFailed(StoreError error) {
        context.env.probes().hit("tier.read.failed");
        stores.count(TierMeter.FETCH_ERRORS, 1);
        readsFailUntilNanos = context.nowNanos() + FAILED_READ_NANOS;
        context.logFailure("read uploaded records", error);
        if (leader != null && error.kind() == StoreError.Kind.NOT_FOUND) {
            // A later leader may have deleted the segment.
            leader.manifest.reload();
        }
    }

    /** Describes this partition's most serious tiered storage problem for an operator, or returns null if healthy. */
    @Nullable String problem() {
        if (catchUp != null && catchUp.isFailing()) {
            return "the replica may have lost records, and cannot lead until its log has been compared with the object"
                    + " store";
        } else if (leader != null && !gaps().isEmpty()) {
            return stores.check.isPassed() ? leader.manifest.describeGaps()
                    : "the object store is missing some of the partition's records";
        } else if (hasBrokenSegment()) {
            return "an object of segment " + brokenSegment + " is missing or corrupt; run seedlog tier verify";
        }
        boolean isLeaderFailing = leader != null && leader.isFailing();
        boolean hasReadFailed = readsFailUntilNanos - context.nowNanos() > 0;
        return isLeaderFailing || localRetention.isFailing() || hasReadFailed ? REQUESTS_FAIL : null;
    }

    @Override
    public boolean hasBrokenSegment() {
        if (brokenSegment == null) {
            return false;
        }
        RemoteSegments loaded = loadedSegments();
        return loaded == null ? brokenSegment.endOffset() > log.logStartOffset() : loaded.lists(brokenSegment);
    }

    @Override
    public long startOffset() {
        RemoteSegments loaded = loadedSegments();
        if (loaded != null) {
            return loaded.startOffset();
        }
        // A leader does not repeat the start offset that the previous leader reported, because the previous leader may
        // not have had access to the object store.
        return isLeader() ? startOffsets.deletedBelow() : Math.min(startOffsets.lastSeen(), log.logStartOffset());
    }

    @Override
    public boolean isLoaded() {
        return loadedSegments() != null;
    }

    @Override
    public long endOffset() {
        RemoteSegments loaded = loadedSegments();
        return loaded == null || loaded.all().isEmpty() ? -1 : loaded.endOffset();
    }

    @Override
    public List<EpochEntry> epochs() {
        RemoteSegments loaded = loadedSegments();
        // Omit the epochs before a gap. A gap may hide entire epochs, and a consumer positioned in such an epoch would
        // appear to have diverged and be rewound.
        return loaded == null ? List.of() : loaded.afterGapsBelow(log.logStartOffset()).epochs();
    }

    @Override
    public Read read(long offset, int maxBytes, boolean minOneBatch, long upperBound, boolean committedOnly) {
        RemoteSegments loaded = loadedSegments();
        // The fetch waits instead of failing, so that clients do not retry in a hot loop (KAFKA-19599).
        return loaded == null ? reader.result(LogRead.COLD, List.of())
                : reader.read(loaded, offset, maxBytes, minOneBatch, upperBound, committedOnly);
    }

    @Override
    public @Nullable BatchPosition batchByTimestamp(long timestampMs, long fromOffset) {
        BatchPosition found = reader.batchByTimestamp(requireLoaded(), timestampMs, fromOffset);
        if (gaps().stream().anyMatch(gap -> found == null || gap.fromOffset() < found.baseOffset())) {
            // The correct result may be one of the missing records.
            throw new NotLoadedException();
        }
        return found;
    }

    @Override
    public long maxTimestampMs() {
        return requireLoaded().between(0, log.logStartOffset()).stream().mapToLong(RemoteSegment::maxTimestampMs)
                .max().orElse(-1);
    }

    private RemoteSegments requireLoaded() {
        RemoteSegments loaded = loadedSegments();
        if (loaded == null) {
            throw new NotLoadedException();
        }
        return loaded;
    }

    @Override
    public void deleteRecordsBefore(long offset) {
        requestedStartOffset = Math.max(requestedStartOffset, offset);
        requireNonNull(leader).manifest.deleteBelow(offset, "DeleteRecords");
    }

    @Override
    public void onLeaderStart(long offset) {
        boolean deletesLocalRecords = offset > startOffsets.lastSeen() && offset > log.logStartOffset();
        if (deletesLocalRecords && local.isUsable()) {
            // See followManifest.
            stores.setReliesOnStore(false);
        }
        startOffsets.onReportedByLeader(offset);
        logEnd = LogEnd.REPLICATED;
    }

    @Override
    public void findRestartPoint(long minOffset, int leaderEpoch, @Nullable ProducerSnapshot ofLeader,
            Consumer<@Nullable RestartPoint> done) {
        new RestartSearch(context, stores, restartReads, minOffset, leaderEpoch, ofLeader, done).start();
    }

    @Override
    public void onLocalReadable() {
        if (leader != null) {
            leader.uploader.onLocalReadable();
        }
    }
}
