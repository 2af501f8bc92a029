package dev.seedlog.simworld;

import dev.seedlog.env.RandomSource;
import dev.seedlog.env.SeededRandom;
import org.jspecify.annotations.Nullable;

/** State shared across a simulation: virtual time, random number streams, the trace, the options and the observer. */
final class SimContext {

    /** The index of no node. */
    static final int NO_NODE = -1;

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

    SimContext(long seed, SimOptions options) {
        this.options = options;
        this.root = new TracedRandom(trace, new SeededRandom(seed));
        this.faults = new SimFaults(root.fork("faults"), options.buggifyPermille());
    }

    EventQueue queue() {
        return queue;
    }

    /** The virtual time. */
    long nowNanos() {
        return queue.now();
    }

    /** Schedules an event. */
    void in(long delayNanos, Runnable action) {
        queue.at(queue.now() + Math.max(0, delayNanos), action);
    }

    /** A random stream. Equal names give equal streams. */
    RandomSource stream(String name) {
        return root.fork(name);
    }

    Trace trace() {
        return trace;
    }

    SimOptions options() {
        return options;
    }

    Hits hits() {
        return hits;
    }

    SimFaults faults() {
        return faults;
    }

    void observe(WorldObserver other) {
        WorldObserver earlier = observer;
        observer = earlier == WorldObserver.NONE ? other : (node, event) -> {
            earlier.onEvent(node, event);
            other.onEvent(node, event);
        };
    }

    void observeIo(IoObserver other) {
        ioObserver = ioObserver == IoObserver.NONE ? other : new IoObserverPair(ioObserver, other);
    }

    void removeObservers() {
        observer = WorldObserver.NONE;
        ioObserver = IoObserver.NONE;
    }

    IoObserver ioObserver() {
        return ioObserver;
    }

    WorldObserver observer() {
        return observer;
    }

    /** The index of the node whose program runs, or {@link #NO_NODE}. */
    int runningNode() {
        return runningNode;
    }

    void setRunningNode(int index) {
        runningNode = index;
    }

    /** The probes of the shard whose turn is running; null between turns. */
    @Nullable TurnProbes runningTurn() {
        return runningTurn;
    }

    void setRunningTurn(@Nullable TurnProbes turn) {
        runningTurn = turn;
    }

    /** The number of messages that programs have sent. */
    long messages() {
        return messages;
    }

    void countMessage() {
        messages++;
    }

    /** Ends the run. Only the first failure counts. */
    void fail(SimFailure why) {
        if (failure == null) {
            failure = why;
        }
    }

    /** The failure that has ended the run. */
    @Nullable SimFailure failure() {
        return failure;
    }
}
