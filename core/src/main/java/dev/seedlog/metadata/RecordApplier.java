package dev.seedlog.metadata;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Uuid;
import dev.seedlog.metadata.feature.FeaturesImage;
import dev.seedlog.metadata.feature.MetadataVersion;
import dev.seedlog.metadata.feature.SupportedFeatures;
import dev.seedlog.metadata.feature.UnsupportedFeatureException;
import dev.seedlog.wire.metadata.ClearElrRecord;
import dev.seedlog.wire.metadata.ConfigRecord;
import dev.seedlog.wire.metadata.FeatureLevelRecord;
import dev.seedlog.wire.metadata.PartitionChangeRecord;
import dev.seedlog.wire.metadata.PartitionRecord;
import dev.seedlog.wire.metadata.ProducerIdsRecord;
import dev.seedlog.wire.metadata.RemoveTopicRecord;
import dev.seedlog.wire.metadata.TopicRecord;
import dev.seedlog.wire.metadata.ZkMigrationStateRecord;
import org.pcollections.TreePMap;

/**
 * Applies metadata records to images. This is a pure function that controllers and brokers share. A record that
 * contradicts the image is rejected with an error that names the record's type and offset.
 *
 * <p>The records at the start and end of a transaction (KIP-868) do not change the image; {@link ImageLoader} and the
 * controller handle them.
 */
public final class RecordApplier {

    /** The applier for metadata that is only inspected. It accepts each metadata version. */
    public static final RecordApplier ANY_VERSION =
            new RecordApplier(SupportedFeatures.none().with(MetadataVersion.FEATURE, 0, Short.MAX_VALUE));

    private final SupportedFeatures supported;

    /** An applier for a node with these features. */
    public RecordApplier(SupportedFeatures supported) {
        this.supported = supported;
    }

    /**
     * Returns the image after a record.
     *
     * @param offset the record's offset, for errors
     * @throws MetadataReplayException if the record contradicts the image
     * @throws UnsupportedFeatureException if it finalizes a metadata version that this node does not support
     */
    public MetadataImage apply(MetadataImage image, MetadataRecord record, long offset) {
        try {
            return switch (record.type()) {
                case FEATURE_LEVEL ->
                        image.with(features(image.features(), (FeatureLevelRecord) record.value(), offset));
                case REGISTER_BROKER, UNREGISTER_BROKER, FENCE_BROKER, UNFENCE_BROKER, BROKER_REGISTRATION_CHANGE,
                        REGISTER_CONTROLLER, UNREGISTER_CONTROLLER ->
                        image.with(ClusterRecords.apply(image.cluster(), record));
                case TOPIC -> image.with(topic(image.topics(), (TopicRecord) record.value()));
                case PARTITION -> image.with(partition(image.topics(), (PartitionRecord) record.value()));
                case PARTITION_CHANGE -> image.with(change(image.topics(), (PartitionChangeRecord) record.value()));
                case REMOVE_TOPIC -> removeTopic(image, (RemoveTopicRecord) record.value());
                case CLEAR_ELR -> image.with(clearElr(image.topics(), (ClearElrRecord) record.value()));
                case CONFIG -> config(image, (ConfigRecord) record.value());
                case PRODUCER_IDS -> producerIds(image, (ProducerIdsRecord) record.value());
                case CLIENT_QUOTA, ACCESS_CONTROL_ENTRY, REMOVE_ACCESS_CONTROL_ENTRY, USER_SCRAM_CREDENTIAL,
                        REMOVE_USER_SCRAM_CREDENTIAL, DELEGATION_TOKEN, REMOVE_DELEGATION_TOKEN ->
                        image.with(SecurityRecords.apply(image.security(), record));
                case ZK_MIGRATION_STATE -> image.with(new FeaturesImage(image.features().finalized(),
                        ((ZkMigrationStateRecord) record.value()).zkMigrationState()));
                case NO_OP, BEGIN_TRANSACTION, END_TRANSACTION, ABORT_TRANSACTION -> image;
            };
        } catch (IllegalArgumentException e) {
            throw new MetadataReplayException(offset, record.type().recordName(), String.valueOf(e.getMessage()), e);
        }
    }

    private FeaturesImage features(FeaturesImage features, FeatureLevelRecord record, long offset) {
        if (record.name().equals(MetadataVersion.FEATURE)) {
            try {
                supported.check(record.name(), record.featureLevel());
            } catch (UnsupportedFeatureException e) {
                throw new UnsupportedFeatureException("offset " + offset + " of the metadata log: " + e.getMessage());
            }
        }
        return features.withLevel(record.name(), record.featureLevel());
    }

    private static TopicsImage topic(TopicsImage topics, TopicRecord record) {
        TopicImage before = topics.topic(record.name());
        if (before != null) {
            throw new IllegalArgumentException("topic " + record.name() + " exists with id " + before.id()
                    + ", the record has " + record.topicId());
        }
        if (topics.topic(record.topicId()) != null) {
            throw new IllegalArgumentException("id " + record.topicId() + " is taken by topic "
                    + requireNonNull(topics.topic(record.topicId())).name());
        }
        return topics.with(new TopicImage(record.name(), record.topicId(), TreePMap.empty()));
    }

    private static TopicsImage partition(TopicsImage topics, PartitionRecord record) {
        TopicImage topic = existing(topics, record.topicId());
        return topics.with(topic.with(record.partitionId(), PartitionImage.of(record)));
    }

    private static TopicsImage change(TopicsImage topics, PartitionChangeRecord record) {
        TopicImage topic = existing(topics, record.topicId());
        PartitionImage partition = topic.partition(record.partitionId());
        if (partition == null) {
            throw new IllegalArgumentException("topic " + topic.name() + " has no partition " + record.partitionId());
        }
        return topics.with(topic.with(record.partitionId(), partition.changedBy(record)));
    }

    private static MetadataImage removeTopic(MetadataImage image, RemoveTopicRecord record) {
        TopicImage topic = existing(image.topics(), record.topicId());
        return image.with(image.topics().without(topic)).with(image.storage().afterDeletion(topic))
                .with(image.configs().without(ConfigResource.topic(topic.name())));
    }

    private static TopicsImage clearElr(TopicsImage topics, ClearElrRecord record) {
        if (!record.topicName().isEmpty()) {
            TopicImage topic = topics.topic(record.topicName());
            if (topic == null) {
                throw new IllegalArgumentException("there is no topic " + record.topicName());
            }
            return topics.with(topic.withoutElr());
        }
        TopicsImage cleared = topics;
        for (TopicImage topic : topics.byId().values()) {
            TopicImage without = topic.withoutElr();
            cleared = without == topic ? cleared : cleared.with(without);
        }
        return cleared;
    }

    private static MetadataImage config(MetadataImage image, ConfigRecord record) {
        if (StorageRecords.includes(record)) {
            return image.with(StorageRecords.apply(image.storage(), record));
        }
        ConfigResource resource = new ConfigResource(record.resourceType(), record.resourceName());
        if (resource.equals(BalancerImage.RESOURCE) || resource.equals(ClusterMinIsr.RESOURCE)) {
            PrivateEntryFormat.requireSupported(record);
        }
        MetadataImage after = image.with(image.configs().with(resource, record.name(), record.value()));
        TopicImage topic = image.topics().topic(resource.name());
        return topic != null && image.configs().isTiered(topic.name()) && !after.configs().isTiered(topic.name())
                ? after.with(after.storage().afterTurnOff(topic)) : after;
    }

    private static MetadataImage producerIds(MetadataImage image, ProducerIdsRecord record) {
        if (record.nextProducerId() < image.nextProducerId()) {
            throw new IllegalArgumentException("next producer id " + record.nextProducerId() + " is lower than "
                    + image.nextProducerId());
        }
        return image.withNextProducerId(record.nextProducerId());
    }

    private static TopicImage existing(TopicsImage topics, Uuid id) {
        TopicImage topic = topics.topic(id);
        if (topic == null) {
            throw new IllegalArgumentException("there is no topic with id " + id);
        }
        return topic;
    }
}
