package dev.seedlog.sim.workload.hostile;

import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.CreateTopicsRequest;
import dev.seedlog.wire.message.CreateTopicsRequest.CreatableTopic;
import dev.seedlog.wire.message.DescribeTopicPartitionsRequest;
import dev.seedlog.wire.message.MetadataRequest;
import java.util.List;
import java.util.stream.Stream;

/**
 * Pipelines valid requests on several connections at the same time, so that work queues up between a broker's event
 * loops. Some connections close right after sending, while that work still retains their memory.
 */
final class RequestFlood implements HostileAction {

    private static final int CONNECTIONS = 20;
    private static final int REQUESTS_PER_CONNECTION = 9;
    /** Takes a buffer of 8 KiB, so that a few connections reach their allowance in a small memory budget. */
    private static final int VALUE_BYTES = 4_100;
    private static final int AUTHENTICATION_MS = 300;
    private static final int LIFETIME_MS = 2_000;

    @Override
    public void start(HostileClient client) {
        List<HostileConnection> connections = Stream.generate(client::connect).limit(CONNECTIONS).toList();
        client.after(AUTHENTICATION_MS, () -> {
            List<byte[]> frames = frames(client);
            List<byte[]> chosen = List.of(client.oneOf(frames), client.oneOf(frames));
            connections.stream().filter(connection -> !connection.isClosed())
                    .forEach(connection -> flood(client, connection, client.oneOf(chosen)));
        });
    }

    private static void flood(HostileClient client, HostileConnection connection, byte[] frame) {
        for (int i = 0; i < REQUESTS_PER_CONNECTION; i++) {
            connection.sendBytes(frame, 0, frame.length);
        }
        // Closing in this event loop iteration would discard the requests.
        connection.closeAfter(client.oneOf(List.of(1, LIFETIME_MS, LIFETIME_MS)));
    }

    /** Requests for the control loop, for a partition's shard, and for the controller. */
    private static List<byte[]> frames(HostileClient client) {
        HostileTopics topics = client.topics();
        CreatableTopic topic = CreatableTopic.builder().name(OversizedState.PREFIX + "-dry-run").numPartitions(1)
                .replicationFactor((short) 1).build();
        return List.of(frame(Api.METADATA, MetadataRequest.builder().topics(null).build()),
                frame(Api.DESCRIBE_TOPIC_PARTITIONS, DescribeTopicPartitionsRequest.builder().build()),
                frame(Api.PRODUCE, topics.produce(topics.allowedPartition(), "v".repeat(VALUE_BYTES))),
                frame(Api.CREATE_TOPICS,
                        CreateTopicsRequest.builder().topics(List.of(topic)).validateOnly(true).build()));
    }

    private static byte[] frame(Api api, WireMessage request) {
        return HostileConnection.frame(api, api.highestVersion(), 0, request);
    }
}
