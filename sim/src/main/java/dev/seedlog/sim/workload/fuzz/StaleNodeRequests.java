package dev.seedlog.sim.workload.fuzz;

import dev.seedlog.base.HostPort;
import dev.seedlog.env.event.Subject;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.sim.workload.history.RunSituation;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.sim.workload.hostile.HostileConnection;
import dev.seedlog.sim.workload.hostile.RequestGenerator;
import dev.seedlog.sim.workload.hostile.ValidValues;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Impersonates a zombie broker, a deposed leader, and a node of another cluster. Each request is valid except for one
 * epoch or id, and every controller must reject it.
 */
record StaleNodeRequests(List<HostPort> controllers) implements Consumer<FuzzClient> {

    /** Broker epochs are metadata log offsets, and the first record is never a registration. */
    private static final long OLD_BROKER_EPOCH = 0;

    @Override
    public void accept(FuzzClient client) {
        PartitionImage partition = client.metadata().topics().partition(client.topicId(FuzzClient.TOPIC), 0);
        if (partition == null || !partition.hasLeader()) {
            return;
        }
        Sender sender = new Sender(client, client.connect(client.oneOf(controllers)), partition);
        for (Api api : List.of(Api.BROKER_HEARTBEAT, Api.ALTER_PARTITION, Api.ALLOCATE_PRODUCER_IDS,
                Api.ASSIGN_REPLICAS_TO_DIRS)) {
            sender.expectRejection(api, Map.of("brokerEpoch", OLD_BROKER_EPOCH), ErrorCode.STALE_BROKER_EPOCH,
                    RunSituation.STALE_BROKER_EPOCH);
        }
        sender.expectRejection(Api.ALTER_PARTITION, Map.of("leaderEpoch", partition.leaderEpoch() - 1),
                ErrorCode.FENCED_LEADER_EPOCH, RunSituation.STALE_LEADER_EPOCH);
        sender.expectRejection(Api.ALTER_PARTITION, Map.of("partitionEpoch", partition.partitionEpoch() - 1),
                ErrorCode.INVALID_UPDATE_VERSION, RunSituation.STALE_PARTITION_EPOCH);
        int replica = client.oneOf(partition.replicas());
        if (replica != partition.leader()) {
            sender.expectRejection(Api.ALTER_PARTITION,
                    Map.of("brokerId", replica, "brokerEpoch", client.metadata().cluster().brokerEpoch(replica)),
                    ErrorCode.INVALID_REQUEST, RunSituation.NON_LEADER_ISR_CHANGE);
        }
        for (Api api : List.of(Api.BROKER_REGISTRATION, Api.VOTE, Api.BEGIN_QUORUM_EPOCH, Api.END_QUORUM_EPOCH,
                Api.FETCH_SNAPSHOT, Api.REMOVE_RAFT_VOTER, Api.UPDATE_RAFT_VOTER)) {
            sender.expectRejection(api, Map.of("clusterId", "another-cluster"), ErrorCode.INCONSISTENT_CLUSTER_ID,
                    RunSituation.FOREIGN_CLUSTER);
        }
    }

    /** Sends requests in the name of a partition's leader. */
    private record Sender(FuzzClient client, HostileConnection connection, PartitionImage partition) {

        void expectRejection(Api api, Map<String, Object> wrongFields, ErrorCode expected, RunSituation situation) {
            ValidValues values = client.validValues(FuzzClient.PREFIX);
            values.put(partition.leader(), "brokerId");
            values.put(client.metadata().cluster().brokerEpoch(partition.leader()), "brokerEpoch");
            values.put(partition.leaderEpoch(), "leaderEpoch");
            values.put(partition.partitionEpoch(), "partitionEpoch");
            values.put(List.copyOf(partition.isr()), "newIsr");
            wrongFields.forEach((field, value) -> values.put(value, field));
            short version = client.version(api);
            connection.send(api, version, RequestGenerator.generate(api, version, values), response -> {
                Set<ErrorCode> errors = HostileConnection.errorsIn(response);
                client.recorder().reachedIf(situation, errors.contains(expected));
                if (errors.isEmpty()) {
                    client.recorder().broken("not-fenced", Scope.of(Subject.api(api)), situation.title() + ", and "
                            + api.apiName() + " succeeded instead of returning " + expected);
                }
            });
        }
    }
}
