package dev.seedlog.sim.workload.hostile;

import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.ApiVersionsRequest;

/** Pipelines requests and never reads a response. Sometimes the responses wait behind a fetch that never completes. */
final class UnreadResponses implements HostileAction {

    private static final int MAX_REQUESTS = 300;

    @Override
    public void start(HostileClient client) {
        HostileConnection connection = client.connect();
        connection.whenReady(connection::pauseReads);
        if (client.random().nextInt(2) == 0) {
            connection.send(Api.FETCH, client.version(Api.FETCH, 0),
                    Fetches.of(client.topics(), client.topics().allowedPartition()).minBytes(Integer.MAX_VALUE)
                            .maxBytes(Integer.MAX_VALUE).maxWaitMs(Integer.MAX_VALUE).build(),
                    response -> {});
        }
        for (int left = client.random().nextInt(MAX_REQUESTS); left >= 0; left--) {
            connection.send(Api.API_VERSIONS, (short) 0, ApiVersionsRequest.builder().build(), response -> {});
        }
    }
}
