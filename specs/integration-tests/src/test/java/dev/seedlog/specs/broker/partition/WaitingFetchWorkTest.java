package dev.seedlog.specs.broker.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import dev.seedlog.base.BufferSlice;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.message.FetchRequest;
import dev.seedlog.wire.message.FetchResponse;
import dev.seedlog.wire.message.ProduceRequest;
import dev.seedlog.wire.message.ProduceResponse;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A waiting fetch does not read all its partitions again for each one that changes. Allocations count the reads. */
class WaitingFetchWorkTest extends SingleNodeTest {

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final int PARTITIONS = 200;
    private static final int ROUNDS = 4;

    @Override
    protected int shards() {
        return 2;
    }

    @Test
    void theWorkForAProduceToAllPartitionsIsLinear() {
        createTopic("t", PARTITIONS);
        produceToAll();
        long aloneBytes = produceToAll();
        WireClient consumer = node.connect();
        consumer.send(Api.FETCH, DataPath.FETCH_VERSION, DataPath.fetchRequest("t", IntStream.range(0, PARTITIONS)
                .mapToObj(partition -> DataPath.from(partition, 0)).toArray(FetchRequest.FetchPartition[]::new))
                .minBytes(ROUNDS * PARTITIONS * DataPath.batch(1).length).maxWaitMs(Integer.MAX_VALUE).build());
        cluster.runFor(Duration.ofSeconds(1));

        long moreBytes = produceToAll() - aloneBytes;

        assertTrue(moreBytes < 20_000 * PARTITIONS, moreBytes + " more bytes were allocated");
        assertFalse(consumer.hasResponse());
        produceToAll();
        FetchResponse response = consumer.receive(Api.FETCH, DataPath.FETCH_VERSION, FetchResponse::read);
        DataPath.partitions(response).forEach(partition -> assertEquals(ROUNDS, partition.highWatermark()));
    }

    /** Returns the bytes that were allocated. */
    private long produceToAll() {
        long before = THREADS.getCurrentThreadAllocatedBytes();
        client.call(Api.PRODUCE, DataPath.PRODUCE_VERSION, ProduceRequest.builder().acks(DataPath.ALL)
                .timeoutMs(10_000).topicData(List.of(ProduceRequest.TopicProduceData.builder().name("t")
                        .partitionData(IntStream.range(0, PARTITIONS)
                                .mapToObj(partition -> ProduceRequest.PartitionProduceData.builder().index(partition)
                                        .records(Payload.of(BufferSlice.of(DataPath.batch(1)))).build())
                                .toList())
                        .build()))
                .build(), ProduceResponse::read);
        cluster.runFor(Duration.ofMillis(100));
        return THREADS.getCurrentThreadAllocatedBytes() - before;
    }
}
