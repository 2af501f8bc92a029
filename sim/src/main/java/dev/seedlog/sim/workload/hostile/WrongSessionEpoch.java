package dev.seedlog.sim.workload.hostile;

import dev.seedlog.sim.workload.history.RunSituation;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.FetchResponse;
import java.util.List;
import java.util.function.Consumer;

/**
 * Repeats or skips an epoch in the hostile client's own fetch session. The broker must reject the request, because the
 * client may have missed an incremental response (KIP-227).
 */
final class WrongSessionEpoch implements HostileAction {

    @Override
    public void start(HostileClient client) {
        Fetching fetching = new Fetching(client.connect(), client,
                client.version(Api.FETCH, Fetches.FIRST_VERSION_WITH_SESSIONS));
        int wrongEpoch = client.oneOf(List.of(1, 3));
        fetching.fetch(0, 0, id -> fetching.fetch(id, 1, second -> fetching.fetch(id, wrongEpoch,
                third -> client.broken("not-fenced", Scope.CLUSTER,
                        "fetch session " + id + " accepted epoch " + wrongEpoch + " after epoch 1"))));
    }

    private record Fetching(HostileConnection connection, HostileClient client, short version) {

        /** Passes on the id of the session if the broker accepts the fetch, and closes the connection otherwise. */
        void fetch(int sessionId, int epoch, Consumer<Integer> onAccepted) {
            HostileTopics topics = client.topics();
            connection.send(Api.FETCH, version,
                    Fetches.of(topics, topics.allowedPartition()).sessionId(sessionId).sessionEpoch(epoch).build(),
                    message -> {
                        FetchResponse response = (FetchResponse) message;
                        client.reachedIf(RunSituation.SESSION_EPOCH_REJECTED,
                                response.errorCode() == ErrorCode.INVALID_FETCH_SESSION_EPOCH.code());
                        if (response.errorCode() == ErrorCode.NONE.code() && response.sessionId() != 0) {
                            onAccepted.accept(response.sessionId());
                        } else {
                            connection.close();
                        }
                    });
        }
    }
}
