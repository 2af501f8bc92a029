package dev.seedlog.sim.workload.hostile;

import dev.seedlog.sim.workload.history.RunSituation;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.FetchRequest;
import dev.seedlog.wire.message.FetchResponse;

/**
 * Tries to fetch a topic that the hostile user is not authorized to read. Uses any Fetch version, and poses as a
 * consumer, a broker or a debugging tool.
 */
final class DeniedFetch implements HostileAction {

    private static final short FIRST_VERSION_WITH_REPLICA_STATE = 15;
    private static final int MIN_REPLICA_ID = -3;
    private static final int REPLICA_IDS = 10;

    @Override
    public void start(HostileClient client) {
        short version = client.version(Api.FETCH, 0);
        int replicaId = MIN_REPLICA_ID + client.random().nextInt(REPLICA_IDS);
        FetchRequest.Builder request = Fetches.of(client.topics(), client.topics().allowedPartition(),
                HostileTopics.DENIED);
        if (version < FIRST_VERSION_WITH_REPLICA_STATE) {
            request.replicaId(replicaId);
        } else {
            request.replicaState(FetchRequest.ReplicaState.builder().replicaId(replicaId).build());
        }
        HostileConnection connection = client.connect();
        connection.send(Api.FETCH, version, request.build(), response -> {
            client.reachedIf(RunSituation.FETCH_DENIED, ((FetchResponse) response).responses().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .anyMatch(partition -> partition.errorCode() == ErrorCode.TOPIC_AUTHORIZATION_FAILED.code()));
            connection.close();
        });
    }
}
