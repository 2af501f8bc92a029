package dev.seedlog.metadata;

import dev.seedlog.base.Uuid;
import dev.seedlog.metadata.feature.MetadataVersion;
import dev.seedlog.metadata.feature.SupportedFeatures;
import dev.seedlog.metadata.feature.VersionRange;
import dev.seedlog.metadata.storage.DirectoryEpochs;
import dev.seedlog.metadata.storage.DirectoryIds;
import dev.seedlog.wire.extension.DirectoryEpochsField;
import dev.seedlog.wire.extension.Extension;
import dev.seedlog.wire.extension.ReplicaLimitField;
import dev.seedlog.wire.metadata.BrokerRegistrationChangeRecord;
import dev.seedlog.wire.metadata.RegisterBrokerRecord;
import dev.seedlog.wire.metadata.RegisterBrokerRecord.BrokerEndpoint;
import dev.seedlog.wire.metadata.RegisterBrokerRecord.BrokerFeature;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * A registered broker.
 *
 * @param registration the broker's registration, with all later changes applied
 */
public record BrokerImage(RegisterBrokerRecord registration) {

    public int id() {
        return registration.brokerId();
    }

    public long epoch() {
        return registration.brokerEpoch();
    }

    /** The incarnation id of the process. */
    public Uuid incarnationId() {
        return registration.incarnationId();
    }

    /** The listeners. */
    public List<BrokerEndpoint> endpoints() {
        return registration.endPoints();
    }

    /** The listener with this name. */
    public @Nullable BrokerEndpoint endpoint(String listener) {
        for (BrokerEndpoint endpoint : registration.endPoints()) {
            if (endpoint.name().equals(listener)) {
                return endpoint;
            }
        }
        return null;
    }

    /** The supported levels of a feature; only 0 if the registration does not contain it. */
    public VersionRange supported(String feature) {
        for (BrokerFeature candidate : registration.features()) {
            if (candidate.name().equals(feature)) {
                return new VersionRange(candidate.minSupportedVersion(), candidate.maxSupportedVersion());
            }
        }
        return VersionRange.of(0, 0);
    }

    /** Whether the broker runs Seedlog rather than Kafka. */
    public boolean isSeedlog() {
        return registration.features().stream()
                .anyMatch(each -> SupportedFeatures.identifiesSeedlog(each.name(), each.maxSupportedVersion()));
    }

    /** The rack. */
    public @Nullable String rack() {
        return registration.rack();
    }

    /** Whether the broker is fenced: it cannot be a leader. */
    public boolean fenced() {
        return registration.fenced();
    }

    /** Whether the broker is transferring its leaderships to other brokers before it stops. */
    public boolean inControlledShutdown() {
        return registration.inControlledShutdown();
    }

    /** Whether the broker can be a leader and join an ISR. */
    public boolean isActive() {
        return !fenced() && !inControlledShutdown();
    }

    /** Whether the broker has not returned since {@link RecoveryRecords} fenced it. */
    public boolean isAbsentSinceRecovery() {
        return fenced() && epoch() > 0 && epoch() % EpochJumps.BROKER_EPOCH == 0;
    }

    /** The online log directories; empty in old registrations without directory ids. */
    public List<Uuid> logDirs() {
        return registration.logDirs();
    }

    /** The log directories that get no new partitions (KIP-1066), from the broker's heartbeats. */
    public List<Uuid> cordonedLogDirs() {
        return registration.cordonedLogDirs() == null ? List.of() : registration.cordonedLogDirs();
    }

    /** Whether all log directories are cordoned, so that the broker gets no new replicas. */
    public boolean isCordoned() {
        return !logDirs().isEmpty() && cordonedLogDirs().containsAll(logDirs());
    }

    /** The epochs of the log directories, from the broker's heartbeats. */
    public DirectoryEpochs directoryEpochs() {
        return DirectoryEpochs.from(DirectoryEpochsField.in(registration));
    }

    /** The number of replicas that the broker can hold; empty if it has not announced that. */
    public OptionalLong maxReplicas() {
        ReplicaLimitField limit = ReplicaLimitField.in(registration);
        return limit == null || limit.maxReplicas() <= 0 ? OptionalLong.empty() : OptionalLong.of(limit.maxReplicas());
    }

    /** Whether a replica in this directory is available. */
    public boolean hasOnlineDirectory(Uuid directory) {
        return DirectoryIds.isOnline(directory, logDirs());
    }

    /** The directory of a new replica: the only one, or {@link DirectoryIds#UNASSIGNED}. */
    public Uuid defaultDirectory() {
        return logDirs().size() == 1 ? logDirs().get(0) : DirectoryIds.UNASSIGNED;
    }

    /** This broker with another fenced state. Only a new registration ends a controlled shutdown. */
    BrokerImage withFenced(boolean fenced) {
        return fenced == fenced() ? this : new BrokerImage(registration.toBuilder().fenced(fenced).build());
    }

    /** This broker after a registration change. */
    BrokerImage changedBy(BrokerRegistrationChangeRecord change) {
        RegisterBrokerRecord.Builder changed = registration.toBuilder();
        if (change.fenced() != 0) {
            changed.fenced(change.fenced() > 0);
        }
        if (change.inControlledShutdown() != 0) {
            changed.inControlledShutdown(true);
        }
        if (change.logDirs() != null && !change.logDirs().isEmpty()) {
            changed.logDirs(change.logDirs());
        }
        if (change.cordonedLogDirs() != null) {
            changed.cordonedLogDirs(change.cordonedLogDirs());
        }
        DirectoryEpochsField epochs = DirectoryEpochsField.in(change);
        if (epochs != null) {
            changed.unknownTaggedFields(Extension.fields(epochs, ReplicaLimitField.in(registration)));
        }
        return new BrokerImage(changed.build());
    }

    /** The registration record of this state, without fields that the version does not have. */
    MetadataRecord toRecord(MetadataVersion version) {
        RegisterBrokerRecord.Builder record = registration.toBuilder();
        if (version.registerBrokerRecordVersion() < 4) {
            record.cordonedLogDirs(null);
        }
        if (version.registerBrokerRecordVersion() < 3) {
            record.logDirs(List.of());
        }
        if (version.registerBrokerRecordVersion() < 2) {
            record.isMigratingZkBroker(false);
        }
        return new MetadataRecord(record.build(), version.registerBrokerRecordVersion());
    }
}
