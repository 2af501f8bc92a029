package dev.seedlog.controller.node;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Uuid;
import dev.seedlog.controller.call.ControllerCall;
import dev.seedlog.controller.call.ControllerSettings;
import dev.seedlog.controller.call.ControllerState;
import dev.seedlog.controller.call.SimpleControllerCall;
import dev.seedlog.controller.partition.LeadershipChanges;
import dev.seedlog.controller.partition.LogAdoption;
import dev.seedlog.controller.session.BrokerSessions;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.DecisionPoint;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.DirectoryHistory;
import dev.seedlog.metadata.EpochJumps;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.UnassignedLogs;
import dev.seedlog.metadata.feature.MetadataVersion;
import dev.seedlog.metadata.feature.SupportedFeatures;
import dev.seedlog.metadata.feature.VersionRange;
import dev.seedlog.metadata.storage.DirectoryEpochs;
import dev.seedlog.metadata.storage.DirectoryIds;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.extension.DirectoryEpochsField;
import dev.seedlog.wire.extension.Extension;
import dev.seedlog.wire.extension.IntactSinceField;
import dev.seedlog.wire.extension.ReplicaLimitField;
import dev.seedlog.wire.message.BrokerRegistrationRequest;
import dev.seedlog.wire.message.BrokerRegistrationResponse;
import dev.seedlog.wire.metadata.RegisterBrokerRecord;
import dev.seedlog.wire.metadata.RegisterBrokerRecord.BrokerEndpoint;
import dev.seedlog.wire.metadata.RegisterBrokerRecord.BrokerFeature;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Handles BrokerRegistration, versions 0 to 4 (KIP-631). A new broker process starts fenced and gets a new broker
 * epoch, which increases with the metadata log offset of its registration record. If the same process registers again,
 * its registration is updated.
 *
 * <p>A broker that has lost no data since its last epoch stays in its ISRs. In Kafka it leaves every ISR, so when all
 * brokers restart together, each partition has to wait for its last ISR member.
 */
public final class BrokerRegistrationHandler {

    /** The request as nodes send it to the active controller. */
    public static final ControllerCall<BrokerRegistrationRequest, BrokerRegistrationResponse> CALL =
            new SimpleControllerCall<>(Api.BROKER_REGISTRATION, BrokerRegistrationRequest::read,
                    BrokerRegistrationResponse::read,
                    (call, request) -> new BrokerRegistrationHandler(call.controller())
                            .decide(request, call.at()),
                    rejection -> BrokerRegistrationResponse.ofError(rejection.error()),
                    BrokerRegistrationResponse::errorCode);

    private static final short FIRST_METADATA_VERSION = 1;

    private final MetadataImage image;
    private final ControllerSettings settings;
    private final ControllerState controller;
    private final BrokerSessions sessions;

    BrokerRegistrationHandler(ControllerState controller) {
        this.controller = controller;
        this.image = controller.image();
        this.settings = controller.settings();
        this.sessions = controller.sessions();
    }

    Decision<MetadataRecord, BrokerRegistrationResponse> decide(BrokerRegistrationRequest request, DecisionPoint at) {
        if (!settings.clusterId().equals(request.clusterId())) {
            throw new RejectedException(ErrorCode.INCONSISTENT_CLUSTER_ID, "The broker belongs to cluster "
                    + request.clusterId() + ", but this is cluster " + settings.clusterId() + ".");
        }
        BrokerImage existing = image.cluster().broker(request.brokerId());
        boolean sameProcess = existing != null && existing.incarnationId().equals(request.incarnationId());
        if (existing != null && !sameProcess && sessions.isAlive(existing, at.nowNanos())
                && !(hasItsDirectories(request, existing) && hasItsHost(request, existing))) {
            throw new RejectedException(ErrorCode.DUPLICATE_BROKER_REGISTRATION,
                    "Another live broker is already registered with id " + request.brokerId() + ".");
        }
        if (request.isMigratingZkBroker()) {
            throw new RejectedException(ErrorCode.BROKER_ID_NOT_REGISTERED,
                    "Brokers that migrate from ZooKeeper cannot register.");
        }
        requireDirectories(request);
        List<BrokerFeature> features = features(request);
        List<MetadataRecord> records = new ArrayList<>();
        if (!sameProcess) {
            LeadershipChanges changes = new LeadershipChanges(controller).avoidingUnhealthy(sessions);
            sessions.registering(at.nowNanos());
            List<Uuid> restored = existing == null ? List.of() : restoredDirectories(request, existing);
            records.addAll(hasLostNothing(request, existing) && restored.isEmpty()
                    ? changes.brokerRestarted(requireNonNull(existing), request.logDirs())
                    : changes.directoriesRestored(request.brokerId(), restored));
            records.addAll(new LogAdoption(image, changes, request.brokerId())
                    .adopt(UnassignedLogs.in(request)));
        }
        long epoch = sameProcess ? requireNonNull(existing).epoch()
                : EpochJumps.brokerEpochAt(image.cluster(), at.nextOffset());
        RegisterBrokerRecord.Builder record = RegisterBrokerRecord.builder()
                .brokerId(request.brokerId())
                .incarnationId(request.incarnationId())
                .brokerEpoch(epoch)
                .endPoints(endpoints(request))
                .features(features)
                .rack(request.rack())
                .unknownTaggedFields(Extension.fields(ReplicaLimitField.in(request)))
                .fenced(!sameProcess || requireNonNull(existing).fenced())
                .inControlledShutdown(sameProcess && requireNonNull(existing).inControlledShutdown());
        if (image.metadataVersion().hasDirectories()) {
            record.logDirs(request.logDirs());
        }
        if (image.metadataVersion().hasCordonedDirectories() && existing != null
                && !existing.cordonedLogDirs().isEmpty()) {
            // The next heartbeat contains the cordoned directories. Until then the old ones stay cordoned.
            List<Uuid> cordoned = new ArrayList<>(existing.cordonedLogDirs());
            cordoned.retainAll(request.logDirs());
            record.cordonedLogDirs(cordoned);
        }
        records.add(MetadataRecord.of(record.build(), image.metadataVersion().registerBrokerRecordVersion()));
        return Decision.splittable(records, BrokerRegistrationResponse.builder().brokerEpoch(epoch).build());
    }

    /**
     * Whether the broker still has all the data from its previous registration (KIP-966). The previous process may have
     * died before it learned its broker epoch, so the request may contain a stale epoch. A Seedlog broker must then
     * read the metadata and retry, because only the broker knows whether it has lost data since. A Kafka broker would
     * retry with the same epoch forever, so its shutdown is treated as unclean.
     */
    private static boolean hasLostNothing(BrokerRegistrationRequest request, @Nullable BrokerImage existing) {
        IntactSinceField intact = IntactSinceField.in(request);
        long claimedEpoch = intact == null ? request.previousBrokerEpoch() : intact.brokerEpoch();
        if (existing == null || claimedEpoch < 0) {
            return false;
        }
        boolean isSeedlog = request.features().stream()
                .anyMatch(each -> SupportedFeatures.identifiesSeedlog(each.name(), each.maxSupportedVersion()));
        if (existing.epoch() != claimedEpoch && isSeedlog) {
            throw new RejectedException(ErrorCode.STALE_BROKER_EPOCH, "Broker " + request.brokerId()
                    + " has re-registered with epoch " + existing.epoch() + ", so epoch " + claimedEpoch
                    + " is stale.");
        }
        return existing.epoch() == claimedEpoch;
    }

    private static List<Uuid> restoredDirectories(BrokerRegistrationRequest request, BrokerImage existing) {
        List<Uuid> restored =
                new ArrayList<>(
                        DirectoryEpochs.from(DirectoryEpochsField.in(request)).behind(existing.directoryEpochs()));
        DirectoryHistory.in(request).stream().filter(history -> history.isOlderThan(existing))
                .forEach(history -> restored.add(history.directory()));
        return restored;
    }

    /**
     * Whether the new process has every log directory of the old one. Directories are locked, so the old process must
     * be dead, even if its session has not expired.
     */
    private static boolean hasItsDirectories(BrokerRegistrationRequest request, BrokerImage existing) {
        return !existing.logDirs().isEmpty() && request.logDirs().containsAll(existing.logDirs());
    }

    /**
     * Whether the new process advertises the same hosts as the registered process. Cloned log directories have the same
     * ids, so holding their locks does not prove that a process on another host is dead.
     */
    private static boolean hasItsHost(BrokerRegistrationRequest request, BrokerImage existing) {
        return request.listeners().stream().allMatch(listener -> {
            BrokerEndpoint registered = existing.endpoint(listener.name());
            return registered == null || registered.host().equals(listener.host());
        });
    }

    private void requireDirectories(BrokerRegistrationRequest request) {
        if (!image.metadataVersion().hasDirectories()) {
            return;
        }
        if (request.logDirs().isEmpty()) {
            throw new RejectedException(ErrorCode.INVALID_REGISTRATION, "The broker has no log directory.");
        }
        TreeSet<Uuid> seen = new TreeSet<>();
        for (Uuid directory : request.logDirs()) {
            if (DirectoryIds.isReserved(directory)) {
                throw new RejectedException(ErrorCode.INVALID_REGISTRATION,
                        "Directory id " + directory + " is reserved.");
            }
            if (!seen.add(directory)) {
                throw new RejectedException(ErrorCode.INVALID_REGISTRATION,
                        "Directory id " + directory + " is listed more than once.");
            }
        }
        for (BrokerImage broker : image.cluster().brokers().values()) {
            for (Uuid directory : broker.logDirs()) {
                if (broker.id() != request.brokerId() && seen.contains(directory)) {
                    throw new RejectedException(ErrorCode.INVALID_REGISTRATION,
                            "Directory " + directory + " is registered by broker " + broker.id() + ".");
                }
            }
        }
    }

    /** The supported features of the broker, which must include all finalized ones. */
    private List<BrokerFeature> features(BrokerRegistrationRequest request) {
        List<BrokerFeature> features = new ArrayList<>();
        TreeSet<String> named = new TreeSet<>();
        for (BrokerRegistrationRequest.Feature feature : request.features()) {
            requireSupport(request.brokerId(), feature.name(),
                    new VersionRange(feature.minSupportedVersion(), feature.maxSupportedVersion()));
            named.add(feature.name());
            features.add(BrokerFeature.builder().name(feature.name())
                    .minSupportedVersion(feature.minSupportedVersion())
                    .maxSupportedVersion(feature.maxSupportedVersion()).build());
        }
        if (named.add(MetadataVersion.FEATURE)) {
            // An old broker does not send this feature.
            short lowest = MetadataVersion.LOWEST.level();
            requireSupport(request.brokerId(), MetadataVersion.FEATURE, new VersionRange(lowest, lowest));
            features.add(BrokerFeature.builder().name(MetadataVersion.FEATURE).minSupportedVersion(lowest)
                    .maxSupportedVersion(lowest).build());
        }
        for (Map.Entry<String, Short> finalized : image.features().finalized().entrySet()) {
            if (!named.contains(finalized.getKey())) {
                requireSupport(request.brokerId(), finalized.getKey(), VersionRange.of(0, 0));
            }
        }
        return features;
    }

    private void requireSupport(int broker, String feature, VersionRange range) {
        int finalized = image.features().level(feature);
        if (finalized == 0 && feature.equals(MetadataVersion.FEATURE)) {
            finalized = FIRST_METADATA_VERSION;
        }
        if (!range.contains(finalized)) {
            throw new RejectedException(ErrorCode.UNSUPPORTED_VERSION, "Broker " + broker + " supports " + feature + " "
                    + range + ", but the cluster has finalized " + finalized + ".");
        }
    }

    private static List<BrokerEndpoint> endpoints(BrokerRegistrationRequest request) {
        List<BrokerEndpoint> endpoints = new ArrayList<>();
        TreeSet<String> names = new TreeSet<>();
        for (BrokerRegistrationRequest.Listener listener : request.listeners()) {
            if (!names.add(listener.name())) {
                throw new RejectedException(ErrorCode.INVALID_REGISTRATION,
                        "Listener " + listener.name() + " is listed more than once.");
            }
            endpoints.add(BrokerEndpoint.builder().name(listener.name()).host(listener.host()).port(listener.port())
                    .securityProtocol(listener.securityProtocol()).build());
        }
        return endpoints;
    }
}
