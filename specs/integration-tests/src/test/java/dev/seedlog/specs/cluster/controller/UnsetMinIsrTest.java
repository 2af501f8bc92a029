package dev.seedlog.specs.cluster.controller;

import static dev.seedlog.sim.driver.ClusterDriver.simulated;
import static dev.seedlog.sim.scenario.TopicOption.partitions;
import static dev.seedlog.sim.scenario.TopicOption.replicas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.client.admin.ClusterCalls;
import dev.seedlog.client.admin.ConfigCalls;
import dev.seedlog.client.admin.SimpleCall;
import dev.seedlog.metadata.ClusterMinIsr;
import dev.seedlog.metadata.ClusterMinIsr.Origin;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.scenario.Scenario;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What {@code min.insync.replicas} means if it is unset, and when the value in the controllers' files applies. */
class UnsetMinIsrTest {

    private static final String KEY = "min.insync.replicas";

    private static SimulatedCluster.Builder withOneController() {
        return simulated(1).roles("broker", "broker", "broker", "controller");
    }

    @Test
    void threeReplicasAcknowledgeOnlyTwoCopies() {
        try (var t = Scenario.on(withOneController()).topic("orders", partitions(1), replicas(3))) {
            SimulatedNode leader = t.leaderOf("orders-0");
            List<SimulatedNode> followers = t.followersOf("orders-0");
            followers.getFirst().stop();
            t.producer().acksAll().send(5).expectAcked(5);
            followers.getLast().stop();
            t.expectIsr("orders-0", leader);
            var producer = t.producer().acksAll().send(1).expectNoAck();
            // The next leader may be a rolled back broker, which commits alone.
            t.expectEligible("orders-0");

            leader.loseDisk().start();
            followers.forEach(SimulatedNode::start);
            producer.expectAcked(1);
            t.consumer().expectReadsExactly(6);
        }
    }

    @Test
    void twoReplicasAcceptWritesWhileOneIsDown() {
        try (var t = Scenario.on(withOneController()).topic("orders", partitions(1), replicas(2))) {
            t.followersOf("orders-0").getFirst().stop();
            t.producer().acksAll().send(5).expectAcked(5);
        }
    }

    @Test
    void anExplicitOneKeepsItsMeaning() {
        try (var t = Scenario.on(withOneController()).topic("orders", partitions(1), replicas(3))) {
            t.followersOf("orders-0").forEach(SimulatedNode::stop);
            var producer = t.producer().acksAll().send(1).expectNoAck();
            setForCluster(t, "1");
            producer.expectAcked(1);

            setForCluster(t, null);
            expectStored(t, Origin.UNSET, "1");
            t.producer().acksAll().send(1).expectNoAck();
        }
    }

    @Test
    void aBrokersOwnFileAppliesWhileTheClusterHasNoValue() {
        try (var t = Scenario.on(withOneController().brokerConfig(KEY, "1"))
                .topic("orders", partitions(1), replicas(3))) {
            t.followersOf("orders-0").forEach(SimulatedNode::stop);
            t.producer().acksAll().send(5).expectAcked(5);
        }
    }

    @Test
    void clientsSeeTheValueThatApplies() {
        try (var t = Scenario.on(withOneController()).topic("three", replicas(3)).topic("two", replicas(2))) {
            assertEquals(Map.of("three", 2, "two", 1),
                    t.cluster().call(ConfigCalls.minInSyncReplicas(List.of("three", "two"))).value());
            assertEquals(List.of(),
                    t.cluster().call(ConfigCalls.describe(ConfigResource.ALL_BROKERS, SimpleCall.ANY)).value());
        }
    }

    @Test
    void theFilesApplyOnceAllVotersAgree() {
        try (var t = Scenario.on(simulated(1).brokers(3)).topic("orders", partitions(1), replicas(2))) {
            restartWith(t.node(1), "2");
            restartWith(t.node(2), "2");
            t.runFor(5_000);
            expectStored(t, Origin.UNSET, "1");
            assertWarns(t, "disagree: 2 on node 1, 2 on node 2, unset on node 3");

            restartWith(t.node(3), "2");
            expectStored(t, Origin.FILES, "2");
            assertEquals(List.of(), warnings(t));
            t.runFor(5_000).followersOf("orders-0").getFirst().stop();
            t.producer().acksAll().send(1).expectNoAck();

            t.nodes().stream().filter(node -> !node.isRunning()).forEach(node -> node.start().awaitServing());
            t.nodes().forEach(node -> restartWith(node, null));
            expectStored(t, Origin.UNSET, "1");
        }
    }

    @Test
    void anOperatorsValueOverridesTheFilesUntilItIsDeleted() {
        try (var t = Scenario.on(simulated(1).brokers(3))) {
            setForCluster(t, "1");
            assertEquals(List.of(), warnings(t));
            t.nodes().forEach(node -> restartWith(node, "2"));
            t.runFor(5_000);
            expectStored(t, Origin.OPERATOR, "1");
            assertWarns(t, "seedlog config unset --cluster min.insync.replicas");

            setForCluster(t, null);
            expectStored(t, Origin.FILES, "2");
        }
    }

    private static void restartWith(SimulatedNode node, String value) {
        node.stop().config(KEY, value).start().awaitServing();
    }

    private static void setForCluster(Scenario t, String value) {
        t.cluster().call(ConfigCalls.alter(ConfigResource.ALL_BROKERS, Collections.singletonMap(KEY, value),
                SimpleCall.ANY)).value();
        t.runFor(1_000);
    }

    private static void expectStored(Scenario t, Origin origin, String value) {
        var expected = new ClusterMinIsr(origin, value);
        t.cluster().stepUntil(expected.toString(),
                () -> ClusterMinIsr.of(t.cluster().metadata().configs()).equals(expected));
    }

    private static List<String> warnings(Scenario t) {
        return t.cluster().call(ClusterCalls.controllerWarnings()).value();
    }

    private static void assertWarns(Scenario t, String text) {
        List<String> warnings = warnings(t);
        assertTrue(warnings.stream().anyMatch(warning -> warning.contains(text)), warnings::toString);
    }
}
