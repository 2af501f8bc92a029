package dev.seedlog.sim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.cli.NodeJvm;
import dev.seedlog.cli.main.Main;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.ClusterFailure;
import dev.seedlog.sim.driver.NodeImplementation;
import dev.seedlog.sim.driver.ProcessCluster;
import dev.seedlog.sim.driver.ProcessNode;
import dev.seedlog.sim.driver.TopicSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests the process driver. The test is in this module because the nodes need the command line classes. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs sh and signals")
class ProcessClusterTest {

    private static final NodeImplementation READY = script("echo ready; exec cat");

    @TempDir
    private Path directory;

    private static NodeImplementation script(String text) {
        return new NodeImplementation("script", List.of("true"), List.of("sh", "-c", text), Pattern.compile("ready"),
                0);
    }

    @Test
    void aRestartIgnoresTheReadyLineOfThePreviousProcess() {
        try (ProcessCluster cluster = ClusterDriver.processes(directory, READY).build()) {
            ProcessNode node = cluster.node(1).start();
            cluster.awaitUntil(() -> node.logTail().contains("ready"));
            assertFalse(node.kill().start(script("exec cat")).isServing());
        }
    }

    @Test
    void anUnexpectedExitIsReportedWithTheLog() {
        try (ProcessCluster cluster = ClusterDriver.processes(directory, script("echo out of memory")).build()) {
            String message = assertThrows(ClusterFailure.class, cluster.node(1).start()::awaitServing).getMessage();
            assertTrue(message.contains("node 1 runs") && message.contains("out of memory"), message);
        }
    }

    @Test
    void closeKillsAllNodesAndKeepsTheLogsEvenIfANodeHasCrashed() {
        try (ProcessCluster cluster = ClusterDriver.processes(directory, READY).brokers(2).start()) {
            ProcessHandle paused = ProcessHandle.of(cluster.node(2).pause().pid()).orElseThrow();
            ProcessHandle.of(cluster.node(1).pid()).orElseThrow().destroyForcibly();
            while (cluster.node(1).isRunning()) {
                Thread.yield();
            }
            assertThrows(ClusterFailure.class, cluster::close);
            assertFalse(paused.isAlive());
            assertTrue(Files.exists(cluster.node(2).logFile()));
        }
    }

    @Test
    @Tag("slow")
    void theDriverFollowsALeaderChange() {
        var seedlog = NodeImplementation.seedlog("Seedlog", NodeJvm.ofThisProcess(Main.class).command());
        try (ProcessCluster cluster = ClusterDriver.processes(directory, seedlog).brokers(2).dynamicVoters()
                .topic(TopicSpec.named("orders").replicas(2, 1)).start()) {
            assertEquals(1, cluster.activeController().id());
            cluster.awaitLeader("orders", 0, 2);
            cluster.node(2).stop();
            cluster.awaitLeader("orders", 0, 1);
            cluster.node(2).restart();
            cluster.awaitIsr("orders", 0, List.of(1, 2));
        }
    }
}
