package dev.seedlog.log.producer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.log.Batches;
import dev.seedlog.log.LogWorld;
import dev.seedlog.log.MemoryDisk;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.append.AppendStatus;
import org.junit.jupiter.api.Test;

class TruncatedSnapshotTest {

    private static final long FORMER = 1;
    private static final long PRESENT = 2;

    private final LogWorld world = LogWorld.on(new MemoryDisk());
    private PartitionLog log;

    private AppendStatus append(long producerId, int sequence) {
        AppendStatus status = LogWorld.append(log, Batches.at(world.nowMs).producer(producerId, 0, sequence)
                .records(1, 20), 0).status();
        world.runForMs(5);
        return status;
    }

    private void truncateTo(long offset) {
        log.truncateTo(offset);
        world.runForMs(10);
    }

    /**
     * A clean shutdown takes a snapshot at offset 3, and the log is truncated below it. If a second truncation used
     * that snapshot, it would forget the record that is at offset 2 now, and a retry would not be recognized.
     */
    @Test
    void truncationDeletesSnapshotsBeyondTheNewLogEnd() {
        world.start();
        log = world.create();
        for (int sequence = 0; sequence < 3; sequence++) {
            append(FORMER, sequence);
        }
        world.stop();
        world.start();
        log = world.load();
        truncateTo(2);
        for (int sequence = 0; sequence < 3; sequence++) {
            append(PRESENT, sequence);
        }
        truncateTo(4);
        assertEquals(AppendStatus.DUPLICATE, append(PRESENT, 0));
    }
}
