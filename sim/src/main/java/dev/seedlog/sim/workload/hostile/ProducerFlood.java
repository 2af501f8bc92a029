package dev.seedlog.sim.workload.hostile;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.event.Subject;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.Compression;
import dev.seedlog.record.CompressionLevels;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.DescribeProducersRequest;
import dev.seedlog.wire.message.DescribeProducersResponse;
import dev.seedlog.wire.message.WriteTxnMarkersRequest;
import dev.seedlog.wire.message.WriteTxnMarkersRequest.WritableTxnMarker;
import dev.seedlog.wire.message.WriteTxnMarkersRequest.WritableTxnMarkerTopic;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Once per run, sends abort markers and batches with more producer ids than a broker is allowed to track (KIP-936). The
 * producer id limit also affects other clients until the flooded topic is deleted a few seconds later.
 */
final class ProducerFlood implements HostileAction {

    /** Far more than the other clients of a run use. */
    private static final int MAX_PRODUCERS = 1_000;
    /** The limit of a broker, which estimates 288 bytes for a producer. */
    static final int MAX_BYTES = 288 * MAX_PRODUCERS;

    private static final TopicPartition FLOODED = new TopicPartition("flooded", 0);
    /** The cluster assigns no id as high as this one in a run. */
    private static final long FIRST_ID = 1L << 40;
    private static final int EXCESS = 50;
    private static final int METADATA_DELAY_MS = 500;
    private static final int LIFETIME_MS = 4_000;

    private boolean hasStarted;

    @Override
    public void start(HostileClient client) {
        if (!hasStarted) {
            hasStarted = true;
            client.topics().createTemporary(FLOODED.topic(), LIFETIME_MS,
                    () -> client.after(METADATA_DELAY_MS, () -> sendMarkers(client)));
        }
    }

    private static void sendMarkers(HostileClient client) {
        HostPort leader = client.topics().findLeader(FLOODED);
        if (leader == null) {
            return;
        }
        var topics = List.of(WritableTxnMarkerTopic.builder().name(FLOODED.topic())
                .partitionIndexes(List.of(FLOODED.partition())).build());
        var markers = LongStream.range(FIRST_ID + EXCESS, FIRST_ID + MAX_PRODUCERS + 2 * EXCESS)
                .mapToObj(id -> WritableTxnMarker.builder().producerId(id).topics(topics).build()).toList();
        HostileConnection connection = client.connectAsSuperUser(leader);
        connection.send(Api.WRITE_TXN_MARKERS, client.version(Api.WRITE_TXN_MARKERS, 0),
                WriteTxnMarkersRequest.builder().markers(markers).build(), response -> sendBatches(client, connection));
    }

    private static void sendBatches(HostileClient client, HostileConnection connection) {
        BatchBuilder batch = new BatchBuilder(client.workload().codecs(), CompressionLevels.DEFAULT);
        for (int i = 0; i < EXCESS; i++) {
            boolean isLast = i == EXCESS - 1;
            batch.begin(0, Compression.NONE).producer(FIRST_ID + i, (short) 0, 0)
                    .append(client.env().clock().epochMillis(), null, null);
            connection.send(Api.PRODUCE, client.version(Api.PRODUCE, 0),
                    client.topics().produce(FLOODED, batch.build()), response -> {
                        if (isLast) {
                            countProducers(client, connection);
                        }
                    });
        }
    }

    private static void countProducers(HostileClient client, HostileConnection connection) {
        var topic = DescribeProducersRequest.TopicRequest.builder().name(FLOODED.topic())
                .partitionIndexes(List.of(FLOODED.partition())).build();
        connection.send(Api.DESCRIBE_PRODUCERS, client.version(Api.DESCRIBE_PRODUCERS, 0),
                DescribeProducersRequest.builder().topics(List.of(topic)).build(), response -> {
                    int producers = ((DescribeProducersResponse) response).topics().get(0).partitions().get(0)
                            .activeProducers().size();
                    if (producers > MAX_PRODUCERS) {
                        client.broken("state-limit-exceeded", Scope.of(Subject.of(FLOODED)),
                                FLOODED + " keeps " + producers + " producer ids; the limit is " + MAX_PRODUCERS);
                    }
                    connection.close();
                });
    }
}
