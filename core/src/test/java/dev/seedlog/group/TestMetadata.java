package dev.seedlog.group;

import dev.seedlog.base.Uuid;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.env.Probes;
import dev.seedlog.env.RandomSource;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.MetadataDelta;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.RecordApplier;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.metadata.feature.SupportedFeatures;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.metadata.ConfigRecord;
import dev.seedlog.wire.metadata.PartitionRecord;
import dev.seedlog.wire.metadata.RemoveTopicRecord;
import dev.seedlog.wire.metadata.TopicRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/** The topics, brokers and settings that the groups of a test see. */
public final class TestMetadata {

    /** The topics that have a retention time. */
    final Map<String, Long> retentionMs = new TreeMap<>();
    private MetadataImage image = MetadataImage.EMPTY;
    private final TopicTracker tracker = new TopicTracker(image);
    private Config config = Config.of(List.of());
    private long offset;

    public GroupEnv env(RandomSource random, Probes probes) {
        return new GroupEnv(random, probes, tracker, new DynamicGroupConfig(() -> image, configs -> config),
                topic -> retentionMs.containsKey(topic) ? OptionalLong.of(retentionMs.get(topic))
                        : OptionalLong.empty());
    }

    MetadataImage image() {
        return image;
    }

    TopicTracker tracker() {
        return tracker;
    }

    /** Changes a setting of the broker. */
    void set(String key, Object value) {
        config = config.with(List.of(new ConfigEntry(key, String.valueOf(value), "the test")));
    }

    void setForGroup(String key, Object value) {
        apply(List.of(
                ConfigRecord.builder().resourceType(ConfigResource.GROUP).resourceName(GroupScenario.GROUP).name(key)
                        .value(String.valueOf(value)).build()));
    }

    /** Creates a topic with its replicas on broker 1, or adds partitions to it. */
    void topic(String name, int partitions) {
        TopicImage known = image.topics().topic(name);
        Uuid id = known == null ? new Uuid(7, ++offset) : known.id();
        List<WireMessage> records = new ArrayList<>();
        if (known == null) {
            records.add(TopicRecord.builder().name(name).topicId(id).build());
        }
        for (int partition = known == null ? 0 : known.partitionCount(); partition < partitions; partition++) {
            records.add(PartitionRecord.builder().topicId(id).partitionId(partition).replicas(List.of(1))
                    .isr(List.of(1)).leader(1).build());
        }
        apply(records);
    }

    void delete(String name) {
        apply(List.of(RemoveTopicRecord.builder().topicId(idOf(name)).build()));
    }

    void apply(List<WireMessage> records) {
        MetadataDelta delta = new MetadataDelta(image, new RecordApplier(SupportedFeatures.CURRENT));
        records.forEach(record -> delta.apply(MetadataRecord.of(record), ++offset));
        image = delta.after();
        tracker.onMetadata(delta);
    }

    Uuid idOf(String name) {
        return image.topics().topic(name).id();
    }

    String nameOf(Uuid id) {
        TopicImage topic = image.topics().topic(id);
        return topic == null ? "deleted" : topic.name();
    }
}
