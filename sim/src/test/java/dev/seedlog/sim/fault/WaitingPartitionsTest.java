package dev.seedlog.sim.fault;

import static dev.seedlog.sim.driver.ClusterDriver.simulated;
import static dev.seedlog.sim.scenario.TopicOption.minIsr;
import static dev.seedlog.sim.scenario.TopicOption.partitions;
import static dev.seedlog.sim.scenario.TopicOption.replicas;
import static dev.seedlog.sim.scenario.TopicOption.setting;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.report.Totals;
import dev.seedlog.sim.scenario.Scenario;
import dev.seedlog.wire.frame.Dialect;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks when the simulated operator intervenes within the fault budget. The controller starts as Kafka. */
class WaitingPartitionsTest {
    private static final int CONTROLLER = 3;
    private static final String LOG = "/data/orders-0";

    private final List<Integer> restarted = new ArrayList<>();
    private final Totals totals = new Totals();
    private WaitingPartitions operator;
    @AutoClose
    private Scenario t;

    @BeforeEach
    void start() {
        SimulatedCluster cluster = simulated(1).roles("broker", "broker", "controller")
                .config("seedlog.scrub.pause.ms", "1000").config("log.flush.interval.messages", "1")
                .config("log.flush.offset.checkpoint.interval.ms", "1000").config("log.initial.task.delay.ms", "100")
                .build();
        cluster.node(CONTROLLER).speak(Dialect.KAFKA_3_9);
        t = Scenario.on(cluster.start());
        operator = new WaitingPartitions(cluster.world(), cluster.servers(), totals, server -> {
            restarted.add(server.id());
            cluster.node(server.id()).kill().start();
        });
    }

    @Test
    void restartsACorruptLeaderThatCannotResign() {
        operator.watch();
        t.topic("orders", partitions(1), replicas(2), minIsr(1), setting("segment.ms", "1"));
        for (int segment = 0; segment < 3; segment++) {
            t.producer().acksAll().send(1).expectAcked(1);
            t.runFor(2_000);
        }
        SimulatedNode leader = t.leaderOf("orders-0");
        leader.disk().media().rot(LOG + "/00000000000000000000.log", 64, 1);

        t.expectIsr("orders-0", t.expectLeaderOtherThan("orders-0", leader), leader);
        t.consumer().expectReadsExactly(3);
    }

    /** Pins a known availability defect (seed 770016) and the workaround in the migration guide. */
    @Test
    void partitionWaitsForASeedlogControllerIfTheLastLeaderNeverCreatedItsLog() {
        // The seed must place the leader on node 1.
        t.node(2).isolateFrom(t.node(CONTROLLER));
        t.topic("orders", partitions(1), replicas(2), minIsr(1));
        t.producerPinnedTo(t.expectLeader("orders-0", t.node(1))).acksLeader().send(1).expectAcked(1);
        t.node(1).stop();
        t.node(2).kill().heal().start();
        t.node(1).start();

        t.runFor(5_000).expectLeaderless("orders-0", 30_000);
        operator.watch();
        t.expectIsr("orders-0", t.node(1), t.node(2));
        assertEquals(1, totals.get(Totals.Count.KAFKA_CONTROLLERS_REPLACED));
    }

    @Test
    void replacesTheControllerOnlyAfterABrokerHasFoundABetterLog() {
        t.topic("orders", partitions(1), replicas(2), minIsr(1)).producer().acksAll().send(1).expectAcked(1);
        t.node(1).stop();
        t.node(2).stop().disk().loseDirectory(LOG);
        t.node(2).start();
        operator.watch();

        t.runFor(5_000).expectLeaderless("orders-0", 30_000);
        assertEquals(List.of(), restarted);
        t.node(1).start();

        t.expectIsr("orders-0", t.node(1), t.node(2));
        t.consumer().expectReadsExactly(1);
        assertEquals(List.of(CONTROLLER), restarted);
    }

    /** Seed 65834337075: the controller waits for log ends, and no broker can report them. */
    @Test
    void restartsTheBrokerOfAnIncompleteReplicaAsSeedlogIfAllBrokersImitateKafka() {
        loseLastLeadersLogOnKafkaBroker(Dialect.KAFKA_3_9);

        t.expectIsr("orders-0", t.node(1), t.node(2));
        t.consumer().expectReadsExactly(1);
        assertEquals(List.of(2), restarted);
    }

    @Test
    void doesNotInterveneIfASeedlogBrokerCanReportTheLogEnds() {
        loseLastLeadersLogOnKafkaBroker(Dialect.SEEDLOG);

        t.expectIsr("orders-0", t.node(1), t.node(2));
        t.consumer().expectReadsExactly(1);
        assertEquals(List.of(), restarted);
    }

    private void loseLastLeadersLogOnKafkaBroker(Dialect otherBrokerDialect) {
        operator.watch();
        t.node(CONTROLLER).speak(Dialect.SEEDLOG).restart();
        t.topic("orders", partitions(1), replicas(2), minIsr(1)).producer().acksAll().send(1).expectAcked(1);
        t.node(1).speak(otherBrokerDialect).restart();
        t.node(1).stop();
        t.node(2).stop().disk().loseDirectory(LOG);
        t.node(2).speak(Dialect.KAFKA_3_9).start();
        t.runFor(5_000).expectLeaderless("orders-0", 15_000);
        t.node(1).start();
    }
}
