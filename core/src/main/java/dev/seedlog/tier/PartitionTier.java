package dev.seedlog.tier;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.event.LogEvent.DeletionCause;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.log.BatchPosition;
import dev.seedlog.log.EpochEntry;
import dev.seedlog.log.LocalTier;
import dev.seedlog.log.LogRead;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.RemoteLog;
import dev.seedlog.log.TieredMarker;
import dev.seedlog.log.producer.ProducerEntry;
import dev.seedlog.log.producer.ProducerSnapshot;
import dev.seedlog.metadata.LeaderRecoveryState;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.tier.bucket.PartitionManifest;
import dev.seedlog.tier.bucket.PartitionObjects;
import dev.seedlog.tier.bucket.RemoteSegment;
import dev.seedlog.tier.bucket.RemoteSegments;
import dev.seedlog.tier.bucket.SegmentName;
import dev.seedlog.tier.bucket.TopicDescription;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The tiered storage of one replica, in any role. It is the {@link RemoteLog} of its log while tiering is on. */
final class PartitionTier implements RemoteLog {
    /** The problem that each partition has while the store has one. */
    static final String REQUESTS_FAIL = "its requests to the store fail or wait; see the broker's log";

    /** The time for which a failed read counts. Other reads may succeed in between. */
    private static final long FAILED_READ_NANOS = Nanos.ofSeconds(60);

    /** The reason that this replica has to believe that its log reaches the end of the uploads. */
    private enum LogEnd {
        /** Recovery has found that the log lacks records. */
        LOST,
        /** The log is as the last process has left it, or is a copy of that. */
        UNCONFIRMED,
        /** The replica has followed or led since then, so the ISR speaks for it. */
        REPLICATED
    }

    final TierContext context;
    final PartitionLog log;
    final LocalTier local;
    final PartitionObjects objects;
    /** The reads of an index at which searches for a restart point have failed. */
    final DamagedReads restartReads = new DamagedReads();

    private final Consumer<PartitionLog> onChanged;
    private final TaskSteps ticks;
    private final LocalRetention localRetention;
    private final RemoteReader reader;
    private @Nullable TierLeader leader;
    private @Nullable LeaderCatchUp catchUp;
    private LogEnd logEnd;
    /** The start that the manifest had last, or that a leader has reported last. It is no reason for a deletion. */
    private long lastStartOffset;
    /** The end of the last deletion in a manifest that this leader has written. */
    private long deletedBelow;
    /** The start that DeleteRecords has asked of this leader. */
    private long requestedStartOffset;
    private @Nullable SegmentName brokenSegment;
    private long readsFailUntilNanos;

    /**
     * Starts as a follower.
     *
     * @param onChanged called when the start has moved, or waiting requests may be able to continue
     */
    PartitionTier(TierContext context, PartitionLog log, Consumer<PartitionLog> onChanged) {
        this.context = context;
        this.log = log;
        this.onChanged = onChanged;
        this.logEnd = log.damage().isEndMissing() ? LogEnd.LOST : LogEnd.UNCONFIRMED;
        this.readsFailUntilNanos = context.nowNanos();
        this.local = new LocalTier(log);
        this.objects = context.objectsOf(log.partition(), log.topicId());
        this.ticks = new TaskSteps(context, "tier a partition");
        this.localRetention = new LocalRetention(this);
        this.reader = new RemoteReader(this);
        log.tiers().attach(this);
        ticks.runIn(Math.floorMod(context.random.nextLong(), context.settings.intervalNanos()), this::tick);
    }

    /** The duties of the leader; null on a follower. */
    @Nullable TierLeader leader() {
        return leader;
    }

    boolean isLeader() {
        return leader != null;
    }

    /** See {@link TieredStorage#prepareToLead}. */
    boolean prepareToLead(PartitionImage elected, Runnable onProgress) {
        boolean isUnclean = elected.recovery() == LeaderRecoveryState.RECOVERING;
        if (catchUp == null || catchUp.leaderEpoch != elected.leaderEpoch()) {
            endCatchUp();
            if (elected.leaderEpoch() == 0 || logEnd == LogEnd.REPLICATED && !isUnclean) {
                return true;
            }
            catchUp = new LeaderCatchUp(this, elected.leaderEpoch(),
                    isUnclean || logEnd == LogEnd.LOST || log.logEndOffset() <= restoredOffset(), onProgress);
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

    /** Begins a leader epoch, perhaps directly after another one. */
    void lead(int leaderEpoch) {
        if (leader != null) {
            leader.stop();
        }
        endCatchUp();
        logEnd = LogEnd.REPLICATED;
        localRetention.onElected();
        leader = new TierLeader(this, leaderEpoch);
        leader.start();
        deleteRecordsBefore(requestedStartOffset);
    }

    void resign() {
        if (leader != null) {
            leader.stop();
            leader = null;
        }
        requestedStartOffset = 0;
        deletedBelow = 0;
    }

    void stop() {
        resign();
        endCatchUp();
        ticks.stop();
        localRetention.stop();
    }

    private void tick() {
        ticks.runIn(context.settings.intervalNanos(), this::tick);
        if (!local.isUsable()) {
            return;
        }
        PartitionImage partition = metadata();
        if (catchUp != null && (partition == null || partition.leaderEpoch() != catchUp.leaderEpoch)) {
            endCatchUp();
        }
        if (catchUp != null) {
            return;
        }
        followManifest();
        // With old timestamps, a roll after each upload would start the next upload at once.
        local.rollIfExpired();
        localRetention.advance();
        if (lastStartOffset >= log.logStartOffset() || claimedSegments() != null) {
            setReliesOnStore(lastStartOffset < log.logStartOffset());
        }
        if (leader != null) {
            leader.tick();
        }
    }

    void onManifestChanged() {
        PartitionManifest claimed = leader == null ? null : leader.manifest.claimed();
        if (claimed != null) {
            lastStartOffset = claimed.segments().startOffset();
            deletedBelow = claimed.deletedBelow();
            followManifest();
            localRetention.advance();
        }
        wake();
    }

    /** Deletes the local records below the manifest's start. A new leader's high watermark may still be lower. */
    private void followManifest() {
        RemoteSegments claimed = claimedSegments();
        if (claimed != null && claimed.startOffset() > log.logStartOffset() && local.isUsable()) {
            deleteLocallyBefore(Math.min(claimed.startOffset(), log.highWatermark()), DeletionCause.START_OF_MANIFEST);
        }
    }

    void deleteLocallyBefore(long offset, DeletionCause cause) {
        log.deleteRecordsBefore(offset, cause);
        wake();
    }

    void wake() {
        onChanged.accept(log);
    }

    /** The segments of the manifest, if this replica has written it last. */
    @Nullable RemoteSegments claimedSegments() {
        PartitionManifest claimed = leader == null ? null : leader.manifest.claimed();
        return claimed == null ? null : claimed.segments();
    }

    /** The uploaded segments, if this replica leads and knows them. A wrong store without any tells nothing. */
    @Nullable RemoteSegments loadedSegments() {
        PartitionManifest current = leader == null ? null : leader.manifest.current();
        return current == null || !context.check.isPassed() && current.segments().all().isEmpty()
                && current.segments().endOffset() < log.logStartOffset() ? null : current.segments();
    }

    /** The offsets that this leader finds in neither tier. */
    List<RemoteSegments.Gap> gaps() {
        PartitionManifest current = leader == null ? null : leader.manifest.current();
        return current == null ? List.of() : current.segments().gapsBelow(log.logStartOffset());
    }

    /** The cluster's own store has {@link #gaps}. */
    void onGap() {
        context.env.probes().hit("tier.manifest.gap");
        context.logFailure("serve all records of " + log.partition(),
                new StoreError(StoreError.Kind.NOT_FOUND, objects.url(), describeGaps()));
    }

    private String describeGaps() {
        List<RemoteSegments.Gap> gaps = gaps();
        return "the offsets " + gaps.get(0).fromOffset() + " to " + (gaps.get(0).toOffset() - 1)
                + (gaps.size() > 1 ? " and later ones" : "") + " are in neither tier, so uploads wait; copy their"
                + " objects back, or delete all records to there with seedlog topic trim " + log.partition().topic()
                + " -p " + log.partition().partition() + " --before " + gaps.get(gaps.size() - 1).toOffset();
    }

    /** The error of a leader that finds the writes of a later one. */
    StoreError laterLeader(int laterEpoch, int leaderEpoch) {
        return new StoreError(StoreError.Kind.CONDITION_FAILED, objects.url(), "it was written in leader epoch "
                + laterEpoch + ", and this broker is elected in epoch " + leaderEpoch
                + "; if the metadata is from a backup, raise its epochs with seedlog recover");
    }

    long lastStartOffset() {
        return Math.min(lastStartOffset, log.logStartOffset());
    }

    /** The end of the last deletion that this leader has recorded, whatever an outdated manifest says. */
    long deletedBelow() {
        return deletedBelow;
    }

    int turnOffEpoch() {
        return context.turnOffEpoch(log);
    }

    /** The end of the partition's first records, if they are those of another topic; otherwise 0. */
    long restoredOffset() {
        return turnOffEpoch() > 0 ? 0 : log.config().tiering().restoredOffset(log.partition().partition());
    }

    /** Whether the log has its {@link TieredMarker}. */
    boolean reliesOnStore() {
        return TieredMarker.isSet(log, turnOffEpoch());
    }

    void setReliesOnStore(boolean relies) {
        TieredMarker.set(log, turnOffEpoch(), relies);
    }

    boolean isOnlyReplica() {
        PartitionImage partition = metadata();
        return partition != null && partition.replicas().size() == 1;
    }

    private @Nullable PartitionImage metadata() {
        return context.metadata.image().topics().partition(log.topicId(), log.partition().partition());
    }

    TopicDescription describeTopic() {
        return context.describeTopic(log);
    }

    void count(TierMeter meter, long count) {
        context.metrics.mark(log.partition().topic(), meter, count);
    }

    /** An object of a listed segment is missing or damaged. */
    void onBroken(RemoteSegment segment, StoreError error) {
        context.env.probes().hit("tier.object.broken");
        context.logFailure("rely on an uploaded segment of " + log.partition(), error);
        brokenSegment = segment.name();
        if (leader != null) {
            leader.uploader.onBroken(segment);
        }
    }

    /** A segment was read back without an error, or has returned after its last local copy was deleted. */
    void onIntact(RemoteSegment segment) {
        brokenSegment = segment.name().equals(brokenSegment) ? null : brokenSegment;
    }

    void onReadFailed(StoreError error) {
        context.env.probes().hit("tier.read.failed");
        count(TierMeter.FETCH_ERRORS, 1);
        readsFailUntilNanos = context.nowNanos() + FAILED_READ_NANOS;
        context.logFailure("read uploaded records", error);
        if (leader != null && error.kind() == StoreError.Kind.NOT_FOUND) {
            // A later leader may have deleted the segment.
            leader.manifest.reload();
        }
    }

    /** The worst of what is wrong with this partition's tiers, for an operator; null if nothing is. */
    @Nullable String problem() {
        if (catchUp != null && catchUp.isFailing()) {
            return "it may have lost records, and does not lead before it has compared its log with the store";
        } else if (!gaps().isEmpty()) {
            return context.check.isPassed() ? describeGaps() : "the store lacks some of its records";
        } else if (hasBrokenSegment()) {
            return "an object of segment " + brokenSegment + " is missing or damaged; run seedlog tier verify";
        }
        boolean isFailing = leader != null && leader.isFailing() || localRetention.isFailing()
                || readsFailUntilNanos - context.nowNanos() > 0;
        return isFailing ? REQUESTS_FAIL : null;
    }

    /** Whether a segment that this replica needs is known to be broken. */
    boolean hasBrokenSegment() {
        RemoteSegments loaded = loadedSegments();
        return brokenSegment != null && (loaded == null ? brokenSegment.endOffset() > log.logStartOffset()
                : loaded.lists(brokenSegment));
    }

    @Override
    public long startOffset() {
        RemoteSegments loaded = loadedSegments();
        // A leader does not pass on what its predecessor has reported: that one may have lacked the store.
        return loaded != null ? loaded.startOffset() : isLeader() ? deletedBelow : lastStartOffset();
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
        // A gap may hide whole epochs. A consumer of one of them would seem to have diverged, and be sent back.
        return loaded == null ? List.of() : loaded.afterGapsBelow(log.logStartOffset()).epochs();
    }

    @Override
    public Read read(long offset, int maxBytes, boolean minOneBatch, long upperBound, boolean committedOnly) {
        RemoteSegments loaded = loadedSegments();
        // The fetch waits rather than fail, so that clients do not retry in a hot loop (KAFKA-19599).
        return loaded == null ? reader.result(LogRead.COLD, List.of())
                : reader.read(loaded, offset, maxBytes, minOneBatch, upperBound, committedOnly);
    }

    @Override
    public @Nullable BatchPosition batchByTimestamp(long timestampMs, long fromOffset) {
        BatchPosition found = reader.batchByTimestamp(requireLoaded(), timestampMs, fromOffset);
        if (gaps().stream().anyMatch(gap -> found == null || gap.fromOffset() < found.baseOffset())) {
            // A missing record may be the result.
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
        lastStartOffset = offset;
        logEnd = LogEnd.REPLICATED;
    }

    @Override
    public void findRestartPoint(long minOffset, int leaderEpoch, @Nullable ProducerSnapshot ofLeader,
            Consumer<@Nullable RestartPoint> done) {
        new RestartSearch(this, minOffset, leaderEpoch, ofLeader, done).start();
    }

    @Override
    public void onLocalReadable() {
        if (leader != null) {
            leader.uploader.onLocalReadable();
        }
    }
}
