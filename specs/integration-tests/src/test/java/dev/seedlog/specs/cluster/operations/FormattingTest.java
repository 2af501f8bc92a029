package dev.seedlog.specs.cluster.operations;

import static dev.seedlog.specs.cluster.TopicRequests.createTopicThrough;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Uuid;
import dev.seedlog.metadata.feature.ClusterFeatures;
import dev.seedlog.node.tool.FormatOptions;
import dev.seedlog.node.tool.FormatProgram;
import dev.seedlog.node.tool.InitialVoters;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.specs.cluster.VoterAdmin;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Nodes start on directories that the format command has prepared. */
class FormattingTest {

    @Test
    void initialControllersFoundAQuorumThatSurvivesOneOfThem() {
        try (SimulatedCluster cluster = ClusterDriver.simulated(1).controllers(4).brokers(1).dynamicVoters().build()) {
            InitialVoters voters = InitialVoters.parse(cluster.nodes().subList(0, 3).stream()
                    .map(node -> node.id() + "@" + node.controllerAddress() + ":" + new Uuid(1, node.id()))
                    .collect(Collectors.joining(",")));
            cluster.nodes().forEach(node -> node.format(new FormatOptions(cluster.clusterId(), voters)));
            cluster.nodes().forEach(SimulatedNode::start);
            cluster.awaitServing();

            SimulatedNode broker = cluster.node(5);
            assertEquals(List.of(1, 2, 3), new VoterAdmin(cluster).ids(broker.address()));
            cluster.activeController().powerCut();
            createTopicThrough(broker, "orders");
        }
    }

    @Test
    void aDirectoryThatIsIgnoredKeepsItsCleanShutdown() {
        try (SimulatedCluster cluster = ClusterDriver.simulated(2).brokers(2).topic("orders", 1, 2).start()) {
            SimulatedNode node = cluster.node(1).stop();
            String marker = node.logDirs().get(0) + "/.kafka_cleanshutdown";
            byte[] before = node.disk().content(marker);

            node.format(again(cluster));

            assertArrayEquals(before, node.disk().content(marker));
        }
    }

    @Test
    void theOnlyVoterIsNotFormattedBesideItsPartitions() {
        try (SimulatedCluster cluster =
                ClusterDriver.simulated(3).roles("broker,controller", "broker").config("log.dirs", "/data")
                        .config("metadata.log.dir", "/metadata").topic("orders", 1, 2).start()) {
            SimulatedNode node = cluster.node(1).stop();
            Runnable restore = node.disk().backUp("/metadata");
            node.disk().loseDirectory("/metadata");

            node.run(new FormatProgram(node.nodeConfig(), CodecInstances.pureJava(), again(cluster)));

            assertTrue(node.exitReason().contains("there are partitions in /data"), node.exitReason());
            restore.run();
        }
    }

    private static FormatOptions again(SimulatedCluster cluster) {
        return new FormatOptions(cluster.clusterId(), InitialVoters.NONE, true, ClusterFeatures.LATEST, List.of());
    }
}
