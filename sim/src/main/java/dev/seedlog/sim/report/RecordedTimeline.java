package dev.seedlog.sim.report;

import dev.seedlog.env.event.Subject;
import dev.seedlog.histories.F;
import dev.seedlog.histories.Op;
import dev.seedlog.histories.OpSink;
import dev.seedlog.histories.OpValue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Builds an event timeline for a run against a real cluster, from the nodes' events and the faults recorded in the
 * operation history.
 */
public final class RecordedTimeline implements OpSink {

    private static final int MAX_FAULTS = 10_000;
    private static final List<F> NO_FAULTS = List.of(F.HISTORY_BEGIN, F.HISTORY_END, F.KEY_PROFILE, F.PRODUCER_PROFILE,
            F.VIOLATION);

    private final Deque<TimedEvent> faults = new ArrayDeque<>();
    private final List<TimedEvent> logged = new ArrayList<>();
    private final Map<Integer, String> nodes = new TreeMap<>();

    /** Whether an entry is a fault. The nemesis also writes entries that describe the run. */
    public static boolean isFault(Op op) {
        return op.isNemesis() && !NO_FAULTS.contains(op.f());
    }

    /** Adds the faults in a history. */
    @Override
    public void accept(Op op) {
        if (isFault(op)) {
            boolean named = op.value() instanceof OpValue.Free free && free.data() instanceof String;
            if (faults.size() == MAX_FAULTS) {
                faults.removeFirst();
            }
            String words = op.f() + (named || op.value().equals(OpValue.NIL) ? "" : " " + op.value());
            faults.add(new TimedEvent(op.timeNanos(),
                    named ? (String) ((OpValue.Free) op.value()).data() : Timeline.NEMESIS,
                    new Note(Subject.THIS_NODE, words)));
        }
    }

    /** Adds the events of a node. */
    public void addNode(int nodeId, List<TimedEvent> events) {
        events.forEach(event -> nodes.put(nodeId, event.node()));
        logged.addAll(events);
    }

    /** The events of all nodes, by time. */
    public List<TimedEvent> eventsOfNodes() {
        return logged.stream().sorted(Comparator.comparingLong(TimedEvent::nanos)).toList();
    }

    /** The events that explain violations, as in {@link Timeline#explain}. */
    public List<Excerpt> explain(List<Violation> violations) {
        Timeline timeline = new Timeline(nodes);
        Stream.concat(faults.stream(), logged.stream()).sorted(Comparator.comparingLong(TimedEvent::nanos))
                .forEach(timeline::add);
        return timeline.explain(violations);
    }
}
