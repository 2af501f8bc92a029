package dev.seedlog.logging;

import java.io.PrintStream;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongFunction;

/**
 * Prevents a slow log stream, such as a full pipe, from blocking a shard. After {@link #start}, a background thread
 * writes the lines. A caller waits briefly for its line, so that a crash normally loses nothing. If that wait times
 * out, callers do not wait for the next second. Lines that exceed the buffer are dropped and counted. Thread-safe.
 */
final class LogStream {

    private static final int MAX_PENDING_CHARS = 1024 * 1024;
    private static final long LINE_TIMEOUT_MS = 5;

    private final PrintStream out;
    /** Fair, so that a backlog of audit events cannot starve the other lines. */
    private final Lock writing = new ReentrantLock(true);
    private StringBuilder pending = new StringBuilder();
    /** The lines that were passed to {@link #write}, and how many of them were written or reported as dropped. */
    private long submitted;
    private long completed;
    /** The lines that were dropped since the writer thread last took the pending lines. */
    private long dropped;
    private long resumeWaitingNanos = System.nanoTime();
    private boolean isStarted;

    LogStream(PrintStream out) {
        this.out = out;
    }

    /** Starts the writer thread, given a function that formats the report of a number of dropped lines. */
    synchronized void start(LongFunction<String> lossReport) {
        if (!isStarted) {
            isStarted = true;
            Thread thread = new Thread(() -> drain(lossReport), "log-writer");
            thread.setDaemon(true);
            thread.start();
        }
    }

    synchronized void write(String line) {
        if (!isStarted) {
            writeBlocking(line);
            return;
        }
        if (pending.length() < MAX_PENDING_CHARS) {
            pending.append(line);
        } else {
            dropped++;
        }
        submitted++;
        notifyAll();
        if (System.nanoTime() - resumeWaitingNanos >= 0 && !flush(LINE_TIMEOUT_MS)) {
            resumeWaitingNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
        }
    }

    /** Writes on the calling thread, which must not be a running node's shard. */
    void writeBlocking(String lines) {
        writing.lock();
        try {
            out.print(lines);
            out.flush();
        } finally {
            writing.unlock();
        }
    }

    /** Waits until the lines submitted so far have been written. Returns false after the timeout. */
    synchronized boolean flush(long timeoutMs) {
        long target = submitted;
        long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        try {
            while (completed < target && deadlineNanos - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, deadlineNanos - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return completed >= target;
    }

    private void drain(LongFunction<String> lossReport) {
        long taken = 0;
        try {
            while (true) {
                String lines;
                synchronized (this) {
                    completed = taken;
                    notifyAll();
                    while (submitted == taken) {
                        wait();
                    }
                    taken = submitted;
                    lines = pending.append(dropped == 0 ? "" : lossReport.apply(dropped)).toString();
                    pending = new StringBuilder();
                    dropped = 0;
                }
                writeBlocking(lines);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
