package dev.seedlog.sim.report;

import dev.seedlog.metadata.MetadataImage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Collects the events of a run, to explain violations. They are only sorted by their {@link Subjects} if there is a
 * violation. The oldest ones are dropped.
 */
public final class Timeline {

    /** The node of faults without a known target. */
    static final String NEMESIS = "nemesis";

    private static final int MAX_EVENTS = 50_000;
    private static final int MAX_EXCERPTS = 3;

    private final LongSupplier nowNanos;
    private final Subjects subjects;
    private final Deque<Runnable> unsorted = new ArrayDeque<>();

    /**
     * An empty timeline.
     *
     * @param servers the names of the nodes by id
     */
    public Timeline(LongSupplier nowNanos, Map<Integer, String> servers) {
        this.nowNanos = nowNanos;
        this.subjects = new Subjects(servers);
    }

    /** Adds a log line or fault of a node. */
    public void add(String node, String text) {
        long nanos = nowNanos.getAsLong();
        note(() -> subjects.add(nanos, node, text));
    }

    /** Adds a change of the committed metadata. */
    public void add(MetadataImage before, MetadataImage after) {
        long nanos = nowNanos.getAsLong();
        note(() -> subjects.add(nanos, before, after));
    }

    private void note(Runnable sorting) {
        if (unsorted.size() == MAX_EVENTS) {
            unsorted.removeFirst();
        }
        unsorted.add(sorting);
    }

    /**
     * The events that explain violations: those of the first few subjects, or else those of all nodes. The first
     * excerpt also has the client operations of the first violation. No event is in two excerpts.
     */
    public List<Excerpt> explain(List<Violation> violations) {
        if (violations.isEmpty()) {
            return List.of();
        }
        unsorted.forEach(Runnable::run);
        unsorted.clear();
        Map<List<Subject>, Explanation> firsts = new LinkedHashMap<>();
        for (Violation violation : violations) {
            Explanation explanation = new Explanation(subjects, violation);
            if (!explanation.subjects().isEmpty() && firsts.size() < MAX_EXCERPTS) {
                firsts.putIfAbsent(explanation.subjects(), explanation);
            }
        }
        if (firsts.isEmpty()) {
            firsts.put(List.of(), new Explanation(subjects, violations.get(0)));
        }
        // By identity: several partitions can have equal events at the same time.
        Set<Event> explained = Collections.newSetFromMap(new IdentityHashMap<>());
        List<Excerpt> excerpts = new ArrayList<>();
        for (Explanation explanation : firsts.values()) {
            excerpts.add(explanation.excerpt(excerpts.isEmpty() ? violations.get(0).calls() : List.of(), explained));
        }
        return List.copyOf(excerpts);
    }
}
