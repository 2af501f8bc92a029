package dev.seedlog.metadata.feature;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * The finalized features of the cluster (KIP-584, KIP-778).
 *
 * @param finalized the levels above 0 by feature name
 * @param zkMigrationState Kafka's code for the ZooKeeper migration state (KIP-866); 0 if the cluster was never migrated
 */
public record FeaturesImage(TreePMap<String, Short> finalized, byte zkMigrationState) {

    /** No finalized features, not even a metadata version. */
    public static final FeaturesImage EMPTY = new FeaturesImage(TreePMap.empty(), (byte) 0);

    private static final byte POST_MIGRATION = 3;

    /** The level of a feature; 0 if it is not finalized. */
    public short level(String feature) {
        Short level = finalized.get(feature);
        return level == null ? 0 : level;
    }

    /** The metadata version; null before the log contains one. */
    public @Nullable MetadataVersion metadataVersion() {
        return MetadataVersion.ofLevel(level(MetadataVersion.FEATURE));
    }

    /** The metadata version; the lowest before the log contains one. */
    public MetadataVersion metadataVersionOrLowest() {
        MetadataVersion version = metadataVersion();
        return version == null ? MetadataVersion.LOWEST : version;
    }

    /** Whether eligible leader replicas are enabled (KIP-966). */
    public boolean eligibleLeaderReplicasEnabled() {
        return level(SupportedFeatures.ELIGIBLE_LEADER_REPLICAS) > 0;
    }

    /**
     * Checks that all finalized features are supported.
     *
     * @throws UnsupportedFeatureException with all those that are not
     */
    public void checkSupported(SupportedFeatures supported) {
        List<String> obstacles = obstacles(supported);
        if (!obstacles.isEmpty()) {
            throw new UnsupportedFeatureException(String.join(". ", obstacles));
        }
    }

    /** The reasons why a node with these supported features cannot run in the cluster, each with its remedy. */
    public List<String> obstacles(SupportedFeatures supported) {
        List<String> obstacles = new ArrayList<>();
        finalized.forEach((feature, level) -> {
            if (!supported.range(feature).contains(level)) {
                obstacles.add("The cluster has finalized a feature that this version does not support: "
                        + supported.describe(feature, level) + ". " + supported.remedy(feature, level));
            }
        });
        if (zkMigrationState != 0 && zkMigrationState != POST_MIGRATION) {
            obstacles.add("The migration from ZooKeeper is not finished. Finish it with Kafka 3.9 on all nodes: its"
                    + " last step removes zookeeper.metadata.migration.enable from the controllers");
        }
        return obstacles;
    }

    /** These features with another level; 0 removes the feature. */
    public FeaturesImage withLevel(String feature, short level) {
        return new FeaturesImage(level == 0 ? finalized.minus(feature) : finalized.plus(feature, level),
                zkMigrationState);
    }
}
