package dev.seedlog.logging;

import org.slf4j.event.Level;

/**
 * Supplies the timestamp and node name for a thread's log lines during a simulation. Tests can also use this interface
 * to collect lines at INFO level and above, whether or not they are printed.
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
