package dev.seedlog.server.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.metric.PushedMetric;
import dev.seedlog.wire.WireFormatException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class OtlpReaderTest {

    private static final List<String> CLIENT = List.of("client_id", "app");
    private static final List<String> LABELS = List.of("client_id", "app", "group_id", "readers");
    private static final byte[] SAMPLE = Otlp.payload(
            Otlp.gauge("org.apache.kafka.a", Otlp.point(1.5, Otlp.attribute("topic", Otlp.message(1, Otlp.text("t")))),
                    Otlp.point(-7)),
            Otlp.sum("org.apache.kafka.b", false, Otlp.point(3)));

    private static Map<OtlpReader.Series, PushedMetric> read(byte[] payload,
            Map<OtlpReader.Series, PushedMetric> before) {
        return new OtlpReader(CLIENT, before, 100, Long.MAX_VALUE).read(Otlp.slice(payload));
    }

    private static List<PushedMetric> read(byte[] payload) {
        return List.copyOf(read(payload, Map.of()).values());
    }

    @Test
    void gaugesAndSumsAreRead() {
        assertEquals(List.of(
                new PushedMetric("org_apache_kafka_a", List.of("client_id", "app", "group_id", "readers", "topic", "t"),
                        false, 1.5),
                new PushedMetric("org_apache_kafka_a", LABELS, false, -7),
                new PushedMetric("org_apache_kafka_b", LABELS, true, 3)), read(SAMPLE));
    }

    @Test
    void changesAreAddedToTheLastTotal() {
        byte[] payload = Otlp.payload(Otlp.sum("sent", true, Otlp.point(3)));
        Map<OtlpReader.Series, PushedMetric> first = read(payload, Map.of());
        assertEquals(6, read(payload, first).values().iterator().next().value());
    }

    @Test
    void attributesOfAnyTypeAreLabelsAndNoneIsTwiceThere() {
        byte[] point = Otlp.point(1, Otlp.attribute("number", Otlp.number(3, 12)),
                Otlp.attribute("flag", Otlp.number(2, 1)), Otlp.attribute("client.id", Otlp.message(1, Otlp.text("x"))),
                Otlp.attribute("number", Otlp.number(3, 13)), Otlp.attribute("list", Otlp.message(5)));
        assertEquals(List.of("client_id", "app", "group_id", "readers", "number", "12", "flag", "true", "list", ""),
                read(Otlp.payload(Otlp.gauge("g", point))).get(0).labels());
    }

    @Test
    void namesBecomeThoseOfPrometheus() {
        byte[] point = Otlp.point(1, Otlp.attribute("__name__", Otlp.message(1, Otlp.text("up"))));
        PushedMetric metric = read(Otlp.payload(Otlp.gauge("1 a{b}\n#c\u00e9", point), Otlp.gauge("\n", point))).get(0);
        assertEquals("a_b___c_", metric.name());
        assertEquals(List.of("client_id", "app", "group_id", "readers", "name__", "up"), metric.labels());
    }

    @Test
    void countsMetricsAboveTheLimit() {
        OtlpReader reader = new OtlpReader(CLIENT, Map.of(), 2, Long.MAX_VALUE);
        assertEquals(2, reader.read(Otlp.slice(SAMPLE)).size());
        assertEquals(1, reader.leftOut());
    }

    @Test
    void unknownFieldsAreSkipped() {
        byte[] unknown = Otlp.all(Otlp.number(99, 1), Otlp.message(98, Otlp.text("x")),
                Otlp.varint(97 << 3 | 5), new byte[4], Otlp.varint(96 << 3 | 1), new byte[8]);
        assertEquals(read(SAMPLE), read(Otlp.all(unknown, SAMPLE, unknown)));
    }

    @Test
    void aTruncatedPayloadIsRejected() {
        assertEquals(List.of(), read(new byte[0]));
        for (int length = 1; length < SAMPLE.length; length++) {
            byte[] cut = Arrays.copyOf(SAMPLE, length);
            assertThrows(WireFormatException.class, () -> read(cut));
        }
        for (long length : new long[] {Integer.MAX_VALUE, 1L << 32, Long.MAX_VALUE, -1}) {
            byte[] claims = Otlp.all(Otlp.varint(1 << 3 | 2), Otlp.varint(length));
            assertThrows(WireFormatException.class, () -> read(claims));
        }
    }

    @Test
    void changedBytesNeverThrowAnythingElse() {
        Random random = new Random(7);
        int rejected = 0;
        for (int i = 0; i < 20_000; i++) {
            byte[] changed = SAMPLE.clone();
            for (int changes = random.nextInt(4); changes >= 0; changes--) {
                changed[random.nextInt(changed.length)] = (byte) random.nextInt();
            }
            try {
                read(changed);
            } catch (WireFormatException e) {
                rejected++;
            }
        }
        assertTrue(rejected > 1_000, rejected + " rejected");
    }
}
