package dev.seedlog.tier;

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
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;

/**
 * Garbage-collects one partition's objects in the object store. Each run deletes expired segments, and orphaned objects
 * left by failed uploads or former leaders. It also detects segments that are in the partition's manifest (its list of
 * remote segments) but whose objects are missing.
 *
 * <p>Absence from the manifest is not enough to delete an object: there must also be a {@link DeletionReason}. An
 * unlisted segment is added back to the manifest if it can replace a missing segment, or if it holds records just below
 * the log start offset that were kept because no deletion was ever recorded for them.
 */
final class ObjectSweep {
    private static final long NOTHING = -1;

    private final TierContext context;
    private final PartitionStores stores;
    private final SegmentHealth health;
    private final PartitionLog log;
    private final LocalTier local;
    private final PartitionObjects objects;
    private final ManifestOwner manifest;
    private final Uploader uploader;
    private final TaskSteps steps;
    private final Deque<ListedObject> unlisted = new ArrayDeque<>();
    private long wantedBelow = NOTHING;
    private boolean isRunning;
    private boolean hasBrokenSegments;
    private boolean hasReturnedObjects;
    /** The highest end offset of the orphaned segments that can be deleted once uploads have reached this offset. */
    private long uncoveredEndOffset;

    ObjectSweep(TierContext context, PartitionStores stores, SegmentHealth health, ManifestOwner manifest,
            Uploader uploader) {
        this.context = context;
        this.stores = stores;
        this.health = health;
        this.log = stores.log;
        this.local = stores.local;
        this.objects = stores.objects;
        this.manifest = manifest;
        this.uploader = uploader;
        this.steps = new TaskSteps(context, "delete unlisted objects");
    }

    /** Requests a sweep of the segments with a base offset below {@code belowOffset}. {@link #advance} starts it. */
    void request(long belowOffset) {
        wantedBelow = Math.max(wantedBelow, belowOffset);
    }

    /** Returns the objects that the running sweep has yet to examine or delete. */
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
        if (claimed == null || isRunning || manifest.isPublishing() || !local.isUsable()) {
            return;
        }
        if (uncoveredEndOffset > claimed.segments().endOffset()) {
            if (log.config().tiering().copies()
                    && local.segmentBaseOf(Long.MAX_VALUE) < uncoveredEndOffset) {
                local.roll();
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
        Runnable next = () -> {
            uploader.setPaused(false);
            list(belowOffset);
        };
        objects.store().abortUploads(objects.key(""), steps.then(aborted -> next.run(), error -> {
            // Missing permission to abort uploads must not stop the rest of the sweep.
            context.logFailure("abort unfinished uploads", error);
            next.run();
        }));
    }

    private void list(long belowOffset) {
        PartitionManifest before = manifest.current();
        List<RemoteSegment> expected = before == null ? List.of() : before.segments().between(0, belowOffset);
        objects.list(0, belowOffset, steps.thenOrRetry(listing -> {
            // Corruption that an object listing cannot reveal is detected only while the leader has a local copy.
            expected.stream().filter(each -> each.endOffset() <= log.logStartOffset()).forEach(health::onIntact);
            hasBrokenSegments = health.hasBrokenSegment();
            hasReturnedObjects = false;
            objects.findBroken(expected, listing).forEach(this::onBroken);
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
        DeletionReason reason = DeletionReason.of(name, requireNonNull(claimed), stores.turnOffEpoch());
        Invariant.check(reason != null && !isInUse(name), "tier-object-unneeded", log.partition(),
                "an object is deleted without a reason, or while a manifest may list it");
        context.deleteObject(log.partition(), key, reason, steps.thenOrRetry(deleted -> {
            steps.succeeded();
            unlisted.removeFirst();
            deleteNext();
        }, this::deleteNext));
    }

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
