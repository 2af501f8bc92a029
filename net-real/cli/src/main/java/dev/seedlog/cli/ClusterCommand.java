package dev.seedlog.cli;

import dev.seedlog.base.AgronaAccess;
import dev.seedlog.base.LateInit;
import dev.seedlog.base.config.ConfigException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Runs a cluster of local processes in the foreground. */
@Command(name = "cluster", mixinStandardHelpOptions = true, versionProvider = BuildVersion.class, sortOptions = false,
        description = {"Runs a cluster of local processes in the foreground, until SIGTERM or Ctrl-C.", "",
            "Each node is broker and controller. DIR/node-N has its configuration, data and log, and another start",
            "with the same DIR uses that data again. Topics have three replicas and min.insync.replicas=2 by default;",
            "with fewer than three nodes, one replica for each node and min.insync.replicas=1.", ""},
        footer = {"", "Exit status: 130 or 143 stopped by a signal, 2 usage or configuration, 5 all nodes failed."})
public final class ClusterCommand implements Callable<Integer> {

    private final Class<?> nodeMain;

    @Spec
    @LateInit
    private CommandSpec spec;

    @Option(names = {"-n", "--nodes"}, paramLabel = "N", defaultValue = "3",
            description = "The number of nodes (default: ${DEFAULT-VALUE}).")
    private int nodes;

    @Option(names = {"-p", "--base-port"}, paramLabel = "PORT", defaultValue = "9092",
            description = {"The first node's port for clients; the other nodes use the next ones. Controllers",
                "use ports that are 1000 higher (default: ${DEFAULT-VALUE})."})
    private int basePort;

    @Option(names = "--metrics-port", paramLabel = "PORT",
            description = {"The first node's port for metrics; the other nodes use the next ones. Without it, the",
                "nodes have no such port."})
    private int metricsPort;

    @Option(names = {"-d", "--dir"}, paramLabel = "DIR", defaultValue = "data/cluster",
            description = "The directory of the cluster, created if it does not exist (default: ${DEFAULT-VALUE}).")
    @LateInit
    private Path folder;

    @Option(names = "--secure",
            description = {"Encrypts all connections. Nodes and clients log in with passwords. Clients need ACLs.",
                "DIR/security has configurations for the clients 'admin', which may do everything,",
                "and 'alice'. Brokers reach each other on ports that are 2000 higher."})
    private boolean secure;

    @Option(names = {"-o", "--override"}, paramLabel = "KEY=VALUE", arity = "1",
            description = "Sets a configuration of all nodes; repeatable.")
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
            LocalCluster cluster = new LocalCluster(new LocalCluster.Ports(nodes, basePort, 0), folder,
                    NodeJvm.ofThisProcess(nodeMain), overrides, new Lines());
            cluster.serveMetricsAt(metricsPort);
            if (secure) {
                ClusterSecurity security = ClusterSecurity.in(folder.resolve("security"));
                cluster.secureBy(security);
                spec.commandLine().getOut().println("clients need " + security.clientProperties("admin") + " or "
                        + security.clientProperties("alice"));
            }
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

    /** Prints the events of the nodes. */
    private final class Lines implements LocalCluster.Listener {
        @Override
        public void ready(int node, String address, long pid) {
            say("node " + node + " is ready at " + address + " (pid " + pid + ")");
        }

        @Override
        public void ended(int node, int status) {
            say("node " + node + " ended with status " + status + "; its log is "
                    + folder.resolve("node-" + node).resolve("node.log"));
        }

        private synchronized void say(String line) {
            PrintWriter out = spec.commandLine().getOut();
            out.println(line);
            out.flush();
        }
    }
}
