package dev.seedlog.sim.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * Selects the events that explain a violation. They fit on a screen. Restarts, losses of records and the events since
 * the first operation of the violation are omitted last.
 */
final class EventSelection {

    /** The end of an event after which a replica has fewer records. */
    static final String LOST = " fewer than before";

    private static final int MAX_LINES = 40;
    /** If even the most important events are too many, this many of the first ones are kept, and some of the last. */
    private static final int FIRST_LINES = 25;
    private static final int MAX_JOINED = 150;
    private static final long JOINED_NANOS = 100_000_000;
    private static final long BEFORE_LOSS_NANOS = 5_000_000_000L;
    private static final List<String> RESTARTS = List.of("kill", "start", "stop", "lost its power", "gave up");
    private static final List<String> MINOR = List.of("Closing the connection", "clock changed", "link slow", "resumed",
            ": asking ");

    /** The priority of an event if there are too many, in ascending order. */
    private enum Weight {
        MINOR, EARLIER_OF_NODE, EARLIER, OF_NODE, EARLIER_RESTART, KEPT, LOSS
    }

    /**
     * An event.
     *
     * @param ofNode whether it concerns a node, not the violated partition or group itself
     */
    private record Found(Event event, boolean ofNode) {
    }

    /** Simultaneous events of a node. */
    private record Line(Event event, Weight weight) {
    }

    private final Violation violation;
    private final Set<Event> explained;
    private final List<Found> events = new ArrayList<>();

    /** {@code explained} has the events of earlier selections, and gets those of this one. */
    EventSelection(Violation violation, Set<Event> explained) {
        this.violation = violation;
        this.explained = explained;
    }

    /** Adds events up to the violation that are in no earlier selection. */
    void add(Iterable<Event> more, boolean ofNode) {
        for (Event event : more) {
            if (event.nanos() <= violation.nanos() && explained.add(event)) {
                events.add(new Found(event, ofNode));
            }
        }
    }

    /** The selected events, in order. */
    Excerpt excerpt(String subject) {
        events.sort(Comparator.comparingLong(found -> found.event().nanos()));
        List<Line> lines = joined();
        int total = lines.size();
        for (Weight weight : Weight.values()) {
            int at = weight == Weight.KEPT ? FIRST_LINES : 0;
            while (lines.size() > MAX_LINES && at < lines.size()) {
                if (lines.get(at).weight() == weight) {
                    lines.remove(at);
                } else {
                    at++;
                }
            }
        }
        return new Excerpt(subject, lines.stream().map(Line::event).toList(), total - lines.size());
    }

    private List<Line> joined() {
        long fromNanos = fromNanos();
        List<Line> lines = new ArrayList<>();
        for (Found found : events) {
            Event event = found.event();
            Weight weight = weight(found, event.nanos() < fromNanos);
            Line last = lines.isEmpty() ? null : lines.get(lines.size() - 1);
            if (last != null && isJoined(last.event(), event)) {
                lines.set(lines.size() - 1, new Line(new Event(last.event().nanos(), event.node(),
                        last.event().whole() + "; " + event.whole(), 1),
                        weight.compareTo(last.weight()) > 0 ? weight : last.weight()));
            } else {
                lines.add(new Line(event, weight));
            }
        }
        return lines;
    }

    /** The first operation of the violation, or a few seconds before the last loss of records if that is earlier. */
    private long fromNanos() {
        long fromNanos = violation.fromNanos();
        for (Found found : events) {
            if (found.event().text().contains(LOST)) {
                fromNanos = Math.min(violation.fromNanos(), found.event().nanos() - BEFORE_LOSS_NANOS);
            }
        }
        return fromNanos;
    }

    private static Weight weight(Found found, boolean isEarlier) {
        String text = found.event().text();
        if (text.contains(LOST)) {
            return Weight.LOSS;
        }
        if (MINOR.stream().anyMatch(text::contains)) {
            return Weight.MINOR;
        }
        if (RESTARTS.stream().anyMatch(text::startsWith)) {
            return isEarlier ? Weight.EARLIER_RESTART : Weight.KEPT;
        }
        if (found.ofNode()) {
            return isEarlier ? Weight.EARLIER_OF_NODE : Weight.OF_NODE;
        }
        return isEarlier ? Weight.EARLIER : Weight.KEPT;
    }

    private static boolean isJoined(Event last, Event event) {
        return last.node().equals(event.node()) && event.nanos() - last.nanos() < JOINED_NANOS
                && last.text().length() + event.text().length() < MAX_JOINED;
    }
}
