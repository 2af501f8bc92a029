package dev.seedlog.logging;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.event.Level;

/** Collects the lines of one logger in this thread, from level INFO on, until it is closed. */
public final class CollectedLog implements ThreadLog, AutoCloseable {

    private final String logger;
    private final List<String> lines = new ArrayList<>();

    /**
     * Starts to collect.
     *
     * @param logger the simple name of the class that logs, or the last part of another logger name
     */
    public CollectedLog(String logger) {
        this.logger = "." + logger;
        LogOutput.onThisThread(this);
    }

    /** Runs a task with only one logger enabled, and returns the output. Unlike an instance, this includes DEBUG. */
    public static String printed(String logger, Level level, Runnable task) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        LogOutput before = LogOutput.replace(new LogOutput(new PrintStream(bytes, true, StandardCharsets.UTF_8),
                Clock.systemUTC(), new LevelTable(null).with(logger, level), LogFormat.TEXT, "-"));
        try {
            task.run();
        } finally {
            LogOutput.replace(before);
        }
        return bytes.toString(StandardCharsets.UTF_8);
    }

    /** The lines so far, each with its level at the beginning. A test may remove them. */
    public List<String> lines() {
        return lines;
    }

    @Override
    public String time() {
        return "-";
    }

    @Override
    public String node() {
        return "-";
    }

    @Override
    public boolean collects(String loggerName) {
        return loggerName.endsWith(logger);
    }

    @Override
    public void onLine(Level level, String loggerName, String message) {
        if (collects(loggerName)) {
            lines.add(level + " " + message);
        }
    }

    @Override
    public void close() {
        LogOutput.onThisThread(null);
    }
}
