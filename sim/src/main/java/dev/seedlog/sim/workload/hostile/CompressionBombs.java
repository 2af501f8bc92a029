package dev.seedlog.sim.workload.hostile;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.Compression;
import dev.seedlog.record.CompressionLevels;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.ListOffsetsRequest;
import java.util.List;

/**
 * Sends a pipelined mix of small batches and batches that expand a thousandfold when decompressed, then looks up an
 * offset by timestamp.
 */
final class CompressionBombs implements HostileAction {
    private static final int BATCHES = 4;
    private static final int VALUE_BYTES = 200_000;

    @Override
    public void start(HostileClient client) {
        TopicPartition partition = client.topics().allowedPartition();
        HostileConnection connection = client.connect();
        long nowMs = client.env().clock().epochMillis();
        for (int i = 0; i < BATCHES; i++) {
            BatchBuilder batch = new BatchBuilder(client.workload().codecs(), CompressionLevels.DEFAULT)
                    .begin(0, Compression.GZIP);
            batch.append(nowMs, null, BufferSlice.of(new byte[client.random().nextInt(2) * VALUE_BYTES]));
            batch.append(nowMs + 1, null, null);
            connection.send(Api.PRODUCE, client.version(Api.PRODUCE, 0),
                    client.topics().produce(partition, batch.build()), response -> {});
        }
        connection.send(Api.LIST_OFFSETS, client.version(Api.LIST_OFFSETS, 0), ListOffsetsRequest.builder()
                .replicaId(-1).topics(List.of(ListOffsetsRequest.ListOffsetsTopic.builder().name(partition.topic())
                        .partitions(List.of(ListOffsetsRequest.ListOffsetsPartition.builder().currentLeaderEpoch(-1)
                                .partitionIndex(partition.partition()).timestamp(nowMs + 1).build()))
                        .build()))
                .build(), response -> connection.close());
    }
}
