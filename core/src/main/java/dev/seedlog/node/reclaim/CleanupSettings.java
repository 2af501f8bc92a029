package dev.seedlog.node.reclaim;

import dev.seedlog.log.config.AgeBasis;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.metadata.ConfigSource;
import dev.seedlog.wire.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The topic settings that determine which records retention and compaction may remove. */
record CleanupSettings(boolean deletes, boolean compacts, long retentionMs, AgeBasis ageBasis, long retentionBytes,
        long minLagMs) {

    static CleanupSettings of(LogConfig config) {
        return new CleanupSettings(config.deletes(), config.compacts(), config.retentionMs(), config.ageBasis(),
                config.retentionBytes(), config.compaction().minLagMs());
    }

    /** Whether a broker's DescribeConfigs response for the topic allows all that these settings allow. */
    boolean matches(List<DescribeConfigsResourceResult> configs) {
        Map<String, String> described = new TreeMap<>();
        configs.forEach(each -> described.put(each.name(), String.valueOf(each.value())));
        boolean hasDefaultRetention = configs.stream().anyMatch(
                each -> each.name().equals("retention.ms") && each.configSource() == ConfigSource.DEFAULT.id());
        if (hasDefaultRetention && ageBasis == AgeBasis.TIMESTAMP) {
            return false;
        }
        String policy = described.getOrDefault("cleanup.policy", "");
        return policy.contains("delete") == deletes && policy.contains("compact") == compacts
                && Long.toString(retentionMs).equals(described.get("retention.ms"))
                && Long.toString(retentionBytes).equals(described.get("retention.bytes"))
                && Long.toString(minLagMs).equals(described.get("min.compaction.lag.ms"));
    }
}
