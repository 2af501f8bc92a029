package dev.seedlog.logging;

import java.util.ArrayDeque;
import java.util.Deque;
import org.slf4j.event.Level;

/**
 * Keeps the latest log lines in memory for {@code seedlog debug bundle}, because a process cannot read its own standard
 * error. Warnings are also kept separately, so that routine lines do not displace them. Thread-safe.
 */
public final class RecentLines {

    /** Seedlog's own lines at INFO and above. Plugin output, audit events and debug lines are never kept. */
    public static final RecentLines ALL = new RecentLines();
    /** The same, at WARN and above. */
    public static final RecentLines WARNINGS = new RecentLines();

    private static final int MAX_CHARS = 128 * 1024;

    private final Deque<String> lines = new ArrayDeque<>();
    private int chars;

    private RecentLines() {
    }

    static void offer(Level level, String loggerName, String line) {
        if (loggerName.startsWith("dev.seedlog.") && level.toInt() >= Level.INFO.toInt()) {
            ALL.add(line);
            if (level != Level.INFO) {
                WARNINGS.add(line);
            }
        }
    }

    private synchronized void add(String line) {
        lines.add(line);
        chars += line.length();
        while (chars > MAX_CHARS) {
            chars -= lines.remove().length();
        }
    }

    /** The lines, oldest first. */
    public synchronized String text() {
        return String.join("", lines);
    }
}
