package dev.seedlog.specs.cluster.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.env.event.NodeEvent;
import dev.seedlog.log.directory.MetaProperties;
import dev.seedlog.metadata.feature.ClusterFeatures;
import dev.seedlog.node.tool.FormatOptions;
import dev.seedlog.node.tool.InitialVoters;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.sim.report.TimedEvent;
import dev.seedlog.simworld.disk.SimDisk;
import dev.seedlog.specs.cluster.TopicClient;
import dev.seedlog.wire.ErrorCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Broker 1 starts with an empty directory in the place of the one that has its log. */
class UnmountedDirectoryTest {

    private static final String DISK = "/disk";

    @AutoClose
    private final SimulatedCluster cluster =
            ClusterDriver.simulated(1).roles("broker", "broker", "controller").config("log.dirs", "/data," + DISK)
                    .config("cordoned.log.dirs", "/data").config("seedlog.shards", "2").start();
    private final SimulatedNode broker = cluster.node(1);
    private TopicClient topic;

    private void fill(TopicSpec orders) {
        topic = TopicClient.create(cluster, orders.minInsyncReplicas(1).config("retention.ms", "-1"));
        topic.produceAll(1, 5);
    }

    /** Stops a broker, and returns the action that mounts its disk again. */
    private Runnable unmount(SimulatedNode node) {
        cluster.runFor(Duration.ofSeconds(1));
        return unmount(node.stop().disk());
    }

    private static Runnable unmount(SimDisk disk) {
        assertTrue(disk.isDirectory(DISK + "/orders-0"));
        Runnable mount = disk.backUp(DISK);
        disk.loseDirectory(DISK);
        disk.provide(DISK);
        return mount;
    }

    private void expectOfflineAfterRestart() {
        broker.restart();
        cluster.runFor(Duration.ofSeconds(5));
        assertEquals(-1, topic.describe(1).leaderId());
        assertNotEquals(ErrorCode.NONE, topic.produce(1));
    }

    private void expectWritableAfterRestart() {
        broker.restart();
        cluster.awaitUntil("a write is acknowledged", () -> topic.produce(1) == ErrorCode.NONE);
    }

    private void format() {
        broker.format(
                new FormatOptions(MetaProperties.decode("", broker.disk().content("/data/meta.properties")).clusterId(),
                        InitialVoters.NONE, true, ClusterFeatures.LATEST, List.of()));
    }

    @Test
    void aMissingDirectoryIsReportedOnceForAllShards() {
        cluster.createTopic(TopicSpec.named("orders").partitions(8).replicationFactor(2));
        List<TimedEvent> events = new ArrayList<>();
        cluster.timeline().observe(events::add);
        unmount(broker);
        broker.start().awaitServing();

        assertEquals(1,
                events.stream().filter(each -> each.event() instanceof NodeEvent.FoundDirectoryMissing).count());
    }

    @Test
    void anOnlyReplicaWaitsForItsDisk() {
        fill(TopicSpec.named("orders").replicas(1));
        Runnable mount = unmount(broker);
        expectOfflineAfterRestart();
        // A script that formats before each start confirms nothing for a directory that is in use.
        broker.stop();
        format();
        expectOfflineAfterRestart();
        broker.stop();
        mount.run();
        expectWritableAfterRestart();
        assertEquals(topic.acknowledged(), topic.awaitAllRead());
    }

    @Test
    void aFormatDiscardsTheRecords() {
        cluster.allowDataLoss();
        fill(TopicSpec.named("orders").replicas(1));
        unmount(broker);
        format();
        expectWritableAfterRestart();
    }

    @Test
    void aMarkerDiscardsTheRecordsOfOneLossOnly() {
        cluster.allowDataLoss().allowUnavailable("orders");
        fill(TopicSpec.named("orders").replicas(1));
        unmount(broker);
        expectOfflineAfterRestart();
        broker.disk().touch("/data/.seedlog_replaced");
        expectWritableAfterRestart();
        unmount(broker);
        expectOfflineAfterRestart();
    }

    @Test
    void aReplicatedPartitionHealsWithoutAnOperator() {
        fill(TopicSpec.named("orders").replicas(1, 2));
        unmount(broker);
        broker.restart();
        cluster.awaitIsr("orders", 0, List.of(1, 2));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aPartitionWaitsIfTheDisksOfAllReplicasAreMissing(int firstToStart) {
        fill(TopicSpec.named("orders").replicas(1, 2));
        List<Runnable> mounts = cluster.brokers().stream().map(this::unmount).toList();
        expectOfflineUntilMounted(firstToStart, mounts);
    }

    @Test
    void theEmptyFollowerOfACrashedLeaderIsNoCopy() {
        fill(TopicSpec.named("orders").replicas(1, 2));
        expectOfflineUntilMounted(2, List.of(unmount(cluster.node(2)), unmount(broker.kill().disk())));
    }

    @Test
    void aStaleReplicaDoesNotLeadWhileTheLastOneInSyncIsUnmounted() {
        fill(TopicSpec.named("orders").replicas(1, 2));
        cluster.node(2).stop();
        topic.produceAll(1, 5);

        expectOfflineUntilMounted(2, List.of(unmount(broker)));
    }

    private void expectOfflineUntilMounted(int firstToStart, List<Runnable> mounts) {
        for (int id : List.of(firstToStart, 3 - firstToStart)) {
            cluster.node(id).restart();
            cluster.runFor(Duration.ofSeconds(5));
        }
        expectOfflineAfterRestart();
        cluster.brokers().forEach(SimulatedNode::stop);
        mounts.forEach(Runnable::run);
        cluster.brokers().forEach(SimulatedNode::start);
        assertEquals(topic.acknowledged(), topic.awaitAllRead());
    }
}
