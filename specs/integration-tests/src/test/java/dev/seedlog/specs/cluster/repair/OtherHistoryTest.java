package dev.seedlog.specs.cluster.repair;

import static dev.seedlog.specs.cluster.TopicRequests.awaitKnownToAllBrokers;
import static dev.seedlog.specs.cluster.TopicRequests.createTopicThrough;
import static dev.seedlog.specs.cluster.TopicRequests.knowsTopic;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.HostPort;
import dev.seedlog.node.tool.RecoverOptions;
import dev.seedlog.node.tool.RecoverProgram;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.fault.MetadataFiles;
import dev.seedlog.specs.cluster.VoterAdmin;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Controllers that lost their disks write another history under the same cluster id. No survivor follows it. */
class OtherHistoryTest {

    private static final String CONTROLLER = "controller";
    private static final String BROKER = "broker";
    private static final String COMBINED = "broker,controller";

    private final List<String> printed = new ArrayList<>();

    @AutoClose
    private SimulatedCluster cluster;

    private void start(long seed, String... roles) {
        cluster = ClusterDriver.simulated(seed).roles(roles).start();
        cluster.createTopic("precious", 1, cluster.brokers().size());
        awaitKnownToAllBrokers(cluster, "precious");
    }

    private void formatAgain(int... ids) {
        IntStream.of(ids).forEach(id -> cluster.node(id).loseDisk());
        IntStream.of(ids).forEach(id -> cluster.node(id).format());
    }

    private void startAnotherHistory(int... ids) {
        List<SimulatedNode> nodes = IntStream.of(ids).mapToObj(cluster::node).toList();
        cluster.allowAnotherHistory(nodes);
        nodes.forEach(SimulatedNode::start);
        nodes.forEach(SimulatedNode::awaitServing);
    }

    private static MetadataFiles files(SimulatedNode node) {
        return new MetadataFiles(node.disk(), "/data");
    }

    private void assertStopsIntact(SimulatedNode node, Runnable meetsOtherHistory) {
        Map<String, ByteBuffer> before = files(node).records();
        List<String> logs = node.disk().names("/data", true).stream()
                .filter(name -> name.startsWith("precious")).toList();
        node.allowExit();
        meetsOtherHistory.run();
        node.awaitExit().retire();

        assertTrue(node.exitReason().contains("conflicting metadata history"), node.exitReason());
        assertEquals(before, files(node).records());
        assertTrue(node.disk().names("/data", true).containsAll(logs));
    }

    private void assertStopsAtEachStart(SimulatedNode node) {
        for (int starts = 0; starts < 2; starts++) {
            assertStopsIntact(node, node::start);
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 0, 0", "2, 0, 0", "3, 0, 5", "4, 0, 5", "5, 2, 0", "6, 2, 5"})
    void aSurvivingVoterStops(long seed, int moreElections, int newTopics) {
        start(seed, COMBINED, COMBINED, COMBINED);
        for (int i = 0; i < moreElections; i++) {
            SimulatedNode leader = cluster.activeController();
            leader.kill().start();
            cluster.awaitServing();
        }
        cluster.node(1).kill();
        formatAgain(2, 3);
        startAnotherHistory(2, 3);
        for (int i = 0; i < newTopics; i++) {
            createTopicThrough(cluster.node(2), "new-" + i);
        }

        assertStopsAtEachStart(cluster.node(1));
    }

    @Test
    void aRunningBrokerStopsAndKeepsItsPartitions() {
        start(7, CONTROLLER, BROKER);
        formatAgain(1);

        assertStopsIntact(cluster.node(2), () -> startAnotherHistory(1));
        assertStopsAtEachStart(cluster.node(2));
    }

    @Test
    void aSnapshotOfAnotherHistoryIsNotInstalled() {
        start(8, CONTROLLER, BROKER, BROKER);
        cluster.node(3).loseDisk();
        cluster.node(2).kill();
        formatAgain(1);
        cluster.config("metadata.log.max.record.bytes.between.snapshots", "200")
                .config("metadata.max.retention.bytes", "1");
        startAnotherHistory(1, 3);
        for (int i = 0; i < 20; i++) {
            createTopicThrough(cluster.node(3), "new-" + i);
        }

        assertStopsAtEachStart(cluster.node(2));
        assertTrue(cluster.node(2).exitReason().contains("its snapshot"));
    }

    @Test
    void aHealthyQuorumIgnoresAControllerThatBootstrapsTheClusterAgain() {
        cluster = ClusterDriver.simulated(9).controllers(3).brokers(1).dynamicVoters().start();
        VoterAdmin voters = new VoterAdmin(cluster);
        HostPort leader = cluster.node(1).controllerAddress();
        for (int id : List.of(2, 3)) {
            assertEquals(0, voters.add(leader, cluster.node(id), voters.directory(leader, id)));
        }
        createTopicThrough(cluster.node(4), "precious");
        formatAgain(1);
        startAnotherHistory(1);
        cluster.runFor(Duration.ofSeconds(30));

        cluster.awaitServing();
        createTopicThrough(cluster.node(4), "later");
        assertTrue(knowsTopic(cluster.node(4), "precious"));
    }

    @Test
    void aFirstControllerWithoutItsDiskBootstrapsNoCluster() {
        cluster = ClusterDriver.simulated(10).config("controller.quorum.bootstrap.servers", "broker:9093").build();
        SimulatedNode first = cluster.node(1).start().awaitExit().retire();

        assertTrue(first.exitReason().contains("seedlog format --standalone"));
        assertEquals(List.of(), first.disk().names("/data", true));
    }

    @Test
    void aClusterThatHasBootstrappedItselfIsJoinedOnlyWithQuorumSettings() {
        cluster = ClusterDriver.simulated(11).roles("broker,controller", "broker")
                .config("controller.quorum.voters", null).build();
        cluster.node(1).start().awaitServing();
        cluster.config("controller.quorum.bootstrap.servers", cluster.node(1).controllerAddress().toString());
        cluster.node(2).start();
        cluster.runFor(Duration.ofSeconds(5));
        assertFalse(cluster.node(2).isServing());

        cluster.node(1).kill().start();
        cluster.awaitServing();
    }

    /** Runs {@code seedlog recover} on a node, and returns its error or null. */
    private String recover(int id, List<String> sources, String chosen, boolean execute) {
        SimulatedNode node = cluster.node(id);
        return node.run(new RecoverProgram(node.nodeConfig(), CodecInstances.pureJava(),
                new RecoverOptions(sources, chosen, execute), printed::add)).exitReason();
    }

    @Test
    void recoverLetsTheOperatorChooseBetweenHistoriesAndKeepsTheOldFiles() {
        start(12, CONTROLLER, BROKER);
        cluster.node(2).kill();
        formatAgain(1);
        startAnotherHistory(1);
        SimulatedNode controller = cluster.node(1);
        controller.kill();
        files(cluster.node(2)).copyTo(cluster.world(), controller.machine(), "/copy");
        Map<String, ByteBuffer> before = files(controller).records();
        List<String> names = controller.disk().names("/data", true);

        assertTrue(recover(1, List.of("/copy"), null, true).contains("different histories"));
        assertNull(recover(1, List.of(), "/copy", false));
        assertTrue(printed.containsAll(List.of("What may be lost:",
                "  - records stored only on a broker that does not return, if you continue without that broker")),
                printed::toString);
        assertEquals(before, files(controller).records());
        assertEquals(names, controller.disk().names("/data", true));

        assertNull(recover(1, List.of(), "/copy", true));
        String kept = controller.disk().names("/data", true).stream()
                .filter(name -> name.contains("before-recover")).findFirst().orElseThrow();
        before.forEach((name, content) -> assertArrayEquals(content.array(),
                controller.disk().content("/data/" + kept + "/" + name)));
        startAnotherHistory(1, 2);
        assertTrue(knowsTopic(cluster.node(2), "precious"), printed::toString);
    }

    @Test
    void recoverWarnsIfAStaticVoterWouldGetAnotherCopyThanTheOthers() {
        start(14, COMBINED, COMBINED, COMBINED);
        cluster.node(1).stop();
        createTopicThrough(cluster.node(2), "later");
        files(cluster.node(1)).copyTo(cluster.world(), cluster.node(2).kill().machine(), "/old");
        assertNull(recover(2, List.of(), null, false));
        assertFalse(printed.toString().contains("need the same copy"), printed::toString);
        assertNull(recover(2, List.of("/old"), null, false));
        assertTrue(printed.toString().contains("need the same copy"), printed::toString);
    }

    @Test
    void aNodeThatHasCommittedMoreThanTheRecoveredCopyStops() {
        start(13, CONTROLLER, BROKER);
        SimulatedNode controller = cluster.node(1);
        controller.kill();
        files(controller).copyTo(cluster.world(), controller.machine(), "/old");
        controller.start().awaitServing();
        createTopicThrough(cluster.node(2), "precious-too");
        awaitKnownToAllBrokers(cluster, "precious-too");
        controller.kill();

        assertNull(recover(1, List.of(), "/old", true));
        assertTrue(printed.stream().anyMatch(line -> line.startsWith("WARNING")), printed::toString);
        assertStopsIntact(cluster.node(2), () -> startAnotherHistory(1));
    }
}
