package dev.seedlog.specs.broker.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.broker.SingleNodeTest;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node can be stopped before it serves. */
class StopWhileStartingTest extends SingleNodeTest {

    private static final long STEP_NANOS = 100_000;
    private static final int STEPS = 150;

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aNodeStopsCleanlyAtAnyMomentOfItsStart(int shards) {
        createTopic("t", 3);
        node.stop();
        for (int step = 0; step < STEPS; step++) {
            node.config("seedlog.shards", String.valueOf(shards)).start();
            cluster.runFor(Duration.ofNanos(step * STEP_NANOS));
            node.stop();
            assertEquals(null, node.exitReason(), "stopped after " + step * STEP_NANOS + " ns");
            assertEquals(0, node.exitStatus());
        }
        node.config("seedlog.shards", String.valueOf(shards()));
        startAgain();
        assertEquals(0, DataPath.produce(client, "t", 0, DataPath.batch(1)).errorCode());
    }
}
