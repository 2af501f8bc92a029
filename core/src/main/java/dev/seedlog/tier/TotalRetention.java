package dev.seedlog.tier;

import dev.seedlog.log.LocalTier;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.tier.bucket.RemoteSegments;
import java.util.ArrayList;
import java.util.List;

/**
 * The start offset that {@code retention.ms} and {@code retention.bytes} give a tiered partition. Each record counts
 * once: in the manifest, or after its end (KAFKA-20732). Unlisted objects do not count (KAFKA-17062).
 *
 * @param reason the setting that has removed the last segment
 */
record TotalRetention(long startOffset, String reason) {
    /**
     * Applies retention.
     *
     * @param closed the committed local segments after the manifest's end
     * @param localBytes the size of all records after the manifest's end
     */
    static TotalRetention of(LogConfig config, RemoteSegments uploaded, List<LocalTier.Part> closed, long localBytes,
            long nowMs) {
        List<LocalTier.Part> parts = new ArrayList<>();
        uploaded.all().forEach(segment -> parts
                .add(new LocalTier.Part(segment.endOffset(), segment.sizeBytes(), segment.retentionTimestampMs())));
        parts.addAll(closed);
        long surplusBytes =
                config.retentionBytes() < 0 ? -1 : uploaded.sizeBytes() + localBytes - config.retentionBytes();
        TotalRetention result = new TotalRetention(uploaded.startOffset(), "");
        for (LocalTier.Part part : config.deletes() ? parts : List.<LocalTier.Part>of()) {
            if (surplusBytes >= part.sizeBytes()) {
                result = new TotalRetention(part.endOffset(), "retention.bytes=" + config.retentionBytes());
            } else if (config.retentionMs() >= 0 && nowMs - part.timestampMs() > config.retentionMs()) {
                result = new TotalRetention(part.endOffset(), "retention.ms=" + config.retentionMs());
            } else {
                break;
            }
            surplusBytes -= part.sizeBytes();
        }
        return result;
    }
}
