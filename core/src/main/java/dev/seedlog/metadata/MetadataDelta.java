package dev.seedlog.metadata;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Uuid;
import dev.seedlog.metadata.feature.UnsupportedFeatureException;
import dev.seedlog.wire.metadata.BrokerRegistrationChangeRecord;
import dev.seedlog.wire.metadata.ConfigRecord;
import dev.seedlog.wire.metadata.FenceBrokerRecord;
import dev.seedlog.wire.metadata.PartitionChangeRecord;
import dev.seedlog.wire.metadata.PartitionRecord;
import dev.seedlog.wire.metadata.RegisterBrokerRecord;
import dev.seedlog.wire.metadata.RemoveTopicRecord;
import dev.seedlog.wire.metadata.TopicRecord;
import dev.seedlog.wire.metadata.UnfenceBrokerRecord;
import dev.seedlog.wire.metadata.UnregisterBrokerRecord;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import org.pcollections.TreePMap;

/**
 * The difference between two metadata images, as sets of changed topics, partitions, configurations and brokers. The
 * sets include everything that changed, but may also include unchanged entries.
 */
public final class MetadataDelta {

    private final RecordApplier applier;
    private final MetadataImage before;
    private MetadataImage after;
    private final SortedSet<TopicPartitionId> partitions = new TreeSet<>();
    private final SortedSet<Uuid> removedTopics = new TreeSet<>();
    private final SortedSet<ConfigResource> configs = new TreeSet<>();
    private final SortedSet<Integer> brokers = new TreeSet<>();
    private final SortedSet<Integer> unfencedBrokers = new TreeSet<>();
    private final SecurityDelta security = new SecurityDelta();

    /** Starts without a change. */
    public MetadataDelta(MetadataImage before, RecordApplier applier) {
        this.applier = applier;
        this.before = before;
        this.after = before;
    }

    /** The difference between two complete images, as after loading a snapshot. */
    static MetadataDelta between(MetadataImage before, MetadataImage after, RecordApplier applier) {
        MetadataDelta delta = new MetadataDelta(before, applier);
        delta.after = after;
        delta.compareTopics();
        delta.compare(before.configs().byResource(), after.configs().byResource(), delta.configs);
        delta.compare(before.cluster().brokers(), after.cluster().brokers(), delta.brokers);
        delta.unfencedBrokers.addAll(after.cluster().brokers().keySet());
        return delta;
    }

    /** Returns the difference between this delta's first image and a later image. */
    public MetadataDelta extendedTo(MetadataImage later) {
        return between(before, later, applier);
    }

    /**
     * Applies a record.
     *
     * @throws MetadataReplayException if it contradicts the image
     * @throws UnsupportedFeatureException if it finalizes a metadata version that this node does not support
     */
    public void apply(MetadataRecord record, long offset) {
        MetadataImage last = after;
        after = applier.apply(after, record, offset);
        if (record.value() instanceof PartitionRecord partition) {
            partitions.add(new TopicPartitionId(partition.topicId(), partition.partitionId()));
        } else if (record.value() instanceof PartitionChangeRecord change) {
            partitions.add(new TopicPartitionId(change.topicId(), change.partitionId()));
        } else if (record.value() instanceof TopicRecord created) {
            removedTopics.remove(created.topicId());
        } else if (record.value() instanceof RemoveTopicRecord removed) {
            remove(requireNonNull(last.topics().topic(removed.topicId())));
        } else if (record.value() instanceof ConfigRecord config && !StorageRecords.includes(config)) {
            configs.add(new ConfigResource(config.resourceType(), config.resourceName()));
        } else if (last.security() != after.security()) {
            security.add(record);
        } else if (last.cluster() != after.cluster()) {
            touchBroker(record);
            brokers.stream().filter(id -> !last.cluster().isActive(id) && after.cluster().isActive(id))
                    .forEach(unfencedBrokers::add);
        } else if (last.topics() != after.topics()) {
            // Only ClearElrRecord remains, which may change any partition.
            compareTopics();
        }
    }

    private void touchBroker(MetadataRecord record) {
        if (record.value() instanceof RegisterBrokerRecord registration) {
            brokers.add(registration.brokerId());
        } else if (record.value() instanceof UnregisterBrokerRecord gone) {
            brokers.add(gone.brokerId());
        } else if (record.value() instanceof FenceBrokerRecord fence) {
            brokers.add(fence.id());
        } else if (record.value() instanceof UnfenceBrokerRecord unfence) {
            brokers.add(unfence.id());
        } else if (record.value() instanceof BrokerRegistrationChangeRecord change) {
            brokers.add(change.brokerId());
        }
    }

    private void remove(TopicImage topic) {
        if (before.topics().topic(topic.id()) != null) {
            removedTopics.add(topic.id());
        }
        for (int partition : topic.partitions().keySet()) {
            partitions.remove(new TopicPartitionId(topic.id(), partition));
        }
        configs.add(ConfigResource.topic(topic.name()));
    }

    private void compareTopics() {
        for (TopicImage topic : before.topics().byId().values()) {
            if (after.topics().topic(topic.id()) == null) {
                removedTopics.add(topic.id());
            }
        }
        for (TopicImage topic : after.topics().byId().values()) {
            TopicImage last = before.topics().topic(topic.id());
            if (last == topic) {
                continue;
            }
            for (Map.Entry<Integer, PartitionImage> partition : topic.partitions().entrySet()) {
                if (last == null || !partition.getValue().equals(last.partition(partition.getKey()))) {
                    partitions.add(new TopicPartitionId(topic.id(), partition.getKey()));
                }
            }
        }
    }

    private <K extends Comparable<? super K>, V> void compare(TreePMap<K, V> first, TreePMap<K, V> second,
            SortedSet<K> different) {
        for (K key : first.keySet()) {
            if (!Objects.equals(first.get(key), second.get(key))) {
                different.add(key);
            }
        }
        for (K key : second.keySet()) {
            if (!first.containsKey(key)) {
                different.add(key);
            }
        }
    }

    /** The first image. */
    public MetadataImage before() {
        return before;
    }

    /** The second image. */
    public MetadataImage after() {
        return after;
    }

    /** Created or changed partitions of topics that still exist. */
    public SortedSet<TopicPartitionId> partitions() {
        return Collections.unmodifiableSortedSet(partitions);
    }

    /** Deleted topics. */
    public SortedSet<Uuid> removedTopics() {
        return Collections.unmodifiableSortedSet(removedTopics);
    }

    /** Resources with changed configurations. */
    public SortedSet<ConfigResource> configs() {
        return Collections.unmodifiableSortedSet(configs);
    }

    public SecurityDelta security() {
        return security;
    }

    /** Brokers that were registered, changed or unregistered. */
    public SortedSet<Integer> brokers() {
        return Collections.unmodifiableSortedSet(brokers);
    }

    /** Whether a broker may have been unfenced. It can be active in both images, and have been fenced in between. */
    public boolean mayHaveUnfenced(int brokerId) {
        return unfencedBrokers.contains(brokerId);
    }
}
