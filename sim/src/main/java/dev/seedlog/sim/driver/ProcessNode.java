package dev.seedlog.sim.driver;

import static dev.seedlog.sim.driver.ChildProcesses.concat;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.config.node.ProcessRole;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.node.Topology;
import dev.seedlog.real.disk.Platform;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * A node of a {@link ProcessCluster}. The node's {@linkplain #directory directory} contains {@code server.properties},
 * the output of all runs in {@code node.log}, the latest process id in {@code pid}, and the log directory {@code data}.
 */
public final class ProcessNode implements ClusterNode {

    /** What the driver expects of the latest process. */
    private enum Phase {
        /** The process has not printed its ready line. Entered at each start. */
        STARTING,
        /** Follows STARTING. */
        READY,
        /** An exit is not a failure. This is the initial phase, and follows a stop, a kill or a reported exit. */
        EXIT_EXPECTED
    }

    private static final int KILLED = 137;

    private final ProcessCluster cluster;
    private final Topology.Member member;
    private final Path directory;
    private final RealNodeSettings settings;
    private final NodeLogFile output;
    private NodeImplementation implementation;
    /** The latest server or format process; null before the first launch. */
    private @Nullable Process process;
    private Phase phase = Phase.EXIT_EXPECTED;
    private boolean isPaused;
    private boolean mayExit;

    ProcessNode(ProcessCluster cluster, Topology.Member member, RealNodeSettings settings,
            NodeImplementation implementation) {
        this.cluster = cluster;
        this.member = member;
        this.directory = cluster.directory().resolve("node-" + member.id());
        this.settings = settings;
        this.output = new NodeLogFile(logFile());
        this.implementation = implementation;
    }

    @Override
    public int id() {
        return member.id();
    }

    @Override
    public boolean isBroker() {
        return member.isBroker();
    }

    @Override
    public boolean isController() {
        return member.isController();
    }

    /** The directory {@code node-ID} in the cluster's directory. */
    public Path directory() {
        return directory;
    }

    /** The log directory, unless {@code log.dirs} is overridden. */
    public Path dataDirectory() {
        return directory.resolve("data");
    }

    /** The file with the standard output and standard error of all runs. */
    public Path logFile() {
        return directory.resolve("node.log");
    }

    /** The last lines of the {@link #logFile}. */
    public String logTail() {
        return output.tail();
    }

    /** The id of the latest process. */
    public long pid() {
        return process().pid();
    }

    @Override
    public HostPort address() {
        return settings.address(ProcessRole.BROKER);
    }

    /** The advertised address of a listener. */
    public HostPort address(String listenerName) {
        return settings.address(listenerName);
    }

    @Override
    public HostPort controllerAddress() {
        return settings.address(ProcessRole.CONTROLLER);
    }

    /** The configured listeners with their assigned ports. */
    public List<Topology.Listener> listeners() {
        return settings.listeners();
    }

    @Override
    public ProcessNode config(String name, @Nullable String value) {
        settings.override(name, value);
        return this;
    }

    /** The contents of {@code server.properties} at the next start. */
    public Map<String, String> settings() {
        return settings.applyTo(cluster.settingsOf(member), dataDirectory());
    }

    /** Formats the log directories, with additional options such as {@code --initial-controllers}. */
    public ProcessNode format(String... options) {
        beginFormat(List.of(options));
        awaitFormatted();
        return this;
    }

    void beginFormat(List<String> options) {
        List<String> command = concat(implementation.formatCommand(), concat(cluster.formatOptions(), options));
        launch("format with " + implementation, concat(command, List.of("--config")));
    }

    void awaitFormatted() {
        cluster.awaitUntil(this + " is formatted", () -> !isRunning());
        requireCleanExit("is formatted");
    }

    @Override
    public ProcessNode start() {
        return start(implementation);
    }

    /** Like {@link #start()}, but switches to another implementation. The data and the configuration are kept. */
    public ProcessNode start(NodeImplementation next) {
        launch("start " + next, next.startCommand());
        implementation = next;
        phase = Phase.STARTING;
        return this;
    }

    /** Writes the configuration file, and passes its path to a command as the last argument. */
    private void launch(String heading, List<String> command) {
        cluster.requireOpen();
        if (isRunning()) {
            throw new IllegalStateException(this + " is running: stop or kill it first");
        }
        checkExit();
        Properties properties = new Properties();
        properties.putAll(settings());
        try {
            Path file = Files.createDirectories(directory).resolve("server.properties");
            try (OutputStream out = Files.newOutputStream(Platform.createPrivate(file))) {
                properties.store(out, null);
            }
            process = output.start(heading, concat(command, List.of(file.toString())));
            isPaused = false;
            Files.writeString(directory.resolve("pid"), pid() + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException("failed to write the files of " + this, e);
        }
    }

    @Override
    public boolean isRunning() {
        return process != null && process.isAlive();
    }

    /** Whether startup is complete and the node is neither paused nor stopping. Later fencing is not detected. */
    @Override
    public boolean isServing() {
        if (phase == Phase.STARTING && output.findInNewLines(implementation.readyLine())) {
            phase = Phase.READY;
        }
        return phase == Phase.READY && isRunning() && !isPaused;
    }

    @Override
    public int exitStatus() {
        int status = process().exitValue();
        return status == implementation.cleanExitStatus() ? 0 : status;
    }

    @Override
    public @Nullable String exitReason() {
        return process == null || isRunning() || exitStatus() == 0 || exitStatus() == KILLED ? null : logTail();
    }

    @Override
    public ProcessNode awaitServing() {
        cluster.awaitUntil(this + " serves", this::isServing, this::describeWithLog);
        return this;
    }

    @Override
    public ProcessNode restart() {
        if (isRunning()) {
            stop();
        }
        return start().awaitServing();
    }

    @Override
    public ProcessNode stop() {
        beginStop().awaitExit().requireCleanExit("stops cleanly");
        return this;
    }

    private void requireCleanExit(String expected) {
        if (exitStatus() != 0) {
            throw cluster.failure(this + " " + expected, describeWithLog());
        }
    }

    @Override
    public ProcessNode beginStop() {
        checkExit();
        phase = Phase.EXIT_EXPECTED;
        process().destroy();
        return this;
    }

    @Override
    public ProcessNode kill() {
        checkExit();
        release();
        return this;
    }

    /** Kills the process without reporting an earlier exit. */
    void release() {
        phase = Phase.EXIT_EXPECTED;
        if (process != null) {
            ChildProcesses.kill(process);
        }
    }

    @Override
    public ProcessNode pause() {
        ChildProcesses.signal(process(), "STOP");
        isPaused = true;
        return this;
    }

    @Override
    public ProcessNode resume() {
        ChildProcesses.signal(process(), "CONT");
        isPaused = false;
        return this;
    }

    @Override
    public ProcessNode isolate() {
        throw ProcessCluster.unsupported("network partitions");
    }

    @Override
    public ProcessNode heal() {
        throw ProcessCluster.unsupported("network partitions");
    }

    @Override
    public MetricReport metricReport() {
        throw ProcessCluster.unsupported("metric reports");
    }

    @Override
    public ProcessNode allowExit() {
        mayExit = true;
        return this;
    }

    @Override
    public ProcessNode awaitExit() {
        phase = Phase.EXIT_EXPECTED;
        cluster.awaitUntil(this + " exits", cluster.stopTimeout(), () -> !isRunning(), this::describeWithLog);
        return this;
    }

    /** Fails, once, if the process has exited unexpectedly with any status. */
    void checkExit() {
        if (phase != Phase.EXIT_EXPECTED && !mayExit && !isRunning()) {
            phase = Phase.EXIT_EXPECTED;
            throw cluster.failure(this + " runs", describeWithLog());
        }
    }

    private Process process() {
        return Objects.requireNonNull(process, "the node was never started");
    }

    String describe() {
        if (!isRunning()) {
            return process == null ? "not started" : implementation + " exited with status " + exitStatus();
        }
        return implementation + (isPaused ? " is paused" : " is running");
    }

    private String describeWithLog() {
        return describe() + (process == null ? "" : "; the log ends with:\n" + logTail());
    }

    @Override
    public String toString() {
        return "node " + id();
    }
}
