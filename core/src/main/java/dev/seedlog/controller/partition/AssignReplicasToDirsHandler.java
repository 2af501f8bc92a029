package dev.seedlog.controller.partition;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Uuid;
import dev.seedlog.controller.call.ControllerCall;
import dev.seedlog.controller.call.ControllerState;
import dev.seedlog.controller.call.SimpleControllerCall;
import dev.seedlog.controller.session.BrokerEpochs;
import dev.seedlog.controller.session.BrokerSessions;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.metadata.EpochJumps;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.StorageRecords;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.metadata.storage.DirectoryIds;
import dev.seedlog.metadata.storage.ReplicaLogEnd;
import dev.seedlog.metadata.storage.StoreIdentity;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.extension.KafkaLogEndsField;
import dev.seedlog.wire.extension.LogEndField;
import dev.seedlog.wire.message.AssignReplicasToDirsRequest;
import dev.seedlog.wire.message.AssignReplicasToDirsResponse;
import dev.seedlog.wire.message.AssignReplicasToDirsResponse.DirectoryData;
import dev.seedlog.wire.message.AssignReplicasToDirsResponse.PartitionData;
import dev.seedlog.wire.message.AssignReplicasToDirsResponse.TopicData;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Handles AssignReplicasToDirs, version 0 (KIP-858), in which a broker reports the log directories of its replicas.
 * Seedlog also uses this request to report log ends so that the controller can compare a leaderless partition's
 * replicas ({@link UncleanRecovery}). A request without directories may propose the next fencing token that identifies
 * the cluster's tiered storage object store ({@link StoreIdentity}).
 */
public final class AssignReplicasToDirsHandler {

    /** The request as nodes send it to the active controller. */
    public static final ControllerCall<AssignReplicasToDirsRequest, AssignReplicasToDirsResponse> CALL =
            new SimpleControllerCall<>(Api.ASSIGN_REPLICAS_TO_DIRS, AssignReplicasToDirsRequest::read,
                    AssignReplicasToDirsResponse::read,
                    (call, request) -> new AssignReplicasToDirsHandler(call.controller(), call.at().nowNanos())
                            .decide(request),
                    rejection -> AssignReplicasToDirsResponse.ofError(rejection.error()),
                    AssignReplicasToDirsResponse::errorCode);

    /** A higher leader epoch in a log is treated as corrupt, because advancing past it could overflow. */
    private static final int MAX_PLAUSIBLE_EPOCH = Integer.MAX_VALUE / 2;

    private final MetadataImage image;
    private final BrokerSessions sessions;
    private final long nowNanos;
    /**
     * False when acting like a Kafka controller, which treats {@link DirectoryIds#INCOMPLETE} as an offline directory.
     */
    private final boolean knowsIncomplete;
    private final LeadershipChanges changes;
    private final List<MetadataRecord> records = new ArrayList<>();

    AssignReplicasToDirsHandler(ControllerState controller, long nowNanos) {
        this.nowNanos = nowNanos;
        this.image = controller.image();
        this.sessions = controller.sessions();
        this.knowsIncomplete = controller.supported().hasExtensions();
        this.changes = new LeadershipChanges(controller).avoidingUnhealthy(controller.sessions());
    }

    Decision<MetadataRecord, AssignReplicasToDirsResponse> decide(AssignReplicasToDirsRequest request) {
        StoreIdentity proposed = request.directories().isEmpty() ? StoreIdentity.in(request) : null;
        KafkaLogEndsField ofKafka = request.directories().isEmpty() ? KafkaLogEndsField.in(request) : null;
        if (!image.metadataVersion().hasDirectories() && proposed == null && ofKafka == null
                && !hasOnlyLogEnds(request)) {
            throw new RejectedException(ErrorCode.UNSUPPORTED_VERSION,
                    "The cluster's metadata.version does not support directory assignment.");
        }
        BrokerEpochs.require(image.cluster(), request.brokerId(), request.brokerEpoch());
        if (proposed != null && image.storage().store().canBecome(proposed)) {
            records.add(StorageRecords.of(proposed));
        }
        if (ofKafka != null) {
            recoverWith(ofKafka);
        }
        List<DirectoryData> directories = new ArrayList<>();
        for (AssignReplicasToDirsRequest.DirectoryData directory : request.directories()) {
            List<TopicData> topics = new ArrayList<>();
            for (AssignReplicasToDirsRequest.TopicData topic : directory.topics()) {
                List<PartitionData> partitions = new ArrayList<>();
                for (AssignReplicasToDirsRequest.PartitionData partition : topic.partitions()) {
                    ErrorCode error = assign(request.brokerId(), directory.id(), topic.topicId(), partition);
                    partitions.add(PartitionData.builder().partitionIndex(partition.partitionIndex())
                            .errorCode(error.code()).build());
                }
                topics.add(TopicData.builder().topicId(topic.topicId()).partitions(partitions).build());
            }
            directories.add(DirectoryData.builder().id(directory.id()).topics(topics).build());
        }
        return Decision.splittable(records, AssignReplicasToDirsResponse.builder().directories(directories).build());
    }

    private void recoverWith(KafkaLogEndsField reported) {
        int broker = reported.brokerId();
        BrokerEpochs.require(image.cluster(), broker, reported.brokerEpoch());
        for (KafkaLogEndsField.Entry log : reported.logs()) {
            TopicImage topic = image.topics().topic(log.topicId());
            PartitionImage partition = topic == null ? null : topic.partition(log.partition());
            if (partition != null && partition.replicas().containsInt(broker)) {
                var logEnd = new ReplicaLogEnd(log.leaderEpoch(), log.lastEpoch(), log.endOffset(),
                        log.highWatermark(), new TreeMap<>());
                Optional.ofNullable(recover(requireNonNull(topic), log.partition(), broker, logEnd))
                        .ifPresent(records::add);
            }
        }
    }

    /**
     * Whether the request only reports log ends. Such a request is allowed in every metadata version, because the logs
     * must be compared after the metadata is recovered from a copy.
     */
    private static boolean hasOnlyLogEnds(AssignReplicasToDirsRequest request) {
        List<AssignReplicasToDirsRequest.PartitionData> partitions = request.directories().stream()
                .flatMap(directory -> directory.topics().stream()).flatMap(topic -> topic.partitions().stream())
                .toList();
        return !partitions.isEmpty() && partitions.stream().allMatch(each -> LogEndField.in(each) != null);
    }

    private ErrorCode assign(int broker, Uuid directory, Uuid topicId,
            AssignReplicasToDirsRequest.PartitionData reported) {
        int partitionId = reported.partitionIndex();
        TopicImage topic = image.topics().topic(topicId);
        if (topic == null) {
            return ErrorCode.UNKNOWN_TOPIC_ID;
        }
        PartitionImage partition = topic.partition(partitionId);
        if (partition == null) {
            return ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
        }
        if (!partition.replicas().containsInt(broker)) {
            return ErrorCode.NOT_LEADER_OR_FOLLOWER;
        }
        LogEndField logEnd = LogEndField.in(reported);
        MetadataRecord record = null;
        if (logEnd != null) {
            record = recover(topic, partitionId, broker, ReplicaLogEnd.from(logEnd));
        } else if (partition.hasLeader() || !partition.isIncomplete(broker) || !knowsIncomplete) {
            // Without a leader, the replica must stay incomplete: it may still be the last known leader.
            record = changes.inDirectory(topic, partitionId, broker, directory,
                    knowsIncomplete && directory.equals(DirectoryIds.INCOMPLETE));
        }
        if (record != null) {
            records.add(record);
        }
        return ErrorCode.NONE;
    }

    private @Nullable MetadataRecord recover(TopicImage topic, int partitionId, int broker, ReplicaLogEnd logEnd) {
        PartitionImage partition = requireNonNull(topic.partition(partitionId));
        if (!partition.needsLogEnds() || logEnd.leaderEpoch() != partition.leaderEpoch()) {
            return null;
        }
        if (partition.awaitsComparison() && logEnd.lastEpoch() > partition.leaderEpoch()
                && logEnd.lastEpoch() < MAX_PLAUSIBLE_EPOCH) {
            // An earlier recovery from the same metadata copy already used these leader epochs, so skip past them.
            return partition.withLeaderEpoch(logEnd.lastEpoch() + EpochJumps.LEADER_EPOCH)
                    .toRecord(topic.id(), partitionId, image.metadataVersion());
        }
        TopicPartitionId id = new TopicPartitionId(topic.id(), partitionId);
        sessions.of(broker, nowNanos).recordLogEnd(id, logEnd, nowNanos);
        if (partition.reliesOnLastKnownLeader()) {
            // LastKnownLeaderElections reads the report.
            return null;
        }
        int winner = new UncleanRecovery(image.cluster(), sessions, nowNanos)
                .chooseLeader(id, partition, changes.election(topic, partition) == Election.UNCLEAN);
        return winner == PartitionImage.NO_LEADER ? null : changes.recover(topic, partitionId, winner);
    }
}
