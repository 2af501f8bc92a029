package dev.seedlog.sim.report;

import dev.seedlog.env.event.Event;
import dev.seedlog.env.event.Subject;

/**
 * A free-text event, such as a test step, a fault in a history, or a line from a log file.
 *
 * @param subject what the event is about
 * @param summary the text
 */
public record Note(Subject subject, String summary) implements Event.Summarized {
}
