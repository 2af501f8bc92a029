package dev.seedlog.monitor;

import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The threads of the monitor server. A slow client blocks the thread of its exchange. If all threads are in use, the
 * oldest exchange is interrupted, which closes its connection. Scrapes are not interrupted, but there is a limit of
 * them.
 */
final class MonitorThreads implements Executor, AutoCloseable {

    private static final long IDLE_SECONDS = 60;

    private final ThreadPoolExecutor threads;
    private final int maxExchanges;
    private final int maxScrapes;

    /** The exchanges that are no scrapes, the oldest first. */
    private final Set<Exchange> interruptible = new LinkedHashSet<>();
    private int scrapes;

    /**
     * Starts no thread yet.
     *
     * @param maxExchanges the number of threads
     * @param maxScrapes how many of them scrapes can use; less than all
     */
    MonitorThreads(int maxExchanges, int maxScrapes) {
        this.maxExchanges = maxExchanges;
        this.maxScrapes = maxScrapes;
        this.threads = new ThreadPoolExecutor(maxExchanges, maxExchanges, IDLE_SECONDS, TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(), task -> {
                    Thread thread = new Thread(task, "monitor");
                    thread.setDaemon(true);
                    return thread;
                });
        threads.allowCoreThreadTimeOut(true);
    }

    @Override
    public synchronized void execute(Runnable task) {
        if (interruptible.size() + scrapes >= maxExchanges) {
            Iterator<Exchange> oldest = interruptible.iterator();
            oldest.next().interrupt();
            oldest.remove();
        }
        Exchange exchange = new Exchange(task);
        interruptible.add(exchange);
        threads.execute(exchange);
    }

    /** Protects the exchange of this thread from interrupts until {@link #endScrape()}; false at the limit. */
    synchronized boolean beginScrape() {
        if (scrapes == maxScrapes || !interruptible.removeIf(Exchange::isOfThisThread)) {
            return false;
        }
        scrapes++;
        return true;
    }

    synchronized void endScrape() {
        scrapes--;
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }

    private final class Exchange implements Runnable {

        private final Runnable task;
        private @Nullable Thread thread;

        Exchange(Runnable task) {
            this.task = task;
        }

        @Override
        public void run() {
            synchronized (MonitorThreads.this) {
                thread = Thread.currentThread();
                if (!interruptible.contains(this)) {
                    interrupt();
                }
            }
            try {
                task.run();
            } finally {
                synchronized (MonitorThreads.this) {
                    interruptible.remove(this);
                }
            }
        }

        void interrupt() {
            if (thread != null) {
                thread.interrupt();
            }
        }

        boolean isOfThisThread() {
            return thread == Thread.currentThread();
        }
    }
}
