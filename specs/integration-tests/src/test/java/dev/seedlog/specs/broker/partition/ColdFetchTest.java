package dev.seedlog.specs.broker.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.log.Batches;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.FetchRequest;
import dev.seedlog.wire.message.FetchResponse;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Fetches of bytes that are not in memory wait for the disk, and delay no other request. */
class ColdFetchTest extends SingleNodeTest {

    private static final int ALWAYS = 1_000;
    private static final long MS_NANOS = 1_000_000;

    @BeforeEach
    void produce() {
        createTopic("t", 2, "retention.ms", "-1");
        for (int partition = 0; partition < 2; partition++) {
            assertEquals(0, DataPath.produce(client, "t", partition, DataPath.batch(3)).errorCode());
        }
    }

    private void allIsCold(boolean cold) {
        cluster.world().faults().force("log.read.cold", cold ? ALWAYS : 0);
    }

    private void sendFetch(WireClient consumer, int maxWaitMs, int... partitions) {
        var wanted = new FetchRequest.FetchPartition[partitions.length];
        for (int i = 0; i < partitions.length; i++) {
            wanted[i] = DataPath.from(partitions[i], 0);
        }
        consumer.send(Api.FETCH, DataPath.FETCH_VERSION,
                DataPath.fetchRequest("t", wanted).minBytes(1).maxWaitMs(maxWaitMs).build());
    }

    private static List<FetchResponse.PartitionData> response(WireClient consumer) {
        return DataPath.partitions(consumer.receive(Api.FETCH, DataPath.FETCH_VERSION, FetchResponse::read));
    }

    @Test
    void aColdFetchWaitsForTheDiskDespiteAZeroWait() {
        allIsCold(true);
        long begun = cluster.nowNanos();
        sendFetch(client, 0, 0);
        assertEquals(List.of(0L), DataPath.baseOffsets(response(client).get(0)));
        assertTrue(cluster.nowNanos() - begun < 50 * MS_NANOS, "by the disk, not by a deadline");
    }

    @Test
    void aStuckDiskDelaysNoOtherFetch() {
        WireClient stuck = node.connect();
        WireClient other = node.connect();
        node.disk().faults().stick();
        allIsCold(true);
        sendFetch(stuck, 20_000, 0);
        cluster.runFor(Duration.ofMillis(50));
        assertFalse(stuck.hasResponse());

        allIsCold(false);
        sendFetch(other, 20_000, 1);
        assertEquals(List.of(0L), DataPath.baseOffsets(response(other).get(0)));
        assertFalse(stuck.hasResponse());

        long unstuck = cluster.nowNanos();
        node.disk().faults().unstick();
        assertEquals(List.of(0L), DataPath.baseOffsets(response(stuck).get(0)));
        assertTrue(cluster.nowNanos() - unstuck < 50 * MS_NANOS, "by the disk, not by the deadline");
    }

    @Test
    void aFetchWithEnoughWarmBytesDoesNotWaitForColdOnes() {
        cluster.runFor(Duration.ofSeconds(61));
        sendFetch(client, 0, 1);
        response(client);
        node.disk().faults().stick();
        sendFetch(client, 20_000, 0, 1);
        List<FetchResponse.PartitionData> found = response(client);
        assertEquals(List.of(), DataPath.baseOffsets(found.get(0)), "still on its way");
        assertEquals(3, found.get(0).highWatermark());
        assertEquals(List.of(0L), DataPath.baseOffsets(found.get(1)));
    }

    @Test
    void aSlowReadMakesAllButTheNewestRecordsCold() {
        cluster.runFor(Duration.ofSeconds(5));
        node.disk().pageCache().reset(1 << 20);
        node.disk().faults().latency(10 * MS_NANOS).stick();
        DataPath.produce(client, "t", 0, DataPath.batch(1));
        node.disk().pageCache().evictAll();

        assertEquals(List.of(), DataPath.baseOffsets(DataPath.fetch(client, "t", 0, 0)));
        assertEquals(List.of(3L), DataPath.baseOffsets(DataPath.fetch(client, "t", 0, 3)));
        node.disk().faults().clear();
    }

    @Test
    void anExpiredFetchReturnsWithoutColdBytes() {
        node.disk().faults().stick();
        allIsCold(true);
        long begun = cluster.nowNanos();
        sendFetch(client, 300, 0);
        FetchResponse.PartitionData found = response(client).get(0);
        long waitedNanos = cluster.nowNanos() - begun;
        assertEquals(0, found.errorCode());
        assertEquals(List.of(), DataPath.baseOffsets(found));
        assertEquals(3, found.highWatermark());
        assertTrue(waitedNanos >= 300 * MS_NANOS && waitedNanos < 400 * MS_NANOS, waitedNanos + " ns");

        node.disk().faults().unstick();
        sendFetch(client, 20_000, 0);
        assertEquals(List.of(0L), DataPath.baseOffsets(response(client).get(0)));
    }

    @Test
    void noLookupReadsUncachedPagesAfterARestart() {
        for (int i = 1; i <= 200; i++) {
            DataPath.produce(client, "t", 0, DataPath.bytes(Batches.at(DataPath.NOW + i).records(1, 1_000)));
        }
        restartWith("seedlog.scrub.bytes.per.second", "0", "log.retention.ms", "-1");
        List<Runnable> lookups = List.of(
                () -> assertEquals(100, DataPath.baseOffsets(DataPath.fetch(client, "t", 0, 100)).get(0)),
                () -> assertEquals(102, DataPath.listOffset(client, 7, "t", DataPath.NOW + 100).offset()),
                () -> assertEquals(202, DataPath.listOffset(client, 7, "t", -3).offset()));
        for (Runnable lookup : lookups) {
            node.disk().pageCache().reset(1 << 20);
            lookup.run();
            assertEquals(List.of(),
                    node.disk().pageCache().coldReads().stream().filter(path -> path.contains("/t-0/")).toList());
            cluster.runFor(Duration.ofSeconds(61));
        }
    }
}
