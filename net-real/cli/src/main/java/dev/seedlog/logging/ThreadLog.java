package dev.seedlog.logging;

import org.slf4j.event.Level;

/**
 * The time and node in the log lines of a thread, for simulated runs. A test can also collect the lines from level INFO
 * on, whether they are printed or not.
 */
public interface ThreadLog {

    /** The current time as printed. */
    String time();

    /** The current node. */
    String node();

    /** Whether it receives the lines of a logger that are not printed. Others then cost nothing. */
    default boolean collects(String loggerName) {
        return false;
    }

    /** Receives a line. */
    default void onLine(Level level, String loggerName, String message) {
    }
}
