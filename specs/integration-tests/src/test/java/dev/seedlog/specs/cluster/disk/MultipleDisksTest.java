package dev.seedlog.specs.cluster.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.BalancerCalls;
import dev.seedlog.client.admin.BrokerDisks;
import dev.seedlog.client.admin.ClusterCalls;
import dev.seedlog.client.admin.ConfigCalls;
import dev.seedlog.client.admin.PlacementCalls;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.Compression;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.specs.cluster.TopicClient;
import dev.seedlog.wire.ErrorCode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Places and balances replicas on broker 2, which has two equal disks. Sizes are percentages of one disk. */
class MultipleDisksTest {
    private static final int PERCENT_BYTES = 50_000;
    private static final String FIRST = "/data";
    private static final String SECOND = "/more";

    @AutoClose
    private final SimulatedCluster cluster = ClusterDriver.simulated(1).roles("broker", "broker", "controller")
            .brokerConfig("log.dirs", FIRST + "," + SECOND).config("seedlog.shards", "2")
            .config("seedlog.disk.reserve.bytes", "0").config("replica.fetch.max.bytes", "1000")
            .config("seedlog.balancer.throttle.bytes.per.second", "50000").start();
    @AutoClose
    private final Codecs codecs = new Codecs(CodecInstances.pureJava());
    private final SimulatedNode broker = cluster.node(2);
    private int topics;

    @BeforeEach
    void mountDisks() {
        broker.logDirs().forEach(path -> broker.disk().volumes().mount(path, 100L * PERCENT_BYTES));
    }

    @Test
    void aDecommissionAvoidsTheFullerDisk() {
        occupy(FIRST, 70);
        create(1, 7, 7, 7, 7, 7, 7, 7, 7);
        decommission();
        assertUsage(70, 56);
    }

    @Test
    void concurrentCopiesDoNotOverfillTheEmptierDisk() {
        occupy(FIRST, 50);
        occupy(SECOND, 35);
        create(1, 20, 20, 20);
        decommission();
        assertUsage(70, 75);
    }

    @Test
    void thePlanDoesNotSplitAReplicaAcrossDisks() {
        occupy(FIRST, 50);
        occupy(SECOND, 50);
        create(1, 20, 20, 20);
        assertEquals(2,
                cluster.call(BalancerCalls.plan(BalancerCalls.ofDecommission(1, true, false))).value().moveCount());
    }

    @Test
    void manualReassignmentsAreSpreadInProportionToFreeSpace() {
        occupy(FIRST, 60);
        create(1, 5, 5, 5, 5, 5, 5, 5, 5, 5, 5, 5, 5);
        broker.isolateFrom(cluster.node(1));
        for (int topic = 0; topic < topics; topic++) {
            cluster.call(PlacementCalls.reassign(new TopicPartition("t" + topic, 0), List.of(2)));
        }
        cluster.runFor(Duration.ofSeconds(1));
        assertTrue(logsIn(FIRST) >= 1 && logsIn(FIRST) <= 4, "logs on the fuller disk: " + logsIn(FIRST));
    }

    @Test
    void newPartitionsAvoidADiskAboveTheLimit() {
        occupy(FIRST, 87);
        create(2, 0, 0, 0, 0);
        assertEquals(0, logsIn(FIRST));
    }

    @Test
    void logDirectoryMovesEvenOutTheDisksAndAreNotPlannedTwice() {
        fillFirstDisk();
        cluster.call(ConfigCalls.alter(ConfigResource.broker(2),
                Map.of("replica.alter.log.dirs.io.max.bytes.per.second", "200000"), target()));
        plan().forEach(move -> cluster.call(PlacementCalls.moveToDirectory(target(), move.partition(), move.to())));
        for (int second = 0; second < 100; second += 2) {
            assertEquals(List.of(), plan());
            cluster.runFor(Duration.ofSeconds(2));
        }
        assertUsage(30, 30);
    }

    @Test
    void aPlannedMoveNoLongerFitsAfterTheDiskHasFilled() {
        fillFirstDisk();
        BrokerDisks.PlannedMove move = plan().get(0);
        assertTrue(cluster.call(ClusterCalls.disks(target())).value().hasSpaceFor(move, List.of()));
        occupy(SECOND, 70);
        assertFalse(cluster.call(ClusterCalls.disks(target())).value().hasSpaceFor(move, List.of()));
    }

    @Test
    void noMoveIsPlannedToACordonedDirectory() {
        fillFirstDisk();
        cluster.call(ConfigCalls.alter(ConfigResource.broker(2), Map.of("cordoned.log.dirs", SECOND), target()));
        cluster.runFor(Duration.ofSeconds(1));
        assertEquals(List.of(), plan());
    }

    @Test
    void drainingMovesEmptyLogsTooButRespectsTheUsageLimit() {
        occupy(SECOND, 90);
        create(2, 30, 10, 0);
        occupy(SECOND, 65);
        cluster.call(ConfigCalls.alter(ConfigResource.broker(2), Map.of("cordoned.log.dirs", FIRST), target()));
        cluster.runFor(Duration.ofSeconds(1));

        BrokerDisks disks = cluster.call(ClusterCalls.disks(target())).value();

        assertEquals(Map.of(FIRST, 3), disks.cordonedReplicas());
        assertEquals(List.of(), disks.plan());
        assertEquals(List.of("t1", "t2"), disks.planDraining().stream().map(move -> move.partition().topic()).toList());
    }

    private void fillFirstDisk() {
        occupy(SECOND, 90);
        create(2, 30, 20, 10);
        occupy(SECOND, 0);
    }

    private AdminCall.Target target() {
        return new AdminCall.BrokerAt(broker.address());
    }

    private List<BrokerDisks.PlannedMove> plan() {
        return cluster.call(ClusterCalls.disks(target())).value().plan();
    }

    private void occupy(String directory, int percent) {
        broker.disk().touch(directory + "/other");
        broker.disk().overwrite(directory + "/other", new byte[percent * PERCENT_BYTES]);
        cluster.runFor(Duration.ofSeconds(5));
    }

    private void create(int brokerId, int... percents) {
        for (int percent : percents) {
            TopicClient topic = TopicClient.create(cluster, TopicSpec.named("t" + topics++).replicas(brokerId));
            for (int i = 0; i < percent; i++) {
                BatchBuilder batch = new BatchBuilder(codecs).begin(0, Compression.NONE);
                batch.append(RecordBatch.NO_TIMESTAMP, null, BufferSlice.of(new byte[PERCENT_BYTES]));
                assertEquals(ErrorCode.NONE, topic.produce(brokerId, batch.build()));
            }
        }
    }

    private void decommission() {
        cluster.call(BalancerCalls.execute(BalancerCalls.ofDecommission(1, false, false)));
        cluster.runFor(Duration.ofSeconds(120));
        assertNull(cluster.metadata().cluster().broker(1));
        cluster.node(1).stop();
    }

    private long logsIn(String directory) {
        return broker.disk().names(directory, true).stream().filter(name -> name.matches("t\\d+-0")).count();
    }

    private void assertUsage(int firstPercent, int secondPercent) {
        assertEquals(firstPercent, 100 - (double) broker.disk().volumes().freeBytes(FIRST) / PERCENT_BYTES, 3);
        assertEquals(secondPercent, 100 - (double) broker.disk().volumes().freeBytes(SECOND) / PERCENT_BYTES, 3);
    }
}
