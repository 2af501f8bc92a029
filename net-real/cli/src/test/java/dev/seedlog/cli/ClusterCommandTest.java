package dev.seedlog.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.cli.main.Main;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterCommandTest {

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "--nodes 0 | --nodes 0: it must be between 1 and 100",
        "--port 0 | clients (0-2) are not between 1 and 65535; choose others with --port",
        "--port 65000 | (66000-66002) are not between 1 and 65535; choose others with --contr",
        "--port 7000 --controller-port 7002 | controllers (7002-7004) overlap those for clients (7000-7002); choose",
        "--port 7000 --metrics-port 7999 | metrics (7999-8001) overlap those for controllers (8000-8002); choose",
        "--secure --broker-port 9090 | brokers (9090-9092) overlap those for clients (9092-9094); choose",
        "--broker-port 7000 | --broker-port needs --secure"})
    void rejectsUnusablePorts(String arguments, String error) {
        String printed = reject(arguments);
        assertTrue(printed.contains(error), printed);
    }

    @Test
    void aTakenPortIsNamedWithItsOption() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            int port = taken.getLocalPort();
            assertEquals("seedlog cluster: the port " + port + " for clients is taken or not permitted; choose others"
                    + " with --port\n", reject("--nodes 1 --controller-port 1 --port " + port));
        }
    }

    @Test
    void aFolderKeepsTheNumberOfItsNodes() throws IOException {
        Path node = Files.createDirectories(folder.resolve("node-2/data")).getParent();
        Files.writeString(node.resolve("server.properties"), "controller.quorum.voters=1@a:1,2@a:2,3@a:3");
        assertEquals(0, LocalCluster.sizeIn(folder), "a start that failed before the formatting does not count");
        Files.createFile(node.resolve("data/meta.properties"));
        String printed = reject(folder, "--nodes 1");
        assertTrue(printed.contains("has a cluster of 3 nodes; start it with --nodes 3"), printed);
    }

    @Test
    void nodesUseConsecutivePorts() {
        ClusterPorts ports = new ClusterPorts(2, 21_000);
        assertEquals("localhost:21001", ports.address(2));
        assertEquals(21_001, ports.client(2));
        assertEquals(22_001, ports.controller(2));
    }

    @Test
    void theNextStepsFollowTheLastNodeThatIsReady() {
        StringWriter out = new CapturedText();
        ClusterGreeting greeting = new ClusterGreeting(new PrintWriter(out), folder, 2, List.of("next"));
        greeting.ready(2, "b", 12);
        greeting.ready(1, "a", 11);
        assertEquals("node 2 is ready at b (pid 12)\nnode 1 is ready at a (pid 11)\nnext\n", out.toString());
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "expects bash syntax")
    void theNextStepsAreValidCommands() throws IOException {
        Files.createFile(folder.resolve("server.properties"));
        List<String> lines = NextSteps.of("my tools/seedlog", "localhost:7000", ClusterSecurity.in(folder));
        assertTrue(lines.containsAll(List.of("  export SEEDLOG_BOOTSTRAP_SERVER=localhost:7000",
                "  export SEEDLOG_COMMAND_CONFIG=" + folder.resolve("admin.properties"))), lines.toString());
        List<String[]> commands = lines.stream().map(line -> line.split("'my tools/seedlog' "))
                .filter(parts -> parts.length == 2).map(parts -> parts[1].split(" ")).toList();
        assertEquals(7, commands.size());
        commands.forEach(words -> SeedlogCommand.commandLine(Main.commands(), words).parseArgs(words));
    }

    /** Returns the error of a command that is rejected before it writes anything. */
    private String reject(String arguments) {
        Path cluster = folder.resolve("cluster");
        String error = reject(cluster, arguments);
        assertFalse(Files.exists(cluster));
        return error;
    }

    private static String reject(Path cluster, String arguments) {
        List<String> all = new ArrayList<>(List.of("cluster", "--dir", cluster.toString()));
        all.addAll(List.of(arguments.split(" ")));
        StringWriter err = new CapturedText();
        assertEquals(ExitStatus.USAGE, SeedlogCommand.execute(
                SeedlogCommand.commandLine(Main.commands(), "cluster").setErr(new PrintWriter(err, true)),
                all.toArray(String[]::new)));
        return err.toString();
    }
}
