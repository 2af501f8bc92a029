package dev.seedlog.tier.bucket;

import dev.seedlog.base.Uuid;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.WireWriter;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The topic metadata stored in each partition's remote segment manifest, so that the topic can be recreated from the
 * object store.
 *
 * @param configs the topic's configuration overrides and its effective retention settings
 */
public record TopicDescription(String name, Uuid id, int partitionCount, SortedMap<String, String> configs) {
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
