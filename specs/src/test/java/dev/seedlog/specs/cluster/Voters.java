package dev.seedlog.specs.cluster;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Uuid;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.AddRaftVoterRequest;
import dev.seedlog.wire.message.AddRaftVoterResponse;
import dev.seedlog.wire.message.DescribeQuorumResponse;
import dev.seedlog.wire.message.RemoveRaftVoterRequest;
import dev.seedlog.wire.message.RemoveRaftVoterResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Shows, adds and removes the voters of a cluster, as an administrator does. */
final class Voters {

    private static final String LISTENER = "CONTROLLER";

    private final SimCluster cluster;

    Voters(SimCluster cluster) {
        this.cluster = cluster;
    }

    /** The ids of the voters in the response of a node. */
    List<Integer> ids(HostPort at) {
        return cluster.quorum(at).currentVoters().stream().map(DescribeQuorumResponse.ReplicaState::replicaId).sorted()
                .toList();
    }

    /** The directory id in the last fetch of a node; zero if it is unknown. */
    Uuid directory(HostPort at, int id) {
        DescribeQuorumResponse.PartitionData quorum = cluster.quorum(at);
        List<DescribeQuorumResponse.ReplicaState> all = new ArrayList<>(quorum.currentVoters());
        all.addAll(quorum.observers());
        return all.stream().filter(replica -> replica.replicaId() == id)
                .max(Comparator.comparingLong(DescribeQuorumResponse.ReplicaState::lastFetchTimestamp))
                .map(DescribeQuorumResponse.ReplicaState::replicaDirectoryId).orElse(Uuid.ZERO);
    }

    /** Requests an addition from a node. Returns the error. */
    int add(HostPort at, SimCluster.Member member, Uuid directory) {
        AddRaftVoterResponse response = cluster.call(at, Api.ADD_RAFT_VOTER, 1, addition(member, directory),
                AddRaftVoterResponse::read);
        return response.errorCode();
    }

    /** Requests an addition without waiting. Runs {@code done} after a successful response. */
    void addLater(HostPort at, SimCluster.Member member, Uuid directory, Runnable done) {
        cluster.callLater(at, Api.ADD_RAFT_VOTER, 1, addition(member, directory), AddRaftVoterResponse::read,
                response -> runIfDone(response.errorCode(), done));
    }

    /** Requests a removal without waiting. Runs {@code done} after a successful response. */
    void removeLater(HostPort at, int id, Uuid directory, Runnable done) {
        cluster.callLater(at, Api.REMOVE_RAFT_VOTER, 0, removal(id, directory), RemoveRaftVoterResponse::read,
                response -> runIfDone(response.errorCode(), done));
    }

    private static void runIfDone(int error, Runnable done) {
        if (error == 0) {
            done.run();
        }
    }

    private static AddRaftVoterRequest addition(SimCluster.Member member, Uuid directory) {
        return AddRaftVoterRequest.builder().clusterId(null).timeoutMs(30_000).voterId(member.id())
                .voterDirectoryId(directory)
                .listeners(List.of(AddRaftVoterRequest.Listener.builder().name(LISTENER)
                        .host(member.controllers().host()).port(member.controllers().port()).build()))
                .ackWhenCommitted(true).build();
    }

    /** Requests a removal from a node. Returns the error. */
    int remove(HostPort at, int id, Uuid directory) {
        RemoveRaftVoterResponse response = cluster.call(at, Api.REMOVE_RAFT_VOTER, 0, removal(id, directory),
                RemoveRaftVoterResponse::read);
        return response.errorCode();
    }

    private static RemoveRaftVoterRequest removal(int id, Uuid directory) {
        return RemoveRaftVoterRequest.builder().clusterId(null).voterId(id).voterDirectoryId(directory).build();
    }
}
