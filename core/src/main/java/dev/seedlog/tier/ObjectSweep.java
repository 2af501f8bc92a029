package dev.seedlog.tier;

import static java.util.Objects.requireNonNull;

import dev.seedlog.env.store.ListedObject;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.tier.bucket.PartitionManifest;
import dev.seedlog.tier.bucket.RemoteSegment;
import dev.seedlog.tier.bucket.RemoteSegments;
import dev.seedlog.tier.bucket.SegmentName;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;

/**
 * Deletes the objects of a partition that its manifest no longer needs: expired segments, and the leftovers of failed
 * uploads and of former leaders. It also finds listed segments whose objects are missing.
 *
 * <p>An unlisted object stays while it may be the only copy of its records. That is so until the start of the partition
 * has passed them, or the manifest lists the same records.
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
            hasBrokenSegments = false;
            tier.objects.findBroken(expected, listing).forEach(this::onBroken);
            for (ListedObject object : listing) {
                SegmentName name = SegmentName.ofKey(object.key());
                if (name != null && !isInUse(name)) {
                    unlisted.add(object);
                }
            }
            deleteNext();
        }, () -> list(belowOffset)));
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
            advance();
            return;
        }
        tier.count(TierMeter.DELETE_REQUESTS, 1);
        tier.objects.store().delete(unlisted.getFirst().key(), steps.then(deleted -> {
            tier.context.env.probes().hit("tier.object.deleted");
            steps.succeeded();
            unlisted.removeFirst();
            deleteNext();
        }, error -> {
            tier.count(TierMeter.DELETE_ERRORS, 1);
            steps.retry(error, this::deleteNext);
        }));
    }

    private boolean isGarbage(SegmentName name, PartitionManifest claimed) {
        RemoteSegments listed = claimed.segments();
        if (name.leaderEpoch() > claimed.leaderEpoch() || isInUse(name) || claimed.setsAside(name)) {
            return false;
        } else if (claimed.isDisabled() || name.endOffset() <= listed.startOffset()) {
            return true;
        } else if (name.endOffset() <= listed.endOffset()) {
            return listed.epochOf(name.endOffset() - 1) == name.lastEpoch() && !hasBrokenSegments;
        }
        if (Lineage.endsWith(tier.log, name.endOffset(), name.lastEpoch())) {
            uncoveredEndOffset = Math.max(uncoveredEndOffset, name.endOffset());
        }
        return false;
    }
}
