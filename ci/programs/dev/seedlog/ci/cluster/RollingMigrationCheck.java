package dev.seedlog.ci.cluster;

import static dev.seedlog.ci.cluster.Installations.SEEDLOG;

import dev.seedlog.sim.driver.ChildProcesses;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.NodeImplementation;
import dev.seedlog.sim.driver.ProcessCluster;
import dev.seedlog.sim.driver.ProcessNode;
import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Migrates three nodes from Apache Kafka or a Seedlog release to this build, one at a time, and rolls back. The nodes
 * keep their log directories and their configuration, which uses TLS, SCRAM and ACLs. Some nodes are killed while the
 * cluster is mixed. A workload with transactions and consumer groups runs throughout, and its history must be valid.
 * With Kafka 4.2 or newer, a share group also runs, and must catch up after each restart.
 *
 * <p>Run by {@code ci/cluster/migrate.sh}. Arguments: the working directory, {@code kafka} or {@code seedlog}, the
 * Kafka version or the release's checkout, and the workload seed.
 */
public final class RollingMigrationCheck {

    /** How long the clients run against each combination of nodes. */
    private static final Duration STEP = Duration.ofSeconds(5);
    private static final Duration STATUS_INTERVAL = Duration.ofSeconds(2);
    private static final Pattern SHARE_PROGRESS = Pattern.compile("(?m)^(\\d+) (\\d+)\n");
    private static final String SETTINGS = """
            default.replication.factor=3
            min.insync.replicas=2
            offsets.topic.num.partitions=5
            transaction.state.log.num.partitions=5
            share.coordinator.state.topic.num.partitions=5
            group.initial.rebalance.delay.ms=0
            # Each implementation must get to lead partitions, roll segments and compact logs.
            leader.imbalance.check.interval.seconds=3
            log.roll.ms=5000
            log.index.size.max.bytes=65536
            log.cleaner.backoff.ms=1000
            log.cleaner.min.cleanable.ratio=0.01
            log.cleaner.dedupe.buffer.size=4000000
            """;

    private final ProcessCluster cluster;
    private final ClusterTools tools;
    private BackgroundWorkload workload;
    /** Runs {@link ShareGroupClients}; null unless the original nodes run Kafka 4.2 or newer. */
    private ClientProcess shareGroup;

    /** A progress line of {@link ShareGroupClients}. */
    private record ShareProgress(int sent, int firstNotAccepted) {
    }

    private RollingMigrationCheck(ProcessCluster cluster) {
        this.cluster = cluster;
        this.tools = new ClusterTools(cluster, Map.of("SEEDLOG_COMMAND_CONFIG", propertiesOf("admin")));
    }

    public static void main(String[] arguments) throws IOException {
        Path directory = Path.of(arguments[0]).toAbsolutePath();
        boolean isKafka = arguments[1].equals("kafka");
        String version = arguments[2];
        NodeImplementation original = isKafka ? Installations.kafka(version) : Installations.seedlog(Path.of(version));
        ProcessCluster.Builder builder = ClusterDriver.processes(directory, original)
                .brokers(3).shards(4).configs(CheckFiles.parseProperties(SETTINGS))
                .config("log.dirs", directory + "/node-{id}/data-a," + directory + "/node-{id}/data-b")
                .timeout(Duration.ofMinutes(2));
        CheckSecurity.configure(builder, directory);
        try (ProcessCluster cluster = builder.start()) {
            RollingMigrationCheck check = new RollingMigrationCheck(cluster);
            check.startWorkload(arguments[3], isKafka);
            if (isKafka && hasShareGroups(version)) {
                check.startShareGroup(version);
            }
            check.migrateAndRollBack(original);
            check.verify();
        }
        System.out.println("three nodes went from " + original + " to this Seedlog and back");
    }

    private void migrateAndRollBack(NodeImplementation original) {
        runClientsFor(STEP.multipliedBy(3));

        restart(1, ProcessNode::stop, SEEDLOG);
        restart(2, ProcessNode::kill, original);
        restart(2, ProcessNode::stop, SEEDLOG);
        restart(1, ProcessNode::kill, SEEDLOG);
        restart(3, ProcessNode::kill, SEEDLOG);

        restart(1, ProcessNode::stop, original);
        restart(2, ProcessNode::kill, original);
        restart(3, ProcessNode::stop, original);
    }

    private void restart(int id, UnaryOperator<ProcessNode> takeDown, NodeImplementation next) {
        tools.run("broker can-stop", id, "--max-wait", "2m");
        ProcessNode node = takeDown.apply(cluster.node(id));
        String cause = node.exitStatus() == 0 ? "a clean shutdown" : "a crash";
        node.start(next).awaitServing();
        awaitHealthy();
        ClientProcess denied = tools.start("topic create of-eve", "--command-config", propertiesOf("eve"));
        tools.expect(denied.awaitExit() != 0 && denied.describe().contains("AUTHORIZATION_FAILED"),
                "a user without ACLs is denied", denied.describe());
        tools.printProgress(node + " runs " + next + " after " + cause + "; the active controller is "
                + cluster.activeController());
        runClientsFor(STEP);
    }

    private void verify() throws IOException {
        workload.stopAndVerify();
        if (shareGroup != null) {
            System.out.print(SHARE_PROGRESS.matcher(shareGroup.awaitSuccess()).replaceAll(""));
        }
        tools.expect(hasLine(workload.historyFile(), ":type :ok.*:commit-from"), "a transaction was committed",
                "the history has no commit");
        boolean wasCompacted = cluster.nodes().stream()
                .flatMap(node -> Stream.of(node.settings().get("log.dirs").split(",")))
                .map(logDirectory -> Path.of(logDirectory, "cleaner-offset-checkpoint"))
                .anyMatch(checkpoint -> hasLine(checkpoint, "^__consumer_offsets \\d+ [1-9]"));
        tools.expect(wasCompacted, "the offsets topic was compacted", "no cleaner checkpoint has advanced");
        // Kafka logs this message when a background thread dies.
        tools.expectNotLogged("Error due to");
        // No data was corrupted or lost, so these messages would be false alarms.
        tools.expectNotLogged("is corrupt");
        tools.expectNotLogged("as incomplete");
    }

    private void startWorkload(String seed, boolean isKafka) {
        tools.run("acl create", "-u", "alice", "-o", "all", "--prefixed", "--topic=workload-", "--group=workload-",
                "--transactional-id=workload-");
        awaitHealthy();
        String alice = "--command-config=" + propertiesOf("alice");
        workload = new BackgroundWorkload(cluster, tools, seed, isKafka ? List.of(alice, "--kafka") : List.of(alice));
    }

    private static boolean hasShareGroups(String kafkaVersion) {
        return ModuleDescriptor.Version.parse(kafkaVersion).compareTo(ModuleDescriptor.Version.parse("4.2")) >= 0;
    }

    /** Runs the share group in a separate JVM, so that the clients have the same version as the Kafka nodes. */
    private void startShareGroup(String kafkaVersion) {
        List<String> command = new ArrayList<>(List.of(ChildProcesses.jdkTool("java")));
        command.addAll(Installations.KAFKA_OPTIONS);
        command.addAll(List.of("-cp", Installations.kafkaClassPath(kafkaVersion),
                "ci/programs/dev/seedlog/ci/cluster/ShareGroupClients.java", cluster.bootstrapServers(),
                propertiesOf("alice"), workload.stopFile().toString()));
        shareGroup = new ClientProcess(cluster, "share-group", new ProcessBuilder(command));
    }

    private void awaitHealthy() {
        cluster.awaitUntil("the cluster is healthy", () -> {
            if (tools.start("status").awaitExit() == 0) {
                return true;
            }
            cluster.runFor(STATUS_INTERVAL);
            return false;
        }, () -> tools.query("status").toString());
    }

    /** Lets the clients run, and then waits until the share group has accepted all records sent so far. */
    private void runClientsFor(Duration duration) {
        cluster.runFor(duration);
        workload.assertRunning();
        if (shareGroup != null) {
            cluster.awaitUntil("the share group's producer has started", () -> shareProgress().sent() > 0);
            int sent = shareProgress().sent();
            cluster.awaitUntil("the share group accepts " + sent + " records",
                    () -> shareProgress().firstNotAccepted() >= sent, () -> shareProgress().toString());
        }
    }

    private ShareProgress shareProgress() {
        shareGroup.assertRunning();
        return SHARE_PROGRESS.matcher(shareGroup.output()).results()
                .map(line -> new ShareProgress(Integer.parseInt(line.group(1)), Integer.parseInt(line.group(2))))
                .reduce(new ShareProgress(0, 0), (earlier, later) -> later);
    }

    private String propertiesOf(String user) {
        return CheckSecurity.clientProperties(cluster.directory(), user).toString();
    }

    private static boolean hasLine(Path file, String regex) {
        return Files.exists(file) && CheckFiles.read(file).lines().anyMatch(Pattern.compile(regex).asPredicate());
    }
}
