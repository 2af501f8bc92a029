package dev.seedlog.cli;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.security.SaslClientConfig;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.ScramCredentialText;
import dev.seedlog.metadata.feature.ClusterFeatures;
import dev.seedlog.node.Topology;
import dev.seedlog.node.tool.FormatOptions;
import dev.seedlog.node.tool.FormatProgram;
import dev.seedlog.node.tool.InitialVoters;
import dev.seedlog.real.SystemRandom;
import dev.seedlog.real.disk.FileAccess;
import dev.seedlog.real.disk.Platform;
import dev.seedlog.record.CodecInstances;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A cluster of local processes in which each node is both a broker and a voter. Each node has a directory with its
 * configuration, data and log output, so the node can also be started manually.
 */
public final class LocalCluster implements AutoCloseable {

    /** Receives node lifecycle events. May be called from any thread. */
    public interface Listener {

        /** A node is ready for clients. */
        void ready(int node, String address, long pid);

        /** A node's process has ended. */
        void ended(int node, int status);
    }

    private static final String READY = "ready ";
    private static final long STOP_SECONDS = 60;

    private final ClusterPorts ports;
    private final Path folder;
    private final NodeJvm jvm;
    private final List<String> overrides;
    private final Listener listener;
    private final Map<Integer, Process> processes = new TreeMap<>();
    private @Nullable ClusterSecurity security;
    private int brokerPort;
    private int metricsPort;

    /**
     * Creates the cluster without starting it.
     *
     * @param overrides configurations of all nodes, KEY=VALUE
     */
    public LocalCluster(ClusterPorts ports, Path folder, NodeJvm jvm, List<String> overrides, Listener listener) {
        this.ports = ports;
        this.folder = folder.toAbsolutePath();
        this.jvm = jvm;
        this.overrides = List.copyOf(overrides);
        this.listener = listener;
    }

    /** The folder of a node with its configuration, its log (node.log), and its data. */
    public Path folder(int node) {
        return folder.resolve("node-" + node);
    }

    /** The number of nodes with which the cluster in a folder last ran; 0 if no node is formatted. */
    static int sizeIn(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return 0;
        }
        try (DirectoryStream<Path> nodes = Files.newDirectoryStream(folder, "node-*")) {
            for (Path node : nodes) {
                Path file = node.resolve("server.properties");
                if (Files.exists(file) && Files.exists(node.resolve("data").resolve(LogFileNames.META_PROPERTIES))) {
                    return Config.of(PropertiesFile.read(file)).getList(BrokerConfigKeys.CONTROLLER_QUORUM_VOTERS)
                            .size();
                }
            }
        }
        return 0;
    }

    /**
     * Protects the nodes that are started from now on.
     *
     * @param firstBrokerPort the port at which other brokers reach node 1; the other nodes use the next ones
     */
    void secureBy(ClusterSecurity newSecurity, int firstBrokerPort) {
        brokerPort = firstBrokerPort;
        security = newSecurity;
    }

    /** Serves the metrics of node 1 at this port, and those of the other nodes at the next ones; 0 for no metrics. */
    void serveMetricsAt(int port) {
        metricsPort = port;
    }

    /**
     * Formats new nodes and starts all.
     *
     * @throws ConfigException if a configuration is invalid, or the data belongs to another cluster
     * @throws IOException if a folder cannot be written or a process cannot be started
     */
    public void start() throws IOException {
        List<NodeConfig> configs = new ArrayList<>();
        for (int node = 1; node <= ports.nodes(); node++) {
            configs.add(prepare(node));
        }
        requireSeparateDirectories(configs);
        configs.forEach(LocalCluster::prepareDirectories);
        FormatOptions options =
                new FormatOptions(requireNonNull(Formatter.clusterIdOf(configs)), InitialVoters.NONE, true,
                        ClusterFeatures.LATEST,
                        credentials(configs.get(0)));
        for (NodeConfig config : configs) {
            Formatter.format(config, new FormatProgram(config, CodecInstances.fastest(), options));
        }
        for (int node = 1; node <= ports.nodes(); node++) {
            start(node);
        }
    }

    private static void requireSeparateDirectories(List<NodeConfig> nodes) {
        Set<String> used = new TreeSet<>();
        for (NodeConfig node : nodes) {
            for (String directory : Formatter.directoriesOf(node)) {
                if (!used.add(directory)) {
                    throw new ConfigException("The nodes cannot share the directory '" + directory
                            + "', but --override applies to all nodes. Use --dir to choose where the data is stored");
                }
            }
        }
    }

    /** Creates a new node's directories. A formatted node's missing directory may be on an unmounted disk. */
    private static void prepareDirectories(NodeConfig node) {
        List<String> problems = DataDirectories.prepare(node, false, Formatter.formatted(node).isEmpty());
        if (!problems.isEmpty()) {
            throw new ConfigException(problems);
        }
    }

    /** The inter-broker authentication credentials for a new cluster, if the overrides select SCRAM. */
    private static List<MetadataRecord> credentials(NodeConfig node) {
        SaslClientConfig authentication = node.sasl().brokerAuthentication();
        if (authentication == null || !authentication.mechanism().isScram() || Formatter.isFormatted(node)) {
            return List.of();
        }
        return List.of(ScramCredentialText
                .parse(authentication.mechanism().mechanismName() + "=[name=" + authentication.username()
                        + ",password=" + authentication.password() + "]", new SystemRandom()));
    }

    private NodeConfig prepare(int node) throws IOException {
        Path data = folder(node).resolve("data");
        Files.createDirectories(folder(node));
        Topology topology = ports.topology();
        Map<String, String> settings = topology.settings(topology.member(node), ports::listeners);
        settings.putAll(topology.internalTopicSettings());
        settings.put("default.replication.factor", String.valueOf(topology.defaultReplicationFactor()));
        settings.put("min.insync.replicas", String.valueOf(topology.defaultMinInSyncReplicas()));
        settings.put("log.dirs", Platform.withSlashes(data));
        List<String> lines = new ArrayList<>(List.of("# Written by 'seedlog' at each start of a local cluster."));
        settings.forEach((name, value) -> lines.add(name + "=" + value));
        if (metricsPort != 0) {
            lines.add("seedlog.metrics.port=" + (metricsPort + node - 1));
        }
        if (security != null) {
            // The configuration has the passwords of all users.
            Platform.restrictToOwner(folder(node));
            lines.addAll(security.lines(ports.client(node), brokerPort + node - 1, ports.controller(node)));
        }
        lines.addAll(overrides);
        Path file = folder(node).resolve("server.properties");
        PropertiesFile.write(file, lines);
        Config config = Config.of(PropertiesFile.read(file));
        FileAccess.of(config).createDirectories(data);
        return NodeConfig.of(config);
    }

    /**
     * Starts a stopped node again.
     *
     * @throws IOException if the process cannot be started
     */
    public synchronized void start(int node) throws IOException {
        List<String> command = jvm.command("start", "--config",
                folder(node).resolve("server.properties").toString());
        Process process = new ProcessBuilder(command).redirectError(
                ProcessBuilder.Redirect.appendTo(folder(node).resolve("node.log").toFile())).start();
        processes.put(node, process);
        Thread follower = new Thread(() -> follow(node, process), "node-" + node);
        follower.setDaemon(true);
        follower.start();
    }

    /** The last process of a node. */
    public synchronized ProcessHandle process(int node) {
        return requireNonNull(processes.get(node)).toHandle();
    }

    private synchronized List<Process> processes() {
        return List.copyOf(processes.values());
    }

    private void follow(int node, Process process) {
        try (BufferedReader out = new BufferedReader(
                new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            for (String line = out.readLine(); line != null; line = out.readLine()) {
                if (line.startsWith(READY)) {
                    listener.ready(node, line.substring(READY.length()), process.pid());
                }
            }
            listener.ended(node, process.waitFor());
        } catch (IOException | InterruptedException e) {
            listener.ended(node, ExitStatus.FAILURE);
        }
    }

    /** Waits until all processes have ended. */
    public void await() throws InterruptedException {
        for (Process process : processes()) {
            process.waitFor();
        }
    }

    /** Stops all running nodes; kills them if that takes too long. */
    @Override
    public void close() {
        // Uses the handle, because {@link Process#destroy} would close the stream with the node's last output.
        processes().forEach(process -> process.toHandle().destroy());
        for (Process process : processes()) {
            try {
                if (!process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
                    process.destroyForcibly();
                }
            } catch (InterruptedException e) {
                process.destroyForcibly();
                Thread.currentThread().interrupt();
            }
        }
    }
}
