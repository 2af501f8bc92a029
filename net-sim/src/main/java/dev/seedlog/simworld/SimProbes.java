package dev.seedlog.simworld;

import dev.seedlog.base.Uuid;
import dev.seedlog.env.FetchProbes;
import dev.seedlog.env.LoadProbes;
import dev.seedlog.env.Probes;
import dev.seedlog.env.event.Event;
import dev.seedlog.simworld.engine.SimContext;
import dev.seedlog.simworld.engine.TurnProbes;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Counts how often each rare code path runs, and forwards partition log and memory budget events to observers. */
public final class SimProbes {

    private final SimContext context;
    private final Map<String, long[]> counts = new TreeMap<>();
    private LogObserver logs = LogObserver.NONE;
    private Function<SimNode, LoadProbes> loadObservers = node -> LoadProbes.NONE;
    private OffsetObserver offsets = (node, directory, endOffset, highWatermark) -> {};
    private Function<SimNode, FetchProbes> fetchObservers = node -> FetchProbes.NONE;

    /** Observes {@link Probes#offsetsChanged} on all nodes. */
    @FunctionalInterface
    public interface OffsetObserver {
        void offsetsChanged(SimNode node, String directory, long endOffset, long highWatermark);
    }

    SimProbes(SimContext context) {
        this.context = context;
    }

    /** Sets the observer of all logs. */
    public void observeLogs(LogObserver observer) {
        logs = observer;
    }

    public void observeOffsets(OffsetObserver observer) {
        offsets = observer;
    }

    /** The observer of all logs. */
    public LogObserver logObserver() {
        return logs;
    }

    /**
     * Runs an action when the current turn ends, after its earlier commits are reported. The action is dropped if the
     * process crashes first. Outside a turn, the action runs immediately.
     */
    public void afterTurn(Runnable action) {
        TurnProbes turn = context.runningTurn();
        if (turn == null) {
            action.run();
        } else {
            turn.afterTurn(action);
        }
    }

    /** Sets the factory that creates a fetch observer for each process. */
    public void observeFetches(Function<SimNode, FetchProbes> factory) {
        fetchObservers = factory;
    }

    /** Sets the factory that creates a load observer for each process. */
    public void observeLoad(Function<SimNode, LoadProbes> factory) {
        loadObservers = factory;
    }

    /**
     * Records that a path ran.
     *
     * @return the number of its runs so far
     */
    long ran(String id) {
        return ++counts.computeIfAbsent(id, unseen -> new long[1])[0];
    }

    /** The number of runs of a path. */
    public long count(String id) {
        long[] count = counts.get(id);
        return count == null ? 0 : count[0];
    }

    /** The number of runs of each path, by id. */
    public Map<String, Long> totals() {
        Map<String, Long> totals = new TreeMap<>();
        counts.forEach((id, count) -> totals.put(id, count[0]));
        return totals;
    }

    /** The probes of a node's program. */
    Probes of(SimNode node) {
        return new NodeProbes(node);
    }

    /** Passes one node's probes to the observers. */
    private final class NodeProbes implements Probes {
        private final SimNode node;
        private FetchProbes fetches = FetchProbes.NONE;
        private LoadProbes load = LoadProbes.NONE;
        private int incarnation = -1;

        NodeProbes(SimNode node) {
            this.node = node;
        }

        @Override
        public FetchProbes fetches() {
            observeProcess();
            return fetches;
        }

        @Override
        public LoadProbes load() {
            observeProcess();
            return load;
        }

        private void observeProcess() {
            if (incarnation != node.incarnation()) {
                incarnation = node.incarnation();
                fetches = fetchObservers.apply(node);
                load = loadObservers.apply(node);
            }
        }

        @Override
        public void hit(String id) {
            node.rarePathRan(ran(id));
        }

        @Override
        public void happened(Event event) {
            context.observer().onEvent(node.name(), event);
        }

        @Override
        public void offsetsChanged(String directory, long endOffset, long highWatermark) {
            offsets.offsetsChanged(node, directory, endOffset, highWatermark);
        }

        @Override
        public void leads(Uuid topicId, String directory, int leaderEpoch) {
            logs.leads(node, topicId, directory, leaderEpoch);
        }

        @Override
        public void committed(Uuid topicId, String directory, long highWatermark, long lastStableOffset) {
            logs.committed(node, topicId, directory, highWatermark, lastStableOffset);
        }

        @Override
        public void deleted(Uuid topicId, String directory, long logStartOffset) {
            logs.deleted(node, topicId, directory, logStartOffset);
        }

        @Override
        public void refetched(Uuid topicId, String directory, String fileName) {
            logs.refetched(node, topicId, directory, fileName);
        }
    }
}
