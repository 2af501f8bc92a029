package dev.seedlog.simworld;

import dev.seedlog.env.RandomSource;
import dev.seedlog.env.event.Event;
import dev.seedlog.simworld.engine.EventQueue;
import dev.seedlog.simworld.engine.Hits;
import dev.seedlog.simworld.engine.IoObserver;
import dev.seedlog.simworld.engine.SimContext;
import dev.seedlog.simworld.engine.SimFailure;
import dev.seedlog.simworld.engine.SimFaults;
import dev.seedlog.simworld.engine.SimOptions;
import dev.seedlog.simworld.engine.Trace;
import dev.seedlog.simworld.engine.WorldObserver;
import dev.seedlog.simworld.store.SimObjectStore;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A deterministic simulation of hosts, a network and virtual time, running on a single thread.
 *
 * <p>The simulation is driven by a queue of events ordered by time. Each step removes the earliest event, advances the
 * clock to that event's time, and runs the event. Events schedule more events: a send schedules a delivery after a
 * random delay, and a flush schedules its completion. Time passes only between events, so waiting costs no real time,
 * and neither the real clock nor thread scheduling can change the order.
 *
 * <p>All random numbers come from named streams that are derived from one seed. Generating an additional number in one
 * component therefore does not change the numbers that other components get.
 *
 * <p>Programs run on {@link SimNode}s. To inject a fault, call a method on a node, {@code SimDisk}, {@link SimClock} or
 * {@link SimNetwork}. Use {@link #in} to schedule the call as an event.
 */
public final class SimWorld {

    private final SimContext context;
    private final List<SimNode> nodes = new ArrayList<>();
    private final TcpNetwork tcp;
    private final SimNetwork network;
    private final SimProbes probes;
    private long events;
    private BooleanSupplier isAborted = () -> false;

    /** A world with constant, good conditions. */
    public SimWorld(long seed) {
        this(seed, SimOptions.calm());
    }

    /** The world of a seed. */
    public SimWorld(long seed, SimOptions options) {
        context = new SimContext(seed, options);
        probes = new SimProbes(context);
        tcp = new TcpNetwork(context);
        network = new SimNetwork(context, tcp, nodes);
    }

    /** Creates a host with an empty disk, and a process that is not started yet. The host name is {@code name}. */
    public SimNode node(String name) {
        if (tcp.machine(name) != null) {
            throw new IllegalArgumentException("host '" + name + "' already exists");
        }
        return addNode(tcp.addMachine(name), name);
    }

    /** Creates another process on the same host as an existing node. */
    public SimNode sibling(String name, SimNode of) {
        return addNode(of.machine(), name);
    }

    private SimNode addNode(SimHost machine, String name) {
        SimNode node = new SimNode(context, tcp, machine, name, nodes.size(), probes::of);
        nodes.add(node);
        return node;
    }

    /** All nodes in the order of creation. */
    public List<SimNode> nodes() {
        return List.copyOf(nodes);
    }

    /** The network between the hosts. */
    public SimNetwork network() {
        return network;
    }

    /** The object store that all hosts share. */
    public SimObjectStore objectStore() {
        return tcp.objectStore();
    }

    /** The trace of all events so far. */
    public Trace trace() {
        return context.trace();
    }

    /** Adds an event observer. Observers are notified in the order in which they were added. */
    public void observe(WorldObserver other) {
        context.observe(other);
    }

    /** Passes an event to the observers, for code that injects faults. */
    public void report(String node, Event event) {
        context.observer().onEvent(node, event);
    }

    /** Adds an observer of connections and files. */
    public void observeIo(IoObserver other) {
        context.observeIo(other);
    }

    /**
     * Removes the observers of events, I/O, logs and objects. Observers run inside the nodes' event loop iterations, so
     * they would distort a measurement of the nodes' own work.
     */
    public void removeObservers() {
        context.removeObservers();
        probes.observeLogs(LogObserver.NONE);
        objectStore().removeObservers();
    }

    /** The node whose program is running. */
    public @Nullable SimNode running() {
        int running = context.runningNode();
        return running == SimContext.NO_NODE ? null : nodes.get(running);
    }

    /** The forced rare paths. */
    public SimFaults faults() {
        return context.faults();
    }

    /** The rare paths that ran. */
    public SimProbes probes() {
        return probes;
    }

    /** The effects of faults. */
    public Hits hits() {
        return context.hits();
    }

    public SimOptions options() {
        return context.options();
    }

    /** The virtual time. */
    public long nowNanos() {
        return context.nowNanos();
    }

    /** The number of events. */
    public long events() {
        return events;
    }

    /** The number of messages that all programs have sent: requests and responses. */
    public long messages() {
        return context.messages();
    }

    /** A random stream for faults or workloads. Equal names give equal streams. */
    public RandomSource random(String stream) {
        return context.stream("user/" + stream);
    }

    /** Schedules an event. */
    public void in(long delayNanos, Runnable action) {
        context.in(delayNanos, action);
    }

    /**
     * Runs the next event.
     *
     * @return false if there is none
     * @throws SimFailure if a program has thrown an exception; every later call throws it again
     */
    public boolean step() {
        throwFailure();
        if (context.queue().nextTime() == Long.MAX_VALUE) {
            return false;
        }
        events++;
        context.ioObserver().beforeEvent();
        context.queue().fireNext();
        context.ioObserver().afterEvent();
        throwFailure();
        return true;
    }

    /** Ends the run with an exception as soon as a condition holds, which is checked before each event. */
    public void abortWhen(BooleanSupplier condition) {
        isAborted = condition;
    }

    /** Advances the virtual time. */
    public void runFor(long nanos) {
        runUntil(() -> false, nanos);
    }

    /**
     * Runs until a condition holds, which is checked after every event.
     *
     * @return false if it does not hold within {@code atMostNanos}
     * @throws IllegalStateException if the run is {@linkplain #abortWhen aborted}
     */
    public boolean runUntil(BooleanSupplier condition, long atMostNanos) {
        EventQueue queue = context.queue();
        long deadline = queue.now() + atMostNanos;
        while (!condition.getAsBoolean()) {
            if (queue.nextTime() > deadline) {
                queue.advanceTo(deadline);
                return false;
            }
            if (isAborted.getAsBoolean()) {
                throw new IllegalStateException("the run was aborted");
            }
            step();
        }
        return true;
    }

    private void throwFailure() {
        if (context.failure() != null) {
            throw context.failure();
        }
    }
}
