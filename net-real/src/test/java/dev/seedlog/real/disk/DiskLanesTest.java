package dev.seedlog.real.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.env.Disk;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class DiskLanesTest {
    @Test
    void countsRunningAndQueuedFlushesAsPending() {
        DiskLanes lanes = new DiskLanes("node", 2);
        CompletableFuture<Void> started = new CompletableFuture<>();
        CompletableFuture<Void> released = new CompletableFuture<>();
        lanes.flushesOf("file").execute(() -> {
            started.complete(null);
            released.join();
        });
        lanes.flushesOf("file").execute(() -> {});
        started.join();
        assertEquals(new Disk.FlushCounts(2, 0), lanes.flushCounts());

        released.complete(null);
        lanes.stop(System.nanoTime() + TimeUnit.MINUTES.toNanos(1));

        assertEquals(new Disk.FlushCounts(0, 2), lanes.flushCounts());
    }
}
