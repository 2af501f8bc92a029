package dev.seedlog.sim.report;

import java.util.Locale;

/**
 * An event, perhaps repeated.
 *
 * @param nanos the virtual time of the first one
 * @param node the node or client; empty for a change of the metadata
 * @param text the description
 * @param times the number of repetitions
 */
public record Event(long nanos, String node, String text, int times) {

    private static final double NANOS_PER_SECOND = 1e9;

    /** The line for the report. */
    public String line() {
        return String.format(Locale.ROOT, "%9.3fs  %-10s  %s", nanos / NANOS_PER_SECOND, node.isEmpty() ? "metadata"
                : node, whole());
    }

    /** The description with the number of repetitions. */
    String whole() {
        return times == 1 ? text : text + " (" + times + " times)";
    }
}
