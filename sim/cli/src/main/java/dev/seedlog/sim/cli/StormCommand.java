package dev.seedlog.sim.cli;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.AgronaAccess;
import dev.seedlog.base.LateInit;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.PropertiesParser;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.cli.BuildVersion;
import dev.seedlog.cli.ExitStatus;
import dev.seedlog.cli.NodeJvm;
import dev.seedlog.cli.SettingNames;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.cli.main.Main;
import dev.seedlog.node.Topology;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.NodeImplementation;
import dev.seedlog.sim.driver.ProcessCluster;
import dev.seedlog.sim.driver.ProcessNode;
import dev.seedlog.sim.live.LiveRun;
import dev.seedlog.sim.storm.SmallDisk;
import dev.seedlog.sim.storm.Storm;
import dev.seedlog.sim.storm.StormFault;
import dev.seedlog.sim.storm.StormPlan;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * Implements {@code seedlog storm}, which injects faults into a real cluster of local processes and checks the clients'
 * operation history.
 */
@Command(name = "storm", mixinStandardHelpOptions = true, versionProvider = BuildVersion.class, sortOptions = false,
        description = {"Injects faults into a cluster of local processes, and checks it.", "",
            "Runs the simulator's client workload while killing, stopping and pausing processes; delaying,"
                    + " cutting, resetting and partitioning connections; and filling a disk. After the faults end,"
                    + " every partition must become available within a time limit, and the client history is"
                    + " checked.",
            "",
            "The seed determines the faults, their timing and the workload. The processes are real, so runs with"
                    + " the same seed still differ."},
        footer = {"Each violation is printed as a summary line, followed by a timeline of the affected partition"
                + " built from the node logs.",
            "",
            "Exit status: 0 no violation, 1 a violation, 2 usage error, 3 the cluster did not recover in time, 5"
                    + " the storm itself failed."})
@Examples("seedlog storm --for 2m")
final class StormCommand implements Callable<Integer> {

    private static final int REPLICAS = 3;
    private static final int MAX_NODES = 100;
    private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(90);
    private static final long MIN_DISK_BYTES = 256L << 20;
    private static final long DISK_BYTES_PER_SECOND = 1L << 19;

    @Spec
    @LateInit
    private CommandSpec spec;

    @Option(names = {"-n", "--nodes"}, paramLabel = "N", defaultValue = "3",
            description = "The number of nodes (default: ${DEFAULT-VALUE}).")
    private int nodes;

    @Option(names = "--for", paramLabel = "TIME", defaultValue = "2m",
            description = "How long to run the workload, such as 30s or 1h (default: ${DEFAULT-VALUE}).")
    private @Nullable String duration;

    @Option(names = "--seed", paramLabel = "N",
            description = "The seed for the faults and the workload (default: a new seed for each run).")
    private @Nullable String seed;

    @Option(names = "--history", paramLabel = "FILE",
            description = "Writes the history of client operations and faults to this file.")
    private @Nullable Path historyFile;

    @Option(names = "--json", description = "Prints the verdict as one JSON object on the last line.")
    private boolean json;

    @Option(names = {"-d", "--dir"}, paramLabel = "DIR",
            description = "A new or empty directory for node configuration, data and logs (default: a temporary"
                    + " directory, deleted if there is no violation).")
    private @Nullable Path folder;

    @Option(names = "--without", paramLabel = "FAULT", split = ",", completionCandidates = FaultIds.OfStorm.class,
            description = "Disables this kind of fault; repeatable.")
    private List<String> withoutIds = List.of();

    @Option(names = {"-o", "--override"}, paramLabel = "KEY=VALUE", arity = "1",
            completionCandidates = SettingNames.class,
            description = "Overrides a setting on all nodes; repeatable.")
    private List<String> overrides = new ArrayList<>();

    @Mixin
    private final TimelineOption page = new TimelineOption();

    @Override
    public Integer call() throws IOException {
        SeedChoice choice;
        Set<StormFault> kinds;
        try {
            choice = SeedChoice.of(seed, null, duration);
            kinds = kinds();
            if (nodes < 1 || nodes > MAX_NODES) {
                throw new IllegalArgumentException("--nodes " + nodes + ": it must be between 1 and " + MAX_NODES);
            }
            AgronaAccess.verify();
        } catch (IllegalArgumentException | IllegalStateException e) {
            throw new ParameterException(spec.commandLine(), e.getMessage());
        }
        page.validate();
        boolean temporary = folder == null;
        if (temporary) {
            folder = Files.createTempDirectory("seedlog-storm-");
        } else if (Files.isDirectory(requireNonNull(folder)) && !isEmpty(requireNonNull(folder))) {
            throw new ParameterException(spec.commandLine(), "--dir " + folder + ": the directory is not empty");
        }
        Files.createDirectories(folder);
        HistoryFile history = new HistoryFile(spec, historyFile);
        int status;
        try {
            status = run(choice, kinds, history);
        } catch (ConfigException e) {
            throw new ParameterException(spec.commandLine(), String.join("; ", e.problems()));
        }
        if (temporary && status == ExitStatus.OK) {
            delete(requireNonNull(folder));
        }
        return status;
    }

    private Set<StormFault> kinds() {
        Set<StormFault> kinds = EnumSet.allOf(StormFault.class);
        for (String id : withoutIds) {
            if (!kinds.removeIf(kind -> kind.id().equals(id))
                    && Stream.of(StormFault.values()).noneMatch(kind -> kind.id().equals(id))) {
                throw new IllegalArgumentException(new FaultIds.OfStorm().describeUnknown(id));
            }
        }
        return kinds;
    }

    private int run(SeedChoice choice, Set<StormFault> kinds, HistoryFile history) throws IOException {
        PrintWriter out = spec.commandLine().getOut();
        long nanos = requireNonNull(choice.limit()).toNanos();
        StormPlan settings = StormPlan.generate(choice.first(), nodes, nanos, kinds, nodes);
        List<String> all = new ArrayList<>();
        settings.settings().forEach((key, value) -> all.add(key + "=" + value));
        all.addAll(overrides);
        out.println("seed " + choice.first() + ", " + nodes + " nodes with " + String.join(" ", all));
        out.println("the nodes' logs and data are in " + folder);
        out.flush();
        try (ProcessCluster cluster = buildCluster(all);
                SmallDisk disk = mountDisk(cluster.node(nodes), choice, kinds);
                Storm storm = new Storm(cluster, StormPlan.generate(choice.first(), nodes, nanos, kinds, nodes),
                        disk)) {
            validate(cluster.node(1).settings());
            storm.startNodes();
            Map<Integer, Path> logs = new TreeMap<>();
            cluster.nodes().forEach(node -> logs.put(node.id(), node.logFile()));
            LiveClients clients = new LiveClients(spec, history, json).withLogs(logs).withPage(page);
            return clients.run(new LiveRun.Plan(cluster.brokerAddresses(), choice.first(),
                    nanos, Math.toIntExact(choice.limit().toSeconds() * LiveClients.BATCHES_PER_SECOND), "storm-",
                    Math.min(nodes, REPLICAS)), storm, () -> {
                        printFaults(storm, kinds);
                        return storm.stopNodes();
                    });
        }
    }

    private ProcessCluster buildCluster(List<String> settings) {
        Topology topology = Topology.combined(nodes);
        var seedlog = NodeImplementation.seedlog("Seedlog", NodeJvm.ofThisProcess(Main.class).command());
        ProcessCluster.Builder builder = ClusterDriver.processes(requireNonNull(folder), seedlog)
                .topology(topology).behindProxy().timeout(STARTUP_TIMEOUT)
                .config("default.replication.factor", String.valueOf(topology.defaultReplicationFactor()))
                .config("min.insync.replicas", String.valueOf(topology.defaultMinInSyncReplicas()));
        PropertiesParser.parse(String.join("\n", settings), "--override")
                .forEach(entry -> builder.config(entry.name(), entry.value()));
        return builder.build();
    }

    /** Makes an invalid override a usage error instead of a startup failure. */
    private static void validate(Map<String, String> settings) {
        NodeConfig.of(Config.of(settings.entrySet().stream()
                .map(setting -> new ConfigEntry(setting.getKey(), setting.getValue(), "--override")).toList()));
    }

    /** Mounts the small disk for the {@code full-disk} fault. If mounting fails, removes that fault from the set. */
    private @Nullable SmallDisk mountDisk(ProcessNode node, SeedChoice choice, Set<StormFault> kinds) {
        if (kinds.contains(StormFault.FULL_DISK)) {
            try {
                return SmallDisk.mount(node.dataDirectory(), Math.max(MIN_DISK_BYTES,
                        requireNonNull(choice.limit()).toSeconds() * DISK_BYTES_PER_SECOND));
            } catch (IOException e) {
                kinds.remove(StormFault.FULL_DISK);
                spec.commandLine().getOut().println("full-disk is disabled: failed to mount a tmpfs ("
                        + e.getMessage() + ")");
            }
        }
        return null;
    }

    private void printFaults(Storm storm, Set<StormFault> kinds) {
        List<String> parts = new ArrayList<>();
        for (StormFault kind : StormFault.values()) {
            parts.add(kind.id() + (kinds.contains(kind) ? " " + storm.hits().getOrDefault(kind, 0) : " disabled"));
        }
        spec.commandLine().getOut().println("faults: " + String.join(", ", parts));
    }

    private static boolean isEmpty(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.findAny().isEmpty();
        }
    }

    private static void delete(Path directory) throws IOException {
        List<Path> all = new ArrayList<>();
        try (Stream<Path> entries = Files.walk(directory)) {
            entries.sorted(Comparator.reverseOrder()).forEach(all::add);
        }
        for (Path each : all) {
            Files.deleteIfExists(each);
        }
    }
}
