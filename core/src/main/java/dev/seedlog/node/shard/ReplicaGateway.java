package dev.seedlog.node.shard;

import dev.seedlog.controller.node.AllocateProducerIdsHandler;
import dev.seedlog.controller.partition.AlterPartitionHandler;
import dev.seedlog.controller.partition.AssignReplicasToDirsHandler;
import dev.seedlog.forwarding.ControllerGateway;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.server.shard.ShardMailbox;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.AllocateProducerIdsRequest;
import dev.seedlog.wire.message.AllocateProducerIdsResponse;
import dev.seedlog.wire.message.AlterPartitionRequest;
import dev.seedlog.wire.message.AlterPartitionResponse;
import dev.seedlog.wire.message.AssignReplicasToDirsRequest;
import dev.seedlog.wire.message.AssignReplicasToDirsResponse;

/**
 * Sends AlterPartition, AssignReplicasToDirs and AllocateProducerIds requests to the active controller on behalf of all
 * shards. Runs on the control loop.
 */
public final class ReplicaGateway {

    private static final long TIMEOUT_MS = 30_000;

    private final ControllerGateway controller;
    private final ShardMailbox mailbox;

    public ReplicaGateway(ControllerGateway controller, ShardMailbox mailbox) {
        this.controller = controller;
        this.mailbox = mailbox;
    }

    private void alterPartition(AlterPartitionRequest request, Reply<AlterPartitionResponse> reply) {
        controller.submit(AlterPartitionHandler.CALL, Api.ALTER_PARTITION.highestVersion(), request,
                TIMEOUT_MS, reply);
    }

    private void assignDirectories(AssignReplicasToDirsRequest request, Reply<AssignReplicasToDirsResponse> reply) {
        controller.submit(AssignReplicasToDirsHandler.CALL, Api.ASSIGN_REPLICAS_TO_DIRS.highestVersion(),
                request, TIMEOUT_MS, reply);
    }

    private void allocateProducerIds(AllocateProducerIdsRequest request, Reply<AllocateProducerIdsResponse> reply) {
        controller.submit(AllocateProducerIdsHandler.CALL, request, TIMEOUT_MS, reply);
    }

    /** Forwards a request from a worker shard to the controller. */
    public void onMail(int from, ShardControlMessage.AskController asked) {
        if (asked.request() instanceof AlterPartitionRequest request) {
            alterPartition(request, new MailedReply<>(from, asked.number()));
        } else if (asked.request() instanceof AllocateProducerIdsRequest request) {
            allocateProducerIds(request, new MailedReply<>(from, asked.number()));
        } else {
            assignDirectories((AssignReplicasToDirsRequest) asked.request(), new MailedReply<>(from, asked.number()));
        }
    }

    /** Sends the response to the shard that asked. */
    private final class MailedReply<A extends WireMessage> implements Reply<A> {
        private final int to;
        private final long number;

        private MailedReply(int to, long number) {
            this.to = to;
            this.number = number;
        }

        @Override
        public void respond(A response) {
            mailbox.send(to, new ShardControlMessage.ControllerResponse(number, response, null));
        }

        @Override
        public void reject(Rejection rejection) {
            mailbox.send(to, new ShardControlMessage.ControllerResponse(number, null, rejection));
        }
    }
}
