package dev.seedlog.sim.page;

import dev.seedlog.simworld.SimWorld;
import dev.seedlog.simworld.store.StoreObserver;
import dev.seedlog.tier.bucket.BucketLayout;
import dev.seedlog.tier.bucket.PartitionManifest;
import dev.seedlog.tier.bucket.RemoteSegment;
import dev.seedlog.tier.bucket.RemoteSegments;
import java.util.List;

/**
 * Shows each tiered partition's manifest in the timeline viewer, as an additional replica that holds the remote
 * segments.
 */
record ManifestTracks(SimWorld world, Page page) implements StoreObserver {

    /** The name by which {@code panels.js} finds the samples. */
    private static final String LANE = "object store";
    private static final long NO_HIGH_WATERMARK = -1;

    @Override
    public void onWritten(String node, String url, byte[] content) {
        if (url.endsWith("/" + BucketLayout.MANIFEST)) {
            PartitionManifest manifest = PartitionManifest.decode(content);
            RemoteSegments listed = manifest.segments();
            Mark sample = page.add(new Mark(Mark.Kind.REPLICA, LANE, world.nowNanos(), "")
                    .about(Mark.partition(manifest.topic().name() + "-" + manifest.partition())));
            if (!manifest.isDisabled()) {
                sample.data(listed.startOffset(), NO_HIGH_WATERMARK, listed.endOffset(),
                        listed.epochs().stream().map(each -> List.of(each.epoch(), each.startOffset())).toList(),
                        listed.all().stream().map(RemoteSegment::baseOffset).toList(), List.of());
            }
        }
    }

    @Override
    public void onDeleted(String node, String url) {
        // A manifest goes only with its topic, and a partition without replicas is not shown.
    }
}
