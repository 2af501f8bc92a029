package dev.seedlog.specs.cluster.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.ClusterCalls;
import dev.seedlog.env.Disk;
import dev.seedlog.log.Batches;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.cluster.TopicClient;
import dev.seedlog.wire.extension.BrokerStatus;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The problems and warnings that a broker reports to {@code seedlog status}. */
class BrokerConditionsTest {

    private static final String SEGMENT = "/data/orders-0/00000000000000000000.log";

    @AutoClose
    private final SimulatedCluster cluster = ClusterDriver.simulated(1).roles("broker", "broker", "controller")
            .config("log.retention.ms", "-1").config("seedlog.fsync.timeout.ms", "1000").build();

    private TopicClient filled(TopicSpec spec) {
        TopicClient topic = TopicClient.create(cluster.start(), spec);
        topic.produceAll(1, 5);
        return topic;
    }

    private static TopicSpec orders(int... replicas) {
        return TopicSpec.named("orders").replicas(replicas).minInsyncReplicas(1);
    }

    private BrokerStatus status() {
        return cluster.call(ClusterCalls.details(new AdminCall.BrokerAt(cluster.node(1).address()))).value();
    }

    private void assertOnlyWarning(String start) {
        BrokerStatus status = status();
        assertEquals(List.of(), status.problems());
        assertTrue(status.warnings().size() == 1 && status.warnings().get(0).startsWith(start), status::toString);
    }

    @Test
    void anOrdinaryRestartCausesNoWarning() {
        filled(orders(1));
        cluster.createTopic(TopicSpec.named("empty").replicas(1));
        cluster.node(1).restart().awaitServing();
        cluster.node(1).kill().start().awaitServing();
        assertEquals(List.of(), status().warnings());
    }

    @Test
    void aSegmentThatIsDeletedWhileInUseIsRestoredAtShutdown() {
        TopicClient topic = filled(orders(1));
        cluster.node(1).disk().lose(SEGMENT);
        topic.produceAll(1, 5);
        cluster.node(1).restart().awaitServing();
        assertEquals(topic.acknowledged(), topic.awaitAllRead());
        assertEquals(List.of(), status().warnings());
    }

    @Test
    void aDeletedSegmentOfTheOnlyReplicaIsReported() {
        filled(orders(1));
        cluster.allowDataLoss().node(1).stop().disk().lose(SEGMENT);
        cluster.node(1).start().awaitServing();
        assertOnlyWarning("Partition orders-0: offsets 0 to 4 are missing from the end of the log");
    }

    @Test
    void aDeletedDirectoryOfTheOnlyReplicaIsReported() {
        filled(orders(1));
        cluster.allowDataLoss().node(1).stop().disk().loseDirectory("/data/orders-0");
        cluster.node(1).start().awaitServing();
        assertOnlyWarning("Partition orders-0: the partition's directory was missing");
    }

    @Test
    void retentionThatWaitsForALeaderIsReported() {
        TopicClient topic = filled(orders(1, 2).config("retention.ms", "60000")
                .config("message.timestamp.type", "LogAppendTime"));
        cluster.node(1).stop();
        cluster.awaitIsr("orders", 0, List.of(2));
        topic.produceAll(2, 1);
        cluster.node(2).kill();
        cluster.node(1).start().awaitServing();
        assertEquals(List.of(), status().warnings(), "nothing has expired yet");

        cluster.runFor(Duration.ofSeconds(61));
        assertOnlyWarning("Partition orders-0: retention deletes nothing without a leader");
    }

    @Test
    void retentionThatWaitsForAFutureTimestampIsReported() {
        TopicClient topic = TopicClient.create(cluster.start(), orders(1).config("retention.ms", "60000")
                .config("message.timestamp.after.max.ms", String.valueOf(Long.MAX_VALUE)));
        long futureMs =
                cluster.node(1).machine().clock().epochMillis() + Duration.ofDays(400).plusMinutes(1).toMillis();
        topic.produce(1, BufferSlice.of(DataPath.bytes(Batches.at(futureMs).records(1, 10))));
        assertOnlyWarning("Partition orders-0: retention is blocked by a record whose timestamp is 400 d 0 h in the");
    }

    @Test
    void anIgnoredClockJumpIsReported() {
        filled(orders(1));
        cluster.nodes().forEach(
                node -> node.machine().clock().setTransientError(Duration.ofHours(16).plusSeconds(1).toNanos()));
        cluster.runFor(Duration.ofSeconds(5));
        assertOnlyWarning("Retention and expiration are 16 h 0 min behind the wall clock");
    }

    @Test
    void aStalledLogDirectoryIsAProblemUntilItResumes() {
        TopicClient topic = filled(orders(1).config("flush.ms", "1"));
        cluster.node(1).disk().faults().stick(path -> Disk.isWithin(path, "/data/orders-0"));
        topic.produceAll(1, 1);
        cluster.awaitUntil("the stall is reported", () -> !status().problems().isEmpty());
        assertEquals(List.of("completes no fsync in /data"), status().problems());

        cluster.node(1).unstickDisk();
        cluster.awaitUntil("the stall has ended", () -> status().problems().isEmpty());
    }
}
