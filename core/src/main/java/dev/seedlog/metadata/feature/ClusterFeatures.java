package dev.seedlog.metadata.feature;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * The initial feature levels of a new cluster.
 *
 * @param version the metadata version
 * @param levels the levels of other features by name; unlisted features have level 0
 */
public record ClusterFeatures(MetadataVersion version, TreePMap<String, Short> levels) {

    /** The defaults: the latest version and its default features. */
    public static final ClusterFeatures LATEST = byDefault(MetadataVersion.LATEST);

    private static final List<String> NAMES = List.of(SupportedFeatures.ELIGIBLE_LEADER_REPLICAS,
            SupportedFeatures.GROUP, SupportedFeatures.KRAFT, MetadataVersion.FEATURE, SupportedFeatures.SEEDLOG,
            SupportedFeatures.SHARE, SupportedFeatures.STREAMS, SupportedFeatures.TRANSACTION);

    /** The default features of a version. Later features have level 0. */
    public static ClusterFeatures byDefault(MetadataVersion version) {
        TreePMap<String, Short> levels = TreePMap.empty();
        if (version.hasEligibleLeaderReplicasByDefault()) {
            levels = levels.plus(SupportedFeatures.ELIGIBLE_LEADER_REPLICAS, (short) 1);
        }
        if (version.hasConsumerGroupsByDefault()) {
            levels = levels.plus(SupportedFeatures.GROUP, (short) 1);
        }
        if (version.defaultShareVersion() > 0) {
            levels = levels.plus(SupportedFeatures.SHARE, version.defaultShareVersion());
        }
        if (version.hasStreamsGroupsByDefault()) {
            levels = levels.plus(SupportedFeatures.STREAMS, (short) 1);
        }
        if (version.hasSecondTransactionProtocolByDefault()) {
            levels = levels.plus(SupportedFeatures.TRANSACTION, (short) 2);
        }
        return new ClusterFeatures(version, levels);
    }

    /**
     * The features that the options of the format command describe.
     *
     * @param release the release whose defaults apply; null for that of {@code metadata.version}, or else the latest
     * @param settings a feature and its level each: {@code eligible.leader.replicas.version=0}
     * @param hasDynamicVoters decides {@code kraft.version}, which a setting can only confirm
     * @throws IllegalArgumentException if a setting is invalid
     */
    public static ClusterFeatures of(@Nullable String release, List<String> settings, boolean hasDynamicVoters) {
        Map<String, Short> given = parse(settings);
        Short kraft = given.remove(SupportedFeatures.KRAFT);
        if (kraft != null && kraft > 0 != hasDynamicVoters) {
            throw new IllegalArgumentException(SupportedFeatures.KRAFT + "=" + kraft + ": the level is 0 with"
                    + " controller.quorum.voters, and 1 with controller.quorum.bootstrap.servers");
        }
        Short level = given.remove(MetadataVersion.FEATURE);
        if (level != null && release != null) {
            throw new IllegalArgumentException("specify either a release version or " + MetadataVersion.FEATURE);
        }
        MetadataVersion ofRelease = release == null ? MetadataVersion.LATEST : MetadataVersion.parse(release);
        ClusterFeatures features =
                byDefault(level == null ? ofRelease : requireNonNull(MetadataVersion.ofLevel(level)));
        for (Map.Entry<String, Short> setting : given.entrySet()) {
            features = features.with(setting.getKey(), setting.getValue());
        }
        return features;
    }

    /**
     * These features with another level of one.
     *
     * @throws IllegalArgumentException if the metadata version is too low for it
     */
    public ClusterFeatures with(String feature, int level) {
        if (feature.equals(SupportedFeatures.ELIGIBLE_LEADER_REPLICAS) && level > 0
                && !version.hasEligibleLeaderReplicas()) {
            throw new IllegalArgumentException(feature + "=" + level + ": it needs " + MetadataVersion.FEATURE + " "
                    + MetadataVersion.V4_0_IV1 + " or later, and this is " + version);
        }
        return new ClusterFeatures(version, level == 0 ? levels.minus(feature) : levels.plus(feature, (short) level));
    }

    private static Map<String, Short> parse(List<String> settings) {
        Map<String, Short> given = new TreeMap<>();
        for (String setting : settings) {
            int equals = setting.indexOf('=');
            if (equals <= 0) {
                throw new IllegalArgumentException("'" + setting + "' is not a feature and its level, as in "
                        + SupportedFeatures.ELIGIBLE_LEADER_REPLICAS + "=1");
            }
            String feature = setting.substring(0, equals).strip();
            given.put(feature, level(setting, feature, setting.substring(equals + 1).strip()));
        }
        return given;
    }

    private static short level(String setting, String feature, String text) {
        if (!NAMES.contains(feature)) {
            throw new IllegalArgumentException(setting + ": the features are " + String.join(", ", NAMES));
        }
        VersionRange range = SupportedFeatures.CURRENT.range(feature);
        short level;
        try {
            level = Short.parseShort(text);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(setting + ": '" + text + "' is not a level", e);
        }
        if (!range.contains(level)) {
            throw new IllegalArgumentException(setting + ": the supported levels are " + range);
        }
        return level;
    }
}
