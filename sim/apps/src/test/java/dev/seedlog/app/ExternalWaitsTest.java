package dev.seedlog.app;

import static dev.seedlog.app.FailingRuns.SMALL;
import static dev.seedlog.app.FailingRuns.assertProcessFails;
import static dev.seedlog.app.FailingRuns.withProperty;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.nio.channels.Selector;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Operations that would block a thread in real time are either simulated or reported with a remedy. */
class ExternalWaitsTest {

    private static final String BLOCKED = "thread 'main' of process app is blocked outside the simulation";
    private static final String SHADED_NO_NATIVE = "io.grpc.netty.shaded.io.netty.transport.noNative";

    /** Reads a property in a static initializer, as Netty does. */
    private static final class ShadedNetty {
        static final String NO_NATIVE = System.getProperty(SHADED_NO_NATIVE);
    }

    /** Waits for a real thread in a static initializer. */
    private static final class SlowLibrary {
        static final CountDownLatch LOADED = new CountDownLatch(1);

        static {
            try {
                LOADED.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Test
    void aReferenceQueueWaitsInVirtualTime() {
        SMALL.run(sim -> {
            var queue = new ReferenceQueue<Object>();
            var reference = new WeakReference<Object>(sim, queue);
            Executors.newScheduledThreadPool(1).schedule(reference::enqueue, 2, TimeUnit.SECONDS);
            long startNanos = System.nanoTime();

            assertNull(queue.remove(1_000));
            assertEquals(1, TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos));
            assertSame(reference, queue.remove());
            Thread.currentThread().interrupt();
            assertThrows(InterruptedException.class, queue::remove);
        });
    }

    /** The JUnit thread stands in for the garbage collector, which also enqueues from outside the simulation. */
    @Test
    void aReferenceQueueIgnoresTheGarbageCollector() {
        var queue = new ReferenceQueue<Object>();
        new WeakReference<Object>(this, queue).enqueue();

        SMALL.run(sim -> assertNull(queue.remove(1)));
    }

    @Test
    void shadedNativeTransportsAreDisabledOnlyInTheSimulation() {
        SMALL.run(sim -> assertEquals("true", ShadedNetty.NO_NATIVE));

        assertNull(System.getProperty(SHADED_NO_NATIVE));
    }

    @Test
    @Tag("slow")
    void aRealSelectorIsReported() throws IOException {
        try (Selector selector = Selector.open()) {
            assertProcessFails(() -> selector.select(), BLOCKED, "Create it inside the process",
                    "at sun.nio.ch.SelectorImpl.select", "at dev.seedlog.app.ExternalWaitsTest.lambda$");
        }
    }

    @Test
    @Tag("slow")
    void aWaitInsideTheJdkIsReported() {
        assertProcessFails(() -> new PipedInputStream(new PipedOutputStream()).read(), BLOCKED, "BlockingQueue",
                "at java.io.PipedInputStream.read");
    }

    /** On an overloaded host, a thread outside the simulation can hold a lock for a long time. */
    @Test
    @Tag("slow")
    void aContendedLockGetsTheFullStallLimit() {
        Lock lock = new ReentrantLock();
        lock.lock();
        try {
            withProperty("seedlog.stall.seconds", "4", () -> assertProcessFails(lock::lock, "for 4 s of real time"));
        } finally {
            lock.unlock();
        }
    }

    @Test
    @Tag("slow")
    void aStaticInitializerGetsTheFullStallLimit() {
        withProperty("seedlog.stall.seconds", "4",
                () -> assertProcessFails(() -> SlowLibrary.LOADED.countDown(), "for 4 s of real time", "<clinit>"));
    }
}
