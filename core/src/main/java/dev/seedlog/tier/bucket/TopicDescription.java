package dev.seedlog.tier.bucket;

import dev.seedlog.base.Uuid;
import dev.seedlog.base.config.ConfigDefinition;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.ConfigTexts;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.WireWriter;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The topic metadata stored in each partition's remote segment manifest, so that the topic can be recreated from the
 * object store.
 *
 * @param configs the topic's configuration overrides and its effective retention settings
 */
public record TopicDescription(String name, Uuid id, int partitionCount, SortedMap<String, String> configs) {
    /** Longer than any value in its usual spelling. */
    private static final int MAX_VALUE_LENGTH = 32;

    /**
     * Reduces a topic's configuration overrides to what a restore needs, because every partition's manifest has a copy.
     * Omits per-partition lists, such as throttled replicas, and removes padding, such as leading zeros. A long value
     * that is invalid or has an unknown key is omitted; brokers ignore such values too.
     */
    public static SortedMap<String, String> compact(Map<String, String> overrides) {
        SortedMap<String, String> kept = new TreeMap<>();
        overrides.forEach((name, text) -> {
            Optional<ConfigKey> key = ConfigDefinition.TOPIC.find(name);
            if (key.isPresent() && key.get().range().isPerPartition()) {
                return;
            }
            if (text.length() <= MAX_VALUE_LENGTH) {
                kept.put(name, text);
            } else {
                key.flatMap(known -> withoutPadding(known, text)).ifPresent(value -> kept.put(name, value));
            }
        });
        return kept;
    }

    private static Optional<String> withoutPadding(ConfigKey key, String text) {
        try {
            return Optional.ofNullable(ConfigTexts.of(key.parse(text)));
        } catch (ConfigException e) {
            return Optional.empty();
        }
    }

    static TopicDescription read(WireReader in) {
        TopicDescription topic = new TopicDescription(ObjectFormat.readText(in), in.readUuid("topic id"),
                in.readInt32("partitions"), new TreeMap<>());
        ObjectFormat.readList(in, () -> topic.configs.put(ObjectFormat.readText(in), ObjectFormat.readText(in)));
        return topic;
    }

    void write(WireWriter out) {
        ObjectFormat.writeText(out, name);
        out.writeUuid(id, "topic id");
        out.writeInt32(partitionCount);
        ObjectFormat.writeList(out, configs.entrySet(), config -> {
            ObjectFormat.writeText(out, config.getKey());
            ObjectFormat.writeText(out, config.getValue());
        });
    }
}
