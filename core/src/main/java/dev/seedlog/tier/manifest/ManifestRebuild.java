package dev.seedlog.tier.manifest;

import dev.seedlog.env.Probes;
import dev.seedlog.env.event.TierEvent;
import dev.seedlog.tier.bucket.BucketLayout;
import dev.seedlog.tier.bucket.PartitionManifest;
import dev.seedlog.tier.bucket.RemoteSegments;
import dev.seedlog.tier.identity.ObjectStoreCheck;
import dev.seedlog.tier.task.TierContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rebuilds a partition's manifest (its list of remote segments) from the segments that a {@link SegmentSearch} found in
 * the object store.
 *
 * <p>The segments may not cover every offset between the last recorded deletion and the local log start offset. The
 * missing offsets are then treated either as a gap (records that should exist) or as expired (below the log start
 * offset). The first matching rule decides:
 * <ol>
 * <li>The object store has failed its {@link ObjectStoreCheck}: a gap, because another object store may hold the
 *     records.
 * <li>A previously known log start offset is already past the missing offsets: expired.
 * <li>This replica has lost the missing offsets, and a remote segment precedes them: a gap, which a {@link GapUpload}
 *     closes.
 * <li>This replica has not deleted any local records on the grounds that they had been uploaded: expired, because the
 *     replica's own retention removed the records.
 * <li>A manifest or a remote segment precedes the missing offsets: a gap.
 * <li>The partition has neither a manifest nor any remote segment: a gap.
 * <li>Otherwise: expired, on the assumption that the lost manifest recorded the deletion.
 * </ol>
 *
 * <p>A log start offset inferred by these rules is only an assumption, so it does not count as a
 * {@linkplain PartitionManifest#deletedBelow recorded deletion}. Remote segments below it are quarantined rather than
 * deleted, and are added back to the manifest if they become contiguous with the other segments.
 *
 * @param agreed the part of the stored manifest that matches the local log, or null if there is no valid manifest
 */
record ManifestRebuild(TierContext context, PartitionStores stores, StartOffsets startOffsets, StoredManifest stored,
        @Nullable PartitionManifest agreed,
        SegmentSearch.Result found) {
    private static final Logger LOG = LoggerFactory.getLogger(ManifestRebuild.class);

    /** Returns the rebuilt manifest, which may have gaps. */
    PartitionManifest toManifest(boolean isStoreChecked) {
        RemoteSegments chain =
                found.chain().build(stores.log, agreed == null ? startOffsets.deletedBelow() : agreed.deletedBelow());
        RemoteSegments joined = chain.afterGapsBelow(stores.log.logStartOffset());
        long knownStart = Math.max(Math.min(startOffsets.lastSeen(), stores.log.logStartOffset()), agreed == null ? 0
                : agreed.segments().startOffset());
        boolean hasEarlier = chain.all().size() > joined.all().size();
        boolean isMissingOffsets = joined.startOffset() > Math.max(chain.startOffset(), knownStart);
        boolean isLostAfterUploads = hasEarlier && stores.isLostLocally(chain.endOffset());
        boolean isGap =
                isMissingOffsets && (isLostAfterUploads || shouldMissingOffsetsExist(isStoreChecked, hasEarlier));
        RemoteSegments segments = isGap ? chain.startingAt(knownStart) : joined;
        if (isStoreChecked && !isGap && (agreed == null || !segments.equals(agreed.segments()))) {
            report(segments, hasEarlier);
        }
        return new PartitionManifest(stores.describeTopic(), stores.log.partition().partition(), stored.leaderEpoch(),
                stored.sequence(context.random), false, quarantinedBelow(segments, chain), segments);
    }

    /** Applies rules 1 and 4 to 7. {@code hasEarlier} is set if a remote segment precedes the missing offsets. */
    private boolean shouldMissingOffsetsExist(boolean isStoreChecked, boolean hasEarlier) {
        if (!isStoreChecked) {
            return true;
        }
        if (!stores.reliesOnStore()) {
            return false;
        }
        boolean hasNoObjects = stored.isMissing() && found.isEmpty();
        return agreed != null || hasEarlier || hasNoObjects;
    }

    /** Returns the offset below which segments are unlisted although no deletion was recorded; 0 if there are none. */
    private long quarantinedBelow(RemoteSegments listed, RemoteSegments chain) {
        if (listed.startOffset() > chain.startOffset()) {
            return listed.startOffset();
        }
        return agreed == null || agreed.deletedBelow() == 0 ? 0 : agreed.quarantinedBelow();
    }

    private String describeStored() {
        if (stored.isMissing()) {
            return "missing";
        }
        return stored.decoded() == null ? "corrupt" : "out of date";
    }

    private void report(RemoteSegments segments, boolean hasEarlier) {
        Probes probes = context.env.probes();
        if (found.maxLeaderEpoch() >= 0) {
            probes.hit("tier.manifest.rebuilt");
            probes.report(LOG, new TierEvent.RebuiltManifest(stores.log.partition(),
                    stores.objects.url() + "/" + BucketLayout.MANIFEST + " is " + describeStored(),
                    segments.startOffset(),
                    segments.endOffset()));
        }
        if (hasEarlier) {
            probes.hit("tier.objects.quarantined");
            probes.report(LOG,
                    new TierEvent.QuarantinedObjects(stores.log.partition(), segments.startOffset(),
                            stores.objects.url()));
        }
    }
}
