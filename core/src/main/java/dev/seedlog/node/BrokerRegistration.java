package dev.seedlog.node;

import dev.seedlog.base.Uuid;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.log.directory.LogDirectory;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.DirectoryHistory;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.UnassignedLogs;
import dev.seedlog.metadata.feature.SupportedFeatures;
import dev.seedlog.metadata.storage.DirectoryEpochs;
import dev.seedlog.metadata.storage.DirectoryIds;
import dev.seedlog.node.startup.NodeLimits;
import dev.seedlog.wire.UnknownTaggedField;
import dev.seedlog.wire.extension.Extension;
import dev.seedlog.wire.extension.IntactSinceField;
import dev.seedlog.wire.extension.ReplicaLimitField;
import dev.seedlog.wire.frame.Dialect;
import dev.seedlog.wire.message.BrokerRegistrationRequest;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The information that a broker sends to the controller when it registers.
 *
 * @param brokerId the node id
 * @param clusterId the cluster id
 * @param listeners the advertised listeners with their bound ports
 * @param rack {@code broker.rack}
 * @param logDirs the ids of the online log directories
 * @param previousBrokerEpoch the previous broker epoch if no data has been lost since then, or -1
 *     ({@link #previousEpoch})
 * @param evidence the log directory state from which the controller detects lost data, and logs that the metadata does
 *     not assign to this broker
 * @param maxReplicas the number of replicas that the broker can hold
 */
public record BrokerRegistration(int brokerId, String clusterId, List<BrokerRegistrationRequest.Listener> listeners,
        @Nullable String rack, List<Uuid> logDirs, long previousBrokerEpoch, Evidence evidence, long maxReplicas) {

    private static final long NO_EPOCH = -1;

    /** Copies the lists. */
    public BrokerRegistration {
        listeners = List.copyOf(listeners);
        logDirs = List.copyOf(logDirs);
    }

    /**
     * The state of the log directories, which the controller uses to detect data loss.
     *
     * @param histories the earlier broker processes that used each online log directory
     * @param epochs the epochs of the online log directories
     * @param unassigned the local logs that the metadata does not assign to this broker after a quorum recovery
     * @param stoppedCleanly whether the online log directories were closed in the previous broker epoch
     */
    public record Evidence(List<DirectoryHistory> histories, DirectoryEpochs epochs, UnassignedLogs unassigned,
            boolean stoppedCleanly) {

        /** Nothing is known about the directories. */
        public static final Evidence NONE = new Evidence(List.of(), DirectoryEpochs.NONE, UnassignedLogs.NONE, false);
    }

    /**
     * Builds a registration from the node's current state.
     *
     * @param metadata the node's latest metadata image
     */
    static BrokerRegistration of(NodeParts node, MetadataImage metadata) {
        NodeConfig config = node.config();
        List<BrokerRegistrationRequest.Listener> endpoints = new ArrayList<>();
        node.listeners().advertised().forEach((name, at) -> {
            if (!config.controllerListenerNames().contains(name)) {
                endpoints.add(BrokerRegistrationRequest.Listener.builder().name(name).host(at.host()).port(at.port())
                        .securityProtocol(config.protocolOf(name).id()).build());
            }
        });
        long previousEpoch = previousEpoch(node.directories().data(), metadata, config.nodeId());
        List<LogDirectory> online = node.directories().data().stream().filter(each -> each.health().isOnline())
                .toList();
        List<DirectoryHistory> histories = online.stream()
                .map(each -> new DirectoryHistory(each.requireDirectoryId(), each.durability().earlierProcesses()))
                .toList();
        return new BrokerRegistration(config.nodeId(), node.directories().requireClusterId(), endpoints,
                config.config().getString(BrokerConfigKeys.BROKER_RACK),
                online.stream().map(LogDirectory::requireDirectoryId).toList(),
                previousEpoch,
                new Evidence(histories, DirectoryEpochTimer.epochsOf(node.directories().data()),
                        UnassignedLogFinder.find(node.directories().data(), metadata, config.nodeId()),
                        online.stream().allMatch(each -> each.durability().wasStoppedAt(previousEpoch))),
                NodeLimits.of(node.env(), config).replicas());
    }

    /**
     * Returns the broker epoch of the last registration if no online log directory has lost data since then, or -1
     * otherwise. Offline directories are ignored: their replicas cannot become leaders, and are checked when the
     * directory comes back online.
     *
     * @param metadata the node's latest metadata image
     */
    public static long previousEpoch(List<LogDirectory> directories, MetadataImage metadata, int brokerId) {
        BrokerImage registered = metadata.cluster().broker(brokerId);
        if (registered == null) {
            return NO_EPOCH;
        }
        for (LogDirectory directory : directories) {
            if (directory.health().isOnline() && !hasAllData(directory, metadata, registered)) {
                return NO_EPOCH;
            }
        }
        return registered.epoch();
    }

    /** Returns whether the broker has lost no data since its last registration. */
    boolean hasLostNothing() {
        return previousBrokerEpoch != NO_EPOCH;
    }

    /**
     * Returns the registration to send when the same process registers again. If the first registration reported
     * possible data loss, every later registration from this process does too.
     *
     * @param now a registration built from the node's current state
     */
    public BrokerRegistration again(BrokerRegistration now) {
        return hasLostNothing() ? now : new BrokerRegistration(now.brokerId, now.clusterId, now.listeners, now.rack,
                now.logDirs, NO_EPOCH, now.evidence, now.maxReplicas);
    }

    private static boolean hasAllData(LogDirectory directory, MetadataImage metadata, BrokerImage registered) {
        Uuid id = directory.requireDirectoryId();
        return registered.hasOnlineDirectory(id)
                ? directory.durability().hasAllDataSince(registered.incarnationId(), registered.epoch())
                : directory.durability().mayReturn(hasInSyncOrEligible(metadata, registered.id(), id));
    }

    private static boolean hasInSyncOrEligible(MetadataImage metadata, int broker, Uuid directory) {
        List<Uuid> ids = List.of(directory, DirectoryIds.LOST);
        return metadata.topics().byId().values().stream().flatMap(topic -> topic.partitions().values().stream())
                .anyMatch(partition -> partition.isInSyncOrEligible(broker)
                        && ids.contains(partition.directoryOf(broker)));
    }

    /** Builds the registration request for the process with the given incarnation id. */
    public BrokerRegistrationRequest request(Uuid incarnationId, Dialect dialect) {
        List<BrokerRegistrationRequest.Feature> features = new ArrayList<>();
        SupportedFeatures.of(dialect).ranges().forEach((name, range) -> features.add(
                BrokerRegistrationRequest.Feature.builder().name(name).minSupportedVersion(range.min())
                        .maxSupportedVersion(range.max()).build()));
        List<UnknownTaggedField> fields = Extension.fields(
                hasLostNothing() ? new IntactSinceField(previousBrokerEpoch)
                        : DirectoryHistory.toField(evidence.histories),
                evidence.epochs.toField(), evidence.unassigned.toField(), new ReplicaLimitField(maxReplicas));
        // An Apache Kafka controller cannot distinguish a killed broker from a broker restored from a backup, so set
        // the standard previousBrokerEpoch field only after a clean shutdown.
        long cleanEpoch = evidence.stoppedCleanly ? previousBrokerEpoch : NO_EPOCH;
        return BrokerRegistrationRequest.builder().brokerId(brokerId).clusterId(clusterId)
                .incarnationId(incarnationId).listeners(listeners).features(features).rack(rack).logDirs(logDirs)
                .previousBrokerEpoch(cleanEpoch).unknownTaggedFields(fields).build();
    }
}
