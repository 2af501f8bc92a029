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
 * Deletes a replica's segments that are beyond {@code local.retention.ms} or {@code .bytes}, once the store has their
 * records. The manifest must list them with the same leader epoch, and a listing must show their objects as verified.
 *
 * <p>The verification happens just before the first local copy goes, because only until then can a damaged object be
 * uploaded again. A follower leaves it to its leader for some intervals, so that the cluster reads each object once.
 */
final class LocalRetention {
    private static final Logger LOG = LoggerFactory.getLogger(LocalRetention.class);
    private static final int INTERVALS_FOR_LEADER = 4;

    private final PartitionTier tier;
    private final TaskSteps steps;
    private boolean isRunning;
    private @Nullable RemoteSegment suspect;
    private @Nullable ObjectVerification verification;
    /** The segment that was last found without a verification, and the time from which this replica may read it. */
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

    /** Ends the wait for a verification by the former leader. */
    void onElected() {
        unverified = null;
    }

    /** Begins a check, unless one is running. */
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
                // The leader has not written it yet.
                end();
            } else {
                steps.retry(error, this::end);
            }
        }));
    }

    private void onManifest(PartitionManifest manifest) {
        confirm(manifest.isVoid(tier.turnOffEpoch()) ? null : manifest.segments());
    }

    /** An only replica has no leader to repair it. So it deletes damaged segments early, and serves their uploads. */
    private long expiredEnd() {
        RemoteSegments claimed = tier.claimedSegments();
        return Math.max(tier.local.expiredEnd(),
                claimed != null && tier.isOnlyReplica() ? tier.local.damagedEnd(claimed.endOffset()) : 0);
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

    /** A copy may have replaced the store since its last check. The listed objects would then be only in that copy. */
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
            // A follower that has verified the last segment has waited for its leader in vain.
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
            // The next listing judges a missing object.
            if (error.kind() == StoreError.Kind.DAMAGED) {
                verifyAtNanos = tier.context.nowNanos() + settings.sweepIntervalNanos();
                tier.onBroken(segment, error);
            }
            end();
        }));
        verification.start();
    }

    /** The end of the expired segments whose records are all among these, and below a limit; 0 if there is none. */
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
            // The first time, the leader may have dropped the segment since the manifest was read.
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
