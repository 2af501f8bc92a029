package dev.seedlog.server.txn;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.Uuid;
import dev.seedlog.coordinator.CoordinatorRuntime;
import dev.seedlog.env.Probes;
import dev.seedlog.env.Timers;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.machine.GroupStateMachine;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.metadata.InternalTopics;
import dev.seedlog.metadata.security.AclOperation;
import dev.seedlog.metadata.security.ResourceType;
import dev.seedlog.replica.Replica;
import dev.seedlog.replica.leader.Acks;
import dev.seedlog.replica.leader.AppendOutcome;
import dev.seedlog.replica.leader.PendingProduce;
import dev.seedlog.replica.leader.TransactionMarker;
import dev.seedlog.replica.lookup.PartitionLookup;
import dev.seedlog.request.RequestContext;
import dev.seedlog.request.grant.Grant;
import dev.seedlog.server.security.Permission;
import dev.seedlog.server.service.ResultCollector;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.WriteTxnMarkersRequest;
import dev.seedlog.wire.message.WriteTxnMarkersRequest.WritableTxnMarker;
import dev.seedlog.wire.message.WriteTxnMarkersRequest.WritableTxnMarkerTopic;
import dev.seedlog.wire.message.WriteTxnMarkersResponse;
import dev.seedlog.wire.message.WriteTxnMarkersResponse.WritableTxnMarkerPartitionResult;
import dev.seedlog.wire.message.WriteTxnMarkersResponse.WritableTxnMarkerResult;
import dev.seedlog.wire.message.WriteTxnMarkersResponse.WritableTxnMarkerTopicResult;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Handles WriteTxnMarkers, versions 1 and 2: appends commit or abort markers to partitions. Version 2 adds the
 * transaction version (KIP-1228). The response waits until the markers are committed. Markers for
 * {@code __consumer_offsets} go through the group coordinator, which applies or discards the transaction's pending
 * offsets.
 */
final class WriteTxnMarkersHandler {

    /** Shorter than the wait of a coordinator, so that one slow partition does not cost it the other results. */
    private static final long TIMEOUT_MS = 5_000;

    private final PartitionLookup lookup;
    private final CoordinatorRuntime<GroupRecord, GroupStateMachine> groups;
    private final Timers timers;
    private final Probes probes;

    WriteTxnMarkersHandler(PartitionLookup lookup, CoordinatorRuntime<GroupRecord, GroupStateMachine> groups,
            Timers timers, Probes probes) {
        this.lookup = lookup;
        this.groups = groups;
        this.timers = timers;
        this.probes = probes;
    }

    void handle(RequestContext context, WriteTxnMarkersRequest request) {
        Grant grant = lookup.grants().asNodeOr(context.client(), AclOperation.ALTER, ResourceType.CLUSTER,
                Permission.CLUSTER_NAME);
        if (grant == null) {
            context.respond(failed(request, context.version(), ErrorCode.CLUSTER_AUTHORIZATION_FAILED));
            return;
        }
        ResultCollector<ErrorCode> errors = new ResultCollector<>(context,
                each -> context.respond(response(request, each.iterator()::next)));
        Written written = new Written();
        for (WritableTxnMarker marker : request.markers()) {
            TransactionMarker wanted = new TransactionMarker(marker.producerId(), marker.producerEpoch(),
                    marker.transactionResult(), marker.coordinatorEpoch(), marker.transactionVersion());
            for (WritableTxnMarkerTopic topic : marker.topics()) {
                for (int partition : topic.partitionIndexes()) {
                    Reply<ErrorCode> reply = errors.next(WriteTxnMarkersHandler::errorOf);
                    if (topic.name().equals(InternalTopics.CONSUMER_OFFSETS)) {
                        groups.endTransaction(partition, wanted, reply);
                    } else {
                        written.add(write(grant, topic.name(), partition, wanted, written.pending), reply);
                    }
                }
            }
        }
        written.pending.begin(timers, Nanos.ofMillis(TIMEOUT_MS));
        errors.allAsked();
    }

    /** Waits for the appended markers to be replicated, and then reports each partition's result. */
    private static final class Written {
        private final List<PendingProduce.Part> parts = new ArrayList<>();
        private final List<Reply<ErrorCode>> replies = new ArrayList<>();
        private final PendingProduce pending = new PendingProduce(Acks.ALL, this::respond);

        private void add(PendingProduce.Part part, Reply<ErrorCode> reply) {
            parts.add(part);
            replies.add(reply);
        }

        private void respond() {
            for (int i = 0; i < parts.size(); i++) {
                replies.get(i).respond(parts.get(i).error());
            }
        }
    }

    /** Transaction coordinators understand partition errors, but not those of group coordinators. */
    private static ErrorCode errorOf(Rejection rejection) {
        return switch (rejection.error()) {
            case NOT_COORDINATOR, COORDINATOR_LOAD_IN_PROGRESS, COORDINATOR_NOT_AVAILABLE ->
                    ErrorCode.NOT_LEADER_OR_FOLLOWER;
            default -> rejection.error();
        };
    }

    private PendingProduce.Part write(Grant grant, String topic, int partition, TransactionMarker marker,
            PendingProduce pending) {
        PartitionLookup.Result result = lookup.find(grant, Uuid.ZERO, topic, partition);
        Replica replica = result.replica();
        ErrorCode error = result.error();
        if (error != ErrorCode.NONE) {
            return pending.addRejected(error, null);
        }
        AppendOutcome outcome = requireNonNull(replica).requireLeader().endTransaction(marker);
        if (outcome.accepted() && outcome.baseOffset() < 0) {
            probes.hit("broker.marker.repeated");
        }
        return pending.add(replica.leader(), outcome);
    }

    private static WriteTxnMarkersResponse response(WriteTxnMarkersRequest request, Supplier<ErrorCode> errors) {
        List<WritableTxnMarkerResult> markers = new ArrayList<>(request.markers().size());
        for (WritableTxnMarker marker : request.markers()) {
            List<WritableTxnMarkerTopicResult> topics = new ArrayList<>(marker.topics().size());
            for (WritableTxnMarkerTopic topic : marker.topics()) {
                List<WritableTxnMarkerPartitionResult> partitions = new ArrayList<>(topic.partitionIndexes().size());
                for (int partition : topic.partitionIndexes()) {
                    partitions.add(WritableTxnMarkerPartitionResult.builder().partitionIndex(partition)
                            .errorCode(errors.get().code()).build());
                }
                topics.add(WritableTxnMarkerTopicResult.builder().name(topic.name()).partitions(partitions).build());
            }
            markers.add(WritableTxnMarkerResult.builder().producerId(marker.producerId()).topics(topics).build());
        }
        return WriteTxnMarkersResponse.builder().markers(markers).build();
    }

    /** The response if the entire request fails. */
    static WireMessage failed(WriteTxnMarkersRequest request, short version, ErrorCode error) {
        return response(request, () -> error);
    }
}
