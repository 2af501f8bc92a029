package dev.seedlog.app;

import static dev.seedlog.app.FailingRuns.SMALL;
import static dev.seedlog.app.FailingRuns.assertFails;
import static dev.seedlog.app.FailingRuns.assertProcessFails;
import static dev.seedlog.app.FailingRuns.withProperty;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.opentest4j.TestAbortedException;

/** Each escape, runaway and mistake fails its test with one sentence, and leaves the JVM fit for the next one. */
class MisuseTest {

    private static final String HERE = "dev.seedlog.app.MisuseTest.lambda$";
    private static final ExecutorService STATIC_POOL = Executors.newSingleThreadExecutor();

    private volatile boolean isDone;
    private int starts;
    private KafkaProducer<String, String> kept;

    @Test
    void aFileIsNotWritten(@TempDir Path directory) {
        Path file = directory.resolve("state");
        assertProcessFails(() -> Files.writeString(file, "x"), "In process app, " + HERE, "writes to " + file);
        assertProcessFails(() -> new FileOutputStream(file.toFile()).close(), "which is not simulated");
        assertProcessFails(() -> new RandomAccessFile(file.toFile(), "rw").close(), "which is not simulated");
        assertFalse(Files.exists(file));
    }

    @Test
    void aFileIsNotDestroyed(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("file"), "kept");
        Path other = Files.writeString(directory.resolve("other"), "other");
        assertProcessFails(() -> Files.delete(file), "deletes " + file);
        assertProcessFails(file.toFile()::delete, "deletes " + file);
        assertProcessFails(() -> Files.copy(other, file, StandardCopyOption.REPLACE_EXISTING), "writes to " + file);
        assertEquals("kept", Files.readString(file));
    }

    @Test
    void aWaitThatEndsUnderAMonitorOfTheJdkDoesNotBlockTheDriver() {
        assertProcessFails(() -> {
            List<Long> nanos = Collections.synchronizedList(new ArrayList<>(List.of(1_000_000_000L)));
            new Thread(() -> nanos.forEach(LockSupport::parkNanos)).start();
            synchronized (nanos) {
                nanos.wait(100);
            }
        }, "needs a JDK-internal monitor");
    }

    @Test
    void aTestThatSkipsAllSeedsDoesNotPass() {
        assertThrows(TestAbortedException.class, () -> SMALL.run(sim -> Assumptions.abort()));
    }

    @Test
    void aSocketThatLeavesTheSimulationIsRejected() {
        assertProcessFails(() -> new Socket("database", 5432).close(), HERE, "connects to database:5432");
        assertProcessFails(() -> new Socket("192.0.2.1", 80).close(), "connects to 192.0.2.1:80");
        assertProcessFails(AsynchronousSocketChannel::open, "opens an asynchronous socket channel");
        Socket real = new Socket();
        assertProcessFails(() -> real.connect(new InetSocketAddress(1)), "uses a socket of the real machine");
    }

    @Test
    void aClientOfAnotherClusterIsRejected() {
        assertProcessFails(
                () -> new KafkaProducer<>(Map.of("bootstrap.servers", "localhost:19092"), new StringSerializer(),
                        new StringSerializer()).partitionsFor("in"),
                "connects to localhost:19092", "bootstrapServers()");
    }

    @Test
    void aStaticPoolIsRejected() {
        assertProcessFails(() -> STATIC_POOL.execute(() -> {}), HERE, "uses a static thread pool");
    }

    @Test
    void aThreadFromBeforeTheTestGetsNoWork() throws InterruptedException {
        BlockingQueue<String> queue = new LinkedBlockingQueue<>();
        Thread outsider = new Thread(() -> assertDoesNotThrow(queue::take), "outsider");
        outsider.start();
        while (outsider.getState() != Thread.State.WAITING) {
            Thread.yield();
        }

        assertProcessFails(() -> queue.add("work"), HERE, "hands work to the thread 'outsider'");
        outsider.join();
    }

    @Test
    void aClientOfAnEarlierRunIsRejected() {
        assertFails(SMALL.topics("in"), sim -> {
            kept = kept == null ? Forwarder.producer(sim, Map.of()) : kept;
            kept.send(new ProducerRecord<>("in", "value")).get();
        }, HERE, "uses a network client of a process that has ended");
    }

    @Test
    void stateThatOutlivesARunIsReportedWithTheFirstDifference() {
        assertFails(SMALL.topics("in"),
                sim -> Forwarder.producer(sim, Map.of()).send(new ProducerRecord<>("in", "start " + starts++)).get(),
                "Seed 1 ran twice and differed", "sends Produce", "the value of record 1", "second run: start 1",
                "sim.process(name, Main.class)");
    }

    @Test
    void aConsumerIsNotSharedByThreads() {
        assertFails(SMALL, sim -> sim.process("app", () -> {
            var consumer = Forwarder.consumer(sim);
            Executors.newScheduledThreadPool(1).schedule(() -> consumer.commitSync(), 1, TimeUnit.MILLISECONDS);
            consumer.poll(Forwarder.POLL);
        }).awaitExit(), HERE, "uses a KafkaConsumer while another thread does");
    }

    @Test
    void anAssertionFailsTheTestEvenIfAPoolSwallowsIt() {
        assertProcessFails(() -> Executors.newCachedThreadPool().submit(() -> assertEquals(1, 2)),
                "An assertion in process app failed: expected: <1> but was: <2>");
    }

    @Test
    void exitEndsOnlyItsProcess() {
        SMALL.run(sim -> sim.process("app", () -> System.exit(0)).awaitExit());
        assertProcessFails(() -> System.exit(3), "Process app failed 5 times in a row", "called System.exit(3)");
        assertFails(SMALL, sim -> System.exit(0), "The test called System.exit");
    }

    @Test
    void aProcessThatCannotStartFailsWithItsException() {
        assertProcessFails(() -> new KafkaConsumer<>(Map.of()).close(), "without a fault: ", "ConfigException");
    }

    @Test
    void aDeadlockShowsBothStacks() {
        assertProcessFails(() -> {
            Lock lock = new ReentrantLock();
            lock.lock();
            new Thread(() -> {
                synchronized (this) {
                    lock.lock();
                }
            }, "worker").start();
            Thread.sleep(1);
            synchronized (this) {
                lock.unlock();
            }
        }, "in a deadlock", "thread 'worker' of process app", "thread 'main' of process app", HERE);
    }

    @Test
    void aSpinIsEnded() throws InterruptedException {
        List<Thread> spinning = new ArrayList<>();
        withProperty("seedlog.stall.seconds", "2", () -> assertProcessFails(() -> {
            spinning.add(Thread.currentThread());
            while (!isDone) {
                Thread.onSpinWait();
            }
        }, "thread 'main' of process app spins", HERE));

        spinning.get(0).join(60_000);
        assertFalse(spinning.get(0).isAlive());
    }

    @Test
    void aWaitUnderAMonitorOfTheJdkIsReported() {
        assertProcessFails(() -> {
            Map<String, String> cache = new ConcurrentHashMap<>();
            Runnable load = () -> cache.computeIfAbsent("key", key -> {
                LockSupport.parkNanos(1_000);
                return key;
            });
            new Thread(load).start();
            load.run();
        }, "needs a JDK-internal monitor", HERE);
    }

    @Test
    void aTestThatNeverEndsShowsWhereItWaits() {
        withProperty("seedlog.virtual.minutes", "2", () -> assertFails(SMALL, sim -> new CountDownLatch(1).await(),
                "The test has not ended after 2 minutes of virtual time", "CountDownLatch.await", HERE));
    }

    @Test
    void threadsAreLimited() {
        assertProcessFails(() -> Stream.generate(Thread::new).forEach(Thread::start), "a run may have only 1000");
    }

    @Test
    void memoryIsLimited() {
        withProperty("seedlog.heap.mb", "50", () -> assertProcessFails(() -> {
            for (List<byte[]> leak = new ArrayList<>(); leak.add(new byte[100_000]);) {
                Thread.sleep(1);
            }
        }, "The run retains more than 50 MB", HERE));
    }

    @Test
    void wrongArgumentsAreNamed() {
        assertFails(SMALL, sim -> sim.broker(7).kill(), "there is no broker 7: the ids are [1]");
        assertFails(SMALL, sim -> sim.process("broker", () -> {}), "the name 'broker' is taken");
        assertFails(SMALL, sim -> SMALL.run(inner -> {}), "Simulations cannot be nested.");
        withProperty("seedlog.seed", "x",
                () -> assertEquals("-Dseedlog.seed=x is invalid: write for example 17 or 1..1000",
                        assertThrows(IllegalArgumentException.class, () -> SMALL.run(sim -> {})).getMessage()));
    }
}
