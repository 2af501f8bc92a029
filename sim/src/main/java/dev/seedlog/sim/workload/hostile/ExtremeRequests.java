package dev.seedlog.sim.workload.hostile;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.ApiVersionsRequest;
import dev.seedlog.wire.message.ApiVersionsResponse;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Fuzzes the APIs and versions that the broker advertises, using valid or extreme field values. Prerequisite requests
 * are sent first, so that the fuzzed request reaches an existing group member, open transaction or delegation token.
 */
final class ExtremeRequests implements HostileAction {

    private static final int CONVERSATIONS = 8;
    /** Few names, so that conversations meet in their groups and transactional ids. */
    private static final int NAMES = 20;
    private static final String LONGEST_CLIENT_ID = "c".repeat(ExtremeValues.MAX_STRING_BYTES);

    @Override
    public void start(HostileClient client) {
        HostileConnection connection = client.connect();
        connection.send(Api.API_VERSIONS, (short) 0, ApiVersionsRequest.builder().build(), response -> {
            connection.close();
            for (int i = 0; i < CONVERSATIONS; i++) {
                new Conversation(client, client.oneOf(((ApiVersionsResponse) response).apiKeys())).start();
            }
        });
    }

    /** The sequence of requests on one connection. The last request is pipelined twice, with different content. */
    private static final class Conversation {
        private final HostileClient client;
        private final HostileConnection connection;
        private final ValidValues values;
        private final Queue<ValidValues.Step> steps;

        private Conversation(HostileClient client, ApiVersionsResponse.ApiVersion served) {
            this.client = client;
            this.connection = client.connect();
            Api api = requireNonNull(Api.forId(served.apiKey()));
            this.steps = new ArrayDeque<>(ValidValues.stepsBefore(api));
            steps.add(new ValidValues.Step(api,
                    (short) Math.min(served.maxVersion(), client.version(api, served.minVersion()))));
            TopicPartition partition = client.topics().allowedPartition();
            this.values = new ValidValues(HostileUser.NAME + "-" + client.random().nextInt(NAMES), HostileUser.NAME,
                    partition.topic(), client.topics().id(partition.topic()),
                    Payload.of(client.topics().batch("extreme")));
            values.put(partition.partition(), "index", "partition");
            if (client.random().nextInt(5) == 0) {
                connection.clientId(client.random().nextInt(3) == 0 ? null : LONGEST_CLIENT_ID);
            }
        }

        /** Waits for authentication, before which only small requests can be queued. */
        private void start() {
            connection.whenReady(this::sendNext);
        }

        private void sendNext() {
            ValidValues.Step step = steps.remove();
            if (steps.isEmpty()) {
                connection.send(step.api(), step.version(), generate(step, 3), response -> {});
                connection.send(step.api(), step.version(), generate(step, 2), response -> connection.close());
            } else {
                connection.send(step.api(), step.version(), generate(step, 1), response -> {
                    values.learn(response);
                    sendNext();
                });
            }
        }

        private WireMessage generate(ValidValues.Step step, int extremeQuarters) {
            return RequestGenerator.generate(step.api(), step.version(), client.random().nextInt(4) < extremeQuarters
                    ? new ExtremeValues(values, client.random()) : values);
        }
    }
}
