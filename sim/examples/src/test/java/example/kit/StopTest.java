package example.kit;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.seedlog.testkit.SimulatedProcess;
import dev.seedlog.testkit.SimulatedTest;
import dev.seedlog.testkit.Simulation;
import jakarta.annotation.PreDestroy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.springframework.boot.SpringApplication;

/**
 * Stopping a simulated process closes only its current Spring context, not the contexts of other processes or the
 * contexts left by earlier crashes.
 */
@Tag("kit")
class StopTest {

    private final List<String> closed = new ArrayList<>();

    /** A bean that runs a callback when its application context closes. */
    static class Resource {

        private Runnable onClose;

        @PreDestroy
        void close() {
            onClose.run();
        }
    }

    private SimulatedProcess start(Simulation sim, String name) {
        return sim.process(name, () -> {
            SpringApplication.run(Resource.class).getBean(Resource.class).onClose = () -> closed.add(name);
            Thread.currentThread().join();
        });
    }

    @SimulatedTest(seeds = 1, brokers = 1)
    void preDestroyRunsAtAStopButNotAtACrash(Simulation sim) {
        var first = start(sim, "first");
        var second = start(sim, "second");
        sim.runFor(ofSeconds(1));
        second.crash();
        sim.runFor(ofSeconds(2));

        second.stop();
        assertThat(closed).containsExactly("second");
        first.stop();
        assertThat(closed).containsExactly("second", "first");
    }
}
