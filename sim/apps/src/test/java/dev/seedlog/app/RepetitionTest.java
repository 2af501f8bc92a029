package dev.seedlog.app;

import static dev.seedlog.app.FailingRuns.SMALL;
import static dev.seedlog.app.FailingRuns.assertFails;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

/** The earlier work of a JVM changes no run, and the report of a difference shows it. */
class RepetitionTest {

    private int runs;

    /** A library that generates a name on first use. */
    private static final class Generator {

        private int name;

        void use() {
            name = name != 0 ? name : new Random().nextInt() + ThreadLocalRandom.current().nextInt();
        }
    }

    @Test
    void aLibrarysFirstUseOfRandomnessShiftsNoOtherValue() {
        Generator generator = new Generator();

        SMALL.run(sim -> {
            generator.use();
            Thread.sleep(new Random().nextInt(1_000) + ThreadLocalRandom.current().nextInt(1_000));
        });
    }

    static String stack() {
        return List.of(new Throwable().getStackTrace()).toString();
    }

    @Test
    void aStackTraceShowsNeitherWarmReflectionNorTheNumbersOfProxies() {
        var proxy = Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Runnable.class},
                (self, method, arguments) -> getClass().getDeclaredMethod("stack").invoke(null));

        SMALL.run(sim -> {
            assertEquals(1, Stream.generate(proxy::toString).limit(200).distinct().count());
            assertTrue(proxy.toString().contains("jdk.proxy.$Proxy.toString"));
        });
    }

    @Test
    void aDifferenceNamesTheHeaderOfACompressedRecord() {
        assertFails(SMALL.topics("in"), sim -> {
            var record = new ProducerRecord<String, String>("in", "value");
            record.headers().add("trace", ("x".repeat(500) + ++runs).getBytes(UTF_8));
            Forwarder.producer(sim, Map.of("compression.type", "gzip")).send(record).get();
        }, "the header 'trace' of record 1", "xx1\n", "xx2\n");
    }

    @Test
    void aDifferenceOfMicrosecondsIsShown() {
        assertFails(SMALL, sim -> {
            Thread.sleep(1, 10_000 * ++runs);
            Forwarder.producer(sim, Map.of()).partitionsFor("in");
        }, "Only the time differs.");
    }
}
