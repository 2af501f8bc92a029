package dev.seedlog.sim.report;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import java.util.TreeSet;

/** A thing whose events can explain a violation, such as a partition, a group or a transactional id. */
final class Subject {

    /** The kinds of subjects. */
    enum Kind {
        PARTITION, GROUP, TRANSACTION, TOPIC, SECURITY
    }

    final Kind kind;
    final String name;
    final Deque<Event> events = new ArrayDeque<>();
    /** The nodes with a replica of this partition. */
    final Tenures replicas = new Tenures();
    /** The nodes that have led this partition. */
    final Tenures leaders = new Tenures();
    /** The transactional ids that have added this partition to a transaction. */
    final Set<String> transactionalIds = new TreeSet<>();

    Subject(Kind kind, String name) {
        this.kind = kind;
        this.name = name;
    }

    /** Whether the description of an event contains a text. */
    boolean mentions(String text) {
        return events.stream().anyMatch(event -> event.text().contains(text));
    }

    /** The name in a report. */
    String title() {
        return switch (kind) {
            case GROUP -> "group " + name;
            case TRANSACTION -> "transactional id " + name;
            case TOPIC -> "topic " + name;
            default -> name;
        };
    }
}
