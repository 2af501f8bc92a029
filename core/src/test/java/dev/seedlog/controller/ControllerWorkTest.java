package dev.seedlog.controller;

import static dev.seedlog.controller.ControllerFixture.assigned;
import static dev.seedlog.controller.ControllerFixture.on;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.controller.node.BrokerHeartbeatHandler;
import dev.seedlog.record.Allocations;
import dev.seedlog.wire.message.CreateTopicsRequest.CreatableTopic;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.pcollections.TreePMap;

/**
 * The work of a controller operation does not grow with the number of unaffected partitions. Work is measured in
 * allocated bytes: a scan creates an iterator for each topic.
 */
class ControllerWorkTest {

    private static final int REBALANCE_MS = 100;

    @Test
    void fencingAndUnfencing() {
        assertSameWork(cluster -> {
            cluster.submit(BrokerHeartbeatHandler.CALL, cluster.beat(0).wantFence(true).build());
            assertFalse(cluster.partition("affected", 0).hasLeader());
            cluster.submit(BrokerHeartbeatHandler.CALL, cluster.beat(0).build());
        });
    }

    @Test
    void controlledShutdown() {
        assertSameWork(
                cluster -> cluster.submit(BrokerHeartbeatHandler.CALL, cluster.beat(0).wantShutDown(true).build()));
    }

    @Test
    void leaderBalancing() {
        assertSameWork(cluster -> cluster.pass(REBALANCE_MS));
    }

    private static void assertSameWork(Consumer<ControllerFixture> operation) {
        // The first run loads classes.
        allocatedBytes(10, operation);
        long smallBytes = allocatedBytes(10, operation);
        long largeBytes = allocatedBytes(2_000, operation);
        assertTrue(largeBytes < smallBytes + 20_000, smallBytes + " bytes grew to " + largeBytes);
    }

    private static long allocatedBytes(int unaffectedTopics, Consumer<ControllerFixture> operation) {
        ControllerFixture cluster = new ControllerFixture(TreePMap.empty(), true, REBALANCE_MS).brokers(2);
        cluster.create(IntStream.range(0, unaffectedTopics).mapToObj(index -> assigned("t" + index, on(1)).build())
                .toArray(CreatableTopic[]::new));
        cluster.createOne(assigned("affected", on(0)));
        long startBytes = Allocations.ofThisThread();
        operation.accept(cluster);
        return Allocations.ofThisThread() - startBytes;
    }
}
