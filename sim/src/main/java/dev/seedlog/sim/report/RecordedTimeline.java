package dev.seedlog.sim.report;

import dev.seedlog.histories.F;
import dev.seedlog.histories.Op;
import dev.seedlog.histories.OpSink;
import dev.seedlog.histories.OpValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Builds a timeline from the faults in a history and the log files of real nodes. */
public final class RecordedTimeline implements OpSink {

    private static final int MAX_FAULTS = 10_000;
    private static final long NANOS_PER_MS = 1_000_000;
    private static final List<F> NO_FAULTS = List.of(F.HISTORY_BEGIN, F.HISTORY_END, F.KEY_PROFILE, F.PRODUCER_PROFILE,
            F.VIOLATION);

    private final Deque<Event> faults = new ArrayDeque<>();
    private final List<Event> logged = new ArrayList<>();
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
            faults.add(new Event(op.timeNanos(), named ? (String) ((OpValue.Free) op.value()).data() : Timeline.NEMESIS,
                    op.f() + (named || op.value().equals(OpValue.NIL) ? "" : " " + op.value()), 1));
        }
    }

    /**
     * Adds the log of a node.
     *
     * @param beganMillis the start of the history on the system's clock
     */
    public void log(int nodeId, Path file, long beganMillis) throws IOException {
        String node = "node-" + nodeId;
        nodes.put(nodeId, node);
        for (String line : Files.readAllLines(file)) {
            // Time, level, [node], logger: message.
            int message = line.indexOf(": ", line.indexOf("] ") + 1);
            if (message > 0) {
                try {
                    long millis = Instant.parse(line.substring(0, line.indexOf(' '))).toEpochMilli() - beganMillis;
                    logged.add(new Event(millis * NANOS_PER_MS, node, line.substring(message + 2), 1));
                } catch (DateTimeParseException e) {
                    // A line of a stack trace.
                }
            }
        }
    }

    /** The lines of the nodes' logs, by time. */
    public List<Event> logLines() {
        return logged.stream().sorted(Comparator.comparingLong(Event::nanos)).toList();
    }

    /** The events that explain violations, as in {@link Timeline#explain}. */
    public List<Excerpt> explain(List<Violation> violations) {
        long[] now = new long[1];
        Timeline timeline = new Timeline(() -> now[0], nodes);
        List<Event> all = new ArrayList<>(faults);
        all.addAll(logged);
        all.sort(Comparator.comparingLong(Event::nanos));
        for (Event event : all) {
            now[0] = event.nanos();
            timeline.add(event.node(), event.text());
        }
        return timeline.explain(violations);
    }
}
