package dev.seedlog.controller.config;

import dev.seedlog.machine.RejectedException;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.ConfigsImage;
import dev.seedlog.metadata.ControllerImage;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.feature.MetadataVersion;
import dev.seedlog.metadata.feature.SupportedFeatures;
import dev.seedlog.wire.ErrorCode;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * Enforces the {@code seedlog.version} feature level. At level 0, every node can be rolled back to Apache Kafka. Level
 * 1 enables tiered topics, which Kafka cannot read, and prevents Kafka nodes from joining the cluster.
 */
public final class SeedlogFeature {

    private SeedlogFeature() {
    }

    /**
     * Rejects a tiered topic at level 0.
     *
     * @throws RejectedException with the command that raises the level
     */
    public static void requireForTiering(MetadataImage image, ConfigResource resource,
            TreePMap<String, String> values) {
        if (resource.type() == ConfigResource.TOPIC && image.features().level(SupportedFeatures.SEEDLOG) == 0
                && ConfigsImage.isTiered(values)) {
            throw new RejectedException(ErrorCode.INVALID_CONFIG, "A tiered topic prevents a rollback to Kafka, so"
                    + " it needs " + SupportedFeatures.SEEDLOG + "=1; raise it with 'seedlog migrate finish'");
        }
    }

    /**
     * Returns why the level cannot be set, or null if it can. The caller checks broker support. Among the controllers,
     * only current voters are checked, because a removed controller may still be registered.
     *
     * @param otherVoters the voters besides the active controller
     */
    static @Nullable String problem(MetadataImage image, List<Integer> otherVoters, short level) {
        if (level < image.features().level(SupportedFeatures.SEEDLOG)) {
            return "it cannot be lowered, because Kafka cannot replay the record that raised it";
        }
        for (int voter : level == 0 ? List.<Integer>of() : otherVoters) {
            ControllerImage registered = image.cluster().controllers().get(voter);
            if (registered == null || !registered.supported(SupportedFeatures.SEEDLOG).contains(level)) {
                return "voter " + voter + " has not announced support for it; " + (image.metadataVersion()
                        .hasControllerRegistration() ? "start that node with this release of Seedlog"
                                : "first raise " + MetadataVersion.FEATURE + " to " + MetadataVersion.V3_7_IV0);
            }
        }
        return null;
    }
}
