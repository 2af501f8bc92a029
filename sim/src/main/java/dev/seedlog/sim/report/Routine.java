package dev.seedlog.sim.report;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The kinds of events that a healthy cluster has all the time. A report shows only those that are near a violation. */
enum Routine {
    TRANSACTIONS("(Empty|Ongoing|Prepare|Complete)\\w*, producer |(commit|abort) marker ", 6, 8),
    COMMITS("committed offset ", 3, 3),
    COMPACTIONS("compacted offsets (?<from>\\d+) to (?<to>\\d+)", 1, 1),
    DELETIONS("deleted offsets (?<from>\\d+) to (?<to>\\d+)", 1, 1),
    SNAPSHOTS("writing a snapshot ", 3, 1),
    PERMISSIONS("(ACL|Credential|Delegation token|Quota of)\\b", 8, 4),
    REJECTIONS("Denied |Login of |Closing a connection of |Rejected a request ", 3, 1);

    private static final Pattern OFFSET = Pattern.compile("\\boffsets? (\\d+)");

    private final Pattern start;
    private final int before;
    private final int after;

    /** {@code before} and {@code after} are the numbers of events around the start of a violation. */
    Routine(String start, int before, int after) {
        this.start = Pattern.compile(start);
        this.before = before;
        this.after = after;
    }

    /** Whether an event is of this kind. */
    boolean has(String text) {
        return start.matcher(text).lookingAt();
    }

    /**
     * The events of this kind that a report shows: those around the start of the violation, the last one, and the first
     * of each node that has removed the violation's offset.
     *
     * @param events the events of this kind up to the violation, in order
     */
    List<Event> near(Violation violation, List<Event> events) {
        int first = (int) events.stream().filter(event -> event.nanos() <= violation.fromNanos()).count();
        List<Event> near =
                new ArrayList<>(events.subList(Math.max(0, first - before), Math.min(events.size(), first + after)));
        near.addAll(events.subList(Math.max(0, events.size() - 1), events.size()));
        Matcher offset = OFFSET.matcher(violation.what());
        if ((this == COMPACTIONS || this == DELETIONS) && offset.find()) {
            Set<String> nodes = new HashSet<>();
            events.stream().filter(event -> covers(event, Long.parseLong(offset.group(1))) && nodes.add(event.node()))
                    .forEach(near::add);
        }
        return near;
    }

    private boolean covers(Event event, long offset) {
        Matcher range = start.matcher(event.text());
        return range.lookingAt() && Long.parseLong(range.group("from")) <= offset
                && offset <= Long.parseLong(range.group("to"));
    }
}
