package dev.seedlog.sim.driver;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Nanos;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.env.NodeProgram;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.node.tool.FormatOptions;
import dev.seedlog.node.tool.FormatProgram;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.request.RequestReader;
import dev.seedlog.sim.cluster.CommittedMetadata;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.simworld.SimNetwork;
import dev.seedlog.simworld.SimNode;
import dev.seedlog.simworld.disk.SimDisk;
import dev.seedlog.simworld.engine.SimOptions;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.frame.Dialect;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A node of a {@link SimulatedCluster}. In addition to the usual process faults, tests can inject power failures and
 * disk faults.
 */
public final class SimulatedNode implements ClusterNode {

    private static final int NO_PROCESS = -1;

    private final SimulatedCluster cluster;
    private final ServerNode server;
    private final Map<String, @Nullable String> overrides = new TreeMap<>();
    /**
     * The process incarnation whose exit would fail the test. Tools that run on the host have different incarnations.
     */
    private int watchedIncarnation = NO_PROCESS;

    private boolean isMember;
    private boolean hasOtherHistory;
    private long diskErrorsAtStart;

    SimulatedNode(SimulatedCluster cluster, ServerNode server) {
        this.cluster = cluster;
        this.server = server;
    }

    @Override
    public int id() {
        return server.id();
    }

    @Override
    public boolean isBroker() {
        return server.isBroker();
    }

    @Override
    public boolean isController() {
        return server.isController();
    }

    /** The node's host name. */
    public String host() {
        return machine().host();
    }

    @Override
    public HostPort address() {
        return server.address();
    }

    @Override
    public HostPort controllerAddress() {
        return server.controllerAddress();
    }

    /** Opens a connection to its listener for clients. */
    public WireClient connect() {
        return cluster.connect(address());
    }

    /** Sends one request to its listener for clients on a connection of its own, as {@link WireClient#call} does. */
    public <T extends WireMessage> T call(Api api, int version, WireMessage request, RequestReader<T> reader) {
        return cluster.call(address(), api, version, request, reader);
    }

    /** Its process in the simulation, for its clock and for faults in the middle of a write. */
    public SimNode machine() {
        return server.node();
    }

    /** The node's disk, which tests can use to read or corrupt files and to inject I/O errors. */
    public SimDisk disk() {
        return machine().disk();
    }

    /** The node as the oracle and the simulator's faults see it. */
    public ServerNode server() {
        return server;
    }

    /** The log directories of its last start. */
    public List<String> logDirs() {
        return server.directories();
    }

    /** The metadata that this node has applied. It may be older than that of the cluster. */
    public MetadataImage metadata() {
        return server.metadata();
    }

    @Override
    public MetricReport metricReport() {
        return server.metricReport();
    }

    @Override
    public boolean isRunning() {
        return machine().running();
    }

    /** Whether {@code /readyz} would succeed: the node serves and has caught up. */
    public boolean isReady() {
        return isResponsive() && server.isReady();
    }

    boolean isResponsive() {
        return isRunning() && !machine().paused();
    }

    @Override
    public boolean isServing() {
        return server.isServing();
    }

    @Override
    public int exitStatus() {
        return machine().exitStatus();
    }

    @Override
    public @Nullable String exitReason() {
        return machine().fatalReason();
    }

    /** Changes a setting for the next start. Directories that it names for the first time are created. */
    @Override
    public SimulatedNode config(String name, @Nullable String value) {
        String expanded = ClusterBuilder.expand(value, id());
        overrides.put(name, expanded);
        if (expanded != null) {
            server.provideDirectories(name, expanded);
        }
        return this;
    }

    void applyConfig() {
        server.override(overrides);
    }

    /** The complete configuration of its next start, for a tool that {@linkplain #run runs} on its host. */
    public NodeConfig nodeConfig() {
        return server.configWith(overrides);
    }

    /** Formats the stopped node for this cluster, as {@code seedlog format} does. */
    public SimulatedNode format() {
        applyConfig();
        return runToSuccess("is formatted", server.formatProgram());
    }

    /** Formats the stopped node with other options, such as another cluster id. */
    public SimulatedNode format(FormatOptions options) {
        return runToSuccess("is formatted", new FormatProgram(nodeConfig(), CodecInstances.pureJava(), options));
    }

    private SimulatedNode runToSuccess(String what, NodeProgram tool) {
        String error = run(tool).exitReason();
        if (error != null) {
            throw cluster.failure(this + " " + what, error);
        }
        return note(what);
    }

    /**
     * Runs a tool on the stopped node's host and waits for it to exit. {@link #exitReason} returns the tool's error.
     */
    public SimulatedNode run(NodeProgram tool) {
        checkExit();
        machine().start(1, tool);
        cluster.stepUntil("the tool on " + this + " ends", () -> !isRunning());
        return this;
    }

    @Override
    public SimulatedNode start() {
        if (isRunning()) {
            throw new IllegalStateException(this + " is running: stop or kill it before starting it again");
        }
        checkExit();
        applyConfig();
        diskErrorsAtStart = disk().faults().failed();
        server.start();
        watchedIncarnation = machine().incarnation();
        isMember = !hasOtherHistory;
        return this;
    }

    @Override
    public SimulatedNode awaitServing() {
        cluster.awaitUntil(this + " serves", this::isServing, server::describe);
        return this;
    }

    @Override
    public SimulatedNode restart() {
        if (isRunning()) {
            stop();
        }
        return start().awaitServing();
    }

    @Override
    public SimulatedNode stop() {
        beginStop().awaitExit();
        if (exitStatus() != 0) {
            throw cluster.failure(this + " stops with status 0", "status " + exitStatus() + ": " + exitReason());
        }
        return this;
    }

    @Override
    public SimulatedNode beginStop() {
        machine().stop();
        return note("is stopped");
    }

    @Override
    public SimulatedNode kill() {
        machine().kill();
        return this;
    }

    /**
     * Cuts the host's power: the process ends, and a random part of its unflushed writes is lost. If the other replicas
     * cannot make up for that, the oracle {@linkplain SimulatedCluster#allowDataLoss allows data loss}.
     */
    public SimulatedNode powerCut() {
        cluster.oracle().beforePowerCut(server);
        machine().powerCut();
        return this;
    }

    /**
     * Cuts the power in the middle of the next event loop iteration that writes to the disk, as {@link #powerCut} does.
     */
    public SimulatedNode powerCutInWritingTurn() {
        cluster.oracle().beforePowerCut(server);
        machine().powerCutInWritingTurn();
        return note("loses its power at its next write");
    }

    /**
     * Cuts the host's power and replaces its disk with an empty disk. Data loss is handled as for {@link #powerCut}.
     */
    public SimulatedNode loseDisk() {
        cluster.oracle().beforeDiskLoss(server);
        machine().powerCut();
        server.loseDirectories();
        return note("loses its disk");
    }

    /** Kills the node for good: it is not started at the end, and the cluster must recover without it. */
    public SimulatedNode retire() {
        if (cluster.hasNemesis()) {
            throw new IllegalStateException(this + " cannot be retired: a cluster with faults restarts all nodes");
        }
        isMember = false;
        machine().kill();
        return note("is retired");
    }

    @Override
    public SimulatedNode pause() {
        machine().pause();
        return this;
    }

    @Override
    public SimulatedNode resume() {
        machine().resume();
        return this;
    }

    @Override
    public SimulatedNode isolate() {
        cluster.partition(List.of(this), others());
        return this;
    }

    /** Partitions the node from the other brokers, in both directions. Clients can still connect. */
    public SimulatedNode isolateFromBrokers() {
        cluster.partition(List.of(this),
                cluster.brokers().stream().filter(other -> other != this).toList());
        return this;
    }

    /** Partitions the node from another one, in both directions. */
    public SimulatedNode isolateFrom(SimulatedNode other) {
        cluster.partition(List.of(this), List.of(other));
        return this;
    }

    /** Kills the process at a random point in the next event loop iteration that writes to disk. */
    public SimulatedNode killInWritingTurn() {

        machine().killInWritingTurn();
        return note("is to be killed when it writes");
    }

    /**
     * Pauses the process at a random point in the next event loop iteration that writes to disk. The output of that
     * iteration is held back.
     */
    public SimulatedNode pauseInWritingTurn() {
        machine().inWritingTurn(machine()::pause);
        return note("is to be paused when it writes");
    }

    /** Sets the protocol that the node speaks from its next start on. */
    public SimulatedNode speak(Dialect dialect) {
        server.speak(dialect);
        return note("will speak the dialect " + dialect);
    }

    /** Starts the node again, with another port for its controller. */
    public SimulatedNode startElsewhere() {
        server.moveController();
        return start();
    }

    /** Sets the latency of the link to another node, in this direction only. */
    public SimulatedNode slowLinkTo(SimulatedNode other, long latencyMs) {
        network().setLatency(machine(), other.machine(), Nanos.ofMillis(latencyMs), Nanos.ofMillis(latencyMs));
        return note("sends to " + other + " over a link of " + latencyMs + " ms");
    }

    /** Blocks all flushes of the disk until {@link #unstickDisk}. */
    public SimulatedNode stickDisk() {
        disk().faults().stick();
        return note("has a disk that is stuck");
    }

    /** Lets the blocked flushes of the disk complete. */
    public SimulatedNode unstickDisk() {
        disk().faults().unstick();
        return note("has a disk that works again");
    }

    @Override
    public SimulatedNode heal() {
        for (SimulatedNode other : others()) {
            network().unblock(machine(), other.machine());
            network().unblock(other.machine(), machine());
        }
        return note("reaches all nodes again");
    }

    private List<SimulatedNode> others() {
        return cluster.nodes().stream().filter(node -> node != this).toList();
    }

    private SimNetwork network() {
        return cluster.world().network();
    }

    @Override
    public SimulatedNode allowExit() {
        cluster.mayExit().add(server);
        return this;
    }

    @Override
    public SimulatedNode awaitExit() {
        watchedIncarnation = NO_PROCESS;
        cluster.awaitUntil(this + " exits", () -> !isRunning(), server::describe);
        return this;
    }

    boolean hasExitedUnexpectedly() {
        return !isRunning() && machine().incarnation() == watchedIncarnation && exitReason() != null
                && !cluster.hasNemesis() && !cluster.mayExit().contains(server);
    }

    void checkExit() {
        if (hasExitedUnexpectedly()) {
            throw cluster.failure(this + " runs", "it exited: " + exitReason());
        }
    }

    /** Whether the node must recover at the end: it was started, and not retired since. */
    boolean isMember() {
        return isMember;
    }

    void joinHistory(CommittedMetadata history) {
        server.joinHistory(history);
        hasOtherHistory = true;
        isMember = false;
    }

    /** Repairs the host, as an operator would. A node with disk errors needs a restart to use its directories. */
    void endFaults() {
        disk().devices().thaw();
        SimOptions options = cluster.world().options();
        for (SimulatedNode other : others()) {
            network()
                    .setLatency(
                            machine(),
                            other.machine(),
                            options.network().minLatencyNanos(),
                            options.network().maxLatencyNanos());
        }
        network().refuseConnects(machine(), false);
        machine().resume();
        // Cancels a kill or pause that waits for a write.
        machine().inWritingTurn(() -> {});
        disk().faults().clear();
        disk().vacate();
        disk().setCapacity(options.disk().capacityBytes());
        if (!cluster.hasNemesis() && disk().faults().failed() > diskErrorsAtStart) {
            watchedIncarnation = NO_PROCESS;
            kill();
        }
        startIfNeeded();
    }

    /** Starts a member that is down. From then on it must not exit. */
    void startIfNeeded() {
        if (isMember && !cluster.hasNemesis() && !isRunning()) {
            if (disk().faults().flushesFailed()) {
                disk().replace();
            }
            start();
            cluster.mayExit().remove(server);
        }
    }

    private SimulatedNode note(String what) {
        cluster.note(this + " " + what);
        return this;
    }

    @Override
    public String toString() {
        return "node " + id();
    }
}
