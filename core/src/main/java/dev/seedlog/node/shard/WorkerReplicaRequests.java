package dev.seedlog.node.shard;

import static java.util.Objects.requireNonNull;

import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.server.shard.ShardMailbox;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.AllocateProducerIdsRequest;
import dev.seedlog.wire.message.AllocateProducerIdsResponse;
import dev.seedlog.wire.message.AlterPartitionRequest;
import dev.seedlog.wire.message.AlterPartitionResponse;
import dev.seedlog.wire.message.AssignReplicasToDirsRequest;
import dev.seedlog.wire.message.AssignReplicasToDirsResponse;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Sends a worker shard's controller requests via the control loop, which holds the controller connections. */
final class WorkerReplicaRequests implements ShardControllerRequests {

    /** A pending reply with the type of its response. */
    private record Asked<A>(Reply<A> reply, Function<WireMessage, A> type) {

        void take(@Nullable WireMessage response, @Nullable Rejection rejection) {
            if (response == null) {
                reply.reject(requireNonNull(rejection));
            } else {
                reply.respond(type.apply(response));
            }
        }
    }

    private final ShardMailbox mailbox;
    private final Map<Long, Asked<?>> asked = new TreeMap<>();
    private long lastNumber;

    WorkerReplicaRequests(ShardMailbox mailbox) {
        this.mailbox = mailbox;
    }

    @Override
    public void alterPartition(AlterPartitionRequest request, Reply<AlterPartitionResponse> reply) {
        ask(request, new Asked<>(reply, AlterPartitionResponse.class::cast));
    }

    @Override
    public void reportUnreachable(List<Integer> brokerIds) {
        mailbox.send(mailbox.controlLoop(), new ShardControlMessage.Unreachable(brokerIds));
    }

    @Override
    public void reportReached(int brokerId, long brokerEpoch) {
        mailbox.send(mailbox.controlLoop(), new ShardControlMessage.Reached(brokerId, brokerEpoch));
    }

    @Override
    public void assignDirectories(AssignReplicasToDirsRequest request, Reply<AssignReplicasToDirsResponse> reply) {
        ask(request, new Asked<>(reply, AssignReplicasToDirsResponse.class::cast));
    }

    @Override
    public void allocateProducerIds(AllocateProducerIdsRequest request, Reply<AllocateProducerIdsResponse> reply) {
        ask(request, new Asked<>(reply, AllocateProducerIdsResponse.class::cast));
    }

    private void ask(WireMessage request, Asked<?> waiting) {
        asked.put(++lastNumber, waiting);
        mailbox.send(mailbox.controlLoop(), new ShardControlMessage.AskController(lastNumber, request));
    }

    void onMail(ShardControlMessage.ControllerResponse said) {
        requireNonNull(asked.remove(said.number())).take(said.response(), said.rejection());
    }
}
