package dev.seedlog.metadata.feature;

import dev.seedlog.wire.extension.Extension;
import dev.seedlog.wire.frame.Dialect;
import org.pcollections.TreePMap;

/**
 * The range of levels that a node supports for each feature. An unlisted feature is supported only at level 0
 * (disabled).
 *
 * @param ranges the levels by feature name
 */
public record SupportedFeatures(TreePMap<String, VersionRange> ranges) {

    /** Dynamic voters (KIP-853). */
    public static final String KRAFT = "kraft.version";
    /** The consumer group protocol (KIP-848). */
    public static final String GROUP = "group.version";
    /** Transactions: at level 2 the epoch of a producer rises with each (KIP-890). */
    public static final String TRANSACTION = "transaction.version";
    /** Eligible leader replicas (KIP-966). */
    public static final String ELIGIBLE_LEADER_REPLICAS = "eligible.leader.replicas.version";
    /** Share groups (KIP-932); at level 2 with dead-letter queues (KIP-1191). */
    public static final String SHARE = "share.version";
    /** Streams groups (KIP-1071). */
    public static final String STREAMS = "streams.version";
    /**
     * A node that supports level 1 understands Seedlog's extensions. A cluster that has finalized it may tier topics,
     * and has no way back to Kafka.
     */
    public static final String SEEDLOG = Extension.FEATURE;

    /** The features that this version of the code supports. A node does not start if its directory has others. */
    public static final SupportedFeatures CURRENT = none()
            .with(MetadataVersion.FEATURE, MetadataVersion.LOWEST.level(), MetadataVersion.LATEST.level())
            .with(KRAFT, 0, 1)
            .with(GROUP, 0, 1)
            .with(SHARE, 0, 2)
            .with(STREAMS, 0, 1)
            .with(SEEDLOG, 0, 1)
            .with(TRANSACTION, 0, 2)
            .with(ELIGIBLE_LEADER_REPLICAS, 0, 1);

    /** The features that a node announces. */
    public static SupportedFeatures of(Dialect dialect) {
        return dialect == Dialect.SEEDLOG ? CURRENT : new SupportedFeatures(CURRENT.ranges.minus(SEEDLOG));
    }

    /**
     * Whether a feature in a peer's registration identifies the peer as Seedlog. Every Seedlog node announces support
     * for {@code seedlog.version}, and Kafka never does. Tagged fields are not evidence, because they are optional.
     */
    public static boolean identifiesSeedlog(String feature, short maxSupportedLevel) {
        return feature.equals(SEEDLOG) && maxSupportedLevel > 0;
    }

    /** Whether a node with these features has Seedlog's extensions. */
    public boolean hasExtensions() {
        return ranges.containsKey(SEEDLOG);
    }

    /** No features. */
    public static SupportedFeatures none() {
        return new SupportedFeatures(TreePMap.empty());
    }

    /** These features and another one. */
    public SupportedFeatures with(String feature, int min, int max) {
        return new SupportedFeatures(ranges.plus(feature, VersionRange.of(min, max)));
    }

    /** The supported levels of a feature; only 0 if it is not implemented. */
    public VersionRange range(String feature) {
        VersionRange range = ranges.get(feature);
        return range == null ? VersionRange.of(0, 0) : range;
    }

    /**
     * Checks a level.
     *
     * @throws UnsupportedFeatureException if it is not supported
     */
    public void check(String feature, short level) {
        if (!range(feature).contains(level)) {
            throw new UnsupportedFeatureException(
                    "the cluster has finalized a feature that this version does not support: "
                            + describe(feature, level));
        }
    }

    /** Describes an unsupported level for an error message. */
    String describe(String feature, short level) {
        return feature + "=" + level + " (supported here: " + range(feature) + ")";
    }

    /** The way from an unsupported level to a supported one. */
    String remedy(String feature, short level) {
        VersionRange range = range(feature);
        if (feature.equals(SEEDLOG)) {
            return "Use a later release of Seedlog";
        }
        String command = "While Kafka runs on this node, use 'kafka-features.sh --bootstrap-server HOST:PORT ";
        if (level < range.min()) {
            return command + "upgrade --feature " + feature + "=" + range.min() + "'";
        }
        return range.max() == 0 ? command + "disable --feature " + feature + "'"
                : command + "downgrade --feature " + feature + "=" + range.max() + "'; if Kafka rejects that, the"
                        + " migration needs a later release of Seedlog";
    }
}
