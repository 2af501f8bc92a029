package dev.seedlog.controller;

import dev.seedlog.base.Uuid;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.RefusedException;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.DirectoryIds;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.AssignReplicasToDirsRequest;
import dev.seedlog.wire.message.AssignReplicasToDirsResponse;
import dev.seedlog.wire.message.AssignReplicasToDirsResponse.DirectoryData;
import dev.seedlog.wire.message.AssignReplicasToDirsResponse.PartitionData;
import dev.seedlog.wire.message.AssignReplicasToDirsResponse.TopicData;
import java.util.ArrayList;
import java.util.List;

/** Handles AssignReplicasToDirs, version 0 (KIP-858): a broker reports the directories of its replicas. */
public final class AssignReplicasToDirsHandler {

    /** The request as nodes send it to the active controller. */
    public static final ControllerCall<AssignReplicasToDirsRequest, AssignReplicasToDirsResponse> CALL =
            new SimpleCall<>(Api.ASSIGN_REPLICAS_TO_DIRS, AssignReplicasToDirsRequest::read,
                    AssignReplicasToDirsResponse::read,
                    (call, request) -> new AssignReplicasToDirsHandler(call.controller().image(),
                            call.controller().schema(), call.controller().sessions()).decide(request),
                    refusal -> AssignReplicasToDirsResponse.builder().errorCode(refusal.error().code()).build(),
                    AssignReplicasToDirsResponse::errorCode);

    private final MetadataImage image;
    private final BrokerSessions sessions;
    private final LeadershipChanges changes;
    private final List<MetadataRecord> records = new ArrayList<>();

    AssignReplicasToDirsHandler(MetadataImage image, ConfigSchema schema, BrokerSessions sessions) {
        this.image = image;
        this.sessions = sessions;
        this.changes = new LeadershipChanges(image, schema);
    }

    Decision<MetadataRecord, AssignReplicasToDirsResponse> decide(AssignReplicasToDirsRequest request) {
        if (!image.metadataVersion().hasDirectories()) {
            throw new RefusedException(ErrorCode.UNSUPPORTED_VERSION,
                    "The cluster's metadata.version has no directories.");
        }
        BrokerEpochs.require(image.cluster(), request.brokerId(), request.brokerEpoch());
        List<DirectoryData> directories = new ArrayList<>();
        for (AssignReplicasToDirsRequest.DirectoryData directory : request.directories()) {
            List<TopicData> topics = new ArrayList<>();
            for (AssignReplicasToDirsRequest.TopicData topic : directory.topics()) {
                List<PartitionData> partitions = new ArrayList<>();
                for (AssignReplicasToDirsRequest.PartitionData partition : topic.partitions()) {
                    ErrorCode error = assign(request.brokerId(), directory.id(), topic.topicId(),
                            partition.partitionIndex());
                    partitions.add(PartitionData.builder().partitionIndex(partition.partitionIndex())
                            .errorCode(error.code()).build());
                }
                topics.add(TopicData.builder().topicId(topic.topicId()).partitions(partitions).build());
            }
            directories.add(DirectoryData.builder().id(directory.id()).topics(topics).build());
        }
        return Decision.splittable(records, AssignReplicasToDirsResponse.builder().directories(directories).build());
    }

    private ErrorCode assign(int broker, Uuid directory, Uuid topicId, int partitionId) {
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
        boolean recreated = isRecreated(image.cluster().broker(broker), partition.directoryOf(broker), directory);
        MetadataRecord record = changes.inDirectory(topic, partitionId, broker, directory, recreated);
        if (record != null) {
            records.add(record);
        }
        return ErrorCode.NONE;
    }

    /**
     * Whether a replica is created again, because its former directory or its damaged log is gone. A broker reports
     * LOST before it replaces a damaged log. It creates no log in place of one in a directory that it reports as
     * offline. If the former directory is one of those, it was the target of an abandoned move, and the log is
     * complete.
     *
     * @throws RefusedException BROKER_NOT_AVAILABLE if the next heartbeat has to decide; the broker retries
     */
    private boolean isRecreated(BrokerImage broker, Uuid former, Uuid directory) {
        if (former.equals(directory) || former.equals(DirectoryIds.ofDamagedLog(directory))) {
            return false;
        }
        if (DirectoryIds.withDamagedLog(former, broker.logDirs()).isPresent()) {
            return directory.equals(DirectoryIds.LOST);
        }
        if (DirectoryIds.isReserved(former) || DirectoryIds.isReserved(directory)
                || broker.hasOnlineDirectory(former)) {
            return false;
        }
        BrokerSession session = sessions.heard(broker.id());
        if (session == null) {
            throw new RefusedException(ErrorCode.BROKER_NOT_AVAILABLE,
                    "Broker " + broker.id() + " has not reported its offline directories to this controller yet.");
        }
        return !session.isOffline(former);
    }
}
