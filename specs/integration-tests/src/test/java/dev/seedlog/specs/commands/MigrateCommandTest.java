package dev.seedlog.specs.commands;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.cli.ExitStatus;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.RealCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code seedlog migrate} against a running node. */
class MigrateCommandTest {

    @AutoClose
    private final RealCluster cluster = ClusterDriver.real().start();
    private Path data;
    private Path file;

    @BeforeEach
    void describeTheNode(@TempDir Path folder) throws IOException {
        cluster.createTopic("orders", 3, 1);
        data = cluster.node(1).directory();
        file = Files.write(folder.resolve("server.properties"), List.of("node.id=1",
                "log.dirs=" + data.toString().replace("\\", "\\\\"),
                "process.roles=broker,controller", "listeners=PLAINTEXT://localhost:1,CONTROLLER://localhost:2",
                "controller.listener.names=CONTROLLER", "controller.quorum.bootstrap.servers=localhost:2"));
    }

    private CommandRun check(String options) {
        return CommandRun.of(cluster, "migrate check --config " + file + " " + options);
    }

    private static void assertHas(String output, String... texts) {
        Stream.of(texts).forEach(text -> assertTrue(output.contains(text), () -> text + " is not in\n" + output));
    }

    @Test
    void allProblemsOfTheSettingsAreListedTogether() {
        assertHas(check("-o authorizer.class.name=a.B -o create.topic.policy.class.name=c.D -o num.partitions=none"
                + " -o listener.security.protocol.map=PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT -o no.such.key=1"
                + " -o node.id=2").fails(ExitStatus.VIOLATION, "5 obstacles block the migration").out(),
                "'a.B'", "create topic policy", "'none'", "Kerberos", "belongs to node 1", "to plugins: no.such.key");
    }

    @Test
    void stateBeyondTheBudgetsOfAHeapIsAChange() {
        cluster.createTopic("wide", 30, 1);
        assertHas(check("--heap 1m").succeeds(), "broker-replicas is exceeded: 33 of 20");
        assertHas(check("--heap 1g --json -b " + cluster.bootstrapServers()).succeeds(),
                "\"result\":\"ready\",\"obstacles\":[],\"changes\":[]");
        check("--heap much").fails(ExitStatus.USAGE, "is not a size");
    }

    @Test
    void aMissingDirectoryIsNotReadyAndIsNotCreated() {
        Path missing = file.resolveSibling("missing");
        assertHas(check("--dir " + missing).fails(ExitStatus.VIOLATION, "the migration").out(),
                "has no readable metadata");
        assertTrue(Files.notExists(missing));
    }

    @Test
    void repairsAndForeignDirectoriesStopTheWayBack() throws IOException {
        cluster.node(1).stop();
        Files.createFile(data.resolve("orders-1/.seedlog_incomplete"));
        Files.createFile(data.resolve("__cluster_metadata-0/.seedlog_metadata_repair"));
        Files.createDirectory(data.resolve("lost+found"));
        Files.createDirectory(data.resolve(LogFileNames.strayDirectory(new TopicPartition("x.".repeat(124), 0),
                "moved", Uuid.ZERO)));
        assertHas(check("--back").fails(ExitStatus.VIOLATION, "3 obstacles").out(), "missing records: orders-1.",
                "is being fetched again", "lost+found");
    }

    @Test
    void finishAllowsTheFirstTieredTopicAndClosesTheWayBack(@TempDir Path store) {
        cluster.node(1).config("seedlog.remote.storage.url", store.toString()).restart().awaitServing();
        String create = "topic create tiered -c remote.storage.enable=true";
        CommandRun.of(cluster, "migrate finish").fails(ExitStatus.OK, "nothing was changed");
        CommandRun.of(cluster, create).fails(ExitStatus.FAILURE, "seedlog migrate finish");
        check("--back").succeeds();

        CommandRun.of(cluster, "migrate finish --execute").succeeds();
        CommandRun.of(cluster, create).succeeds();
        assertHas(check("--back").fails(ExitStatus.VIOLATION, "1 obstacle").out(), "has finalized seedlog.version");
        cluster.node(1).stop();
    }

    @Test
    void aProviderReferenceInADynamicSettingIsAnObstacle() {
        String name = "listener.name.plaintext.ssl.key.password";
        CommandRun.of(cluster, "config set --broker 1 " + name + "=${env:PASSWORD}").succeeds();
        cluster.node(1).stop();
        check("").succeeds();
        assertHas(check("-o config.providers=env").fails(ExitStatus.VIOLATION, "1 obstacle").out(), name);
    }

    @Test
    void aMissingTokenIssuerIsAnObstacle() {
        assertHas(check("-o listener.security.protocol.map=PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT"
                + " -o sasl.enabled.mechanisms=OAUTHBEARER -o sasl.oauthbearer.jwks.endpoint.url=file:/keys")
                .fails(ExitStatus.VIOLATION, "1 obstacle").out(),
                "Missing required configuration sasl.oauthbearer.expected.issuer");
    }

    @Test
    void aMissingTokenIssuerIsAlsoFoundIfTheMechanismWasEnabledDynamically() {
        CommandRun.of(cluster, "config set --broker 1 listener.name.plaintext.sasl.enabled.mechanisms=OAUTHBEARER")
                .succeeds();
        cluster.node(1).stop();
        assertHas(check("-o listener.security.protocol.map=PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT")
                .fails(ExitStatus.VIOLATION, "obstacle").out(),
                "Missing required configuration sasl.oauthbearer.expected.issuer");
    }
}
