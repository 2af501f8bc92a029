package dev.seedlog.specs.cluster.controller;

import static org.junit.jupiter.api.Assertions.assertNull;

import dev.seedlog.node.Topology;
import dev.seedlog.node.tool.RecoverOptions;
import dev.seedlog.node.tool.RecoverProgram;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.scenario.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Dynamic voters return with other addresses than those in the metadata log. */
class MovedControllersTest {

    @AutoClose
    private final Scenario t = Scenario.on(ClusterDriver.simulated(3).controllers(3).brokers(1).dynamicVoters())
            .topic("orders");
    private final SimulatedCluster cluster = t.cluster();
    private final List<SimulatedNode> controllers = List.of(cluster.node(1), cluster.node(2), cluster.node(3));

    @BeforeEach
    void killAllNodes() {
        t.voters().add(t.node(2)).add(t.node(3));
        t.producer().send(3).expectAcked(3);
        cluster.nodes().forEach(SimulatedNode::kill);
    }

    private void moveControllers() {
        controllers.forEach(node -> node.server().moveController());
        cluster.config(Topology.BOOTSTRAP_CONTROLLERS,
                controllers.stream().map(node -> node.controllerAddress().toString()).collect(Collectors.joining(",")));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void aMajorityElectsALeaderAndCorrectsTheLog(int lateId) {
        moveControllers();

        cluster.nodes().stream().filter(node -> node.id() != lateId).forEach(SimulatedNode::start);

        cluster.node(4).awaitServing();
        t.consumer().expectReadsExactly(3);
        cluster.nodes().stream().filter(node -> node.id() == lateId).forEach(SimulatedNode::start);
        cluster.awaitServing();
        cluster.runFor(Duration.ofSeconds(10));
        // Without bootstrap servers that work, only the corrected log leads the voters to each other.
        controllers.forEach(node -> node.kill().config(Topology.BOOTSTRAP_CONTROLLERS, "nowhere:1").start());
        t.topic("payments");
    }

    @Test
    void formerVotersFindTheOneThatWasRecovered() {
        moveControllers();
        SimulatedNode recovered = cluster.node(1);
        assertNull(recovered.run(new RecoverProgram(recovered.nodeConfig(), CodecInstances.pureJava(),
                new RecoverOptions(List.of(), null, true), cluster::note)).exitReason());
        recovered.start().awaitServing();

        cluster.nodes().stream().filter(node -> node != recovered).forEach(SimulatedNode::start);

        cluster.awaitServing();
        t.consumer().expectReadsExactly(3);
    }
}
