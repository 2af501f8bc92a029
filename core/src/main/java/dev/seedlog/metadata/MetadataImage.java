package dev.seedlog.metadata;

import dev.seedlog.metadata.feature.FeaturesImage;
import dev.seedlog.metadata.feature.MetadataVersion;
import dev.seedlog.metadata.security.SecurityImage;

/**
 * The state of the cluster at an offset of the metadata log. It is immutable; {@link RecordApplier} creates the next
 * image.
 *
 * @param features the finalized features
 * @param cluster the brokers and controllers
 * @param topics the topics
 * @param configs the configurations
 * @param nextProducerId the first producer id that has not been allocated to a broker; -1 if none was allocated yet
 * @param security quotas, ACLs, credentials and tokens
 * @param storage which topics were deleted, when tiered storage was disabled, and which object store the cluster uses
 */
public record MetadataImage(FeaturesImage features, ClusterImage cluster, TopicsImage topics, ConfigsImage configs,
        long nextProducerId, SecurityImage security, StorageImage storage) {

    /** The image of an empty log. */
    public static final MetadataImage EMPTY = new MetadataImage(FeaturesImage.EMPTY, ClusterImage.EMPTY,
            TopicsImage.EMPTY, ConfigsImage.EMPTY, -1, SecurityImage.EMPTY, StorageImage.EMPTY);

    /** Whether the log is empty. */
    public boolean isEmpty() {
        return equals(EMPTY);
    }

    /** The metadata version; the lowest before the log contains one. */
    public MetadataVersion metadataVersion() {
        return features.metadataVersionOrLowest();
    }

    MetadataImage with(FeaturesImage changed) {
        return new MetadataImage(changed, cluster, topics, configs, nextProducerId, security, storage);
    }

    MetadataImage with(ClusterImage changed) {
        return new MetadataImage(features, changed, topics, configs, nextProducerId, security, storage);
    }

    MetadataImage with(TopicsImage changed) {
        return new MetadataImage(features, cluster, changed, configs, nextProducerId, security, storage);
    }

    MetadataImage with(ConfigsImage changed) {
        return new MetadataImage(features, cluster, topics, changed, nextProducerId, security, storage);
    }

    MetadataImage withNextProducerId(long changed) {
        return new MetadataImage(features, cluster, topics, configs, changed, security, storage);
    }

    MetadataImage with(SecurityImage changed) {
        return new MetadataImage(features, cluster, topics, configs, nextProducerId, changed, storage);
    }

    MetadataImage with(StorageImage changed) {
        return new MetadataImage(features, cluster, topics, configs, nextProducerId, security, changed);
    }
}
