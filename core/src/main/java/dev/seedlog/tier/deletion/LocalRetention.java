package dev.seedlog.tier.deletion;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Invariant;
import dev.seedlog.env.event.LogEvent.DeletionCause;
import dev.seedlog.env.event.TierEvent;
import dev.seedlog.env.store.ListedObject;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.tier.LocalTier;
import dev.seedlog.tier.bucket.BucketLayout;
import dev.seedlog.tier.bucket.PartitionManifest;
import dev.seedlog.tier.bucket.PartitionObjects;
import dev.seedlog.tier.bucket.RemoteSegment;
import dev.seedlog.tier.bucket.RemoteSegments;
import dev.seedlog.tier.identity.ObjectStoreCheck;
import dev.seedlog.tier.manifest.Lineage;
import dev.seedlog.tier.manifest.ManifestOwner;
import dev.seedlog.tier.manifest.PartitionStores;
import dev.seedlog.tier.task.TaskSteps;
import dev.seedlog.tier.task.TierContext;
import dev.seedlog.tier.task.TierSettings;
import dev.seedlog.tier.upload.ObjectVerification;
import dev.seedlog.tier.upload.UploadSlots;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Enforces {@code local.retention.ms} and {@code local.retention.bytes} on one replica. An expired local segment is
 * deleted only when its records are safely in the object store: the partition's manifest (its list of remote segments)
 * must list them with the same leader epoch, and an object listing must show that the remote copy has been verified
 * (read back and checksummed).
 *
 * <p>Verification happens just before the first replica deletes its local copy, because that is the last chance to
 * upload a corrupt object again. A follower gives the leader a few multiples of
 * {@code remote.log.manager.task.interval.ms} to do the verification, so that the cluster normally reads each object
 * only once.
 *
 * <p>Each run gets the manifest ({@link #begin}), lists the objects of the expired segments ({@link #listObjects}),
 * deletes the local segments whose copies are verified ({@link #deleteAfterCheck}), and then verifies the next segment
 * ({@link #verify}), after which it starts again.
 */
public final class LocalRetention {
    private static final Logger LOG = LoggerFactory.getLogger(LocalRetention.class);
    private static final int INTERVALS_FOR_LEADER = 4;

    private final TierContext context;
    private final PartitionStores stores;
    private final UploadSlots uploadSlots;
    private final SegmentHealth health;
    /** Supplies the manifest while this replica is the leader, and null while it is a follower. */
    private final Supplier<@Nullable ManifestOwner> leaderManifest;
    private final Runnable onDeleted;
    private final PartitionLog log;
    private final LocalTier local;
    private final PartitionObjects objects;
    private final TaskSteps steps;
    private boolean isRunning;
    /** The segment that the last object listing showed to be missing or corrupt; or null. */
    private @Nullable RemoteSegment suspect;
    /** The latest verification of the current run; or null. */
    private @Nullable ObjectVerification verification;
    /** The unverified segment found most recently. This replica may verify it from {@code verifyAtNanos} on. */
    private @Nullable RemoteSegment unverified;
    private long verifyAtNanos;

    public LocalRetention(TierContext context, PartitionStores stores, UploadSlots uploadSlots, SegmentHealth health,
            Supplier<@Nullable ManifestOwner> leaderManifest, Runnable onDeleted) {
        this.context = context;
        this.stores = stores;
        this.uploadSlots = uploadSlots;
        this.health = health;
        this.leaderManifest = leaderManifest;
        this.onDeleted = onDeleted;
        this.log = stores.log;
        this.local = stores.local;
        this.objects = stores.objects;
        this.steps = new TaskSteps(context, "confirm an upload");
    }

    /** Returns the manifest's segments if this replica has claimed the manifest as leader, or null otherwise. */
    private @Nullable RemoteSegments claimedSegments() {
        ManifestOwner owner = leaderManifest.get();
        return owner == null ? null : owner.claimedSegments();
    }

    public boolean isFailing() {
        return steps.isFailing() || (verification != null && verification.isFailing());
    }

    public void stop() {
        steps.stop();
        if (verification != null) {
            verification.stop();
        }
    }

    /** Stops waiting for the former leader to verify a segment. */
    public void onElected() {
        unverified = null;
    }

    /** Starts a retention check, unless a check is already running. */
    public void advance() {
        if (!isRunning) {
            begin();
        }
    }

    private void begin() {
        if (!mayDeleteBelow(local.isUsable() ? expiredEnd() : 0)) {
            end();
            return;
        }
        isRunning = true;
        if (leaderManifest.get() != null) {
            listObjects(claimedSegments());
            return;
        }
        objects.readManifest(BucketLayout.MANIFEST, steps.then(this::onManifest, this::onManifestUnread));
    }

    private void onManifestUnread(StoreError error) {
        if (error.kind() == StoreError.Kind.NOT_FOUND) {
            // The leader has not written the manifest yet.
            end();
        } else {
            steps.retry(error, this::end);
        }
    }

    private void onManifest(PartitionManifest manifest) {
        listObjects(manifest.isVoid(stores.turnOffEpoch()) ? null : manifest.segments());
    }

    /**
     * Returns the offset below which local segments are due for deletion. If the partition has a single replica, no
     * other broker can repair corrupt segments, so they are deleted early and served from remote storage.
     */
    private long expiredEnd() {
        RemoteSegments claimed = claimedSegments();
        return Math.max(local.expiredEnd(),
                claimed != null && stores.isOnlyReplica() ? local.corruptEnd(claimed.endOffset()) : 0);
    }

    private boolean mayDeleteBelow(long offset) {
        return offset > log.logStartOffset() && log.config().tiering().copies()
                && stores.check.isPassed();
    }

    private void listObjects(@Nullable RemoteSegments uploaded) {
        long endOffset = uploaded == null ? 0 : deletableEnd(uploaded, Long.MAX_VALUE);
        if (!mayDeleteBelow(endOffset)) {
            steps.succeeded();
            end();
            return;
        }
        List<RemoteSegment> needed = requireNonNull(uploaded).between(log.logStartOffset(), endOffset);
        int generation = stores.check.generation();
        objects.list(needed.get(0).baseOffset(), endOffset,
                steps.then(listing -> onListed(uploaded, needed, endOffset, generation, listing),
                        error -> steps.retry(error, this::end)));
    }

    /**
     * Deletes the local segments up to the first remote segment that is broken or unverified.
     *
     * @param needed the remote segments with the expired records, which end at {@code endOffset}
     * @param generation the {@link ObjectStoreCheck#generation} when the listing started
     */
    private void onListed(RemoteSegments uploaded, List<RemoteSegment> needed, long endOffset, int generation,
            List<ListedObject> listing) {
        steps.succeeded();
        long intactEnd = Math.min(endOffset, firstBrokenOffset(needed, listing));
        RemoteSegment next = objects.findUnverified(needed, listing).stream()
                .filter(segment -> segment.baseOffset() < intactEnd).findFirst().orElse(null);
        if (next == null) {
            deleteAfterCheck(uploaded, intactEnd, generation, this::end);
        } else {
            deleteAfterCheck(uploaded, next.baseOffset(), generation, () -> verify(next));
        }
    }

    /**
     * Checks the object store's identity again before deleting local segments. The object store may have been replaced
     * by a copy since the last check, in which case the listed objects might exist only in that copy.
     */
    private void deleteAfterCheck(RemoteSegments uploaded, long maxOffset, int generation, Runnable next) {
        if (!mayDeleteBelow(deletableEnd(uploaded, maxOffset))) {
            next.run();
            return;
        }
        stores.check.confirm(steps, isPassed -> {
            if (isPassed && generation == stores.check.generation()) {
                deleteBelow(deletableEnd(uploaded, maxOffset), uploaded);
                next.run();
            } else {
                end();
            }
        });
    }

    private void verify(RemoteSegment segment) {
        TierSettings settings = context.settings();
        if (!segment.equals(unverified)) {
            // A follower that had to verify the previous segment itself does not wait for the leader again.
            boolean waits = leaderManifest.get() == null && verification == null;
            unverified = segment;
            verifyAtNanos = context.nowNanos() + (waits ? INTERVALS_FOR_LEADER * settings.intervalNanos() : 0);
        }
        if (verifyAtNanos - context.nowNanos() > 0) {
            end();
            return;
        }
        verification = new ObjectVerification(context, stores, uploadSlots, segment, steps.then(
                version -> onVerified(segment), error -> onVerificationFailed(segment, error)));
        verification.start();
    }

    private void onVerified(RemoteSegment segment) {
        health.onIntact(segment);
        begin();
    }

    private void onVerificationFailed(RemoteSegment segment, StoreError error) {
        // A missing object is handled by the next object listing.
        if (error.kind() == StoreError.Kind.CORRUPT) {
            verifyAtNanos = context.nowNanos() + context.settings().sweepIntervalNanos();
            health.onBroken(segment, error);
        }
        end();
    }

    /**
     * Returns the end offset of the expired local segments that lie below {@code maxOffset} and are fully covered by
     * {@code uploaded}, or 0 if there are no such segments.
     */
    private long deletableEnd(RemoteSegments uploaded, long maxOffset) {
        if (!local.isUsable()) {
            return 0;
        }
        long endOffset = local.segmentBaseOf(Math.min(Math.min(maxOffset, expiredEnd()),
                Math.min(uploaded.endOffset(), log.highWatermark())));
        return Lineage.endsWith(log, endOffset, uploaded.epochOf(endOffset - 1)) ? endOffset : 0;
    }

    private long firstBrokenOffset(List<RemoteSegment> needed, List<ListedObject> listing) {
        for (var broken : objects.findBroken(needed, listing).entrySet()) {
            // Report only the second occurrence: the leader may have removed the segment after we read the manifest.
            if (broken.getKey().equals(suspect)) {
                health.onBroken(broken.getKey(), broken.getValue());
            }
            suspect = broken.getKey();
            return suspect.baseOffset();
        }
        return Long.MAX_VALUE;
    }

    private void deleteBelow(long offset, RemoteSegments uploaded) {
        if (mayDeleteBelow(offset)) {
            // Beyond the uploads, the local segment is the only copy of its records (KIP-405).
            Invariant.check(offset <= uploaded.endOffset(), "tier-local-uploaded", log.partition(),
                    "the local records below %d are deleted, and the uploads end at %d", offset, uploaded.endOffset());
            context.env.probes().hit("tier.local.deleted");
            context.env.probes().report(LOG,
                    new TierEvent.DeletedLocally(log.partition(), log.logStartOffset(), offset - 1));
            stores.setReliesOnStore(true);
            log.deleteRecordsBefore(offset, DeletionCause.UPLOADED);
            onDeleted.run();
        }
    }

    private void end() {
        isRunning = false;
        verification = null;
    }
}
