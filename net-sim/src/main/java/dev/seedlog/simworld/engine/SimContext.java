package dev.seedlog.simworld.engine;

import dev.seedlog.env.RandomSource;
import dev.seedlog.env.SeededRandom;
import org.jspecify.annotations.Nullable;

/** State shared across a simulation: virtual time, random number streams, the trace, the options and the observer. */
public final class SimContext {

    /** The index of no node. */
    public static final int NO_NODE = -1;

    private final EventQueue queue = new EventQueue();
    private final Trace trace = new Trace(queue);
    private final Hits hits = new Hits();
    private final SimOptions options;
    private final RandomSource root;
    private final SimFaults faults;
    private WorldObserver observer = WorldObserver.NONE;
    private IoObserver ioObserver = IoObserver.NONE;
    private int runningNode = NO_NODE;
    private @Nullable TurnProbes runningTurn;
    private long messages;
    private @Nullable SimFailure failure;

    public SimContext(long seed, SimOptions options) {
        this.options = options;
        this.root = new TracedRandom(trace, new SeededRandom(seed));
        this.faults = new SimFaults(root.fork("faults"), options.buggifyPermille());
    }

    public EventQueue queue() {
        return queue;
    }

    /** The virtual time. */
    public long nowNanos() {
        return queue.now();
    }

    /** Schedules an event. */
    public void in(long delayNanos, Runnable action) {
        queue.at(queue.now() + Math.max(0, delayNanos), action);
    }

    /** A random stream. Equal names give equal streams. */
    public RandomSource stream(String name) {
        return root.fork(name);
    }

    public Trace trace() {
        return trace;
    }

    public SimOptions options() {
        return options;
    }

    public Hits hits() {
        return hits;
    }

    public SimFaults faults() {
        return faults;
    }

    public void observe(WorldObserver other) {
        WorldObserver earlier = observer;
        observer = earlier == WorldObserver.NONE ? other : (node, event) -> {
            earlier.onEvent(node, event);
            other.onEvent(node, event);
        };
    }

    public void observeIo(IoObserver other) {
        ioObserver = ioObserver == IoObserver.NONE ? other : new IoObserverPair(ioObserver, other);
    }

    public void removeObservers() {
        observer = WorldObserver.NONE;
        ioObserver = IoObserver.NONE;
    }

    public IoObserver ioObserver() {
        return ioObserver;
    }

    public WorldObserver observer() {
        return observer;
    }

    /** The index of the node whose program runs, or {@link #NO_NODE}. */
    public int runningNode() {
        return runningNode;
    }

    public void setRunningNode(int index) {
        runningNode = index;
    }

    /** The probes of the shard whose turn is running; null between turns. */
    public @Nullable TurnProbes runningTurn() {
        return runningTurn;
    }

    public void setRunningTurn(@Nullable TurnProbes turn) {
        runningTurn = turn;
    }

    /** The number of messages that programs have sent. */
    public long messages() {
        return messages;
    }

    public void countMessage() {
        messages++;
    }

    /** Ends the run. Only the first failure counts. */
    public void fail(SimFailure why) {
        if (failure == null) {
            failure = why;
        }
    }

    /** The failure that has ended the run. */
    public @Nullable SimFailure failure() {
        return failure;
    }
}
