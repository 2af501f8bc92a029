package dev.seedlog.specs.cluster.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.ClusterCalls;
import dev.seedlog.client.admin.GroupCalls;
import dev.seedlog.client.admin.PlacementCalls;
import dev.seedlog.env.event.Event;
import dev.seedlog.env.event.NodeEvent;
import dev.seedlog.node.clock.ClockMonitor;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.simworld.disk.SimFile;
import dev.seedlog.specs.cluster.ReplicaFiles;
import dev.seedlog.specs.cluster.TopicClient;
import dev.seedlog.wire.frame.Dialect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that starts with a wrong clock follows the other nodes. Broker 1 has the only replica of the topic. */
class WrongClockTest {

    private static final String COMBINED = "broker,controller";
    private static final Duration SEVERAL_CHECKS = Duration.ofSeconds(5);
    private static final Duration RETENTION = Duration.ofSeconds(20);
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final List<Event> clockEvents = new ArrayList<>();
    @AutoClose
    private SimulatedCluster cluster;

    private void build(String... roles) {
        cluster = ClusterDriver.simulated(1).roles(roles).shards(2).config("log.retention.check.interval.ms", "1000")
                .config("log.message.timestamp.type", "LogAppendTime")
                .config("offsets.retention.check.interval.ms", "1000").config("offsets.topic.num.partitions", "1")
                .build();
        cluster.timeline().observe(timed -> {
            if (timed.event() instanceof NodeEvent.AwaitsClocks || timed.event() instanceof NodeEvent.EndedClockWait) {
                clockEvents.add(timed.event());
            }
        });
    }

    private TopicClient orders(Duration retention) {
        return TopicClient.create(cluster.start(), TopicSpec.named(ORDERS.topic()).replicas(1).minInsyncReplicas(1)
                .config("retention.ms", String.valueOf(retention.toMillis())));
    }

    private void restart(SimulatedNode node, int errorDays) {
        node.machine().clock().setErrorAtNextStart(Duration.ofDays(errorDays).toNanos());
        node.restart().awaitServing();
    }

    private int storedRecords() {
        return new ReplicaFiles(cluster.node(1).disk(), "/data/orders-0").offsets().size();
    }

    private List<String> warningsOf(int broker) {
        return cluster.call(ClusterCalls.details(new AdminCall.BrokerAt(cluster.node(broker).address()))).value()
                .warnings();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            broker,controller broker,controller broker,controller | 30
            broker,controller broker,controller broker,controller | -30
            broker,controller broker broker                       | 30
            broker,controller broker broker                       | -30
            broker controller controller controller               | 30
            broker controller controller controller               | -30
            broker controller                                     | 30
            """)
    void recordsFromBeforeAndAfterTheStartExpireOnTime(String roles, int errorDays) {
        build(roles.split(" "));
        TopicClient topic = orders(RETENTION);
        topic.produceAll(1, 5);
        restart(cluster.node(1), errorDays);
        cluster.runFor(SEVERAL_CHECKS);
        topic.produceAll(1, 5);
        cluster.runFor(SEVERAL_CHECKS);
        assertEquals(10, storedRecords());
        cluster.runFor(RETENTION);
        assertEquals(0, storedRecords());
    }

    @Test
    void onlyTheNodeWithTheWrongClockWarns() {
        build(COMBINED, COMBINED, COMBINED);
        orders(RETENTION);
        restart(cluster.node(1), -30);
        cluster.runFor(SEVERAL_CHECKS);
        List<String> warnings = warningsOf(1);
        assertTrue(warnings.size() == 1 && warnings.getFirst().contains("behind the median"), warnings::toString);
        assertEquals(List.of(), warningsOf(2));
    }

    @Test
    void anOffsetThatWasCommittedUnderAWrongClockOutlivesItsCoordinator() {
        build(COMBINED, COMBINED, COMBINED);
        cluster.config("offsets.topic.replication.factor", "3");
        orders(RETENTION);
        SimulatedNode coordinator = cluster.coordinatorOf("billing");
        restart(coordinator, -30);
        cluster.awaitIsr("__consumer_offsets", 0, List.of(1, 2, 3));
        cluster.call(PlacementCalls.electPreferred(new TopicPartition("__consumer_offsets", 0)));
        cluster.awaitLeader("__consumer_offsets", 0, coordinator.id());
        assertTrue(cluster.call(GroupCalls.commitOffset("billing", ORDERS, 0)).isOk());
        restart(coordinator, 0);
        cluster.runFor(SEVERAL_CHECKS);
        assertEquals(Map.of(ORDERS, 0L), cluster.call(GroupCalls.committedOffsets("billing")).value());
    }

    @ParameterizedTest
    @ValueSource(ints = {30, -30})
    void segmentFilesHaveTheClustersTime(int errorDays) {
        build(COMBINED, COMBINED, COMBINED);
        TopicClient topic = orders(RETENTION);
        restart(cluster.node(1), errorDays);
        cluster.runFor(SEVERAL_CHECKS);
        topic.produceAll(1, 1);
        assertEquals(cluster.node(2).machine().clock().epochMillis(),
                ((SimFile) cluster.node(1).disk().find("/data/orders-0/00000000000000000000.log")).lastModifiedMs(),
                2_000);
    }

    @Test
    void aNodeThatIsDownStillOutvotesAWrongClock() {
        build("broker", "broker", "controller");
        TopicClient topic = orders(RETENTION);
        topic.produceAll(1, 5);
        cluster.node(2).stop();
        restart(cluster.node(1), -30);
        cluster.runFor(RETENTION.plus(SEVERAL_CHECKS));
        assertEquals(0, storedRecords());
    }

    @Test
    void nothingExpiresUntilTheWaitForMissingClocksEnds() {
        build(COMBINED, "broker");
        orders(RETENTION).produceAll(1, 5);
        cluster.node(2).stop();
        clockEvents.clear();
        restart(cluster.node(1), 0);
        cluster.runFor(Duration.ofMillis(ClockMonitor.MAX_WAIT_MS).minus(SEVERAL_CHECKS));
        assertEquals(5, storedRecords());
        cluster.runFor(SEVERAL_CHECKS.multipliedBy(2));
        assertEquals(0, storedRecords());
        assertEquals(List.of(new NodeEvent.AwaitsClocks(1, 2, ClockMonitor.MAX_WAIT_MS),
                new NodeEvent.EndedClockWait(1, 2, true)), clockEvents);
    }

    @Test
    void aSoleNodeNeverWaits() {
        build(COMBINED);
        orders(RETENTION);
        restart(cluster.node(1), 0);
        assertEquals(List.of(), clockEvents);
    }

    @Test
    void underAKafkaControllerABrokerUsesItsOwnClockAfterTheWait() {
        build("broker", "broker", "controller");
        cluster.node(3).speak(Dialect.KAFKA_3_9);
        TopicClient topic = orders(RETENTION);
        restart(cluster.node(1), 0);
        topic.produceAll(1, 5);
        cluster.runFor(Duration.ofMillis(ClockMonitor.MAX_WAIT_MS).plus(SEVERAL_CHECKS));
        assertEquals(0, storedRecords());
        assertEquals(new NodeEvent.EndedClockWait(1, 2, true), clockEvents.getLast());
    }
}
