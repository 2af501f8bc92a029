package dev.seedlog.sim.workload.hostile;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.metadata.InternalTopics;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.Compression;
import dev.seedlog.record.CompressionLevels;
import dev.seedlog.sim.workload.history.RunSituation;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.CreatePartitionsRequest;
import dev.seedlog.wire.message.CreatePartitionsResponse;
import dev.seedlog.wire.message.ProduceResponse;
import java.util.List;

/**
 * Authenticates as a super user, and tries both to produce to an internal topic and to add partitions to that topic.
 * The broker must reject both requests.
 */
final class ForgedRecords implements HostileAction {

    /** The last version that names topics. */
    private static final short PRODUCE_VERSION = 12;
    private static final int PARTITIONS = 60;
    private static final int TIMEOUT_MS = 10_000;

    @Override
    public void start(HostileClient client) {
        String topic = client.oneOf(List.of(InternalTopics.CONSUMER_OFFSETS, InternalTopics.TRANSACTION_STATE));
        BatchBuilder batch = new BatchBuilder(client.workload().codecs(), CompressionLevels.DEFAULT)
                .begin(0, Compression.NONE);
        batch.append(client.env().clock().epochMillis(), BufferSlice.of(new byte[1]), null);
        HostileConnection connection = client.connectAsSuperUser();
        connection.clientId("__admin_client");
        connection.send(Api.PRODUCE, PRODUCE_VERSION,
                client.topics().produce(new TopicPartition(topic, 0), batch.build()),
                response -> expectRejection(client, "appended a record to " + topic,
                        ((ProduceResponse) response).responses().get(0).partitionResponses().get(0).errorCode()));
        connection.send(Api.CREATE_PARTITIONS, client.version(Api.CREATE_PARTITIONS, 0),
                CreatePartitionsRequest.builder().timeoutMs(TIMEOUT_MS).topics(List.of(
                        CreatePartitionsRequest.CreatePartitionsTopic.builder().name(topic).count(PARTITIONS)
                                .assignments(null).build()))
                        .build(),
                response -> {
                    expectRejection(client, "added partitions to " + topic,
                            ((CreatePartitionsResponse) response).results().get(0).errorCode());
                    connection.close();
                });
    }

    private static void expectRejection(HostileClient client, String what, short error) {
        client.reachedIf(RunSituation.INTERNAL_TOPIC_PROTECTED,
                error == ErrorCode.INVALID_TOPIC_EXCEPTION.code() || error == ErrorCode.INVALID_REQUEST.code());
        if (error == ErrorCode.NONE.code()) {
            client.broken("state-limit-exceeded", Scope.CLUSTER,
                    "a client " + what + ", which bypasses the budget of its coordinators");
        }
    }
}
