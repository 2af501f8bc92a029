package example.kit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.seedlog.testkit.SimulatedTest;
import dev.seedlog.testkit.Simulation;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Tag;

/**
 * A simulated crash runs only the finally blocks that release locks, even when JaCoCo has instrumented those blocks.
 */
@Tag("kit")
class CrashTest {

    private final Object monitor = new Object();
    private final Lock lock = new ReentrantLock();
    private int entries;
    private int exits;

    @SimulatedTest(seeds = 1, brokers = 1)
    void theRestartedProcessGetsAllLocks(Simulation sim) {
        var app = sim.process("app", this::holdLocks);
        sim.awaitUntil(() -> entries == 1);

        app.crash();

        sim.awaitUntil(() -> entries == 2);
        assertThat(exits).isZero();
    }

    private synchronized void holdLocks() throws InterruptedException {
        synchronized (monitor) {
            lock.lock();
            try {
                entries++;
                Thread.sleep(Long.MAX_VALUE);
            } finally {
                lock.unlock();
                exits++;
            }
        }
    }
}
