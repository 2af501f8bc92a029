package dev.seedlog.server.admin;

import dev.seedlog.controller.call.ControllerCall;
import dev.seedlog.controller.node.AllocateProducerIdsHandler;
import dev.seedlog.controller.node.BrokerHeartbeatHandler;
import dev.seedlog.controller.node.BrokerRegistrationHandler;
import dev.seedlog.controller.node.NodeRegistrationHandler;
import dev.seedlog.controller.partition.AlterPartitionHandler;
import dev.seedlog.controller.partition.AssignReplicasToDirsHandler;
import dev.seedlog.forwarding.ControllerGateway;
import dev.seedlog.metadata.security.AclOperation;
import dev.seedlog.metadata.security.ResourceType;
import dev.seedlog.quorum.raft.QuorumHandlers;
import dev.seedlog.request.RequestHandler;
import dev.seedlog.request.RequestOrigin;
import dev.seedlog.request.RequestReader;
import dev.seedlog.server.partition.FetchHandler;
import dev.seedlog.server.pipeline.ApiRow;
import dev.seedlog.server.pipeline.ApiTable;
import dev.seedlog.server.quota.QuotaClass;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.BeginQuorumEpochRequest;
import dev.seedlog.wire.message.BeginQuorumEpochResponse;
import dev.seedlog.wire.message.BrokerHeartbeatRequest;
import dev.seedlog.wire.message.EndQuorumEpochRequest;
import dev.seedlog.wire.message.EndQuorumEpochResponse;
import dev.seedlog.wire.message.EnvelopeRequest;
import dev.seedlog.wire.message.EnvelopeResponse;
import dev.seedlog.wire.message.FetchRequest;
import dev.seedlog.wire.message.FetchSnapshotRequest;
import dev.seedlog.wire.message.FetchSnapshotResponse;
import dev.seedlog.wire.message.UpdateRaftVoterRequest;
import dev.seedlog.wire.message.UpdateRaftVoterResponse;
import dev.seedlog.wire.message.VoteRequest;
import dev.seedlog.wire.message.VoteResponse;
import java.util.function.BiConsumer;

/** Registers the APIs that cluster nodes call on controller listeners: Raft, node lifecycle and request forwarding. */
public final class QuorumApis {

    private final ApiTable apis;

    /** Adds rows to the table of a controller listener. */
    public QuorumApis(ApiTable apis) {
        this.apis = apis;
    }

    /** Adds the APIs of the replicas of the metadata log. */
    public void registerReplication(QuorumHandlers quorum) {
        internal(Api.VOTE, VoteRequest::read).failsWithErrorCode(VoteResponse::ofError).handledBy(quorum::vote);
        internal(Api.BEGIN_QUORUM_EPOCH, BeginQuorumEpochRequest::read)
                .failsWithErrorCode(BeginQuorumEpochResponse::ofError).handledBy(quorum::begin);
        internal(Api.END_QUORUM_EPOCH, EndQuorumEpochRequest::read)
                .failsWithErrorCode(EndQuorumEpochResponse::ofError).handledBy(quorum::end);
        internal(Api.FETCH, FetchRequest::read).failsWith(FetchHandler::failed).handledBy(quorum::fetch);
        internal(Api.FETCH_SNAPSHOT, FetchSnapshotRequest::read)
                .failsWithErrorCode(FetchSnapshotResponse::ofError).handledBy(quorum::fetchSnapshot);
        internal(Api.UPDATE_RAFT_VOTER, UpdateRaftVoterRequest::read)
                .failsWithErrorCode(UpdateRaftVoterResponse::ofError).handledBy(quorum::updateVoter);
    }

    /**
     * Adds the APIs that brokers and controllers use to register.
     *
     * @param contacts receives the connection of each heartbeat
     */
    public void registerNodes(ControllerGateway controller,
            BiConsumer<BrokerHeartbeatRequest, RequestOrigin> contacts) {
        decided(BrokerRegistrationHandler.CALL, controller);
        var heartbeat = BrokerHeartbeatHandler.CALL;
        RequestHandler<BrokerHeartbeatRequest> heartbeats = new ControllerCallHandler<>(heartbeat, controller);
        internal(heartbeat.api(), heartbeat.requests()).failsWith(heartbeat::failed)
                .handledBy((context, request) -> {
                    contacts.accept(request, context.connection());
                    heartbeats.handle(context, request);
                });
        decided(NodeRegistrationHandler.REGISTER_CALL, controller);
        decided(AllocateProducerIdsHandler.CALL, controller);
        decided(AlterPartitionHandler.CALL, controller);
        decided(AssignReplicasToDirsHandler.CALL, controller);
    }

    /** Adds the API with which brokers forward clients' requests. */
    public void registerForwarding(EnvelopeHandler envelopes) {
        internal(Api.ENVELOPE, EnvelopeRequest::read).failsWithErrorCode(EnvelopeResponse::ofError)
                .handledBy(envelopes::handle);
    }

    private <Q extends WireMessage> void decided(ControllerCall<Q, ?> call, ControllerGateway controller) {
        internal(call.api(), call.requests()).failsWith(call::failed)
                .handledBy(new ControllerCallHandler<>(call, controller));
    }

    private <Q extends WireMessage> ApiRow<Q> internal(Api api, RequestReader<Q> reader) {
        return apis.serve(api, reader).needs(AclOperation.CLUSTER_ACTION, ResourceType.CLUSTER)
                .countsAs(QuotaClass.EXEMPT);
    }
}
