package dev.seedlog.sim.share;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.wire.ErrorCode;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A backlog in some partitions does not keep a share consumer from reading the other partitions. */
class ShareFairnessTest {

    private static final int PARTITIONS = 8;

    @AutoClose
    private final WorkQueue q = WorkQueue.cluster(1).create(PARTITIONS).startAt(0);
    private final Worker worker = q.worker("a");

    @Test
    void separateAcknowledgementsDoNotAffectTheRotation() {
        assertEquals("", worker.exactly(1).fetch());
        IntStream.range(0, PARTITIONS).forEach(partition -> q.produceTo(partition, 50));

        assertAllAreServed(() -> assertEquals(ErrorCode.NONE, worker.acknowledge()));
    }

    @Test
    void aBatchThatOnlyFitsInAnEmptyResponseIsDelivered() {
        assertEquals("", worker.with(request -> request.maxBytes(100)).fetch());
        IntStream.range(0, 50).forEach(batch -> q.produceTo(0, 1));
        IntStream.range(1, PARTITIONS).forEach(partition -> q.produceTo(partition, 20));

        assertAllAreServed(() -> {});
    }

    @Test
    void aShardWithLessThanMinBytesIsServedDespiteABacklogOnAnotherShard() {
        assertEquals("", worker.exactly(1).with(request -> request.minBytes(1_000)).fetch());
        IntStream.range(0, PARTITIONS).forEach(partition -> q.produceTo(partition, partition == 0 ? 500 : 1));

        assertAllAreServed(() -> {});
    }

    private void assertAllAreServed(Runnable afterFetch) {
        Set<Integer> served = new TreeSet<>();
        for (int fetch = 0; fetch < 5 * PARTITIONS; fetch++) {
            served.add(Integer.valueOf(worker.fetch().split(":")[0]));
            afterFetch.run();
        }
        assertEquals(PARTITIONS, served.size(), "the partitions with deliveries are " + served);
    }
}
