package dev.seedlog.controller.partition;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Uuid;
import dev.seedlog.controller.call.BalancerRequests;
import dev.seedlog.controller.call.CallContext;
import dev.seedlog.controller.call.ControllerCall;
import dev.seedlog.controller.call.ControllerState;
import dev.seedlog.controller.call.PartitionIndex;
import dev.seedlog.controller.call.RecordList;
import dev.seedlog.controller.call.SimpleControllerCall;
import dev.seedlog.controller.call.TopicNames;
import dev.seedlog.controller.placement.NewPartitions;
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
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.extension.BalancerRequestField;
import dev.seedlog.wire.extension.BalancerStatusWantedField;
import dev.seedlog.wire.extension.BudgetWarningsField;
import dev.seedlog.wire.extension.BudgetWarningsWantedField;
import dev.seedlog.wire.extension.Extension;
import dev.seedlog.wire.message.AlterPartitionReassignmentsRequest;
import dev.seedlog.wire.message.AlterPartitionReassignmentsRequest.ReassignablePartition;
import dev.seedlog.wire.message.AlterPartitionReassignmentsRequest.ReassignableTopic;
import dev.seedlog.wire.message.AlterPartitionReassignmentsResponse;
import dev.seedlog.wire.message.AlterPartitionReassignmentsResponse.ReassignablePartitionResponse;
import dev.seedlog.wire.message.AlterPartitionReassignmentsResponse.ReassignableTopicResponse;
import dev.seedlog.wire.message.ListPartitionReassignmentsRequest;
import dev.seedlog.wire.message.ListPartitionReassignmentsRequest.ListPartitionReassignmentsTopics;
import dev.seedlog.wire.message.ListPartitionReassignmentsResponse;
import dev.seedlog.wire.message.ListPartitionReassignmentsResponse.OngoingPartitionReassignment;
import dev.seedlog.wire.message.ListPartitionReassignmentsResponse.OngoingTopicReassignment;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Handles AlterPartitionReassignments, versions 0 and 1, and ListPartitionReassignments (KIP-455). The new replicas are
 * first added to the existing replica set. When enough replicas are in sync, the leader confirms the removal of the old
 * replicas ({@link PartitionChangeBuilder}). Each partition is reassigned or rejected independently.
 *
 * <p>A request that carries a Seedlog-specific field for the built-in partition balancer is passed to
 * {@link BalancerRequests} instead.
 */
public final class AlterPartitionReassignmentsHandler {

    /** AlterPartitionReassignments as nodes send it to the active controller. */
    public static final ControllerCall<AlterPartitionReassignmentsRequest, AlterPartitionReassignmentsResponse> CALL =
            new Call();
    /**
     * ListPartitionReassignments as nodes send it to the active controller. Its timeout is ignored, because clients
     * send 0.
     */
    public static final ControllerCall<ListPartitionReassignmentsRequest,
            ListPartitionReassignmentsResponse> LIST_CALL =
                    new SimpleControllerCall<>(Api.LIST_PARTITION_REASSIGNMENTS,
                            ListPartitionReassignmentsRequest::read,
                            ListPartitionReassignmentsResponse::read,
                            AlterPartitionReassignmentsHandler::list,
                            rejection -> ListPartitionReassignmentsResponse.builder()
                                    .errorCode(rejection.error().code())
                                    .errorMessage(rejection.message()).build(),
                            ListPartitionReassignmentsResponse::errorCode);

    private final MetadataImage image;
    private final PartitionIndex index;
    private final LeadershipChanges changes;
    private final RecordList records = new RecordList();
    private final Set<TopicPartitionId> requested = new TreeSet<>();

    AlterPartitionReassignmentsHandler(ControllerState controller) {
        this.image = controller.image();
        this.index = controller.partitions();
        this.changes = new LeadershipChanges(controller);
    }

    Decision<MetadataRecord, AlterPartitionReassignmentsResponse> decide(AlterPartitionReassignmentsRequest request) {
        List<ReassignableTopicResponse> topics = new ArrayList<>();
        for (ReassignableTopic asked : request.topics()) {
            List<ReassignablePartitionResponse> partitions = new ArrayList<>();
            for (ReassignablePartition partition : asked.partitions()) {
                Rejection result = reassign(asked.name(), partition, request.allowReplicationFactorChange());
                partitions.add(ReassignablePartitionResponse.builder().partitionIndex(partition.partitionIndex())
                        .errorCode(result.error().code()).errorMessage(result.message()).build());
            }
            topics.add(ReassignableTopicResponse.builder().name(asked.name()).partitions(partitions).build());
        }
        return Decision.atomic(records.list(), AlterPartitionReassignmentsResponse.builder().errorMessage(null)
                .allowReplicationFactorChange(request.allowReplicationFactorChange()).responses(topics).build());
    }

    private Rejection reassign(String name, ReassignablePartition asked, boolean mayChangeFactor) {
        try {
            TopicImage topic = image.topics().topic(name);
            PartitionImage partition = topic == null ? null : topic.partition(asked.partitionIndex());
            if (topic == null || partition == null) {
                throw new RejectedException(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                        "There is no partition " + TopicNames.abbreviate(name) + "-" + asked.partitionIndex() + ".");
            }
            if (!requested.add(new TopicPartitionId(topic.id(), asked.partitionIndex()))) {
                // Two changes that are based on the same state could combine into an assignment that nobody requested.
                throw new RejectedException(ErrorCode.INVALID_REQUEST,
                        "The request contains partition " + name + "-" + asked.partitionIndex() + " more than once.");
            }
            MetadataRecord record =
                    asked.replicas() == null ? cancel(topic, partition, asked.partitionIndex())
                            : move(topic, partition, asked, mayChangeFactor);
            if (record != null) {
                records.add(record);
            }
            return Rejection.of(ErrorCode.NONE);
        } catch (RejectedException e) {
            if (e.rejection().error() == ErrorCode.POLICY_VIOLATION) {
                // The limit applies to the whole request, not to this partition.
                throw e;
            }
            return e.rejection();
        }
    }

    private @Nullable MetadataRecord move(TopicImage topic, PartitionImage partition, ReassignablePartition asked,
            boolean mayChangeFactor) {
        IntList wanted = requireNonNull(asked.replicas());
        NewPartitions.requireValid(image.cluster(), wanted, 0);
        int factor = partition.assignment().target().size();
        if (!mayChangeFactor && wanted.size() != factor) {
            throw new RejectedException(ErrorCode.INVALID_REPLICATION_FACTOR,
                    "The replication factor would change from "
                            + factor + " to " + wanted.size() + ".");
        }
        NewPartitions.requireStaying(image, without(wanted, partition.replicas()));
        return changes.reassigner(topic, partition, wanted).change(topic.id(), asked.partitionIndex());
    }

    /**
     * Cancels a reassignment ({@link LeadershipChanges#canceller}). As in Kafka, the request is rejected if no original
     * replica could lead without an unclean election, unless the topic allows unclean elections.
     */
    private @Nullable MetadataRecord cancel(TopicImage topic, PartitionImage partition, int id) {
        List<Integer> adding = partition.assignment().adding();
        if (!isMoving(partition)) {
            throw new RejectedException(ErrorCode.NO_REASSIGNMENT_IN_PROGRESS, "No reassignment is in progress.");
        }
        List<Integer> replicas = without(partition.replicas(), adding);
        List<Integer> isr = without(partition.isr(), adding);
        boolean unclean = changes.election(topic, partition) == Election.UNCLEAN;
        List<Integer> eligible = without(partition.elr(), adding);
        IntPredicate mayLead = changes.inOnlineDirectory(partition, image.cluster()::isActive);
        boolean hasNoCleanLeader = !unclean && isr.isEmpty() && eligible.stream().noneMatch(mayLead::test);
        if (replicas.isEmpty() || hasNoCleanLeader) {
            throw new RejectedException(ErrorCode.INVALID_REPLICA_ASSIGNMENT, "The reassignment of " + topic.name()
                    + "-" + id + " cannot be cancelled without an unclean leader election.");
        }
        return changes.canceller(topic, partition, replicas).election(changes.election(topic, partition))
                .change(topic.id(), id);
    }

    private static Decision<MetadataRecord, ListPartitionReassignmentsResponse> list(CallContext call,
            ListPartitionReassignmentsRequest request) {
        if (BudgetWarningsWantedField.isIn(request)) {
            return Decision.read(ListPartitionReassignmentsResponse.builder().errorMessage(null)
                    .unknownTaggedFields(Extension.fields(new BudgetWarningsField(call.controller().warnings())))
                    .build());
        }
        return BalancerStatusWantedField.isIn(request) ? call.controller().balancer().describe(call.at())
                : new AlterPartitionReassignmentsHandler(call.controller())
                        .list(request);
    }

    private Decision<MetadataRecord, ListPartitionReassignmentsResponse> list(
            ListPartitionReassignmentsRequest request) {
        List<OngoingTopicReassignment> topics = new ArrayList<>();
        if (request.topics() == null) {
            Map<Uuid, List<Integer>> byTopic = new LinkedHashMap<>();
            index.in(PartitionCondition.REASSIGNING).forEach(
                    each -> byTopic.computeIfAbsent(each.topic().id(), id -> new ArrayList<>()).add(each.number()));
            byTopic.forEach((id, numbers) -> list(requireNonNull(image.topics().topic(id)), numbers, topics));
        } else {
            for (ListPartitionReassignmentsTopics asked : request.topics()) {
                TopicImage topic = image.topics().topic(asked.name());
                if (topic != null) {
                    list(topic, asked.partitionIndexes(), topics);
                }
            }
        }
        return Decision.read(ListPartitionReassignmentsResponse.builder().errorMessage(null).topics(topics).build());
    }

    private static void list(TopicImage topic, List<Integer> ids, List<OngoingTopicReassignment> topics) {
        List<OngoingPartitionReassignment> moving = new ArrayList<>();
        for (int id : ids) {
            PartitionImage partition = topic.partition(id);
            if (partition != null && isMoving(partition)) {
                moving.add(OngoingPartitionReassignment.builder().partitionIndex(id).replicas(partition.replicas())
                        .addingReplicas(partition.assignment().adding())
                        .removingReplicas(partition.assignment().removing()).build());
            }
        }
        if (!moving.isEmpty()) {
            topics.add(OngoingTopicReassignment.builder().name(topic.name()).partitions(moving).build());
        }
    }

    private static boolean isMoving(PartitionImage partition) {
        return partition.assignment().isChanging();
    }

    private static List<Integer> without(IntList list, List<Integer> gone) {
        List<Integer> kept = new ArrayList<>(list);
        kept.removeAll(gone);
        return kept;
    }

    /** Each partition gets the error of the request as well, because clients read it there. */
    private static final class Call
            extends ControllerCall<AlterPartitionReassignmentsRequest, AlterPartitionReassignmentsResponse> {
        Call() {
            super(Api.ALTER_PARTITION_REASSIGNMENTS, AlterPartitionReassignmentsRequest::read,
                    AlterPartitionReassignmentsResponse::read);
        }

        @Override
        protected Decision<MetadataRecord, AlterPartitionReassignmentsResponse> decide(
                CallContext call, AlterPartitionReassignmentsRequest request) {
            BalancerRequestField toBalancer = BalancerRequestField.in(request);
            if (toBalancer != null) {
                return call.controller().balancer().submit(toBalancer, call.at());
            }
            return new AlterPartitionReassignmentsHandler(call.controller())
                    .decide(request);
        }

        @Override
        public AlterPartitionReassignmentsResponse rejected(AlterPartitionReassignmentsRequest request, short version,
                Rejection rejection) {
            List<ReassignableTopicResponse> topics = new ArrayList<>();
            for (ReassignableTopic topic : request.topics()) {
                List<ReassignablePartitionResponse> partitions = new ArrayList<>();
                for (ReassignablePartition partition : topic.partitions()) {
                    partitions.add(ReassignablePartitionResponse.builder()
                            .partitionIndex(partition.partitionIndex()).errorCode(rejection.error().code())
                            .errorMessage(rejection.message()).build());
                }
                topics.add(ReassignableTopicResponse.builder().name(topic.name())
                        .partitions(partitions).build());
            }
            return AlterPartitionReassignmentsResponse.builder().errorCode(rejection.error().code())
                    .errorMessage(rejection.message()).responses(topics).build();
        }

        @Override
        public short error(AlterPartitionReassignmentsResponse response) {
            return response.errorCode();
        }

        @Override
        public int timeoutMs(AlterPartitionReassignmentsRequest request) {
            return request.timeoutMs();
        }
    }
}
