package dev.seedlog.tier;

import dev.seedlog.tier.bucket.PartitionManifest;
import dev.seedlog.tier.bucket.RemoteSegments;

/**
 * Coordinates a partition leader's tiered storage tasks: maintaining the manifest that lists the remote segments,
 * uploading segments, enforcing retention across both tiers, and deleting unneeded objects. An instance lasts for one
 * leader epoch.
 */
final class TierLeader {
    final int leaderEpoch;
    final ManifestOwner manifest;
    final Uploader uploader;
    final ObjectSweep sweep;

    private final PartitionTier tier;
    private long nextSweepNanos;
    private long sweptStartOffset;

    TierLeader(PartitionTier tier, int leaderEpoch) {
        this.tier = tier;
        this.leaderEpoch = leaderEpoch;
        this.manifest = new ManifestOwner(tier, leaderEpoch, this::onManifestChanged);
        this.uploader = new Uploader(tier, manifest, leaderEpoch, this::requestFullSweep);
        this.sweep = new ObjectSweep(tier, manifest, uploader);
    }

    void start() {
        nextSweepNanos = tier.context.nowNanos() + tier.context.settings.sweepIntervalNanos();
        // The uploader stays paused until the first sweep has aborted incomplete uploads.
        requestFullSweep();
        manifest.start();
    }

    private void requestFullSweep() {
        sweep.request(Long.MAX_VALUE);
    }

    /** Runs the periodic work. Called every {@code remote.log.manager.task.interval.ms}. */
    void tick() {
        PartitionManifest settled = manifest.settled();
        if (settled == null) {
            return;
        }
        boolean isSweepDue = tier.context.nowNanos() - nextSweepNanos >= 0;
        if (isSweepDue) {
            nextSweepNanos = tier.context.nowNanos() + tier.context.settings.sweepIntervalNanos();
            requestFullSweep();
        }
        if (isSweepDue || !tier.gaps().isEmpty()) {
            manifest.reload();
        }
        RemoteSegments uploaded = settled.segments();
        TotalRetention retention = TotalRetention.of(tier.log.config(), uploaded,
                tier.local.closedSegments(uploaded.endOffset(), tier.log.highWatermark()),
                tier.local.bytesFrom(uploaded.endOffset()), tier.context.env.clock().epochMillis());
        if (retention.startOffset() > uploaded.startOffset()) {
            manifest.deleteBelow(retention.startOffset(), retention.reason());
        }
        manifest.update();
        advance();
    }

    private void onManifestChanged() {
        tier.onManifestChanged();
        advance();
    }

    private void advance() {
        PartitionManifest claimed = manifest.claimed();
        if (claimed != null && claimed.deletedBelow() > sweptStartOffset) {
            sweptStartOffset = claimed.deletedBelow();
            sweep.request(sweptStartOffset);
        }
        sweep.advance();
        uploader.advance();
    }

    boolean isFailing() {
        return manifest.isFailing() || uploader.isFailing() || sweep.isFailing();
    }

    void stop() {
        manifest.stop();
        sweep.stop();
        uploader.stop();
    }
}
