package dev.seedlog.sim.client;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedNode;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A new node on a disk that becomes full at any point of its start. */
class FullDiskAtStartTest {

    private static final int MAX_BYTES = 3_000;
    private static final int STEP_BYTES = 20;

    @Test
    void aNodeOnAFullDiskServesOrStopsWithAReason() {
        int ended = 0;
        int served = 0;
        for (int bytes = 0; bytes <= MAX_BYTES; bytes += STEP_BYTES) {
            String reason = exitReason(bytes);
            if (reason == null) {
                served++;
            } else {
                int after = bytes;
                assertTrue(reason.contains("/data"), () -> after + " bytes: " + reason);
                ended++;
            }
        }
        assertTrue(ended > 10 && served > 0, ended + " ended, " + served + " served");
    }

    /** The reason why a node on a disk of this size exits; null if it runs. With more space it must start. */
    private static String exitReason(int bytes) {
        try (var cluster = ClusterDriver.simulated(1).build()) {
            SimulatedNode node = cluster.node(1).allowExit();
            node.disk().setCapacity(bytes);
            node.start();
            cluster.runFor(Duration.ofSeconds(2));
            return node.isRunning() ? null : String.valueOf(node.exitReason());
        }
    }
}
