package dev.seedlog.cli.tier;

import dev.seedlog.base.config.TopicConfigKeys;
import dev.seedlog.cli.client.ObjectDescription;
import dev.seedlog.cli.client.Table;
import dev.seedlog.tier.bucket.RemoteSegment;
import dev.seedlog.tier.bucket.RemoteSegments;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Describes the topic that {@code tier restore} creates.
 *
 * @param configs the new topic's settings
 * @param dropped the source topic's settings that cannot be applied to the new topic
 */
record RestorePlan(RestoreSource source, String name, int replicas, SortedMap<String, String> configs,
        SortedMap<String, String> dropped) {

    static final String OFFSETS = TopicConfigKeys.SEEDLOG_REMOTE_RESTORED_OFFSETS.name();
    static final String ENABLE = TopicConfigKeys.REMOTE_STORAGE_ENABLE.name();

    private static final List<String> NOTES = List.of(
            "Records from END on were not uploaded. They are not restored, and new records reuse their offsets.",
            "Group offsets, producer state and ACLs are not restored.",
            "Partitions are restored independently, so a committed transaction near the end may be only partly"
                    + " restored.",
            "The source objects are not copied, and must be kept. The source cluster must no longer expire or delete"
                    + " them.",
            "The objects are not checked; seedlog tier verify does that.");

    /** The plan for a topic that does not exist yet. */
    static RestorePlan ofNew(RestoreSource source, String name, int replicas, Map<String, String> overrides) {
        SortedMap<String, String> configs = new TreeMap<>();
        SortedMap<String, String> dropped = new TreeMap<>();
        source.topic().configs().forEach((key, value) -> {
            boolean applies = !key.equals(TopicConfigKeys.REMOTE_LOG_COPY_DISABLE.name())
                    && !(key.equals(TopicConfigKeys.MIN_INSYNC_REPLICAS.name()) && number(value) > replicas);
            (applies ? configs : dropped).put(key, value);
        });
        configs.putAll(overrides);
        configs.put(ENABLE, "true");
        configs.put(OFFSETS, source.endOffsets());
        dropped.keySet().removeAll(overrides.keySet());
        return new RestorePlan(source, name, replicas, configs, dropped);
    }

    /** The cluster rejects a value that is no number. Until then, it counts as no limit. */
    private static long number(@Nullable String value) {
        try {
            return value == null ? -1 : Long.parseLong(value.trim());
        } catch (NumberFormatException e) {
            return -1;
        }
    }

    /** Adds the plan to a report. */
    ObjectDescription describe(ObjectDescription report, long nowMs) {
        Table partitions = new Table("PARTITION", "START", "END", "SEGMENTS", "SIZE", "NEWEST RECORD");
        for (RestoreSource.Partition partition : source.partitions()) {
            List<RemoteSegment> all = partition.segments().all();
            partitions.add(partition.number(), partition.segments().startOffset(), partition.segments().endOffset(),
                    all.size(), StoredPartition.size(all), StoredPartition.newestRecord(all));
        }
        Table settings = new Table("KEY", "VALUE");
        configs.forEach(settings::add);
        List<String> notes = new ArrayList<>(NOTES);
        dropped.forEach((key, value) -> notes.add(key + "=" + value + " is omitted: it is incompatible with the new"
                + " topic."));
        return report.field("TOPIC", name).field("REPLICATION FACTOR", replicas).table("PARTITIONS", partitions)
                .table("CONFIGS", settings).sentences("NOTES", notes).sentences("WARNINGS", warnings(nowMs));
    }

    private List<String> warnings(long nowMs) {
        List<String> warnings = new ArrayList<>();
        warnIfExpired(warnings, TopicConfigKeys.RETENTION_MS.name(),
                segments -> nowMs - segments.all().get(0).retentionTimestampMs());
        warnIfExpired(warnings, TopicConfigKeys.RETENTION_BYTES.name(),
                segments -> segments.sizeBytes() - segments.all().get(0).sizeBytes());
        return warnings;
    }

    /** @param needed the smallest limit that keeps the first segment */
    private void warnIfExpired(List<String> warnings, String key, ToLongFunction<RemoteSegments> needed) {
        long limit = number(configs.get(key));
        if (limit >= 0 && source.partitions().stream().map(RestoreSource.Partition::segments)
                .anyMatch(segments -> !segments.all().isEmpty() && needed.applyAsLong(segments) > limit)) {
            warnings.add(key + "=" + limit + " expires restored records immediately; -c " + key + "=-1 keeps them.");
        }
    }
}
