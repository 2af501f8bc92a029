package dev.seedlog.sim.workload.hostile;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.message.FetchRequest;
import dev.seedlog.wire.message.FetchResponse;
import java.util.List;

/**
 * Pipelines requests for one fetch session over two connections. The requests add and remove an unauthorized topic
 * while earlier fetches are still waiting, and while records are produced to both the authorized and the unauthorized
 * topic.
 */
final class InterleavedFetches implements HostileAction {

    private static final int MAX_REQUESTS = 5;
    private static final int MAX_WAIT_MS = 1_000;
    private static final long LIFETIME_MS = 3_000;

    @Override
    public void start(HostileClient client) {
        short version = client.version(Api.FETCH, Fetches.FIRST_VERSION_WITH_SESSIONS);
        TopicPartition allowed = client.topics().allowedPartition();
        HostileConnection first = client.connect();
        HostileConnection second = client.random().nextInt(2) == 0 ? first : client.connect();
        List<HostileConnection> connections = List.of(first, second);
        first.send(Api.FETCH, version, Fetches.of(client.topics(), allowed).sessionEpoch(0).build(), response -> {
            int requests = 2 + client.random().nextInt(MAX_REQUESTS - 1);
            for (int epoch = 1; epoch <= requests; epoch++) {
                client.oneOf(connections).send(Api.FETCH, version, next(client, allowed)
                        .sessionId(((FetchResponse) response).sessionId()).sessionEpoch(epoch).build(), any -> {});
            }
            second.send(Api.PRODUCE, client.version(Api.PRODUCE, 0), client.topics().produce(allowed, "wakes"),
                    any -> {});
            client.topics().appendSecret(() -> {});
            connections.forEach(connection -> connection.closeAfter(LIFETIME_MS));
        });
    }

    /** A request that waits for more bytes than the allowed partition has, unless it gets an error. */
    private static FetchRequest.Builder next(HostileClient client, TopicPartition allowed) {
        HostileTopics topics = client.topics();
        TopicPartition partition = client.oneOf(List.of(allowed, HostileTopics.DENIED));
        FetchRequest.Builder request = switch (client.random().nextInt(4)) {
            case 0 -> Fetches.of(topics);
            case 1 -> Fetches.of(topics).forgottenTopicsData(List.of(FetchRequest.ForgottenTopic.builder()
                    .topic(partition.topic()).topicId(topics.id(partition.topic()))
                    .partitions(IntList.of(partition.partition())).build()));
            default -> Fetches.of(topics, partition);
        };
        return request.minBytes(Integer.MAX_VALUE).maxWaitMs(client.random().nextInt(MAX_WAIT_MS))
                .isolationLevel((byte) client.random().nextInt(2));
    }
}
