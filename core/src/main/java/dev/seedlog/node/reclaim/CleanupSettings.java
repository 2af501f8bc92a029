package dev.seedlog.node.reclaim;

import dev.seedlog.log.config.LogConfig;
import java.util.Map;

/** The topic settings that determine which records retention and compaction may remove. */
record CleanupSettings(boolean deletes, boolean compacts, long retentionMs, long retentionBytes, long minLagMs) {

    static CleanupSettings of(LogConfig config) {
        return new CleanupSettings(config.deletes(), config.compacts(), config.retentionMs(), config.retentionBytes(),
                config.compaction().minLagMs());
    }

    /** Whether a broker's DescribeConfigs response for the topic has the same settings. */
    boolean matches(Map<String, String> described) {
        String policy = described.getOrDefault("cleanup.policy", "");
        return policy.contains("delete") == deletes && policy.contains("compact") == compacts
                && Long.toString(retentionMs).equals(described.get("retention.ms"))
                && Long.toString(retentionBytes).equals(described.get("retention.bytes"))
                && Long.toString(minLagMs).equals(described.get("min.compaction.lag.ms"));
    }
}
