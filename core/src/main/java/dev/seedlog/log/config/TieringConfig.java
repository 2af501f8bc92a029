package dev.seedlog.log.config;

import java.util.List;

/**
 * A topic's tiered storage settings (KIP-405).
 *
 * @param isEnabled {@code remote.storage.enable}
 * @param copies whether segments are uploaded and then deleted locally; false if {@code remote.log.copy.disable} is set
 * @param localRetentionMs the effective {@code local.retention.ms}; negative for no limit
 * @param localRetentionBytes the effective {@code local.retention.bytes}; negative for no limit
 * @param copyLagMs the effective {@code remote.copy.lag.ms}; negative if age never triggers an upload
 * @param copyLagBytes the effective {@code remote.copy.lag.bytes}; negative if size never triggers an upload
 * @param restoredOffsets {@code seedlog.remote.restored.offsets}
 */
public record TieringConfig(boolean isEnabled, boolean copies, long localRetentionMs,
        long localRetentionBytes, long copyLagMs, long copyLagBytes, List<Long> restoredOffsets) {
    /** A topic without tiered storage. */
    public static final TieringConfig OFF = new TieringConfig(false, false, -1, -1, 0, -1, List.of());

    /** For a restored partition, the offset of the first record written in this cluster; otherwise 0. */
    public long restoredOffset(int partition) {
        return isEnabled && partition < restoredOffsets.size() ? restoredOffsets.get(partition) : 0;
    }
}
