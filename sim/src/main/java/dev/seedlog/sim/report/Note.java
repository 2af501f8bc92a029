package dev.seedlog.sim.report;

import dev.seedlog.env.event.Event;
import dev.seedlog.env.event.Subject;

/**
 * An event that only has words: a step of a test, a fault in a history, or a line of a log file.
 *
 * @param subject the thing that it concerns
 * @param summary the words
 */
public record Note(Subject subject, String summary) implements Event.Summarized {
}
