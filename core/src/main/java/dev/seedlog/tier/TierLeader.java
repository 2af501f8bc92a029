package dev.seedlog.tier;

import dev.seedlog.tier.bucket.PartitionManifest;
import dev.seedlog.tier.bucket.RemoteSegments;

/** The duties of a partition's leader in one epoch: the manifest, uploads, retention of both tiers, and the sweep. */
final class TierLeader {
    final int leaderEpoch;
    final ManifestOwner manifest;
    final Uploader uploader;
    final ObjectSweep sweep;

    private final PartitionTier tier;
    private long nextSweepNanos;
    private long sweptStartOffset;

    /**
     * Creates the duties; {@link #start} begins them.
     *
     * @param isDisabled whether tiered storage was turned off, so that all objects are to be deleted
     */
    TierLeader(PartitionTier tier, int leaderEpoch, boolean isDisabled) {
        this.tier = tier;
        this.leaderEpoch = leaderEpoch;
        this.manifest = new ManifestOwner(tier, leaderEpoch, isDisabled, this::onManifestChanged);
        this.uploader = new Uploader(tier, manifest, leaderEpoch, this::requestFullSweep);
        this.sweep = new ObjectSweep(tier, manifest, uploader);
    }

    void start() {
        nextSweepNanos = tier.context.nowNanos() + tier.context.settings.sweepIntervalNanos();
        // The first sweep lets the uploads begin.
        requestFullSweep();
        manifest.load();
    }

    private void requestFullSweep() {
        sweep.request(Long.MAX_VALUE);
    }

    /** Called at each {@code remote.log.manager.task.interval.ms}. */
    void tick() {
        PartitionManifest claimed = manifest.claimed();
        if (claimed == null) {
            return;
        }
        boolean isSweepDue = tier.context.nowNanos() - nextSweepNanos >= 0;
        if (isSweepDue) {
            nextSweepNanos = tier.context.nowNanos() + tier.context.settings.sweepIntervalNanos();
            requestFullSweep();
        }
        if (!claimed.isDisabled()) {
            RemoteSegments uploaded = claimed.segments();
            // Holes that were given up can move the local start beyond the manifest's end.
            if (isSweepDue || uploaded.endOffset() < tier.log.logStartOffset()) {
                manifest.load();
            }
            TotalRetention retention = TotalRetention.of(tier.log.config(), uploaded,
                    tier.local.closedSegments(uploaded.endOffset(), tier.log.highWatermark()),
                    tier.local.bytesFrom(uploaded.endOffset()), tier.context.env.clock().epochMillis());
            manifest.advanceStart(retention.startOffset(), retention.reason());
            manifest.update();
        }
        advance();
    }

    private void onManifestChanged() {
        tier.onManifestChanged();
        advance();
    }

    private void advance() {
        PartitionManifest claimed = manifest.claimed();
        if (claimed != null && claimed.segments().startOffset() > sweptStartOffset) {
            sweptStartOffset = claimed.segments().startOffset();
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
