package dev.seedlog.tier;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Invariant;
import dev.seedlog.env.store.ListedObject;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.tier.bucket.PartitionManifest;
import dev.seedlog.tier.bucket.RemoteSegment;
import dev.seedlog.tier.bucket.SegmentName;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;

/**
 * Deletes the objects of a partition that its manifest no longer needs: expired segments, and the leftovers of failed
 * uploads and of former leaders. It also finds listed segments whose objects are missing.
 *
 * <p>An unlisted object stays unless it has a {@link DeletionReason}. The manifest takes it back if it has the records
 * just before the start, or may replace a missing object.
 */
final class ObjectSweep {
    private static final long NOTHING = -1;

    private final PartitionTier tier;
    private final ManifestOwner manifest;
    private final Uploader uploader;
    private final TaskSteps steps;
    private final Deque<ListedObject> unlisted = new ArrayDeque<>();
    private long wantedBelow = NOTHING;
    private boolean isRunning;
    private boolean hasBrokenSegments;
    private boolean hasReturnedObjects;
    /** The end of the leftovers that can go once the log is uploaded up to there. */
    private long uncoveredEndOffset;

    ObjectSweep(PartitionTier tier, ManifestOwner manifest, Uploader uploader) {
        this.tier = tier;
        this.manifest = manifest;
        this.uploader = uploader;
        this.steps = new TaskSteps(tier.context, "delete unlisted objects");
    }

    /** Asks for a sweep of the segments that begin below an offset. {@link #advance} starts it. */
    void request(long belowOffset) {
        wantedBelow = Math.max(wantedBelow, belowOffset);
    }

    /** The objects that the running sweep has still to judge or delete. */
    Collection<ListedObject> backlog() {
        return unlisted;
    }

    boolean isFailing() {
        return steps.isFailing();
    }

    void stop() {
        steps.stop();
    }

    /** Starts a requested sweep, if the manifest is claimed. */
    void advance() {
        PartitionManifest claimed = manifest.claimed();
        if (claimed == null || isRunning || manifest.isPublishing() || !tier.local.isUsable()) {
            return;
        }
        if (uncoveredEndOffset > claimed.segments().endOffset()) {
            if (tier.log.config().tiering().copies()
                    && tier.local.segmentBaseOf(Long.MAX_VALUE) < uncoveredEndOffset) {
                tier.local.roll();
            }
        } else if (uncoveredEndOffset > 0) {
            request(uncoveredEndOffset);
            uncoveredEndOffset = 0;
        }
        if (wantedBelow != NOTHING) {
            isRunning = true;
            long belowOffset = wantedBelow;
            wantedBelow = NOTHING;
            abortUploadsAndList(belowOffset);
        }
    }

    /** No upload begins meanwhile, because it would be aborted too. */
    private void abortUploadsAndList(long belowOffset) {
        if (belowOffset != Long.MAX_VALUE || uploader.uploading() != null) {
            list(belowOffset);
            return;
        }
        uploader.setPaused(true);
        Runnable next = () -> {
            uploader.setPaused(false);
            list(belowOffset);
        };
        tier.objects.store().abortUploads(tier.objects.key(""), steps.then(aborted -> next.run(), error -> {
            // A missing permission for this must not stop the rest.
            tier.context.logFailure("abort unfinished uploads", error);
            next.run();
        }));
    }

    private void list(long belowOffset) {
        PartitionManifest before = manifest.current();
        List<RemoteSegment> expected = before == null ? List.of() : before.segments().between(0, belowOffset);
        tier.objects.list(0, belowOffset, steps.thenOrRetry(listing -> {
            // Damage that a listing does not show is only found while the leader has the records.
            expected.stream().filter(each -> each.endOffset() <= tier.log.logStartOffset()).forEach(tier::onIntact);
            hasBrokenSegments = tier.hasBrokenSegment();
            hasReturnedObjects = false;
            tier.objects.findBroken(expected, listing).forEach(this::onBroken);
            for (ListedObject object : listing) {
                SegmentName name = SegmentName.ofKey(object.key());
                if (name != null && !isInUse(name)) {
                    unlisted.add(object);
                    hasReturnedObjects |= belowOffset == Long.MAX_VALUE && before != null && mayRejoin(name, before);
                }
            }
            deleteNext();
        }, () -> list(belowOffset)));
    }

    private boolean mayRejoin(SegmentName name, PartitionManifest listed) {
        return name.leaderEpoch() >= tier.turnOffEpoch() && name.endOffset() >= listed.segments().startOffset()
                && (hasBrokenSegments || listed.setsAside(name));
    }

    private void onBroken(RemoteSegment segment, StoreError error) {
        if (manifest.mayList(segment.name())) {
            hasBrokenSegments = true;
            tier.onBroken(segment, error);
        }
    }

    private boolean isInUse(SegmentName name) {
        return manifest.mayList(name) || name.equals(uploader.uploading());
    }

    private void deleteNext() {
        PartitionManifest claimed = manifest.claimed();
        if (claimed == null) {
            unlisted.clear();
            request(Long.MAX_VALUE);
        }
        while (!unlisted.isEmpty()
                && !isGarbage(requireNonNull(SegmentName.ofKey(unlisted.getFirst().key())), requireNonNull(claimed))) {
            unlisted.removeFirst();
        }
        if (unlisted.isEmpty()) {
            steps.succeeded();
            isRunning = false;
            if (hasReturnedObjects) {
                manifest.takeBack();
            }
            advance();
            return;
        }
        String key = unlisted.getFirst().key();
        SegmentName name = requireNonNull(SegmentName.ofKey(key));
        DeletionReason reason = DeletionReason.of(name, requireNonNull(claimed), tier.turnOffEpoch());
        Invariant.check(reason != null && !isInUse(name), "tier-object-unneeded", tier.log.partition(),
                "an object is deleted without a reason, or while a manifest may list it");
        tier.context.deleteObject(tier.log.partition(), key, reason, steps.thenOrRetry(deleted -> {
            steps.succeeded();
            unlisted.removeFirst();
            deleteNext();
        }, this::deleteNext));
    }

    private boolean isGarbage(SegmentName name, PartitionManifest claimed) {
        if (name.leaderEpoch() > claimed.leaderEpoch() || isInUse(name)) {
            return false;
        }
        DeletionReason reason = DeletionReason.of(name, claimed, tier.turnOffEpoch());
        if (reason == null && name.endOffset() > claimed.segments().endOffset()
                && Lineage.endsWith(tier.log, name.endOffset(), name.lastEpoch())) {
            uncoveredEndOffset = Math.max(uncoveredEndOffset, name.endOffset());
        }
        return reason == DeletionReason.DUPLICATE ? !hasBrokenSegments : reason != null;
    }
}
