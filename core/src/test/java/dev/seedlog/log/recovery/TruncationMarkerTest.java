package dev.seedlog.log.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.env.SeededRandom;
import dev.seedlog.log.Batches;
import dev.seedlog.log.LogWorld;
import dev.seedlog.log.MemoryDisk;
import dev.seedlog.log.PartitionLog;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** A process is killed after an unflushed truncation. The next process appends, and the power fails. */
class TruncationMarkerTest {

    private static final int SEEDS = 300;
    /** The unit that a power cut keeps or loses. Each batch is in its own sector. */
    private static final int SECTOR_BYTES = 512;
    private static final int VALUE_BYTES = 442;
    private static final String LOG = "/data/orders-0/00000000000000000000.log";
    private static final String MARKER = "/data/orders-0/.seedlog_truncating";

    private MemoryDisk disk = new MemoryDisk();
    private LogWorld world = LogWorld.on(disk).start();

    @Test
    void truncatedRecordsStayRemovedAfterAKill() {
        int cutAtOnce = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            anew();
            PartitionLog log = world.create();
            for (int i = 0; i < 10; i++) {
                LogWorld.append(log, batch(), 1);
            }
            world.turn();
            log.requestFlush();
            world.turns(5);
            assertEquals(10, log.recoveryPoint());
            log.truncateTo(5);
            world.runForMs(seed % 8);
            boolean cut = disk.content(LOG).length == 5 * batch().capacity() && !log.isAppendable();
            disk.kill();
            world.start();
            log = world.load();
            if (cut) {
                cutAtOnce++;
                appendAndCutPower(log, 2, seed);
                assertEndsWith(2);
            }
        }
        assertTrue(cutAtOnce > SEEDS / 10, "only " + cutAtOnce + " had a cut that was not flushed");
    }

    @Test
    void recordsTruncatedByInterruptedRecoveryStayRemoved() {
        for (int seed = 0; seed < SEEDS; seed++) {
            anew();
            world.create();
            world.turns(3);
            disk.kill();
            putLogThatGoesBackAtFive();
            world.start();
            var recovery = world.directory.recover(LogWorld.PARTITION, world.config, world, () -> {});
            while (recovery.advance() != LogRecovery.State.FLUSHING) {
                assertTrue(recovery.state() != LogRecovery.State.READY, "the truncation is flushed");
            }
            disk.kill();
            world.start();
            appendAndCutPower(world.load(), 1, seed);
            assertEndsWith(1);
        }
    }

    @Test
    void removesTheMarkerOnceTheTruncationIsDurable() {
        PartitionLog log = world.create();
        LogWorld.append(log, batch(), 1);
        LogWorld.append(log, batch(), 1);
        world.turns(3);
        log.truncateTo(1);
        assertTrue(disk.exists(MARKER));
        world.runForMs(10);
        assertTrue(log.isAppendable());
        assertFalse(disk.exists(MARKER));
        disk.kill();
        world.start();
        var recovery = world.directory.recover(LogWorld.PARTITION, world.config, world, () -> {});
        while (recovery.advance() != LogRecovery.State.READY) {
            assertFalse(recovery.state() == LogRecovery.State.FLUSHING, "nothing was cut");
        }
        assertEquals(1, recovery.loaded().logEndOffset());
    }

    private void anew() {
        disk = new MemoryDisk();
        world = LogWorld.on(disk).start();
    }

    private void putLogThatGoesBackAtFive() {
        TreeMap<Integer, Integer> offsetAt = new TreeMap<>();
        for (int i = 0; i < 5; i++) {
            offsetAt.put(i, i);
        }
        offsetAt.put(5, 3);
        offsetAt.put(6, 6);
        int size = batch().capacity();
        assertEquals(SECTOR_BYTES, size);
        byte[] all = new byte[offsetAt.size() * size];
        offsetAt.forEach((place, offset) -> {
            UnsafeBuffer bytes = Batches.at(1_000).offset(offset, 1).records(1, VALUE_BYTES);
            bytes.getBytes(0, all, place * size, size);
        });
        disk.put(LOG, all);
    }

    private void appendAndCutPower(PartitionLog log, int epoch, int seed) {
        assertEquals(5, log.logEndOffset());
        LogWorld.append(log, batch(), epoch);
        world.turn();
        disk.cutPower(new SeededRandom(seed));
        world.start();
    }

    /** The sixth batch may be missing or torn, but only the latest append may follow the fifth. */
    private void assertEndsWith(int epoch) {
        PartitionLog log = world.load();
        List<LogWorld.Read> left = LogWorld.readAll(log, 0, 1_000);
        assertTrue(log.logEndOffset() <= 6, () -> "truncated records are back: " + left);
        var epochs = new TreeSet<Integer>();
        left.stream().filter(read -> read.baseOffset() >= 5).forEach(read -> epochs.add(read.epoch()));
        assertTrue(epochs.isEmpty() || epochs.equals(new TreeSet<>(List.of(epoch))), epochs::toString);
    }

    private static UnsafeBuffer batch() {
        return Batches.at(1_000).records(1, VALUE_BYTES);
    }
}
