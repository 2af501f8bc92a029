package dev.seedlog.log.config;

/**
 * A topic's tiered storage settings (KIP-405).
 *
 * @param isEnabled {@code remote.storage.enable}
 * @param copies whether segments are uploaded and then deleted locally; false if {@code remote.log.copy.disable} is set
 * @param localRetentionMs the effective {@code local.retention.ms}; negative for no limit
 * @param localRetentionBytes the effective {@code local.retention.bytes}; negative for no limit
 * @param copyLagMs the effective {@code remote.copy.lag.ms}; negative if age never triggers an upload
 * @param copyLagBytes the effective {@code remote.copy.lag.bytes}; negative if size never triggers an upload
 * @param restoredOffsets {@code seedlog.remote.restored.offsets}. The list stays a string, which all partitions share
 *     with the metadata image
 */
public record TieringConfig(boolean isEnabled, boolean copies, long localRetentionMs,
        long localRetentionBytes, long copyLagMs, long copyLagBytes, String restoredOffsets) {
    /** A topic without tiered storage. */
    public static final TieringConfig OFF = new TieringConfig(false, false, -1, -1, 0, -1, "");

    /** For a restored partition, the offset of the first record written in this cluster; otherwise 0. */
    public long restoredOffset(int partition) {
        if (!isEnabled || restoredOffsets.isEmpty()) {
            return 0;
        }
        int start = 0;
        for (int skipped = 0; skipped < partition; skipped++) {
            start = restoredOffsets.indexOf(',', start) + 1;
            if (start == 0) {
                return 0;
            }
        }
        int end = restoredOffsets.indexOf(',', start);
        return Long.parseLong(restoredOffsets.substring(start, end < 0 ? restoredOffsets.length() : end).trim());
    }
}
