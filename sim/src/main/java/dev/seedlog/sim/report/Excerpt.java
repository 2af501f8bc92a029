package dev.seedlog.sim.report;

import java.util.List;

/**
 * The part of a timeline that explains a violation.
 *
 * @param subject the partition, group, transactional id or the like; empty for the whole cluster
 * @param events the events that involve the subject or related nodes, in order
 * @param omitted the number of less important events that are omitted
 */
public record Excerpt(String subject, List<Line> events, int omitted) {

    /** Copies the list. */
    public Excerpt {
        events = List.copyOf(events);
    }
}
