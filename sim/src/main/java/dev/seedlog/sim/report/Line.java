package dev.seedlog.sim.report;

import java.util.Locale;

/**
 * A line of a report: an event in words, perhaps repeated.
 *
 * @param nanos the virtual time of the first one
 * @param node the node or client
 * @param text the description
 * @param times the number of repetitions
 */
public record Line(long nanos, String node, String text, int times) {

    /** The description with the number of repetitions. */
    String whole() {
        return times == 1 ? text : text + " (" + times + " times)";
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%10s  %-10s  %s", Report.seconds(nanos), node, whole());
    }
}
