package dev.seedlog.cli;

import static java.util.Objects.requireNonNullElse;

import dev.seedlog.base.AgronaAccess;
import dev.seedlog.base.LateInit;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.cli.ClusterPorts.Range;
import dev.seedlog.cli.help.Examples;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Runs a cluster of local processes in the foreground. */
@Command(name = "cluster", mixinStandardHelpOptions = true, versionProvider = BuildVersion.class, sortOptions = false,
        description = {"Runs a cluster of local processes, until SIGTERM or Ctrl-C.", "",
            "Each node is both a broker and a controller. DIR/node-N holds the node's configuration, data and log."
                    + " Restarting with the same DIR reuses the data. By default, topics have three replicas and"
                    + " min.insync.replicas=2. With fewer than three nodes, topics have one replica per node and"
                    + " min.insync.replicas=1.",
            "",
            "Each port option sets the first node's port. The other nodes use consecutive ports."},
        footer = {"Exit status: 130 or 143 stopped by a signal, 2 usage or configuration, 5 all nodes failed."})
@Examples({"seedlog cluster", "seedlog cluster --nodes 5 --secure --dir data/five"})
public final class ClusterCommand implements Callable<Integer> {

    private final Class<?> nodeMain;

    @Spec
    @LateInit
    private CommandSpec spec;

    @Option(names = {"-n", "--nodes"}, paramLabel = "N", defaultValue = "3",
            description = "The number of nodes (default: ${DEFAULT-VALUE}).")
    private int nodes;

    @Option(names = {"-p", "--port", "--base-port"}, paramLabel = "PORT", defaultValue = "9092",
            description = "The port for clients (default: ${DEFAULT-VALUE}).")
    private int port;

    @Option(names = "--controller-port", paramLabel = "PORT",
            description = "The port for controllers (default: " + ClusterPorts.CONTROLLER_OFFSET + " above --port).")
    private @Nullable Integer controllerPort;

    @Option(names = "--broker-port", paramLabel = "PORT",
            description = "With --secure, the port for other brokers (default: " + ClusterPorts.BROKER_OFFSET
                    + " above --port).")
    private @Nullable Integer brokerPort;

    @Option(names = "--metrics-port", paramLabel = "PORT", description = "The port for metrics (default: none).")
    private int metricsPort;

    @Option(names = {"-d", "--dir"}, paramLabel = "DIR", defaultValue = "data/cluster",
            description = "The directory of the cluster, created if it does not exist (default: ${DEFAULT-VALUE}).")
    @LateInit
    private Path folder;

    @Option(names = "--secure",
            description = "Enables TLS, password authentication and ACLs. DIR/security contains client properties for"
                    + " the superuser 'admin' and the ordinary user 'alice'.")
    private boolean secure;

    @Option(names = {"-o", "--override"}, paramLabel = "KEY=VALUE", arity = "1",
            completionCandidates = SettingNames.class,
            description = "Sets a configuration property on all nodes; repeatable.")
    private List<String> overrides = new ArrayList<>();

    /**
     * @param nodeMain the main class of the nodes, which has the command {@code start}
     */
    public ClusterCommand(Class<?> nodeMain) {
        this.nodeMain = nodeMain;
    }

    @Override
    public Integer call() throws InterruptedException {
        PrintWriter err = spec.commandLine().getErr();
        try {
            AgronaAccess.verify();
            LocalCluster cluster = prepare(spec.commandLine().getOut());
            Thread stop = new Thread(cluster::close, "stop");
            Runtime.getRuntime().addShutdownHook(stop);
            cluster.start();
            cluster.await();
            return ExitStatus.FAILURE;
        } catch (ConfigException e) {
            e.problems().forEach(problem -> err.println(spec.qualifiedName() + ": " + problem));
            return ExitStatus.USAGE;
        } catch (IOException | IllegalStateException e) {
            err.println(spec.qualifiedName() + ": " + e.getMessage());
            return e instanceof IOException ? ExitStatus.FAILURE : ExitStatus.USAGE;
        }
    }

    /** If the voter set changed, some of the nodes could elect a leader that is missing the cluster's metadata. */
    private void requireSameSize() throws IOException {
        int before = LocalCluster.sizeIn(folder);
        if (before != 0 && before != nodes) {
            throw new ConfigException(folder + " has a cluster of " + before + (before == 1 ? " node" : " nodes")
                    + "; start it with --nodes " + before + ", or start a new cluster with another --dir");
        }
    }

    /** Checks and prints the ports, and creates the certificates of a secure cluster. */
    private LocalCluster prepare(PrintWriter out) throws IOException {
        if (brokerPort != null && !secure) {
            throw new ConfigException("--broker-port needs --secure; without it, brokers use the ports for clients");
        }
        ClusterPorts ports = new ClusterPorts(nodes, port,
                requireNonNullElse(controllerPort, port + ClusterPorts.CONTROLLER_OFFSET));
        int firstBrokerPort = requireNonNullElse(brokerPort, port + ClusterPorts.BROKER_OFFSET);
        List<Range> ranges = new ArrayList<>(List.of(new Range("clients", "--port", port),
                new Range("controllers", "--controller-port", ports.firstController())));
        if (secure) {
            ranges.add(new Range("brokers", "--broker-port", firstBrokerPort));
        }
        if (metricsPort != 0) {
            ranges.add(new Range("metrics", "--metrics-port", metricsPort));
        }
        requireSameSize();
        ports.requireFree(ranges);
        out.println("starting " + nodes + (nodes == 1 ? " node" : " nodes") + " in " + folder
                + "; Ctrl-C stops the cluster");
        out.println("ports for " + String.join(", ", ranges.stream().map(ports::describe).toList()));
        out.flush();
        ClusterSecurity security = secure ? ClusterSecurity.in(folder.resolve("security")) : null;
        LocalCluster cluster = new LocalCluster(ports, folder, NodeJvm.ofThisProcess(nodeMain), overrides,
                new ClusterGreeting(out, folder, nodes, NextSteps.of(Launcher.command(), ports.address(1), security)));
        cluster.serveMetricsAt(metricsPort);
        if (security != null) {
            cluster.secureBy(security, firstBrokerPort);
        }
        return cluster;
    }
}
