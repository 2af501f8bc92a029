package dev.seedlog.app;

import static dev.seedlog.app.FailingRuns.SMALL;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.testkit.SimulatedTest;
import dev.seedlog.testkit.Simulation;
import dev.seedlog.testkit.Simulator;
import java.lang.reflect.Field;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.Timer;
import java.util.TimerTask;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The JDK's threads, locks, clocks and random numbers in a simulation. */
class ThreadsTest {

    private static final Random STATIC_RANDOM = new Random();
    private static final AtomicInteger STATIC_COUNTER = new AtomicInteger();

    private final List<Object> seen = new ArrayList<>();

    /** Returns what each run has seen: seed 1 twice, then seed 2. */
    private List<String> runs(Simulator.Body body) {
        List<String> runs = new ArrayList<>();
        SMALL.seeds(2).run(sim -> {
            seen.clear();
            body.run(sim);
            runs.add(seen.toString());
        });
        return runs;
    }

    @Test
    void aStartThatReadsTheClockOftenIsNotInterrupted() {
        SMALL.run(sim -> sim.process("app", () -> assertEquals(1,
                LongStream.generate(System::nanoTime).limit(10_000).distinct().count())).awaitExit());
    }

    @Test
    void clocksAndRandomNumbersRepeatWithTheSeed() {
        LongSupplier clock = System::nanoTime;
        List<String> runs = runs(sim -> seen.addAll(List.of(UUID.randomUUID(), Math.random(), new Random().nextInt(),
                new SplittableRandom().nextInt(), ThreadLocalRandom.current().nextInt(), STATIC_RANDOM.nextInt(),
                STATIC_COUNTER.incrementAndGet(), Instant.now(), new Date().getTime(), clock.getAsLong())));

        assertEquals(runs.get(0), runs.get(1));
        assertNotEquals(runs.get(0), runs.get(2));
    }

    @Test
    void theSeedDecidesTheOrderOfThreads() {
        List<String> runs = runs(sim -> {
            BlockingQueue<Integer> queue = new SynchronousQueue<>();
            ExecutorService pool = Executors.newCachedThreadPool();
            IntStream.range(0, 10).forEach(i -> pool.submit(() -> queue.offer(slowly(i), 1, TimeUnit.HOURS)));
            while (seen.size() < 10) {
                seen.add(queue.take());
            }
            IntStream.range(0, 10).parallel().peek(i -> LockSupport.parkNanos(1_000)).forEach(seen::add);
        });

        assertEquals(runs.get(0), runs.get(1));
        assertNotEquals(runs.get(0), runs.get(2));
    }

    private synchronized int slowly(int value) throws InterruptedException {
        Thread.sleep(1_000);
        return value;
    }

    @SimulatedTest(seeds = 1, brokers = 1)
    void everyWaitTakesVirtualTime() throws Exception {
        long startNanos = System.nanoTime();
        Thread sleeper = new Thread() {
            @Override
            public void run() {
                assertThrows(InterruptedException.class, () -> sleep(Long.MAX_VALUE));
            }
        };
        sleeper.start();
        sleeper.join(1_000);
        sleeper.interrupt();
        sleeper.join();
        new CompletableFuture<>().completeOnTimeout(1, 1, TimeUnit.SECONDS).thenApplyAsync(Object::toString).get();
        Executors.newScheduledThreadPool(1).schedule(() -> 1, 1, TimeUnit.SECONDS).get();
        CountDownLatch fired = new CountDownLatch(1);
        new Timer().schedule(new TimerTask() {
            @Override
            public void run() {
                fired.countDown();
            }
        }, 1_000);
        fired.await();
        for (long endMs = System.currentTimeMillis() + 10; System.currentTimeMillis() < endMs;) {
            Thread.onSpinWait();
        }

        assertEquals(4_010, (System.nanoTime() - startNanos) / 1e6, 3);
    }

    @SimulatedTest(seeds = 1, brokers = 1)
    void aCrashRunsNoHandlerButReleasesLocks(Simulation sim) throws Exception {
        Lock lock = new ReentrantLock();
        var process = sim.process("app", () -> {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> seen.add("hook")));
            ExecutorService pool = Executors.newSingleThreadExecutor();
            pool.submit(() -> {
                lock.lock();
                try {
                    slowly(1);
                } catch (Throwable e) {
                    seen.add("catch");
                } finally {
                    lock.unlock();
                    seen.add("finally");
                }
            });
            pool.submit(() -> seen.add("next task"));
        });
        Thread.sleep(10);
        assertFalse(lock.tryLock());

        process.kill();

        assertEquals(1, slowly(1));
        assertTrue(lock.tryLock());
        assertEquals(List.of(), seen);
    }

    @SimulatedTest(seeds = 1, brokers = 1)
    void aQueueOutlivesACrashedConsumer(Simulation sim) {
        BlockingQueue<String> queue = new LinkedBlockingQueue<>();
        var process = sim.process("app", () -> seen.add(queue.take()));
        sim.runFor(ofSeconds(1));
        process.crash();
        sim.runFor(ofSeconds(2));

        queue.add("request");

        process.awaitExit();
        assertEquals(List.of("request"), seen);
    }

    @SimulatedTest(seeds = 1, brokers = 1)
    void aStopRunsTheShutdownHooks(Simulation sim) {
        var process = sim.process("app", () -> {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> seen.add("hook")));
            Thread.currentThread().join();
        });
        sim.runFor(ofSeconds(1));

        assertFalse(process.stop().isRunning());
        assertEquals(List.of("hook"), seen);
    }

    @Test
    void aRunSeesStaticCountersAndLeavesThemAsTheyWere() {
        STATIC_COUNTER.set(3);

        assertEquals(List.of("[4]", "[4]", "[4]"), runs(sim -> seen.add(STATIC_COUNTER.incrementAndGet())));
        assertEquals(3, STATIC_COUNTER.get());
    }

    @Test
    void eachProcessHasItsDefaultHandler() {
        var ofJvm = Thread.getDefaultUncaughtExceptionHandler();
        SMALL.run(sim -> sim.process("app", () -> {
            Thread.setDefaultUncaughtExceptionHandler((thread, thrown) -> System.exit(0));
            throw new IllegalStateException();
        }).awaitExit());

        assertEquals(ofJvm, Thread.getDefaultUncaughtExceptionHandler());
    }

    /** Names a file as snappy-java does when it unpacks its native library. */
    static final class Unpacker {
        static final UUID FILE_NAME = UUID.randomUUID();
    }

    /** Two JVMs with one name would overwrite each other's mapped library, and crash. */
    @Test
    void aStaticInitializerGetsUniqueIds() {
        URL[] classes = {getClass().getProtectionDomain().getCodeSource().getLocation()};
        List<String> runs = runs(sim -> {
            try (var loader = new URLClassLoader(classes, null)) {
                Field name = loader.loadClass(Unpacker.class.getName()).getDeclaredField("FILE_NAME");
                name.setAccessible(true);
                seen.add(name.get(null));
            }
        });

        assertNotEquals(runs.get(0), runs.get(1));
    }

    @Test
    void aRunLeavesNoThread() throws InterruptedException {
        List<Thread> threads = new ArrayList<>();
        SMALL.run(sim -> {
            for (int i = 0; i < 3; i++) {
                sim.process("app-" + i, () -> {
                    threads.add(Thread.currentThread());
                    synchronized (this) {
                        wait(1);
                        slowly(1);
                    }
                });
            }
            Thread.sleep(10);
        });

        for (Thread thread : threads) {
            thread.join(60_000);
            assertFalse(thread.isAlive());
        }
    }

    @Test
    void simulationsOfSeveralThreadsTakeTurns() {
        List<CompletableFuture<List<String>>> results = Stream.generate(() -> CompletableFuture.supplyAsync(() -> {
            ThreadsTest own = new ThreadsTest();
            return own.runs(sim -> own.seen.add(own.slowly(STATIC_RANDOM.nextInt())));
        }, task -> new Thread(task).start())).limit(2).toList();

        assertEquals(results.get(0).join(), results.get(1).join());
    }
}
