package dev.seedlog.tier.deletion;

import dev.seedlog.log.config.LogConfig;
import dev.seedlog.log.tier.LocalTier;
import dev.seedlog.tier.bucket.RemoteSegments;
import java.util.ArrayList;
import java.util.List;

/**
 * The log start offset that results from applying {@code retention.ms} and {@code retention.bytes} across both storage
 * tiers. A record that is stored both locally and remotely counts only once toward the partition size (KAFKA-20732).
 * Objects that the manifest does not list are not counted (KAFKA-17062).
 *
 * @param reason the setting that caused the last segment to expire
 */
public record TotalRetention(long startOffset, String reason) {
    /**
     * Computes the log start offset.
     *
     * @param closed the closed, committed local segments beyond the manifest's end offset
     * @param localBytes the size of all local records beyond the manifest's end offset
     */
    public static TotalRetention of(LogConfig config, RemoteSegments uploaded, List<LocalTier.Part> closed,
            long localBytes,
            long nowMs) {
        List<LocalTier.Part> parts = new ArrayList<>();
        uploaded.all().forEach(segment -> parts.add(new LocalTier.Part(segment.endOffset(), segment.sizeBytes(),
                segment.retentionTimestampMs(), segment.uploadedMs())));
        parts.addAll(closed);
        long surplusBytes =
                config.retentionBytes() < 0 ? -1 : uploaded.sizeBytes() + localBytes - config.retentionBytes();
        TotalRetention result = new TotalRetention(uploaded.startOffset(), "");
        for (LocalTier.Part part : config.deletes() ? parts : List.<LocalTier.Part>of()) {
            long ageMs = nowMs - config.ageBasis().startMs(part.timestampMs(), part.writeMs());
            if (surplusBytes >= part.sizeBytes()) {
                result = new TotalRetention(part.endOffset(), "retention.bytes=" + config.retentionBytes());
            } else if (config.retentionMs() >= 0 && ageMs > config.retentionMs()) {
                result = new TotalRetention(part.endOffset(), "retention.ms=" + config.retentionMs());
            } else {
                break;
            }
            surplusBytes -= part.sizeBytes();
        }
        return result;
    }
}
