package dev.seedlog.metadata;

import dev.seedlog.metadata.feature.FeaturesImage;
import dev.seedlog.metadata.feature.MetadataVersion;
import dev.seedlog.metadata.feature.SupportedFeatures;
import dev.seedlog.metadata.feature.UnsupportedFeatureException;
import dev.seedlog.metadata.security.QuotaEntity;
import dev.seedlog.wire.metadata.ClientQuotaRecord;
import dev.seedlog.wire.metadata.ConfigRecord;
import dev.seedlog.wire.metadata.FeatureLevelRecord;
import dev.seedlog.wire.metadata.ProducerIdsRecord;
import dev.seedlog.wire.metadata.TopicRecord;
import dev.seedlog.wire.metadata.ZkMigrationStateRecord;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.pcollections.TreePMap;

/**
 * Converts a metadata image to the minimal list of records that recreates it, and back. The records are in the same
 * order as in Kafka's snapshots: features (metadata version first), brokers and controllers, topics, configurations,
 * quotas, producer ids, ACLs, credentials and tokens.
 */
public final class ImageSnapshot {

    private ImageSnapshot() {
    }

    public static List<MetadataRecord> records(MetadataImage image) {
        List<MetadataRecord> all = new ArrayList<>();
        iterate(image).forEachRemaining(all::add);
        return all;
    }

    /** Like {@link #records}, but creates each topic's records only when they are needed. */
    public static Iterator<MetadataRecord> iterate(MetadataImage image) {
        Stream<MetadataRecord> topics = image.topics().byId().values().stream()
                .flatMap(topic -> ofTopic(topic, image.metadataVersion()).stream());
        return Stream.concat(beforeTopics(image).stream(), Stream.concat(topics, afterTopics(image).stream()))
                .iterator();
    }

    private static List<MetadataRecord> beforeTopics(MetadataImage image) {
        List<MetadataRecord> out = new ArrayList<>();
        MetadataVersion version = image.metadataVersion();
        features(image.features(), out);
        for (BrokerImage broker : image.cluster().brokers().values()) {
            out.add(broker.toRecord(version));
        }
        for (ControllerImage controller : image.cluster().controllers().values()) {
            out.add(MetadataRecord.of(controller.registration()));
        }
        return out;
    }

    private static List<MetadataRecord> ofTopic(TopicImage topic, MetadataVersion version) {
        List<MetadataRecord> out = new ArrayList<>();
        out.add(MetadataRecord.of(TopicRecord.builder().name(topic.name()).topicId(topic.id()).build()));
        topic.partitions().forEach((id, partition) -> out.add(partition.toRecord(topic.id(), id, version)));
        return out;
    }

    private static List<MetadataRecord> afterTopics(MetadataImage image) {
        List<MetadataRecord> out = new ArrayList<>();
        image.configs().byResource().forEach((resource, configs) -> configs(resource, configs, out));
        StorageRecords.addTo(out, image.storage());
        image.security().quotas().forEach((entity, quotas) -> quotas(entity, quotas, out));
        if (image.nextProducerId() >= 0) {
            out.add(MetadataRecord.of(ProducerIdsRecord.builder().brokerId(-1).brokerEpoch(-1)
                    .nextProducerId(image.nextProducerId()).build()));
        }
        image.security().acls().byId().values().forEach(entry -> out.add(MetadataRecord.of(entry)));
        image.security().scram().values().forEach(credential -> out.add(MetadataRecord.of(credential)));
        image.security().tokens().values().forEach(token -> out.add(MetadataRecord.of(token)));
        return out;
    }

    /**
     * The image of a snapshot's records.
     *
     * @throws MetadataReplayException if they contradict each other
     * @throws UnsupportedFeatureException if they finalize features that are not supported
     */
    public static MetadataImage image(Iterable<MetadataRecord> records, SupportedFeatures supported) {
        MetadataImage image = read(records, new RecordApplier(supported), 0);
        image.features().checkSupported(supported);
        return image;
    }

    static MetadataImage read(Iterable<MetadataRecord> records, RecordApplier applier, long offset) {
        MetadataImage image = MetadataImage.EMPTY;
        for (MetadataRecord record : records) {
            image = applier.apply(image, record, offset);
        }
        return image;
    }

    private static void features(FeaturesImage features, List<MetadataRecord> out) {
        if (features.metadataVersion() != null) {
            out.add(feature(MetadataVersion.FEATURE, features.metadataVersion().level()));
        }
        if (features.zkMigrationState() != 0) {
            out.add(MetadataRecord.of(
                    ZkMigrationStateRecord.builder().zkMigrationState(features.zkMigrationState()).build()));
        }
        for (Map.Entry<String, Short> feature : features.finalized().entrySet()) {
            if (!feature.getKey().equals(MetadataVersion.FEATURE)) {
                out.add(feature(feature.getKey(), feature.getValue()));
            }
        }
    }

    /** The record that sets the level of a feature; 0 removes it. */
    public static MetadataRecord feature(String name, short level) {
        return MetadataRecord.of(FeatureLevelRecord.builder().name(name).featureLevel(level).build());
    }

    private static void configs(ConfigResource resource, TreePMap<String, String> configs,
            List<MetadataRecord> out) {
        configs.forEach((key, value) -> out.add(MetadataRecord.of(ConfigRecord.builder()
                .resourceType(resource.type()).resourceName(resource.name()).name(key).value(value).build())));
    }

    private static void quotas(QuotaEntity entity, TreePMap<String, Double> quotas, List<MetadataRecord> out) {
        quotas.forEach((key, value) -> out.add(MetadataRecord.of(ClientQuotaRecord.builder()
                .entity(entity.parts()).key(key).value(value).remove(false).build())));
    }
}
