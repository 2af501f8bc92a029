package dev.seedlog.specs.broker.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Uuid;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.ProduceResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code flush.messages} and {@code flush.ms}: how many acknowledged records a power failure may take. */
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
        // Records are only committed again after another flush.
        cluster.runFor(Duration.ofSeconds(1));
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
        for (long end : survivors(0, "flush.messages", "10")) {
            assertEquals(RECORDS, end);
        }
    }

    @ParameterizedTest
    @ValueSource(shorts = {1, -1})
    void onlyTheWriteThatReachesTheLimitWaitsForTheFlush(short acks) {
        createTopic("t", 1, "flush.messages", "3");
        DataPath.produce(client, "t", 0, DataPath.batch(3));
        node.disk().faults().where(path -> path.contains("/t-0")).stick();
        assertEquals(0, DataPath.produce(client, "t", 0, DataPath.batch(2)).errorCode());

        client.send(Api.PRODUCE, 9, DataPath.produceRequest("t", Uuid.ZERO, 0, acks, DataPath.batch(1)));
        cluster.runFor(Duration.ofMillis(200));
        assertFalse(client.hasResponse());
        assertEquals(5, DataPath.fetch(node.connect(), "t", 0, 0).highWatermark());

        node.disk().faults().clear();
        node.disk().faults().unstick();
        assertEquals(5, DataPath.only(client.receive(Api.PRODUCE, 9, ProduceResponse::read)).baseOffset());
    }

    @Test
    void flushesAfterTheConfiguredTime() {
        for (long end : survivors(2_000, "flush.ms", "500")) {
            assertEquals(RECORDS, end);
        }
    }
}
