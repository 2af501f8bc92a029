package dev.seedlog.sim.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Selects the events that explain a violation. They fit on a screen. Client operations, losses of records, restarts and
 * the events since the first operation of the violation are omitted last.
 */
final class EventSelection {

    /** The end of an event after which a replica has fewer records. */
    static final String LOST = " fewer than before";

    private static final int MAX_LINES = 40;
    /** Minor events are only shown in a report of at most this many lines. */
    private static final int MAX_LINES_WITH_MINOR = 20;
    /** If even the most important events are too many, this many of the first ones are kept, and some of the last. */
    private static final int FIRST_LINES = 25;
    private static final int MAX_JOINED = 150;
    private static final long JOINED_NANOS = 100_000_000;
    private static final long BEFORE_LOSS_NANOS = 5_000_000_000L;
    private static final List<String> RESTARTS = List.of("kill", "start", "stop", "lost its power", "gave up");
    private static final List<String> MINOR = List.of("Closing the connection", "clock changed", "link slow", "resumed",
            " unfenced", " registered with ");

    /** The priority of an event if there are too many, in ascending order. */
    private enum Weight {
        MINOR, EARLIER_OF_NODE, EARLIER, OF_NODE, EARLIER_RESTART, KEPT, LOSS, CALL
    }

    /** The origin of an event. */
    private enum Source {
        SUBJECT, NODE, CLIENT
    }

    /**
     * An event.
     *
     * @param prefix the name of its subject, unless that is evident
     */
    private record Found(Event event, Source source, String prefix) {
        Event shown() {
            return new Event(event.nanos(), event.node(), prefix + Abbreviations.apply(event.text()), event.times());
        }
    }

    /** Simultaneous events of a node. */
    private record Line(Event event, Weight weight, String prefix) {
    }

    private final Violation violation;
    private final Set<Event> explained;
    private final List<Found> events = new ArrayList<>();

    /**
     * Starts with client operations.
     *
     * @param explained the events of earlier selections; it gets those of this one
     */
    EventSelection(Violation violation, List<Event> calls, Set<Event> explained) {
        this.violation = violation;
        this.explained = explained;
        calls.forEach(call -> events.add(new Found(call, Source.CLIENT, "")));
    }

    /** Adds the events of a subject, which are shown with a prefix. */
    void add(Stream<Event> more, String prefix) {
        add(more, Source.SUBJECT, prefix);
    }

    /** Adds the events of a node, such as its faults. */
    void addOfNode(Stream<Event> more) {
        add(more, Source.NODE, "");
    }

    /** Adds events up to the violation that are in no earlier selection. */
    private void add(Stream<Event> more, Source source, String prefix) {
        more.filter(event -> event.nanos() <= violation.nanos() && explained.add(event))
                .forEach(event -> events.add(new Found(event, source, prefix)));
    }

    /** The selected events, in order. */
    Excerpt excerpt(String subject) {
        events.sort(Comparator.comparingLong(found -> found.event().nanos()));
        int routine = removeDistantRoutine();
        List<Line> lines = joined();
        int total = routine + lines.size();
        for (Weight weight : Weight.values()) {
            int at = weight == Weight.KEPT ? FIRST_LINES : 0;
            int maxLines = weight == Weight.MINOR ? MAX_LINES_WITH_MINOR : MAX_LINES;
            while (lines.size() > maxLines && at < lines.size()) {
                if (lines.get(at).weight() == weight) {
                    lines.remove(at);
                } else {
                    at++;
                }
            }
        }
        return new Excerpt(subject, lines.stream().map(Line::event).toList(), total - lines.size());
    }

    /** Returns the number of removed events. */
    private int removeDistantRoutine() {
        int before = events.size();
        for (Routine kind : Routine.values()) {
            List<Event> near = kind.near(violation,
                    events.stream().map(Found::event).filter(event -> kind.has(event.text())).toList());
            events.removeIf(found -> kind.has(found.event().text()) && !near.contains(found.event()));
        }
        return before - events.size();
    }

    private List<Line> joined() {
        long fromNanos = fromNanos();
        List<Line> lines = new ArrayList<>();
        for (Found found : events) {
            Event event = found.shown();
            Weight weight = weight(found, event.nanos() < fromNanos);
            Line last = lines.isEmpty() ? null : lines.get(lines.size() - 1);
            if (last != null && last.prefix().equals(found.prefix()) && isJoined(last.event(), event)) {
                String text = last.event().whole() + "; " + event.whole().substring(found.prefix().length());
                lines.set(lines.size() - 1, new Line(new Event(last.event().nanos(), event.node(), text, 1),
                        weight.compareTo(last.weight()) > 0 ? weight : last.weight(), found.prefix()));
            } else {
                lines.add(new Line(event, weight, found.prefix()));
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
        if (found.source() == Source.CLIENT) {
            return Weight.CALL;
        }
        if (text.contains(LOST)) {
            return Weight.LOSS;
        }
        if (Stream.of(Routine.values()).anyMatch(kind -> kind.has(text))) {
            return Weight.KEPT;
        }
        if (MINOR.stream().anyMatch(text::contains)) {
            return Weight.MINOR;
        }
        if (RESTARTS.stream().anyMatch(text::startsWith)) {
            return isEarlier ? Weight.EARLIER_RESTART : Weight.KEPT;
        }
        if (found.source() == Source.NODE) {
            return isEarlier ? Weight.EARLIER_OF_NODE : Weight.OF_NODE;
        }
        return isEarlier ? Weight.EARLIER : Weight.KEPT;
    }

    private static boolean isJoined(Event last, Event event) {
        return last.node().equals(event.node()) && event.nanos() - last.nanos() < JOINED_NANOS
                && last.text().length() + event.text().length() < MAX_JOINED;
    }
}
