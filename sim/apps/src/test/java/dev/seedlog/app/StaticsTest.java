package dev.seedlog.app;

import static dev.seedlog.app.FailingRuns.SMALL;
import static dev.seedlog.app.FailingRuns.assertFails;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seedlog.testkit.JavaCommand;
import dev.seedlog.testkit.SimulatedProcess;
import dev.seedlog.testkit.Simulation;
import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.sql.DriverManager;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TimeZone;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.management.NotificationEmitter;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/**
 * A process with a main class forgets its static fields at a crash. For a lambda, the test kit warns that it does not.
 */
class StaticsTest {

    /** The processes' only way to the test. */
    public static final class Seen {
        public static final List<String> LINES = new ArrayList<>();
        public static final List<WeakReference<ClassLoader>> LOADERS = new ArrayList<>();

        private Seen() {
        }
    }

    private static void liveTwice(Simulation sim, SimulatedProcess process) {
        sim.runFor(ofSeconds(3));
        process.kill();
        sim.runFor(ofSeconds(10));
        process.start();
        sim.runFor(ofSeconds(3));
    }

    private static void assertTwoLivesSee(JavaCommand command, String line) {
        SMALL.run(sim -> {
            Seen.LINES.clear();
            liveTwice(sim, sim.process("app", command.share(Seen.class)));
            assertEquals(List.of(line, line), Seen.LINES);
        });
    }

    static class Remembering {
        private static final List<String> CONSTANT = new ArrayList<>(List.of("start"));
        private static final Remembering INSTANCE = new Remembering();
        private static int starts;
        private final List<String> history = new ArrayList<>();

        public static void main(String[] arguments) {
            INSTANCE.history.addAll(CONSTANT);
            Seen.LINES.add(++starts + " " + INSTANCE.history + " " + List.of(arguments));
        }
    }

    @Test
    void eachLifeHasItsOwnFields() {
        assertTwoLivesSee(JavaCommand.of(Remembering.class, "a"), "1 [start] [a]");
        assertTwoLivesSee(JavaCommand.of(Remembering.class).shareLibraries(), "1 [start] []");
    }

    @Test
    void aLambdaGetsAWarningForItsStateButNotForConstantsOrFakes() {
        String report = assertFails(SMALL, sim -> {
            liveTwice(sim, sim.process("app", () -> Remembering.main(new String[0])));
            assertEquals(0, Seen.LINES.size());
        }, "Remembering.INSTANCE has kept its state across the end of process app", "Remembering.starts has kept");

        assertFalse(report.contains("CONSTANT") || report.contains("LINES"), report);
    }

    @Test
    void aTestThatReadsItsOwnCopyOfAFieldGetsAWarning() {
        Seen.LINES.clear();
        assertFails(SMALL, sim -> {
            sim.process("app", Remembering.class).awaitExit();
            assertEquals(1, Seen.LINES.size());
        }, "The test reads its own copy of the static field dev.seedlog.app.StaticsTest$Seen.LINES");
    }

    interface Configured {
        static void main(String[] arguments) {
            Seen.LINES.add(System.setProperty("shop.mode", "changed") + " " + System.getenv("SHOP_REGION"));
        }
    }

    @Test
    void eachLifeHasItsOwnPropertiesAndEnvironment() {
        assertTwoLivesSee(
                JavaCommand.of(Configured.class).property("shop.mode", "quick").environment("SHOP_REGION", "north"),
                "quick north");
        assertNull(System.getProperty("shop.mode"));
    }

    interface Travelling {
        static void main(String[] arguments) throws Exception {
            Seen.LINES.add(String.format("%.1f %s", 1.5, ZoneId.systemDefault()));
            Locale.setDefault(Locale.JAPAN);
            TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
            DriverManager.deregisterDriver(DriverManager.getDriver("jdbc:h2:mem:"));
            System.in.read();
        }
    }

    @Test
    void aLifeDoesNotChangeTheDefaultsOfTheJdk() {
        assertTwoLivesSee(
                JavaCommand.of(Travelling.class).property("user.language", "de").environment("TZ", "Europe/Berlin"),
                "1,5 Europe/Berlin");
    }

    @Test
    void aFrameworkCanTellClassesByTheirHashes() {
        assertNotEquals(String.class.hashCode(), Integer.class.hashCode());
    }

    static final class Ticking {
        private static final ScheduledExecutorService POOL = Executors.newScheduledThreadPool(1);

        static {
            POOL.scheduleAtFixedRate(() -> Seen.LINES.add("tick"), 0, 5, TimeUnit.SECONDS);
            // The task cannot run before this class is initialized.
            Thread.yield();
        }

        private Ticking() {
        }

        public static void main(String[] arguments) {
            LockSupport.park();
        }
    }

    @Test
    void theThreadsOfAnInitializerEndWithTheirProcess() {
        assertTwoLivesSee(JavaCommand.of(Ticking.class), "tick");
    }

    interface Sending {
        KafkaProducer<String, String> PRODUCER = new KafkaProducer<>(Map.of("bootstrap.servers", "localhost:9092"),
                new StringSerializer(), new StringSerializer());

        static void main(String[] arguments) throws Exception {
            ClassLoader ofPool =
                    CompletableFuture.supplyAsync(() -> Thread.currentThread().getContextClassLoader()).get();
            assertEquals(Sending.class.getClassLoader(), ofPool);
            Seen.LINES.add(PRODUCER.send(new ProducerRecord<>("orders", "a book")).get().topic());
        }
    }

    @Test
    void aStaticProducerReachesTheClusterAtKafkasDefaultAddress() {
        assertTwoLivesSee(JavaCommand.of(Sending.class), "orders");
    }

    interface Caching {
        ClassValue<Object> CACHE = new ClassValue<>() {
            @Override
            protected Object computeValue(Class<?> type) {
                return this;
            }
        };

        static void main(String[] arguments) {
            CACHE.get(String.class);
            ((NotificationEmitter) ManagementFactory.getMemoryMXBean())
                    .addNotificationListener((notification, handback) -> {}, null, null);
            Seen.LOADERS.add(new WeakReference<>(Caching.class.getClassLoader()));
        }
    }

    @Test
    void theJvmDoesNotKeepTheClassesOfAnEarlierRun() {
        SMALL.run(sim -> sim.process("app", JavaCommand.of(Caching.class).share(Seen.class)).awaitExit());
        SMALL.run(sim -> {});
        System.gc();

        assertNull(Seen.LOADERS.get(0).get());
    }

    @Test
    void aCommandThatCannotWorkIsRejected() {
        assertThrows(IllegalArgumentException.class, () -> JavaCommand.of(Seen.class));
        assertThrows(IllegalArgumentException.class, () -> JavaCommand.of(Ticking.class).share(Remembering.class));
    }
}
