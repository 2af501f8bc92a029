package dev.seedlog.server.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Uuid;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.metric.PrometheusText;
import dev.seedlog.wire.WireFormatException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShownMetricsTest {

    private final ShownMetrics shown = new ShownMetrics(1);

    private static byte[][] gauges(int metrics) {
        byte[][] all = new byte[metrics][];
        for (int i = 0; i < metrics; i++) {
            all[i] = Otlp.gauge("m" + i, Otlp.point(i));
        }
        return all;
    }

    private static byte[] payload(int metrics) {
        return Otlp.payload(gauges(metrics));
    }

    private void push(int client, byte[] payload) {
        push(shown, client, payload);
    }

    private static void push(ShownMetrics to, int client, byte[] payload) {
        to.replace(new Uuid(client, 0), List.of("client_instance_id", String.valueOf(client)), Otlp.slice(payload), 0);
    }

    private int count() {
        MetricReport report = new MetricReport();
        shown.report(report);
        return report.pushed().stream().mapToInt(Collection::size).sum();
    }

    @Test
    void aNodeShowsALimitedNumber() {
        byte[] large = payload(ShownMetrics.MAX_OF_CLIENT + 1);
        push(0, large);
        assertEquals(ShownMetrics.MAX_OF_CLIENT, count());
        for (int client = 1; client < 30; client++) {
            push(client, large);
        }
        assertEquals(ShownMetrics.MAX_OF_NODE, count());
        // Each client can still replace its metrics.
        push(0, large);
        assertEquals(ShownMetrics.MAX_OF_NODE, count());
        shown.remove(new Uuid(0, 0));
        push(29, payload(7));
        assertEquals(ShownMetrics.MAX_OF_NODE - ShownMetrics.MAX_OF_CLIENT + 7, count());
    }

    /** Each metric repeats the attributes of its resource, so a small push can have a large text. */
    @Test
    void theTextOfAScrapeIsLimited() throws IOException {
        int shards = 100;
        int limitBytes = ShownMetrics.MAX_BYTES_OF_NODE / shards;
        byte[][] attributes = new byte[10][];
        for (int i = 0; i < attributes.length; i++) {
            attributes[i] = Otlp.attribute("a" + i, Otlp.message(1, Otlp.text("\"\u20ac".repeat(50))));
        }
        byte[] payload = Otlp.payload(attributes, gauges(100));
        ShownMetrics part = new ShownMetrics(shards);
        for (int client = 0; client < 5; client++) {
            push(part, client, payload);
            MetricReport report = new MetricReport();
            part.report(report);
            ByteArrayOutputStream text = new ByteArrayOutputStream();
            PrometheusText.write(report, text);
            assertTrue(text.size() <= limitBytes && text.size() > limitBytes / 2, text.size() + " bytes");
        }
        assertTrue(payload.length < limitBytes / 10, "a push has " + payload.length + " bytes");
    }

    /** The objects of a short attribute are ten times larger than its text. */
    @Test
    void shortAttributesCountWithTheirMemory() {
        byte[][] attributes = new byte[20][];
        for (int i = 0; i < attributes.length; i++) {
            attributes[i] = Otlp.attribute(String.valueOf((char) ('a' + i)), Otlp.message(1, Otlp.text("x")));
        }
        byte[][] metrics = new byte[ShownMetrics.MAX_OF_CLIENT][];
        for (int i = 0; i < metrics.length; i++) {
            metrics[i] = Otlp.gauge("m" + i, Otlp.point(0.5, attributes));
        }
        for (int client = 0; client < 10; client++) {
            push(client, Otlp.payload(metrics));
        }
        int ofAttributes = attributes.length * 2 * 48;
        assertTrue(count() <= ShownMetrics.MAX_BYTES_OF_NODE / ofAttributes, count() + " metrics");
    }

    @Test
    void aMalformedPushLeavesTheMetricsBefore() {
        push(0, payload(3));
        assertThrows(WireFormatException.class, () -> push(0, new byte[] {1}));
        assertEquals(3, count());
        push(0, payload(2));
        assertEquals(2, count());
    }
}
