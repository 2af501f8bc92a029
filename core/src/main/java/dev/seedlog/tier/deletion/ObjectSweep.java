package dev.seedlog.tier.deletion;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Invariant;
import dev.seedlog.env.store.ListedObject;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.tier.LocalTier;
import dev.seedlog.tier.bucket.PartitionManifest;
import dev.seedlog.tier.bucket.PartitionObjects;
import dev.seedlog.tier.bucket.RemoteSegment;
import dev.seedlog.tier.bucket.SegmentName;
import dev.seedlog.tier.manifest.Lineage;
import dev.seedlog.tier.manifest.ManifestOwner;
import dev.seedlog.tier.manifest.PartitionStores;
import dev.seedlog.tier.task.TaskSteps;
import dev.seedlog.tier.task.TierContext;
import dev.seedlog.tier.upload.Uploader;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Garbage-collects one partition's objects in the object store. Each run deletes expired segments, and orphaned objects
 * left by failed uploads or former leaders. It also detects segments that are in the partition's manifest (its list of
 * remote segments) but whose objects are missing.
 *
 * <p>Absence from the manifest is not enough to delete an object: there must also be a {@link DeletionReason}. An
 * unlisted segment counts as <em>returned</em>, and is added to the manifest again, if it can replace a missing
 * segment, or if it holds records just below the log start offset that were kept because no deletion was ever recorded
 * for them.
 */
public final class ObjectSweep {
    private static final long NOTHING = -1;

    private final TierContext context;
    private final PartitionStores stores;
    private final SegmentHealth health;
    private final PartitionLog log;
    private final LocalTier local;
    private final PartitionObjects objects;
    private final ManifestOwner manifest;
    private final Uploader uploader;
    private final SegmentDeleter deleter;
    private final TaskSteps steps;
    /** The objects that the running sweep has yet to examine or delete. */
    private final Deque<ListedObject> unlisted = new ArrayDeque<>();
    /** The offset below which the next sweep examines segments, or {@link #NOTHING} if no sweep is requested. */
    private long wantedBelow = NOTHING;
    private boolean isRunning;
    /** Set if a listed segment is missing or corrupt. Duplicates are then kept, because they may replace it. */
    private boolean hasBrokenSegments;
    /** Set if the running sweep has found unlisted segments that belong in the manifest. */
    private boolean hasReturnedObjects;
    /** The highest end offset of the orphaned segments that can be deleted once uploads have reached this offset. */
    private long uncoveredEndOffset;

    public ObjectSweep(TierContext context, PartitionStores stores, SegmentHealth health, ManifestOwner manifest,
            Uploader uploader) {
        this.context = context;
        this.stores = stores;
        this.health = health;
        this.log = stores.log;
        this.local = stores.local;
        this.objects = stores.objects;
        this.manifest = manifest;
        this.uploader = uploader;
        this.deleter = new SegmentDeleter(context, stores.check, log.partition());
        this.steps = new TaskSteps(context, "delete unlisted objects");
    }

    /** Requests a sweep of the segments with a base offset below {@code belowOffset}. {@link #advance} starts it. */
    public void request(long belowOffset) {
        wantedBelow = Math.max(wantedBelow, belowOffset);
    }

    /** Returns the objects that the running sweep has yet to examine or delete. */
    public Collection<ListedObject> backlog() {
        return unlisted;
    }

    public boolean isFailing() {
        return steps.isFailing();
    }

    public void stop() {
        steps.stop();
    }

    /** Starts a requested sweep, if the manifest is claimed. */
    public void advance() {
        PartitionManifest claimed = manifest.claimed();
        if (claimed == null || isRunning || manifest.isPublishing() || !local.isUsable()) {
            return;
        }
        coverOrphans(claimed);
        if (wantedBelow != NOTHING) {
            isRunning = true;
            long belowOffset = wantedBelow;
            wantedBelow = NOTHING;
            abortUploadsAndList(belowOffset);
        }
    }

    /** Gets the records of orphaned segments uploaded again, and then requests the sweep that deletes the orphans. */
    private void coverOrphans(PartitionManifest claimed) {
        if (uncoveredEndOffset > claimed.segments().endOffset()) {
            if (log.config().tiering().copies() && local.segmentBaseOf(Long.MAX_VALUE) < uncoveredEndOffset) {
                // Only closed segments are uploaded.
                local.roll();
            }
        } else if (uncoveredEndOffset > 0) {
            request(uncoveredEndOffset);
            uncoveredEndOffset = 0;
        }
    }

    /**
     * Lists the objects. A full sweep first aborts incomplete multipart uploads, unless an upload is running. New
     * uploads are paused during the abort, because they would be aborted too.
     */
    private void abortUploadsAndList(long belowOffset) {
        if (belowOffset != Long.MAX_VALUE || uploader.uploading() != null) {
            list(belowOffset);
            return;
        }
        uploader.setPaused(true);
        objects.store().abortUploads(objects.key(""), steps.then(aborted -> resumeUploadsAndList(), error -> {
            // Missing permission to abort uploads must not stop the rest of the sweep.
            context.logFailure("abort unfinished uploads", error);
            resumeUploadsAndList();
        }));
    }

    private void resumeUploadsAndList() {
        uploader.setPaused(false);
        list(Long.MAX_VALUE);
    }

    private void list(long belowOffset) {
        PartitionManifest before = manifest.current();
        objects.list(0, belowOffset,
                steps.thenOrRetry(listing -> onListed(before, belowOffset, listing), () -> list(belowOffset)));
    }

    /** {@code before} is the manifest at the start of the listing, whose segments the listing must therefore show. */
    private void onListed(@Nullable PartitionManifest before, long belowOffset, List<ListedObject> listing) {
        assert isRunning && unlisted.isEmpty() : "a partition runs one sweep at a time";
        List<RemoteSegment> expected = before == null ? List.of() : before.segments().between(0, belowOffset);
        // Forget the corruption of segments without a local copy, because nothing would verify them again. The listing
        // then reports those that are still missing or have the wrong size.
        expected.stream().filter(each -> each.endOffset() <= log.logStartOffset()).forEach(health::onIntact);
        hasBrokenSegments = health.hasBrokenSegment();
        hasReturnedObjects = false;
        objects.findBroken(expected, listing).forEach(this::onBroken);
        for (ListedObject object : listing) {
            SegmentName name = SegmentName.ofKey(object.key());
            if (name != null && !isInUse(name)) {
                unlisted.add(object);
                hasReturnedObjects |= belowOffset == Long.MAX_VALUE && before != null && isReturned(name, before);
            }
        }
        deleteNext();
    }

    private boolean isReturned(SegmentName name, PartitionManifest listed) {
        return name.leaderEpoch() >= stores.turnOffEpoch() && name.endOffset() >= listed.segments().startOffset()
                && (hasBrokenSegments || listed.quarantines(name));
    }

    private void onBroken(RemoteSegment segment, StoreError error) {
        if (manifest.mayList(segment.name())) {
            hasBrokenSegments = true;
            health.onBroken(segment, error);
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
            finish();
            return;
        }
        while (!unlisted.isEmpty() && !isGarbage(nextName(), claimed)) {
            unlisted.removeFirst();
        }
        if (unlisted.isEmpty()) {
            finish();
            return;
        }
        SegmentName name = nextName();
        DeletionReason reason = DeletionReason.of(name, claimed, stores.turnOffEpoch());
        // Any other object may be the only copy of its records.
        Invariant.check(reason != null && !isInUse(name), "tier-object-unneeded", log.partition(),
                "an object is deleted without a reason, or while a manifest may list it");
        deleter.delete(unlisted.getFirst().key(), reason, steps.thenOrRetry(deleted -> onDeleted(), this::deleteNext));
    }

    private SegmentName nextName() {
        return requireNonNull(SegmentName.ofKey(unlisted.getFirst().key()));
    }

    private void onDeleted() {
        steps.succeeded();
        unlisted.removeFirst();
        deleteNext();
    }

    private void finish() {
        steps.succeeded();
        isRunning = false;
        if (hasReturnedObjects) {
            manifest.addReturnedSegments();
        }
        advance();
    }

    /** Returns whether the segment may be deleted now. Also notes an orphan that later uploads will make redundant. */
    private boolean isGarbage(SegmentName name, PartitionManifest claimed) {
        if (name.leaderEpoch() > claimed.leaderEpoch() || isInUse(name)) {
            return false;
        }
        DeletionReason reason = DeletionReason.of(name, claimed, stores.turnOffEpoch());
        if (reason == null && name.endOffset() > claimed.segments().endOffset()
                && Lineage.endsWith(log, name.endOffset(), name.lastEpoch())) {
            uncoveredEndOffset = Math.max(uncoveredEndOffset, name.endOffset());
        }
        return reason == DeletionReason.DUPLICATE ? !hasBrokenSegments : reason != null;
    }
}
