package dev.seedlog.tier;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.config.TopicConfigKeys;
import dev.seedlog.env.event.LogEvent.DeletionCause;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.log.BatchPosition;
import dev.seedlog.log.EpochEntry;
import dev.seedlog.log.LocalTier;
import dev.seedlog.log.LogRead;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.RemoteLog;
import dev.seedlog.log.producer.ProducerSnapshot;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.tier.bucket.PartitionManifest;
import dev.seedlog.tier.bucket.PartitionObjects;
import dev.seedlog.tier.bucket.RemoteSegment;
import dev.seedlog.tier.bucket.RemoteSegments;
import dev.seedlog.tier.bucket.SegmentName;
import dev.seedlog.tier.bucket.TopicDescription;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The tiered storage of one replica, in any role. It is the {@link RemoteLog} of its log while tiering is on. */
final class PartitionTier implements RemoteLog {
    /** The time for which a failed read counts. Other reads may succeed in between. */
    private static final long FAILED_READ_NANOS = Nanos.ofSeconds(60);

    final TierContext context;
    final PartitionLog log;
    final LocalTier local;
    final PartitionObjects objects;
    /** The reads of an index at which searches for a restart point have failed. */
    final DamagedReads restartReads = new DamagedReads();

    private final boolean isEnabled;
    private final Consumer<PartitionLog> onChanged;
    private final TaskSteps ticks;
    private final LocalRetention localRetention;
    private final RemoteReader reader;
    private @Nullable TierLeader leader;
    /** The start that the manifest had last, or that the leader has reported last. */
    private long knownStartOffset;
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
        this.isEnabled = log.config().tiering().isEnabled();
        this.readsFailUntilNanos = context.nowNanos();
        this.local = new LocalTier(log);
        this.objects = context.objectsOf(log);
        this.ticks = new TaskSteps(context, "tier a partition");
        this.localRetention = new LocalRetention(this);
        this.reader = new RemoteReader(this);
        log.tiers().attach(isEnabled ? this : null);
        ticks.runIn(isEnabled ? Math.floorMod(context.random.nextLong(), context.settings.intervalNanos()) : 0,
                this::tick);
    }

    /** Whether tiering is on. Otherwise it was turned off, and the leader deletes the objects. */
    boolean isEnabled() {
        return isEnabled;
    }

    /** The duties of the leader; null on a follower. */
    @Nullable TierLeader leader() {
        return leader;
    }

    boolean isLeader() {
        return leader != null;
    }

    /** Begins a leader epoch, perhaps directly after another one. */
    void lead(int leaderEpoch) {
        if (leader != null) {
            leader.stop();
        }
        leader = new TierLeader(this, leaderEpoch, !isEnabled);
        leader.start();
        deleteRecordsBefore(requestedStartOffset);
    }

    void resign() {
        if (leader != null) {
            leader.stop();
            leader = null;
        }
        requestedStartOffset = 0;
    }

    void stop() {
        resign();
        ticks.stop();
        localRetention.stop();
    }

    private void tick() {
        ticks.runIn(context.settings.intervalNanos(), this::tick);
        if (!local.isUsable()) {
            return;
        }
        if (isEnabled) {
            followManifest();
            // With old timestamps, a roll after each upload would start the next upload at once.
            local.rollIfExpired();
            localRetention.advance();
        }
        if (!isEnabled || knownStartOffset >= log.logStartOffset()) {
            local.setReliesOnStore(false);
        }
        if (leader != null) {
            leader.tick();
        }
    }

    void onManifestChanged() {
        RemoteSegments claimed = claimedSegments();
        if (claimed != null && isEnabled) {
            knownStartOffset = claimed.startOffset();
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

    /** The segments of the manifest, if this replica leads and has read it. */
    @Nullable RemoteSegments loadedSegments() {
        PartitionManifest current = leader == null ? null : leader.manifest.current();
        return current == null ? null : current.segments();
    }

    /** An offset below which the partition is known to have no records, whatever an outdated manifest says. */
    long minStartOffset() {
        return Math.min(knownStartOffset, log.logStartOffset());
    }

    /** Whether the partition's first records are those of another topic. */
    boolean isRestored() {
        return log.config().tiering().restoredOffset(log.partition().partition()) > 0;
    }

    /** Whether records before the local log may be within retention, and were deleted here after their upload. */
    boolean expectsObjects() {
        return knownStartOffset < log.logStartOffset() && local.reliesOnStore();
    }

    boolean isOnlyReplica() {
        PartitionImage partition =
                context.metadata.image().topics().partition(log.topicId(), log.partition().partition());
        return partition != null && partition.replicas().size() == 1;
    }

    TopicDescription describeTopic() {
        String name = log.partition().topic();
        MetadataImage image = context.metadata.image();
        TopicImage topic = image.topics().topic(log.topicId());
        SortedMap<String, String> configs = new TreeMap<>(image.configs().of(ConfigResource.topic(name)));
        configs.put(TopicConfigKeys.RETENTION_MS.name(), String.valueOf(log.config().retentionMs()));
        configs.put(TopicConfigKeys.RETENTION_BYTES.name(), String.valueOf(log.config().retentionBytes()));
        // It has an offset for each partition, and says nothing that a later restore needs.
        configs.remove(TopicConfigKeys.SEEDLOG_REMOTE_RESTORED_OFFSETS.name());
        return new TopicDescription(name, log.topicId(), topic == null ? 0 : topic.partitionCount(), configs);
    }

    void count(TierMeter meter, long count) {
        context.metrics.mark(log.partition().topic(), meter, count);
    }

    /** A listing has shown that an object of a listed segment is missing or has another size. */
    void onBroken(RemoteSegment segment, StoreError error) {
        context.env.probes().hit("tier.object.broken");
        context.logFailure("rely on an uploaded segment of " + log.partition(), error);
        brokenSegment = segment.name();
        if (leader != null) {
            leader.uploader.onBroken(segment);
        }
    }

    void onReadFailed(StoreError error) {
        context.env.probes().hit("tier.read.failed");
        count(TierMeter.FETCH_ERRORS, 1);
        readsFailUntilNanos = context.nowNanos() + FAILED_READ_NANOS;
        context.logFailure("read uploaded records", error);
        if (leader != null && error.kind() == StoreError.Kind.NOT_FOUND) {
            // A later leader may have deleted the segment.
            leader.manifest.load();
        }
    }

    /** Whether a task's last attempt or a recent read has failed, or a listed segment is known to be broken. */
    boolean isFailing() {
        RemoteSegments loaded = loadedSegments();
        return leader != null && leader.isFailing() || localRetention.isFailing()
                || readsFailUntilNanos - context.nowNanos() > 0
                || brokenSegment != null && (loaded == null ? brokenSegment.endOffset() > log.logStartOffset()
                        : loaded.lists(brokenSegment));
    }

    @Override
    public long startOffset() {
        RemoteSegments loaded = loadedSegments();
        return loaded == null ? minStartOffset() : loaded.startOffset();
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
        return loaded == null ? List.of() : loaded.epochs();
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
        return reader.batchByTimestamp(requireLoaded(), timestampMs, fromOffset);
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
        requireNonNull(leader).manifest.advanceStart(offset, "DeleteRecords");
    }

    @Override
    public void onLeaderStart(long offset) {
        knownStartOffset = offset;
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
