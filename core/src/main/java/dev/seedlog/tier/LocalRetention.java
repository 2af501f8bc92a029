package dev.seedlog.tier;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Invariant;
import dev.seedlog.env.event.LogEvent.DeletionCause;
import dev.seedlog.env.event.TierEvent;
import dev.seedlog.env.store.ListedObject;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.tier.bucket.BucketLayout;
import dev.seedlog.tier.bucket.PartitionManifest;
import dev.seedlog.tier.bucket.RemoteSegment;
import dev.seedlog.tier.bucket.RemoteSegments;
import java.util.List;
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
 */
final class LocalRetention {
    private static final Logger LOG = LoggerFactory.getLogger(LocalRetention.class);
    private static final int INTERVALS_FOR_LEADER = 4;

    private final PartitionTier tier;
    private final TaskSteps steps;
    private boolean isRunning;
    private @Nullable RemoteSegment suspect;
    private @Nullable ObjectVerification verification;
    /** The unverified segment found most recently. This replica may verify it from {@code verifyAtNanos} on. */
    private @Nullable RemoteSegment unverified;
    private long verifyAtNanos;

    LocalRetention(PartitionTier tier) {
        this.tier = tier;
        this.steps = new TaskSteps(tier.context, "confirm an upload");
    }

    boolean isFailing() {
        return steps.isFailing() || verification != null && verification.isFailing();
    }

    void stop() {
        steps.stop();
        if (verification != null) {
            verification.stop();
        }
    }

    /** Stops waiting for the former leader to verify a segment. */
    void onElected() {
        unverified = null;
    }

    /** Starts a retention check, unless a check is already running. */
    void advance() {
        if (!isRunning) {
            begin();
        }
    }

    private void begin() {
        if (!mayDeleteBelow(tier.local.isUsable() ? expiredEnd() : 0)) {
            end();
            return;
        }
        isRunning = true;
        if (tier.isLeader()) {
            confirm(tier.claimedSegments());
            return;
        }
        tier.objects.readManifest(BucketLayout.MANIFEST, steps.then(this::onManifest, error -> {
            if (error.kind() == StoreError.Kind.NOT_FOUND) {
                // The leader has not written the manifest yet.
                end();
            } else {
                steps.retry(error, this::end);
            }
        }));
    }

    private void onManifest(PartitionManifest manifest) {
        confirm(manifest.isVoid(tier.turnOffEpoch()) ? null : manifest.segments());
    }

    /**
     * Returns the offset below which local segments are due for deletion. If the partition has a single replica, no
     * other broker can repair corrupt segments, so they are deleted early and served from remote storage.
     */
    private long expiredEnd() {
        RemoteSegments claimed = tier.claimedSegments();
        return Math.max(tier.local.expiredEnd(),
                claimed != null && tier.isOnlyReplica() ? tier.local.corruptEnd(claimed.endOffset()) : 0);
    }

    private boolean mayDeleteBelow(long offset) {
        return offset > tier.log.logStartOffset() && tier.log.config().tiering().copies()
                && tier.context.check.isPassed();
    }

    private void confirm(@Nullable RemoteSegments uploaded) {
        long endOffset = uploaded == null ? 0 : deletableEnd(uploaded, Long.MAX_VALUE);
        if (!mayDeleteBelow(endOffset)) {
            steps.succeeded();
            end();
            return;
        }
        List<RemoteSegment> needed = requireNonNull(uploaded).between(tier.log.logStartOffset(), endOffset);
        int generation = tier.context.check.generation();
        tier.objects.list(needed.get(0).baseOffset(), endOffset, steps.then(listing -> {
            steps.succeeded();
            long intactEnd = Math.min(endOffset, firstBrokenOffset(needed, listing));
            RemoteSegment next = tier.objects.findUnverified(needed, listing).stream()
                    .filter(segment -> segment.baseOffset() < intactEnd).findFirst().orElse(null);
            if (next == null) {
                deleteAfterCheck(uploaded, intactEnd, generation, this::end);
            } else {
                deleteAfterCheck(uploaded, next.baseOffset(), generation, () -> verify(next));
            }
        }, error -> steps.retry(error, this::end)));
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
        tier.context.check.confirm(steps, isPassed -> {
            if (isPassed && generation == tier.context.check.generation()) {
                deleteBelow(deletableEnd(uploaded, maxOffset), uploaded);
                next.run();
            } else {
                end();
            }
        });
    }

    private void verify(RemoteSegment segment) {
        TierSettings settings = tier.context.settings;
        if (!segment.equals(unverified)) {
            // A follower that had to verify the previous segment itself does not wait for the leader again.
            boolean waits = !tier.isLeader() && verification == null;
            unverified = segment;
            verifyAtNanos = tier.context.nowNanos() + (waits ? INTERVALS_FOR_LEADER * settings.intervalNanos() : 0);
        }
        if (verifyAtNanos - tier.context.nowNanos() > 0) {
            end();
            return;
        }
        verification = new ObjectVerification(tier, segment, steps.then(version -> {
            tier.onIntact(segment);
            begin();
        }, error -> {
            // A missing object is handled by the next object listing.
            if (error.kind() == StoreError.Kind.CORRUPT) {
                verifyAtNanos = tier.context.nowNanos() + settings.sweepIntervalNanos();
                tier.onBroken(segment, error);
            }
            end();
        }));
        verification.start();
    }

    /**
     * Returns the end offset of the expired local segments that lie below {@code maxOffset} and are fully covered by
     * {@code uploaded}, or 0 if there are no such segments.
     */
    private long deletableEnd(RemoteSegments uploaded, long maxOffset) {
        if (!tier.local.isUsable()) {
            return 0;
        }
        long endOffset = tier.local.segmentBaseOf(Math.min(Math.min(maxOffset, expiredEnd()),
                Math.min(uploaded.endOffset(), tier.log.highWatermark())));
        return Lineage.endsWith(tier.log, endOffset, uploaded.epochOf(endOffset - 1)) ? endOffset : 0;
    }

    private long firstBrokenOffset(List<RemoteSegment> needed, List<ListedObject> listing) {
        for (var broken : tier.objects.findBroken(needed, listing).entrySet()) {
            // Report only the second occurrence: the leader may have removed the segment after we read the manifest.
            if (broken.getKey().equals(suspect)) {
                tier.onBroken(broken.getKey(), broken.getValue());
            }
            suspect = broken.getKey();
            return suspect.baseOffset();
        }
        return Long.MAX_VALUE;
    }

    private void deleteBelow(long offset, RemoteSegments uploaded) {
        if (mayDeleteBelow(offset)) {
            Invariant.check(offset <= uploaded.endOffset(), "tier-local-uploaded", tier.log.partition(),
                    "the local records below %d are deleted, and the uploads end at %d", offset, uploaded.endOffset());
            tier.context.env.probes().hit("tier.local.deleted");
            tier.context.env.probes().report(LOG,
                    new TierEvent.DeletedLocally(tier.log.partition(), tier.log.logStartOffset(), offset - 1));
            tier.setReliesOnStore(true);
            tier.deleteLocallyBefore(offset, DeletionCause.UPLOADED);
        }
    }

    private void end() {
        isRunning = false;
        verification = null;
    }
}
