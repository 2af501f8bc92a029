package dev.seedlog.controller.config;

import static java.util.Objects.requireNonNull;

import dev.seedlog.controller.call.ControllerCall;
import dev.seedlog.controller.call.ControllerState;
import dev.seedlog.controller.call.SimpleControllerCall;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.ClusterMinIsr;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.ControllerImage;
import dev.seedlog.metadata.ImageSnapshot;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.MinIsr;
import dev.seedlog.metadata.feature.MetadataVersion;
import dev.seedlog.metadata.feature.SupportedFeatures;
import dev.seedlog.metadata.feature.VersionRange;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.UpdateFeaturesRequest;
import dev.seedlog.wire.message.UpdateFeaturesRequest.FeatureUpdateKey;
import dev.seedlog.wire.message.UpdateFeaturesResponse;
import dev.seedlog.wire.message.UpdateFeaturesResponse.UpdatableFeatureResult;
import dev.seedlog.wire.metadata.ConfigRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles UpdateFeatures, versions 0 to 2 (KIP-584, KIP-778), changing the requested feature levels atomically. Version
 * 1 added the upgrade type and dry runs; version 2 returns a single error for the entire request. This controller and
 * every registered node must support the new level. {@code kraft.version} is managed by the quorum and cannot be
 * changed here.
 *
 * <p>{@code kafka-features upgrade --release-version} lists all features of a release. In that case
 * {@code kraft.version} is left unchanged instead of failing the request.
 */
public final class UpdateFeaturesHandler {

    /** The request as nodes send it to the active controller. */
    public static final ControllerCall<UpdateFeaturesRequest, UpdateFeaturesResponse> CALL =
            new SimpleControllerCall<>(Api.UPDATE_FEATURES, UpdateFeaturesRequest::read, UpdateFeaturesResponse::read,
                    (call, request) -> new UpdateFeaturesHandler(call.controller()).decide(request, call.version()),
                    rejection -> UpdateFeaturesResponse.builder().errorCode(rejection.error().code())
                            .errorMessage(rejection.message()).build(),
                    UpdateFeaturesResponse::errorCode);

    private static final Logger LOG = LoggerFactory.getLogger(UpdateFeaturesHandler.class);
    private static final String MIN_IN_SYNC_REPLICAS = "min.insync.replicas";

    /** The allowed kinds of change, with their numbers in the request. */
    private enum Kind {
        UPGRADE, SAFE_DOWNGRADE, UNSAFE_DOWNGRADE;

        /** The kind of an update, or null if it is unknown. */
        static @Nullable Kind of(FeatureUpdateKey update) {
            if (update.allowDowngrade()) {
                return SAFE_DOWNGRADE;
            }
            int index = update.upgradeType() - 1;
            return index >= 0 && index < values().length ? values()[index] : null;
        }
    }

    private final MetadataImage image;
    private final SupportedFeatures supported;
    private final MinIsr minIsr;
    private final List<Integer> otherVoters;

    UpdateFeaturesHandler(ControllerState controller) {
        this.image = controller.image();
        this.supported = controller.supported();
        this.minIsr = controller.settings().minIsr();
        this.otherVoters =
                controller.voters().ids().stream().filter(id -> id != controller.settings().nodeId()).toList();
    }

    Decision<MetadataRecord, UpdateFeaturesResponse> decide(UpdateFeaturesRequest request, short version) {
        Map<String, FeatureUpdateKey> updates = new TreeMap<>();
        for (FeatureUpdateKey update : request.featureUpdates()) {
            updates.putIfAbsent(update.feature(), update);
        }
        List<MetadataRecord> records = new ArrayList<>();
        List<UpdatableFeatureResult> results = new ArrayList<>();
        boolean isRelease = updates.containsKey(MetadataVersion.FEATURE);
        for (FeatureUpdateKey update : updates.values()) {
            if (isRelease && isLeftOut(update)) {
                LOG.info("Feature {}: not upgraded to {} with the release", update.feature(), update.maxVersionLevel());
            } else {
                check(update, updates);
                change(update, records);
            }
            results.add(UpdatableFeatureResult.builder().feature(update.feature())
                    .errorMessage(ErrorCode.NONE.name()).build());
        }
        UpdateFeaturesResponse response = UpdateFeaturesResponse.builder().errorMessage(null)
                .results(version < 2 ? results : List.of()).build();
        return request.validateOnly() ? Decision.read(response) : Decision.atomic(records, response);
    }

    private static boolean isLeftOut(FeatureUpdateKey update) {
        return Kind.of(update) == Kind.UPGRADE && update.feature().equals(SupportedFeatures.KRAFT);
    }

    private void change(FeatureUpdateKey update, List<MetadataRecord> records) {
        if (update.maxVersionLevel() != image.features().level(update.feature())) {
            records.add(ImageSnapshot.feature(update.feature(), update.maxVersionLevel()));
            if (update.feature().equals(SupportedFeatures.ELIGIBLE_LEADER_REPLICAS) && update.maxVersionLevel() > 0) {
                records.addAll(oneMinInSyncForAll());
            }
        }
    }

    private void check(FeatureUpdateKey update, Map<String, FeatureUpdateKey> updates) {
        Kind kind = Kind.of(update);
        short level = update.maxVersionLevel();
        short present = image.features().level(update.feature());
        if (kind == null) {
            throw rejected(update, "upgrade type " + update.upgradeType() + " is unknown");
        }
        if (level < 0) {
            throw rejected(update, "the level must not be negative");
        }
        if (update.feature().equals(SupportedFeatures.KRAFT)) {
            throw rejected(update, "it is managed by the quorum and cannot be changed");
        }
        checkSupport(update);
        if (level < present && kind == Kind.UPGRADE) {
            throw rejected(update,
                    "that is below the current level " + present + ", and a downgrade was not requested");
        }
        if (level > present && kind != Kind.UPGRADE) {
            throw rejected(update, "that is above the current level " + present + ", and a downgrade was requested");
        }
        if (update.feature().equals(MetadataVersion.FEATURE) && level < present) {
            checkNothingIsLost(update);
        }
        if (update.feature().equals(SupportedFeatures.ELIGIBLE_LEADER_REPLICAS) && level > 0
                && !metadataVersion(updates).hasEligibleLeaderReplicas()) {
            throw rejected(update, "it needs a later " + MetadataVersion.FEATURE);
        }
    }

    /** The metadata version after all updates. */
    private MetadataVersion metadataVersion(Map<String, FeatureUpdateKey> updates) {
        FeatureUpdateKey update = updates.get(MetadataVersion.FEATURE);
        MetadataVersion next = update == null ? null : MetadataVersion.ofLevel(update.maxVersionLevel());
        return next == null ? image.metadataVersion() : next;
    }

    private void checkSupport(FeatureUpdateKey update) {
        checkSupport(update, "this controller", supported.range(update.feature()), "");
        for (BrokerImage broker : image.cluster().brokers().values()) {
            checkSupport(update, "broker " + broker.id(), broker.supported(update.feature()),
                    (broker.isSeedlog() ? "; start it with a release that supports the level"
                            : "; it last ran Kafka, so start it with Seedlog") + ", or unregister it if it is gone");
        }
        if (update.feature().equals(SupportedFeatures.SEEDLOG)) {
            String problem = SeedlogFeature.problem(image, otherVoters, update.maxVersionLevel());
            if (problem != null) {
                throw rejected(update, problem);
            }
            return;
        }
        for (ControllerImage controller : image.cluster().controllers().values()) {
            checkSupport(update, "controller " + controller.id(), controller.supported(update.feature()), "");
        }
    }

    private static void checkSupport(FeatureUpdateKey update, String who, VersionRange range, String remedy) {
        if (!range.contains(update.maxVersionLevel())) {
            throw rejected(update, who + " supports levels " + range + remedy);
        }
    }

    /** Rejects a downgrade that would lose records, even an unsafe one. */
    private void checkNothingIsLost(FeatureUpdateKey update) {
        for (int level = update.maxVersionLevel() + 1; level <= image.metadataVersion().level(); level++) {
            if (requireNonNull(MetadataVersion.ofLevel(level)).changesRecords()) {
                throw rejected(update, MetadataVersion.ofLevel(level) + " introduced metadata records that the"
                        + " requested version does not support");
            }
        }
    }

    /**
     * With eligible leader replicas, all brokers need the same min.insync.replicas (KIP-966): copies it to the
     * cluster's configuration and removes it from single brokers.
     */
    private List<MetadataRecord> oneMinInSyncForAll() {
        List<MetadataRecord> records = new ArrayList<>();
        if (image.configs().value(ConfigResource.ALL_BROKERS, MIN_IN_SYNC_REPLICAS) == null) {
            records.addAll(ClusterMinIsr.ofFiles(minIsr).toRecords());
        }
        for (Map.Entry<ConfigResource, TreePMap<String, String>> entry : image.configs().byResource().entrySet()) {
            ConfigResource resource = entry.getKey();
            if (resource.type() == ConfigResource.BROKER && !resource.equals(ConfigResource.ALL_BROKERS)
                    && entry.getValue().get(MIN_IN_SYNC_REPLICAS) != null) {
                records.add(deletion(resource));
            }
        }
        return records;
    }

    private static MetadataRecord deletion(ConfigResource resource) {
        return MetadataRecord.of(ConfigRecord.builder().resourceType(resource.type()).resourceName(resource.name())
                .name(MIN_IN_SYNC_REPLICAS).value(null).build());
    }

    private static RejectedException rejected(FeatureUpdateKey update, String why) {
        return new RejectedException(ErrorCode.INVALID_UPDATE_VERSION, "No features were changed: " + update.feature()
                + " cannot be set to " + update.maxVersionLevel() + ": " + why + ".");
    }
}
