package dev.seedlog.log.producer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.log.Batches;
import dev.seedlog.log.LogWorld;
import dev.seedlog.log.MemoryDisk;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.append.AppendOrigin;
import dev.seedlog.log.append.AppendStatus;
import dev.seedlog.log.config.LogConfig;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The state that recovery builds does not grow with the length of the replayed history. */
class LongReplayTest {

    private static final long EXPIRATION_MS = 10_000;

    private final MemoryDisk disk = new MemoryDisk();
    private final LogWorld world = LogWorld.on(disk);
    private PartitionLog log;

    @BeforeEach
    void createLog() {
        world.config = LogConfig.DEFAULT.withProducerIdExpirationMs(EXPIRATION_MS);
        log = world.start().create();
    }

    private AppendStatus append(Batches batch) {
        AppendStatus status = LogWorld.append(log, batch.records(1, 5), 0).status();
        world.turn();
        return status;
    }

    private void appendTransaction(long producerId, int sequence, boolean commit) {
        append(Batches.at(world.nowMs).producer(producerId, 0, sequence).transactional());
        UnsafeBuffer marker = Batches.at(world.nowMs).producer(producerId, 0, -1).marker(commit, 1);
        log.appendAsLeader(marker, 0, marker.capacity(), 0, AppendOrigin.COORDINATOR);
        world.turn();
    }

    private void killAndRecover() {
        disk.kill();
        log = world.start().load();
    }

    private void expireAllProducers() {
        log.expireProducers();
        world.nowMs += EXPIRATION_MS + 1;
        log.expireProducers();
    }

    private List<Long> producerIds() {
        return log.producers().entries().stream().map(ProducerEntry::producerId).toList();
    }

    @Test
    void onlyTheMostRecentEndedTransactionsAreRemembered() {
        int omitted = 10;
        for (int i = 0; i < ProducerStateManager.MAX_REPLAYED_TRANSACTIONS + omitted; i++) {
            appendTransaction(5, i, true);
        }
        killAndRecover();
        long firstRemembered = 2 * omitted;
        assertEquals(firstRemembered, log.producers().firstUnstableOffset());
        assertTrue(log.producers().mayMissUncommittedMarker(firstRemembered - 1), "compaction must wait");
        assertFalse(log.producers().mayMissUncommittedMarker(firstRemembered));
    }

    @Test
    void producersThatExpiredBeforeTheLatestSnapshotAreNotRestored() {
        append(Batches.at(world.nowMs).producer(1, 0, 0));
        appendTransaction(2, 0, false);
        expireAllProducers();
        append(Batches.at(0).producer(3, 0, 0));
        world.stop();
        log = world.start().beginRun().load();
        append(Batches.at(0).producer(4, 0, 0));
        killAndRecover();
        assertEquals(List.of(3L, 4L), producerIds(), "active producers with old timestamps are kept");
        assertEquals(AppendStatus.DUPLICATE, append(Batches.at(0).producer(3, 0, 0)));
        assertEquals(1, log.lookup().abortedTransactions(0, log.logEndOffset()).size());
    }

    @Test
    void restoredProducersCanExpireByTimestamp() {
        append(Batches.at(world.nowMs).producer(1, 0, 0));
        append(Batches.at(world.nowMs).producer(2, 0, 0));
        expireAllProducers();
        append(Batches.at(world.nowMs).producer(3, 0, 0));
        append(Batches.at(0).producer(4, 0, 0).transactional());
        killAndRecover();
        append(Batches.at(0).producer(2, 0, 1));
        assertEquals(List.of(1L, 2L, 3L, 4L), producerIds());
        log.expireRestoredProducers(1);
        assertEquals(List.of(2L, 3L, 4L), producerIds());
    }

    @Test
    void aFewRestoredProducersWithOldTimestampsAreKept() {
        append(Batches.at(0).producer(1, 0, 0));
        append(Batches.at(world.nowMs).producer(2, 0, 0));
        killAndRecover();
        log.expireRestoredProducers(2);
        assertEquals(AppendStatus.DUPLICATE, append(Batches.at(0).producer(1, 0, 0)));
    }
}
