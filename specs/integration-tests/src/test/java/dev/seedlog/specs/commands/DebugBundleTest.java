package dev.seedlog.specs.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.cli.ExitStatus;
import dev.seedlog.cli.NodeJvm;
import dev.seedlog.cli.main.Main;
import dev.seedlog.client.admin.ConfigCalls;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.NodeImplementation;
import dev.seedlog.sim.driver.ProcessCluster;
import dev.seedlog.sim.driver.RealCluster;
import dev.seedlog.wire.ErrorCode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** {@code seedlog debug bundle}, against healthy and broken clusters. */
class DebugBundleTest {

    private static final String MARK = "MARKED";

    @TempDir
    private Path directory;

    private static Map<String, String> filesOf(CommandRun run) throws IOException {
        assertEquals(ExitStatus.OK, run.status(), run::err);
        Map<String, String> files = new TreeMap<>();
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(run.outBytes()))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                files.merge(entry.getName().replaceFirst("-pid-\\d+", ""),
                        new String(zip.readAllBytes(), StandardCharsets.UTF_8), String::concat);
            }
        }
        return files;
    }

    private static void assertHas(Map<String, String> files, String name, String text) {
        assertTrue(files.getOrDefault(name, "").contains(text),
                () -> text + " is not in " + name + ": " + files.get(name) + "\n" + files.get("summary.txt"));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the diagnostics socket needs POSIX permissions")
    void hasTheNodesDiagnosticsButNoSecretsOrRecords() throws IOException {
        NodeJvm own = NodeJvm.ofThisProcess(Main.class);
        List<String> options = new ArrayList<>(own.options());
        options.addAll(List.of("-Dseedlog.log.level=debug", "-Dpin=" + MARK, "-XX:OnError=" + MARK));
        var seedlog =
                NodeImplementation.seedlog("Seedlog", new NodeJvm(Main.class, options, own.classPath()).command());
        try (ProcessCluster cluster = ClusterDriver.processes(directory, seedlog).brokers(1)
                .config("ssl.keystore.password", MARK).config("some.plugin.pin", MARK)
                .config("delegation.token.secret.key", MARK).config("LineOfAKey" + MARK, "")
                .config("seedlog.format.scram.credentials", "SCRAM-SHA-256=[name=a,password=" + MARK + "]")
                .config("sasl.oauthbearer.token.endpoint.url", "https://user:" + MARK + "@example.org")
                .config("sasl.oauthbearer.jwks.endpoint.url", "https://example.org/keys?code=" + MARK).start()) {
            cluster.createTopic("orders", 1, 1);
            CommandRun.against(cluster.bootstrapServers()).input(MARK).run("produce orders -k " + MARK).succeeds();
            assertEquals(ErrorCode.NONE, cluster.call(ConfigCalls.alterBroker(1, Map.of("other.pin", MARK))).error());

            Map<String, String> files =
                    filesOf(CommandRun.of(cluster, "debug bundle -o - -X ssl.key.password=" + MARK));

            files.forEach((name, text) -> assertEquals(List.of(),
                    text.lines().filter(line -> line.contains(MARK)).toList(), name));
            Map.of("node-1/config.txt", "some.plugin.pin=(hidden)", "node-1/log.txt", "Serves clients",
                    "node-1/threads.txt", "node-1-control", "node-1/disks.txt", "bytes free", "node-1/metrics.txt",
                    "jvm_", "broker-1/config.txt", "ssl.keystore.password", "status.txt", "QUORUM", "partitions.txt",
                    "orders").forEach((name, text) -> assertHas(files, name, text));

            try (RealCluster other = ClusterDriver.real().brokers(1).start()) {
                Map<String, String> ofOther = filesOf(CommandRun.of(other, "debug bundle -o -"));
                assertFalse(ofOther.containsKey("node-1/log.txt"));
                assertHas(ofOther, "summary.txt", "no node of this cluster is running");
            }
            assertFalse(filesOf(CommandRun.against("localhost:1").run("debug bundle -o -"))
                    .containsKey("node-1/log.txt"));
            // With the wrong protocol, the node is found by its address.
            assertHas(filesOf(CommandRun.of(cluster, "debug bundle -o - --timeout 2s -X security.protocol=SSL")),
                    "node-1/log.txt", "Serves clients");
        }
    }

    @Test
    void listsWhatItCouldNotCollectWhileTheClusterIsDown() throws IOException {
        try (RealCluster cluster = ClusterDriver.real().controllers(1).brokers(2).start()) {
            String servers = cluster.bootstrapServers();
            cluster.node(3).stop();
            cluster.node(1).kill();

            Map<String, String> files = filesOf(CommandRun.against(servers).run("debug bundle -o - --timeout 3s"));

            assertHas(files, "status.txt", "no active controller responds");
            assertHas(files, "broker-2/config.txt", "log.dirs");
            assertHas(files, "summary.txt", "broker-3/");

            cluster.node(2).kill();
            assertHas(filesOf(CommandRun.against(servers).run("debug bundle -o -")), "summary.txt", "cannot connect");
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX permissions")
    void onlyTheOwnerCanReadTheFile() throws IOException {
        Path file = directory.resolve("new.zip");

        assertEquals(ExitStatus.OK, CommandRun.against("localhost:1").run("debug bundle -o '" + file + "'").status());

        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    }

    @Test
    void overwritesNoFileAndWritesToNoTerminal() throws IOException {
        Path file = Files.createFile(directory.resolve("old.zip"));

        CommandRun.against("localhost:1").run("debug bundle -o '" + file + "'").fails(ExitStatus.FAILURE, "exists");
        CommandRun.against("localhost:1").interactive().run("debug bundle -o -").fails(ExitStatus.USAGE, "redirect");
    }
}
