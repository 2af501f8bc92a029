package dev.seedlog.metadata;

import dev.seedlog.base.Uuid;
import dev.seedlog.metadata.feature.SupportedFeatures;
import dev.seedlog.metadata.feature.VersionRange;
import dev.seedlog.wire.extension.MinIsrField;
import dev.seedlog.wire.metadata.RegisterControllerRecord;
import dev.seedlog.wire.metadata.RegisterControllerRecord.ControllerEndpoint;
import dev.seedlog.wire.metadata.RegisterControllerRecord.ControllerFeature;
import java.util.List;
import java.util.Optional;

/**
 * A registered controller (KIP-919).
 *
 * @param registration the controller's registration
 */
public record ControllerImage(RegisterControllerRecord registration) {

    /** The node id. */
    public int id() {
        return registration.controllerId();
    }

    /** The incarnation id of the process. */
    public Uuid incarnationId() {
        return registration.incarnationId();
    }

    /** The supported levels of a feature; only 0 if the registration does not contain it. */
    public VersionRange supported(String feature) {
        for (ControllerFeature candidate : registration.features()) {
            if (candidate.name().equals(feature)) {
                return new VersionRange(candidate.minSupportedVersion(), candidate.maxSupportedVersion());
            }
        }
        return VersionRange.of(0, 0);
    }

    /** Whether the controller runs Seedlog rather than Kafka. */
    public boolean isSeedlog() {
        return registration.features().stream()
                .anyMatch(each -> SupportedFeatures.identifiesSeedlog(each.name(), each.maxSupportedVersion()));
    }

    /** The {@code min.insync.replicas} in the controller's configuration file; empty if it has not announced that. */
    public Optional<MinIsr> minIsr() {
        return Optional.ofNullable(MinIsrField.in(registration))
                .map(field -> field.value() > 0 ? MinIsr.of(field.value()) : MinIsr.UNSET);
    }

    /** The listeners. */
    public List<ControllerEndpoint> endpoints() {
        return registration.endPoints();
    }
}
