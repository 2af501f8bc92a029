package dev.seedlog.sim.plan;

import static java.util.Objects.requireNonNull;

import dev.seedlog.env.RandomSource;
import dev.seedlog.metadata.feature.ClusterFeatures;
import dev.seedlog.metadata.feature.MetadataVersion;
import dev.seedlog.metadata.feature.SupportedFeatures;

/**
 * Generates a cluster's initial feature levels. Most clusters use the defaults, some disable eligible leader replicas,
 * and some use an older metadata version.
 */
final class FeatureGenerator {

    private static final int WITHOUT_ELIGIBLE_PERCENT = 30;

    private FeatureGenerator() {
    }

    /**
     * Generates the feature levels.
     *
     * @param eligible a stream that decides on eligible leader replicas
     * @param versions a stream that decides on the metadata version
     */
    static ClusterFeatures generate(Focus focus, RandomSource eligible, RandomSource versions, SimTopology topology,
            RunSettings settings) {
        ClusterFeatures features = ClusterFeatures.byDefault(version(focus, versions, lowest(topology, settings)));
        return eligible.nextInt(100) < WITHOUT_ELIGIBLE_PERCENT
                ? features.with(SupportedFeatures.ELIGIBLE_LEADER_REPLICAS, 0) : features;
    }

    private static MetadataVersion version(Focus focus, RandomSource random, MetadataVersion lowest) {
        boolean old = focus.includes(Choice.OLD_VERSION, random);
        int levels = MetadataVersion.LATEST.level() - lowest.level();
        MetadataVersion generated = MetadataVersion.ofLevel(lowest.level() + random.nextInt(levels));
        return old ? requireNonNull(generated) : MetadataVersion.LATEST;
    }

    /** The lowest metadata version with dynamic voters or several log directories, if the cluster has them. */
    private static MetadataVersion lowest(SimTopology topology, RunSettings settings) {
        if (topology.changingVoters()) {
            return MetadataVersion.V3_9_IV0;
        }
        return settings.logDirs().size() > 1 ? MetadataVersion.V3_7_IV2 : MetadataVersion.LOWEST;
    }
}
