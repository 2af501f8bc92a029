package dev.seedlog.tier;

import dev.seedlog.env.Probes;
import dev.seedlog.env.event.TierEvent;
import dev.seedlog.tier.bucket.BucketLayout;
import dev.seedlog.tier.bucket.PartitionManifest;
import dev.seedlog.tier.bucket.RemoteSegments;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a manifest of the segments that a search has found. They may not reach from the last recorded deletion to the
 * local log. The first matching row then says what the missing offsets are:
 *
 * <pre>
 * the store has failed its check                      a gap: another store may have them
 * the partition has started after them before         before the start
 * this replica has deleted nothing for the store      before the start: its own retention has taken them
 * a manifest or an object is before them              a gap
 * there is neither a manifest nor any object          a gap
 * otherwise                                           before the start: the lost manifest had their deletion
 * </pre>
 *
 * <p>Such a start is an assumption, and no {@linkplain PartitionManifest#deletedBelow deletion}. Objects before it are
 * set aside, and are listed again once they join the others.
 *
 * @param agreed the part of the stored manifest that agrees with the log; null if there is no valid one
 */
record ManifestRebuild(PartitionTier tier, StoredManifest stored, @Nullable PartitionManifest agreed,
        SegmentSearch.Result found) {
    private static final Logger LOG = LoggerFactory.getLogger(ManifestRebuild.class);

    /** The manifest, which may have gaps. */
    PartitionManifest toManifest(boolean isStoreChecked) {
        RemoteSegments chain =
                found.chain().build(tier.log, agreed == null ? tier.deletedBelow() : agreed.deletedBelow());
        RemoteSegments joined = chain.afterGapsBelow(tier.log.logStartOffset());
        long knownStart = Math.max(tier.lastStartOffset(), agreed == null ? 0 : agreed.segments().startOffset());
        boolean hasEarlier = chain.all().size() > joined.all().size();
        boolean isGap = joined.startOffset() > Math.max(chain.startOffset(), knownStart) && (!isStoreChecked
                || tier.reliesOnStore() && (agreed != null || hasEarlier || stored.isMissing() && found.isEmpty()));
        RemoteSegments segments = isGap ? chain.startingAt(knownStart) : joined;
        if (isStoreChecked && !isGap && (agreed == null || !segments.equals(agreed.segments()))) {
            report(segments, hasEarlier);
        }
        long setAsideBelow = segments.startOffset() > chain.startOffset() ? segments.startOffset()
                : agreed == null || agreed.deletedBelow() == 0 ? 0 : agreed.setAsideBelow();
        return new PartitionManifest(tier.describeTopic(), tier.log.partition().partition(), stored.leaderEpoch(),
                stored.sequence(tier.context.random), false, setAsideBelow, segments);
    }

    private void report(RemoteSegments segments, boolean hasEarlier) {
        Probes probes = tier.context.env.probes();
        if (found.maxLeaderEpoch() >= 0) {
            String state = stored.isMissing() ? "missing" : stored.decoded() == null ? "damaged" : "out of date";
            probes.hit("tier.manifest.rebuilt");
            probes.report(LOG, new TierEvent.RebuiltManifest(tier.log.partition(),
                    tier.objects.url() + "/" + BucketLayout.MANIFEST + " is " + state, segments.startOffset(),
                    segments.endOffset()));
        }
        if (hasEarlier) {
            probes.hit("tier.objects.set-aside");
            probes.report(LOG,
                    new TierEvent.SetAsideObjects(tier.log.partition(), segments.startOffset(), tier.objects.url()));
        }
    }
}
