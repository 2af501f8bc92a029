package dev.seedlog.specs.broker.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.broker.SingleNodeTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** {@code flush.messages} and {@code flush.ms}: flushes that are independent of acknowledgements. */
class FlushSettingsTest extends SingleNodeTest {

    private static final int RECORDS = 30;
    private static final int TOPICS = 4;

    /**
     * Creates topics with these configurations, produces, waits and cuts the power. Returns the number of remaining
     * records of each topic.
     */
    private List<Long> survivors(long waitMs, String... configs) {
        for (int topic = 0; topic < TOPICS; topic++) {
            createTopic("t" + topic, 1, configs);
        }
        for (int i = 0; i < RECORDS; i++) {
            for (int topic = 0; topic < TOPICS; topic++) {
                assertEquals(0, DataPath.produce(client, "t" + topic, 0, DataPath.batch(1)).errorCode());
            }
        }
        cluster.runFor(Duration.ofMillis(waitMs));
        node.powerCut();
        startAgain();
        List<Long> ends = new ArrayList<>();
        for (int topic = 0; topic < TOPICS; topic++) {
            ends.add(DataPath.fetch(client, "t" + topic, 0, 0).highWatermark());
        }
        return ends;
    }

    @Test
    void withoutFlushSettingsAPowerCutMayLoseAcknowledgedRecords() {
        List<Long> ends = survivors(2_000);
        assertTrue(ends.stream().anyMatch(end -> end < RECORDS), ends.toString());
    }

    @Test
    void flushesAfterTheConfiguredNumberOfRecords() {
        for (long end : survivors(100, "flush.messages", "10")) {
            assertEquals(RECORDS, end);
        }
    }

    @Test
    void flushesAfterTheConfiguredTime() {
        for (long end : survivors(2_000, "flush.ms", "500")) {
            assertEquals(RECORDS, end);
        }
    }
}
