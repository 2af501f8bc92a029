package dev.seedlog.ci.cluster;

import dev.seedlog.sim.driver.ChildProcesses;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.NodeImplementation;
import dev.seedlog.sim.driver.ProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Follows the guide for hosted services: migrates from three Kafka nodes to three Seedlog nodes with MirrorMaker 2, and
 * back. The commands and MirrorMaker's settings come from the guide. The consumer must receive every committed record
 * and no aborted record.
 *
 * <p>Run by {@code ci/cluster/migrate-hosted.sh}. Arguments: the working directory and MirrorMaker's class path.
 */
public final class HostedMigrationCheck {

    private static final Path GUIDE = Path.of("specs/guides/migrate.md");
    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```\\w+\n(.*?)^ *```$");
    private static final Duration LOAD = Duration.ofSeconds(15);
    /** How long the guide waits for the translation of a stopped group's offsets. */
    private static final Duration TRANSLATION = Duration.ofSeconds(15);
    private static final int PARTITIONS = 6;
    private static final String SETTINGS = """
            default.replication.factor=3
            min.insync.replicas=2
            auto.create.topics.enable=false
            offsets.topic.num.partitions=5
            transaction.state.log.num.partitions=5
            """;

    private final ProcessCluster hosted;
    private final ProcessCluster seedlog;
    private final Path directory;
    private final String mirrorClassPath;
    private final ClusterTools hostedAdmin;
    private final ClusterTools seedlogAdmin;
    private final OrderClients clients = new OrderClients();

    private HostedMigrationCheck(ProcessCluster hosted, ProcessCluster seedlog, Path directory,
            String mirrorClassPath) {
        this.hosted = hosted;
        this.seedlog = seedlog;
        this.directory = directory;
        this.mirrorClassPath = mirrorClassPath;
        this.hostedAdmin = toolsOf(hosted);
        this.seedlogAdmin = toolsOf(seedlog);
    }

    public static void main(String[] arguments) throws Exception {
        Path directory = Path.of(arguments[0]);
        try (ProcessCluster hosted = start(directory.resolve("hosted"), Installations.kafka("4.4.0"));
                ProcessCluster seedlog = start(directory.resolve("seedlog"), Installations.SEEDLOG)) {
            HostedMigrationCheck check = new HostedMigrationCheck(hosted, seedlog, directory, arguments[1]);
            check.prepare();
            check.migrate();
            check.goBack();
        }
        System.out.println("the clients went from Kafka to Seedlog and back");
    }

    private static ProcessCluster start(Path directory, NodeImplementation implementation) throws IOException {
        Files.createDirectories(directory);
        ProcessCluster.Builder builder = ClusterDriver.processes(directory, implementation).brokers(3).shards(4)
                .configs(CheckFiles.parseProperties(SETTINGS)).timeout(Duration.ofMinutes(3))
                .config("log.dirs", directory + "/node-{id}/data-a," + directory + "/node-{id}/data-b");
        CheckSecurity.configure(builder, directory);
        ProcessCluster cluster = builder.start();
        for (String user : List.of("admin", "alice")) {
            Files.writeString(propertiesOf(cluster, user), "bootstrap.servers=" + cluster.bootstrapServers() + "\n",
                    StandardOpenOption.APPEND);
        }
        return cluster;
    }

    private static ClusterTools toolsOf(ProcessCluster cluster) {
        return new ClusterTools(cluster, Map.of("SEEDLOG_COMMAND_CONFIG", propertiesOf(cluster, "admin").toString()));
    }

    private static Path propertiesOf(ProcessCluster cluster, String user) {
        return CheckSecurity.clientProperties(cluster.directory(), user);
    }

    /** Meets the guide's prerequisites. MirrorMaker's user on the hosted cluster is alice. */
    private void prepare() throws IOException {
        hostedAdmin.run("topic create orders -p", PARTITIONS);
        hostedAdmin.run("topic create _schemas -p 1 -c cleanup.policy=compact");
        runShell("echo schema | seedlog produce _schemas -k 1 --command-config " + propertiesOf(hosted, "admin"));
        hostedAdmin.run("acl create -u alice -o read,describe-configs --topic *");
        hostedAdmin.run("acl create -u alice -o describe --group *");
        Files.copy(propertiesOf(hosted, "alice"), directory.resolve("hosted.properties"));
        Files.copy(propertiesOf(seedlog, "admin"), directory.resolve("seedlog.properties"));
        clients.startProducer(propertiesOf(hosted, "admin"));
        clients.startConsumer(propertiesOf(hosted, "admin"));
        hosted.runFor(LOAD);
    }

    private void migrate() throws Exception {
        Path shop = directory.resolve("shop.properties");
        runShell(codeWith("user create"));
        Files.writeString(directory.resolve("common.properties"), codeWith("clusters="));
        runShell(codeWith(">forward.properties"));
        ClientProcess forward = startMirror("forward");
        seedlog.awaitUntil("the group has offsets on Seedlog", () -> {
            forward.assertRunning();
            seedlog.runFor(Duration.ofSeconds(3));
            return seedlogAdmin.start("group describe billing").awaitExit() == 0;
        });
        seedlog.runFor(LOAD);
        System.out.print(runShell(codeWith("--from -1")));

        clients.stopConsumer();
        seedlog.runFor(TRANSLATION);
        System.out.print(runShell(codeWith("group describe")));
        clients.startConsumer(shop);
        seedlog.runFor(LOAD);

        stopProducerAndVerify("Seedlog");
        forward.stop();
        String schemas = seedlogAdmin.run("consume _schemas --until end") + seedlogAdmin.run("topic describe _schemas");
        seedlogAdmin.expect(schemas.startsWith("schema\n") && schemas.contains("compact"), "_schemas was copied",
                schemas);
    }

    private void goBack() throws Exception {
        hostedAdmin.run("acl create -u alice -o create,write,alter-configs --topic *");
        hostedAdmin.run("acl create -u alice -o read --group *");
        runShell(codeWith(">reverse.properties"));
        ClientProcess reverse = startMirror("reverse");
        seedlog.awaitUntil("MirrorMaker has a position in every partition", () -> reverse.output().lines()
                .filter(line -> line.contains("Resetting offset for partition orders-")).count() >= PARTITIONS);
        runShell(codeWith("--producer"));
        clients.startProducer(directory.resolve("shop.properties"));
        // MirrorMaker translates a group's offsets only after it has found the group.
        seedlog.runFor(LOAD.multipliedBy(3));

        clients.stopConsumer();
        seedlog.runFor(TRANSLATION);
        clients.startConsumer(propertiesOf(hosted, "admin"));
        seedlog.runFor(LOAD);
        stopProducerAndVerify("Kafka");
        clients.stopConsumer();
        reverse.stop();
    }

    private void stopProducerAndVerify(String target) throws Exception {
        clients.stopProducer();
        seedlog.awaitUntil("both clusters have the same records",
                () -> runShell(codeWith("cksum")).lines().distinct().count() == 1);
        seedlog.awaitUntil("the consumer has every committed record", clients::hasConsumedAll, clients::summary);
        seedlogAdmin.expect(!clients.hasConsumedAborted(), "no aborted record was consumed", clients.summary());
        seedlogAdmin.printProgress("after the switch to " + target + ": " + clients.summary());
    }

    private ClientProcess startMirror(String direction) {
        List<String> command = new ArrayList<>(List.of(ChildProcesses.jdkTool("java")));
        command.addAll(Installations.KAFKA_OPTIONS);
        command.addAll(List.of("-Dorg.slf4j.simpleLogger.logFile=System.out", "-cp", mirrorClassPath,
                "org.apache.kafka.connect.mirror.MirrorMaker", directory + "/" + direction + ".properties"));
        return new ClientProcess(seedlog, direction, new ProcessBuilder(command));
    }

    /** Returns the guide's first code block that contains a text. */
    private static String codeWith(String text) {
        return CODE_BLOCK.matcher(CheckFiles.read(GUIDE)).results().map(block -> block.group(1))
                .filter(code -> code.contains(text)).findFirst().orElseThrow();
    }

    private String runShell(String commands) {
        ProcessBuilder shell = new ProcessBuilder("bash", "-euo", "pipefail", "-c", commands);
        shell.environment().put("PATH",
                Installations.LAUNCHER.toAbsolutePath().getParent() + ":" + System.getenv("PATH"));
        shell.environment().put("SEEDLOG_COMMAND_CONFIG", "seedlog.properties");
        return new ClientProcess(seedlog, "shell", shell.directory(directory.toFile())).awaitSuccess();
    }
}
