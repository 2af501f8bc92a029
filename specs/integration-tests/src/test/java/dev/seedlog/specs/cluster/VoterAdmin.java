package dev.seedlog.specs.cluster;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Uuid;
import dev.seedlog.client.admin.QuorumCalls;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.AddRaftVoterRequest;
import dev.seedlog.wire.message.AddRaftVoterResponse;
import dev.seedlog.wire.message.DescribeQuorumResponse;
import dev.seedlog.wire.message.RemoveRaftVoterRequest;
import dev.seedlog.wire.message.RemoveRaftVoterResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Shows, adds and removes the voters of a cluster, as an administrator does. */
public final class VoterAdmin {

    private static final String LISTENER = "CONTROLLER";

    private final SimulatedCluster cluster;

    public VoterAdmin(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    /** The metadata quorum in a node's DescribeQuorum response. */
    public static DescribeQuorumResponse.PartitionData describe(SimulatedCluster cluster, HostPort at) {
        return describe(cluster, at, 2).topics().get(0).partitions().get(0);
    }

    /** A node's whole DescribeQuorum response. */
    public static DescribeQuorumResponse describe(SimulatedCluster cluster, HostPort at, int version) {
        WireMessage request = QuorumCalls.describe().request((short) version);
        return cluster.call(at, Api.DESCRIBE_QUORUM, version, request, DescribeQuorumResponse::read);
    }

    /** The ids of the voters in the response of a node. */
    public List<Integer> ids(HostPort at) {
        return describe(cluster, at).currentVoters().stream().map(DescribeQuorumResponse.ReplicaState::replicaId)
                .sorted()
                .toList();
    }

    /** The directory id in the last fetch of a node; zero if it is unknown. */
    public Uuid directory(HostPort at, int id) {
        DescribeQuorumResponse.PartitionData quorum = describe(cluster, at);
        List<DescribeQuorumResponse.ReplicaState> all = new ArrayList<>(quorum.currentVoters());
        all.addAll(quorum.observers());
        return all.stream().filter(replica -> replica.replicaId() == id)
                .max(Comparator.comparingLong(DescribeQuorumResponse.ReplicaState::lastFetchTimestamp))
                .map(DescribeQuorumResponse.ReplicaState::replicaDirectoryId).orElse(Uuid.ZERO);
    }

    /** Requests an addition from a node. Returns the error. */
    public int add(HostPort at, SimulatedNode node, Uuid directory) {
        try (WireClient client = sendAddition(at, node, directory)) {
            return receiveAddition(client);
        }
    }

    /** Requests an addition on a new connection, without waiting for the response. */
    public WireClient sendAddition(HostPort at, SimulatedNode node, Uuid directory) {
        WireClient client = cluster.connect(at);
        client.send(Api.ADD_RAFT_VOTER, 1, addition(node, directory));
        return client;
    }

    /** Requests a removal on a new connection, without waiting for the response. */
    public WireClient sendRemoval(HostPort at, int id, Uuid directory) {
        WireClient client = cluster.connect(at);
        client.send(Api.REMOVE_RAFT_VOTER, 0, removal(id, directory));
        return client;
    }

    /** Waits for the error code in the response to {@link #sendAddition}. */
    public static int receiveAddition(WireClient client) {
        return client.receive(Api.ADD_RAFT_VOTER, 1, AddRaftVoterResponse::read).errorCode();
    }

    /** Waits for the error code in the response to {@link #sendRemoval}. */
    public static int receiveRemoval(WireClient client) {
        return client.receive(Api.REMOVE_RAFT_VOTER, 0, RemoveRaftVoterResponse::read).errorCode();
    }

    private static AddRaftVoterRequest addition(SimulatedNode node, Uuid directory) {
        return AddRaftVoterRequest.builder().clusterId(null).timeoutMs(30_000).voterId(node.id())
                .voterDirectoryId(directory)
                .listeners(List.of(AddRaftVoterRequest.Listener.builder().name(LISTENER)
                        .host(node.controllerAddress().host()).port(node.controllerAddress().port()).build()))
                .ackWhenCommitted(true).build();
    }

    /** Requests a removal from a node. Returns the error. */
    public int remove(HostPort at, int id, Uuid directory) {
        try (WireClient client = sendRemoval(at, id, directory)) {
            return receiveRemoval(client);
        }
    }

    private static RemoveRaftVoterRequest removal(int id, Uuid directory) {
        return RemoveRaftVoterRequest.builder().clusterId(null).voterId(id).voterDirectoryId(directory).build();
    }
}
