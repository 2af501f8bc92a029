package dev.seedlog.controller.partition;

import static java.util.Objects.requireNonNull;

import dev.seedlog.controller.call.CallContext;
import dev.seedlog.controller.call.ControllerCall;
import dev.seedlog.controller.call.ControllerState;
import dev.seedlog.controller.call.PartitionIndex;
import dev.seedlog.controller.call.RecordList;
import dev.seedlog.controller.call.TopicNames;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.machine.Rejection;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.PartitionCondition;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.ElectLeadersRequest;
import dev.seedlog.wire.message.ElectLeadersRequest.TopicPartitions;
import dev.seedlog.wire.message.ElectLeadersResponse;
import dev.seedlog.wire.message.ElectLeadersResponse.PartitionResult;
import dev.seedlog.wire.message.ElectLeadersResponse.ReplicaElectionResult;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Handles ElectLeaders, versions 0 to 2: preferred and unclean leader elections (KIP-460) for the listed partitions or
 * for all partitions.
 */
public final class ElectLeadersHandler {

    /** The request as nodes send it to the active controller. */
    public static final ControllerCall<ElectLeadersRequest, ElectLeadersResponse> CALL = new Call();

    private static final byte PREFERRED = 0;
    private static final byte UNCLEAN = 1;

    private final MetadataImage image;
    private final PartitionIndex index;
    private final LeadershipChanges changes;
    private final UncleanRecovery recovery;
    private final RecordList records = new RecordList();

    ElectLeadersHandler(ControllerState controller, UncleanRecovery recovery) {
        this.image = controller.image();
        this.index = controller.partitions();
        this.recovery = recovery;
        this.changes = new LeadershipChanges(controller).avoidingUnhealthy(controller.sessions());
    }

    Decision<MetadataRecord, ElectLeadersResponse> decide(ElectLeadersRequest request) {
        byte type = request.electionType();
        if (type != PREFERRED && type != UNCLEAN) {
            throw new RejectedException(ErrorCode.INVALID_REQUEST, "Unknown election type " + type);
        }
        List<ReplicaElectionResult> results = new ArrayList<>();
        if (request.topicPartitions() == null) {
            for (TopicImage topic : image.topics().byId().values()) {
                results.add(result(topic.name(), index.in(neededIf(type), topic)
                        .map(each -> elect(topic.name(), each.number(), type)).toList()));
            }
        } else {
            for (TopicPartitions asked : request.topicPartitions()) {
                List<PartitionResult> ofTopic = new ArrayList<>();
                for (int partition : asked.partitions()) {
                    ofTopic.add(elect(asked.topic(), partition, type));
                }
                results.add(result(asked.topic(), ofTopic));
            }
        }
        return Decision.splittable(records.list(),
                ElectLeadersResponse.builder().replicaElectionResults(results).build());
    }

    private static PartitionCondition neededIf(byte type) {
        return type == PREFERRED ? PartitionCondition.IMBALANCED : PartitionCondition.OFFLINE;
    }

    private PartitionResult elect(String name, int partitionId, byte type) {
        TopicImage topic = image.topics().topic(name);
        PartitionImage partition = topic == null ? null : topic.partition(partitionId);
        if (partition == null) {
            return result(partitionId, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                    "There is no partition " + TopicNames.abbreviate(name) + "-" + partitionId);
        }
        if (!neededIf(type).appliesTo(partition)) {
            return result(partitionId, ErrorCode.ELECTION_NOT_NEEDED);
        }
        MetadataRecord record = change(requireNonNull(topic), partitionId, partition, type);
        if (record == null) {
            return result(partitionId, type == PREFERRED ? ErrorCode.PREFERRED_LEADER_NOT_AVAILABLE
                    : ErrorCode.ELIGIBLE_LEADERS_NOT_AVAILABLE);
        }
        records.add(record);
        return result(partitionId, ErrorCode.NONE, null);
    }

    private @Nullable MetadataRecord change(TopicImage topic, int partitionId, PartitionImage partition, byte type) {
        if (type == UNCLEAN && partition.awaitsComparison()) {
            // The operator accepts losing the absent brokers' records, but the best log on a running broker must still
            // win.
            return changes.recover(topic, partitionId,
                    recovery.bestActive(new TopicPartitionId(topic.id(), partitionId), partition));
        }
        if (type == UNCLEAN && changes.isLastKnownLeaderReady(partition)) {
            return changes.recover(topic, partitionId,
                    recovery.lastKnownLeaderOrBetter(new TopicPartitionId(topic.id(), partitionId), partition,
                            changes.inOnlineDirectory(partition, image.cluster()::isActive)));
        }
        return changes.changer(topic, partition, image.cluster()::isActive)
                .incompleteMayLead(image.cluster()::isActive)
                .election(type == PREFERRED ? Election.PREFERRED : Election.UNCLEAN)
                .change(topic.id(), partitionId);
    }

    private static ReplicaElectionResult result(String topic, List<PartitionResult> partitions) {
        return ReplicaElectionResult.builder().topic(topic).partitionResult(partitions).build();
    }

    private static PartitionResult result(int partition, ErrorCode error) {
        return result(partition, error, error.message());
    }

    private static PartitionResult result(int partition, ErrorCode error, @Nullable String message) {
        return PartitionResult.builder().partitionId(partition).errorCode(error.code()).errorMessage(message).build();
    }

    /** Version 0 has no error for the whole request, so each partition gets it. */
    private static final class Call extends ControllerCall<ElectLeadersRequest, ElectLeadersResponse> {
        Call() {
            super(Api.ELECT_LEADERS, ElectLeadersRequest::read, ElectLeadersResponse::read);
        }

        @Override
        protected Decision<MetadataRecord, ElectLeadersResponse> decide(CallContext call, ElectLeadersRequest request) {
            MetadataImage image = call.controller().image();
            return new ElectLeadersHandler(call.controller(),
                    new UncleanRecovery(image.cluster(), call.controller().sessions(), call.at().nowNanos()))
                    .decide(request);
        }

        @Override
        public ElectLeadersResponse rejected(ElectLeadersRequest request, short version, Rejection rejection) {
            List<ReplicaElectionResult> results = new ArrayList<>();
            if (request.topicPartitions() != null) {
                for (TopicPartitions topic : request.topicPartitions()) {
                    List<PartitionResult> partitions = new ArrayList<>();
                    for (int partition : topic.partitions()) {
                        partitions.add(PartitionResult.builder().partitionId(partition)
                                .errorCode(rejection.error().code()).errorMessage(rejection.message()).build());
                    }
                    results.add(ReplicaElectionResult.builder().topic(topic.topic())
                            .partitionResult(partitions).build());
                }
            }
            return ElectLeadersResponse.builder().errorCode(version == 0 ? 0 : rejection.error().code())
                    .replicaElectionResults(results).build();
        }

        @Override
        public short error(ElectLeadersResponse response) {
            boolean none = response.errorCode() != 0 || response.replicaElectionResults().isEmpty()
                    || response.replicaElectionResults().get(0).partitionResult().isEmpty();
            return none ? response.errorCode()
                    : response.replicaElectionResults().get(0).partitionResult().get(0).errorCode();
        }

        @Override
        public int timeoutMs(ElectLeadersRequest request) {
            return request.timeoutMs();
        }
    }
}
