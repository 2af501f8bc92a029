package dev.seedlog.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.log.file.CorruptFileException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Seed 8767909060: a flipped bit made the first batch seem to contain the offset, so the entire log was removed. */
class LogTruncationTest {

    private static final int LAST_OFFSET_DELTA_POSITION = 23;

    private final LogWorld world = LogWorld.on(new MemoryDisk()).start();
    private final PartitionLog log = world.create();

    @BeforeEach
    void appendThreeBatches() {
        for (int i = 0; i < 3; i++) {
            LogWorld.append(log, Batches.at(world.nowMs).records(1, 10), 0);
        }
        world.turns(3);
    }

    private void corruptFirstHeader() {
        LogInternals.segments(log).active().file().write(LAST_OFFSET_DELTA_POSITION,
                new BufferSlice[] {BufferSlice.of(new byte[] {1})}, 1);
    }

    @Test
    void aCorruptBatchHeaderDoesNotExtendATruncation() {
        corruptFirstHeader();

        assertThrows(CorruptFileException.class, () -> log.truncateTo(2));
        assertEquals(3, log.logEndOffset());
    }

    @Test
    void aHeaderThatBecomesCorruptDuringATruncationDoesNotExtendIt() {
        log.highWatermark(3);
        log.truncateTo(2);
        corruptFirstHeader();
        world.turns(20);

        assertNotEquals(0, LogInternals.segments(log).active().sizeBytes());
    }
}
