package dev.seedlog.metadata;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * The finalized features of the cluster (KIP-584, KIP-778).
 *
 * @param finalized the levels above 0 by feature name
 */
public record FeaturesImage(TreePMap<String, Short> finalized) {

    /** No finalized features, not even a metadata version. */
    public static final FeaturesImage EMPTY = new FeaturesImage(TreePMap.empty());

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
        List<String> rejected = new ArrayList<>();
        for (Map.Entry<String, Short> feature : finalized.entrySet()) {
            if (!supported.range(feature.getKey()).contains(feature.getValue())) {
                rejected.add(supported.describe(feature.getKey(), feature.getValue()));
            }
        }
        if (!rejected.isEmpty()) {
            throw new UnsupportedFeatureException("the cluster has finalized features that this version does not have: "
                    + String.join("; ", rejected));
        }
    }

    /** These features with another level; 0 removes the feature. */
    public FeaturesImage withLevel(String feature, short level) {
        return new FeaturesImage(level == 0 ? finalized.minus(feature) : finalized.plus(feature, level));
    }
}
