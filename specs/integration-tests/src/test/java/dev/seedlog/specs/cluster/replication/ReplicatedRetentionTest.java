package dev.seedlog.specs.cluster.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.specs.cluster.ReplicaFiles;
import dev.seedlog.specs.cluster.TopicClient;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One node's clock or settings must not delete a partition's records. Broker 1 leads, and broker 2 follows. */
class ReplicatedRetentionTest {

    private static final Duration MONTH = Duration.ofDays(30);
    private static final Duration SEVERAL_CHECKS = Duration.ofSeconds(5);

    @AutoClose
    private final SimulatedCluster cluster = ClusterDriver.simulated(1).roles("broker", "broker", "controller")
            .config("log.retention.check.interval.ms", "1000").config("log.initial.task.delay.ms", "0")
            .config("log.message.timestamp.type", "LogAppendTime").build();

    private TopicClient filledTopic() {
        TopicClient topic = TopicClient.create(cluster.start(), TopicSpec.named("orders").replicas(1, 2));
        topic.produceAll(1, 10);
        return topic;
    }

    private void assertNothingIsDeleted(TopicClient topic) {
        cluster.runFor(SEVERAL_CHECKS);
        assertEquals(10, storedRecords(2));
        assertEquals(10, topic.read(1).size());
    }

    private int storedRecords(int broker) {
        return new ReplicaFiles(cluster.node(broker).disk(), "/data/orders-0").offsets().size();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aClockJumpDeletesNothing(int broker) {
        TopicClient topic = filledTopic();
        cluster.node(broker).machine().clock().setTransientError(MONTH.toNanos());
        assertNothingIsDeleted(topic);
        assertEquals(MONTH.toMillis(),
                cluster.node(broker).metric("kafka.server:type=ReplicaManager,name=IgnoredClockJumpMs"), 2);
    }

    @Test
    void aFollowerIgnoresItsOwnRetentionSetting() {
        cluster.node(2).config("log.retention.ms", "1");
        assertNothingIsDeleted(filledTopic());
    }

    @Test
    void retentionContinuesDuringAClockJumpAndEmptiesTheFollowersActiveSegment() {
        cluster.node(1).config("log.retention.ms", "20000");
        TopicClient topic = filledTopic();
        cluster.node(1).machine().clock().setTransientError(MONTH.toNanos());
        assertNothingIsDeleted(topic);
        cluster.awaitUntil("both logs are empty", () -> storedRecords(1) + storedRecords(2) == 0);
    }
}
