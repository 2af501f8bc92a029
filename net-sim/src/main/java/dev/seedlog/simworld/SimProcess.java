package dev.seedlog.simworld;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.config.security.TlsConfig;
import dev.seedlog.env.NodeTotal;
import dev.seedlog.env.RandomSource;
import dev.seedlog.env.plugin.Plugin;
import dev.seedlog.simworld.engine.HostEvent;
import dev.seedlog.simworld.engine.RandomValues;
import dev.seedlog.simworld.engine.SimContext;
import dev.seedlog.simworld.engine.Trace;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The operating system's view of a simulated process: its state, its open files and connections, and how it terminates.
 */
final class SimProcess {

    private static final int KILLED_STATUS = 137;

    /** The ways in which a process is killed. */
    enum Death {
        /** SIGKILL: the page cache survives, and the kernel closes the connections. */
        KILL,
        /** A power failure: peers get no notice. */
        POWER_CUT
    }

    /** An action to run shortly after the program takes a rare code path. */
    private record RarePathDeath(int maxTimes, long withinNanos, Runnable how) {
    }

    private final SimContext context;
    private final SimHost machine;
    private final long[] totals = new long[NodeTotal.values().length];
    private final String name;
    private final int node;
    private final int incarnation;
    private final int shardCount;
    private final int loopCount;
    private final RandomSource random;
    private final Set<Endpoint> connections = new LinkedHashSet<>();
    private final List<Runnable> atEnd = new ArrayList<>();
    private final Map<String, TlsConfig> tls = new TreeMap<>();
    private final Map<String, Plugin> plugins = new TreeMap<>();
    private boolean alive = true;
    private boolean paused;
    private @Nullable Runnable dieInWritingTurn;
    private @Nullable RarePathDeath dieAfterRarePath;
    private int stoppedShards;
    private @Nullable HostPort bootstrap;
    private int exitStatus;
    private @Nullable String fatalReason;
    private long turns;
    private int openFiles;
    private @Nullable WindowsRule windowsRule;

    SimProcess(SimContext context, SimHost machine, String name, int node, int incarnation, int shardCount,
            boolean hasControlLoop) {
        this.context = context;
        this.machine = machine;
        this.name = name;
        this.node = node;
        this.incarnation = incarnation;
        this.shardCount = shardCount;
        this.loopCount = shardCount + (hasControlLoop ? 1 : 0);
        this.random = context.stream("process/" + name + "/" + incarnation);
    }

    void started() {
        machine.disk().devices().onProcessStarted();
        machine.disk().pageCache().onProcessStarted();
        context.trace().note(Trace.Kind.START, node, shardCount, incarnation, 0);
        report(new HostEvent.Started());
    }

    /** The restrictions on this process's open files, or null if the disk has POSIX semantics. */
    @Nullable WindowsRule windowsRule() {
        if (windowsRule == null && context.options().disk().windows()) {
            windowsRule = new WindowsRule(machine.disk());
        }
        return windowsRule;
    }

    void addOpenFiles(int count) {
        openFiles += count;
    }

    /** The number of open files and connections. */
    int descriptors() {
        return openFiles + connections.size();
    }

    void useTls(String listener, TlsConfig config) {
        tls.put(listener, config);
    }

    /** The loaded plugins, by name. */
    Map<String, Plugin> plugins() {
        return plugins;
    }

    /** The current TLS configuration of a listener. */
    TlsConfig tls(String listener) {
        TlsConfig config = tls.get(listener);
        if (config == null) {
            throw new IllegalStateException("there is no TLS configuration for listener " + listener);
        }
        return config;
    }

    /** The name of the node. */
    String name() {
        return name;
    }

    /** The index of the node. */
    int node() {
        return node;
    }

    SimHost machine() {
        return machine;
    }

    RandomSource random() {
        return random;
    }

    int shardCount() {
        return shardCount;
    }

    /** The number of event loops: the shards and, if there is one, the control loop. */
    int loopCount() {
        return loopCount;
    }

    /** Resets the connections that were accepted at a port. */
    void disconnectAll(int port) {
        List.copyOf(connections).forEach(connection -> connection.disconnectIfAt(port));
    }

    boolean alive() {
        return alive;
    }

    boolean paused() {
        return paused;
    }

    @Nullable HostPort bootstrap() {
        return bootstrap;
    }

    int exitStatus() {
        return exitStatus;
    }

    @Nullable String fatalReason() {
        return fatalReason;
    }

    long turns() {
        return turns;
    }

    void pause() {
        paused = true;
        report(new HostEvent.Paused());
        context.trace().note(Trace.Kind.PAUSE, node, 0, 0, 0);
    }

    void resume() {
        paused = false;
        report(new HostEvent.Resumed());
        context.trace().note(Trace.Kind.RESUME, node, 0, 0, 0);
    }

    void dieInWritingTurn(Runnable how) {
        dieInWritingTurn = how;
    }

    /** A shard has processed a turn's input. Its output is sent after {@code durationNanos}. */
    void turnRan(boolean wrote, long durationNanos) {
        turns++;
        if (wrote && dieInWritingTurn != null) {
            Runnable how = dieInWritingTurn;
            dieInWritingTurn = null;
            dieWithin(durationNanos, how);
        }
    }

    private void dieWithin(long nanos, Runnable how) {
        context.in(RandomValues.between(random, 0, nanos - 1), () -> {
            if (alive) {
                how.run();
            }
        });
    }

    void dieAfterRarePath(int maxTimes, long withinNanos, Runnable how) {
        dieAfterRarePath = new RarePathDeath(maxTimes, withinNanos, how);
    }

    /** The program hit a probe that was hit this often in the world. */
    void rarePathRan(long times) {
        RarePathDeath death = dieAfterRarePath;
        if (death != null && times <= death.maxTimes) {
            dieAfterRarePath = null;
            dieWithin(death.withinNanos, death.how);
        }
    }

    void ready(HostPort address) {
        bootstrap = address;
    }

    /** The program has failed. The output of the current turn is still sent, then the process ends. */
    void fatal(int status, String why) {
        if (fatalReason == null) {
            fatalReason = why;
            exitStatus = status;
        }
    }

    void shardStopped() {
        stoppedShards++;
        if (stoppedShards == loopCount) {
            exit();
        }
    }

    /** Terminates the process, and closes its connections and files. */
    void exit() {
        end();
        context.trace().note(Trace.Kind.EXIT, node, 0, exitStatus, 0);
        report(fatalReason == null ? new HostEvent.Stopped() : new HostEvent.Exited(exitStatus, fatalReason));
        takeConnections().forEach(Endpoint::processExited);
    }

    void die(Death how) {
        end();
        exitStatus = KILLED_STATUS;
        context.trace().note(Trace.Kind.KILL, node, how.ordinal(), 0, 0);
        if (how == Death.KILL) {
            report(new HostEvent.Killed());
            takeConnections().forEach(connection -> connection.processKilled(random));
        } else {
            report(new HostEvent.LostPower());
            takeConnections().forEach(connection -> connection.powerLost(random));
        }
    }

    private void report(HostEvent event) {
        context.observer().onEvent(name, event);
    }

    void opened(Endpoint connection) {
        connections.add(connection);
    }

    void closed(Endpoint connection) {
        connections.remove(connection);
    }

    /** Runs an action when the process ends, in whatever way. It releases what the operating system would release. */
    void atEnd(Runnable action) {
        atEnd.add(action);
    }

    private void end() {
        alive = false;
        atEnd.forEach(Runnable::run);
    }

    private List<Endpoint> takeConnections() {
        List<Endpoint> open = List.copyOf(connections);
        connections.clear();
        return open;
    }

    long addTo(NodeTotal total, long bytes) {
        totals[total.ordinal()] += bytes;
        return totals[total.ordinal()];
    }
}
