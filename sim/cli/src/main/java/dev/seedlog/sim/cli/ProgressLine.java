package dev.seedlog.sim.cli;

import dev.seedlog.cli.Launcher;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * A terminal progress line for long-running work, erased when the work finishes. Nothing is printed to files or pipes.
 * A dedicated thread redraws the line, so the elapsed time advances even when no progress is reported.
 */
final class ProgressLine implements AutoCloseable {

    private static final long REDRAW_MS = 250;
    private static final int BAR_LENGTH = 20;
    private static final int SECONDS_PER_MINUTE = 60;
    private static final String ERASE = "\033[K";
    /** A line that wrapped could not be erased. */
    private static final String WRAP_OFF = "\033[?7l";
    private static final String WRAP_ON = "\033[?7h";

    private final PrintWriter terminal;
    private final Supplier<Status> status;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final long beganNanos = System.nanoTime();
    private boolean isDrawn;

    /**
     * The state of the work.
     *
     * @param done the finished part, from 0 to 1
     * @param text a few words about the current step
     */
    record Status(double done, String text) {
    }

    ProgressLine(PrintWriter terminal, Supplier<Status> status) {
        this.terminal = terminal;
        this.status = status;
    }

    /**
     * Starts to show the line if standard error is a terminal.
     *
     * @param status is called from another thread
     */
    static ProgressLine start(PrintWriter err, Supplier<Status> status) {
        ProgressLine line = new ProgressLine(err, status);
        if (Launcher.isStderrTerminal()) {
            line.timer.scheduleWithFixedDelay(line::draw, REDRAW_MS, REDRAW_MS, TimeUnit.MILLISECONDS);
        }
        return line;
    }

    /** Draws the line and returns the cursor to its start, so that a log line overwrites it. */
    synchronized void draw() {
        if (timer.isShutdown()) {
            return;
        }
        Status now = status.get();
        double done = Math.min(1, now.done());
        int filled = (int) (done * BAR_LENGTH);
        long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - beganNanos);
        write(WRAP_OFF + String.format(Locale.ROOT, "[%s%s] %3d%%  %d:%02d  %s", "#".repeat(filled),
                ".".repeat(BAR_LENGTH - filled), (int) (done * 100), seconds / SECONDS_PER_MINUTE,
                seconds % SECONDS_PER_MINUTE, now.text()) + ERASE + WRAP_ON + "\r");
        isDrawn = true;
    }

    /** Runs code that prints whole lines and flushes them. They appear above the progress line. */
    synchronized void printAbove(Runnable print) {
        boolean wasGenerated = isDrawn;
        erase();
        print.run();
        if (wasGenerated) {
            draw();
        }
    }

    @Override
    public synchronized void close() {
        timer.shutdown();
        erase();
    }

    private void erase() {
        if (isDrawn) {
            write(ERASE);
            isDrawn = false;
        }
    }

    private void write(String text) {
        terminal.print(text);
        terminal.flush();
    }
}
