package dev.seedlog.specs.quorum;

import static dev.seedlog.specs.quorum.MetadataLogs.raftMetric;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.Uuid;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.node.BrokerRegistration;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.simworld.engine.SimOptions;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.frame.Dialect;
import dev.seedlog.wire.message.BrokerHeartbeatRequest;
import dev.seedlog.wire.message.BrokerRegistrationRequest;
import dev.seedlog.wire.message.BrokerRegistrationResponse;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A broker in the same process as its controller. */
class BrokerLifecycleTest {

    @AutoClose
    private final SimulatedCluster cluster = ClusterDriver.simulated(1).build();

    private final SimulatedNode node = cluster.node(1);

    private BrokerImage broker() {
        return node.metadata().cluster().broker(1);
    }

    private void assertWithin(Duration limit, String expected, BooleanSupplier condition) {
        long beginNanos = cluster.nowNanos();
        cluster.stepUntil(expected, condition);
        assertTrue(cluster.nowNanos() - beginNanos <= limit.toNanos(), () -> expected + ", but only after " + limit);
    }

    @BeforeEach
    void format() {
        node.config("controller.quorum.bootstrap.servers", node.controllerAddress().toString()).format();
    }

    private void startAndServeAtOnce() {
        node.start();
        cluster.activeController();
        assertWithin(Duration.ofMillis(500), "the broker serves", node::isServing);
        assertFalse(broker().fenced(), "the broker serves before it has applied the record that unfences it");
    }

    /** Registers another process with this broker's directory, as after a power failure. */
    private void registerOtherProcess() {
        var listener = BrokerRegistrationRequest.Listener.builder().name("PLAINTEXT").host(node.host())
                .port(node.address().port()).build();
        var registration = new BrokerRegistration(1, cluster.clusterId(), List.of(listener), null,
                broker().logDirs(), -1, BrokerRegistration.Evidence.NONE, 1_000);
        assertEquals(0, cluster.call(node.controllerAddress(), Api.BROKER_REGISTRATION, 4,
                registration.request(new Uuid(7, 7), Dialect.SEEDLOG), BrokerRegistrationResponse::read).errorCode());
    }

    @Test
    void registersAndServes() {
        startAndServeAtOnce();
        assertEquals(node.host(), broker().endpoint("PLAINTEXT").host());
    }

    @Test
    void staysUnfencedByItsHeartbeats() {
        startAndServeAtOnce();
        long epoch = broker().epoch();
        cluster.runFor(Duration.ofSeconds(60));
        assertFalse(broker().fenced());
        assertEquals(epoch, broker().epoch());
    }

    @Test
    void servesImmediatelyAfterAKillDespiteItsFormerSession() {
        startAndServeAtOnce();
        long epoch = broker().epoch();
        node.kill();
        startAndServeAtOnce();
        assertTrue(broker().epoch() > epoch);
    }

    @Test
    void registersAgainAfterTheDelayedRegistrationOfAnEarlierProcess() {
        startAndServeAtOnce();
        Uuid process = broker().incarnationId();

        registerOtherProcess();
        cluster.runFor(Duration.ofSeconds(5));
        assertNotEquals(process, broker().incarnationId(), "the other process has a session timeout to show life");

        assertWithin(Duration.ofSeconds(10), "the broker is unfenced", () -> !broker().fenced());
        assertEquals(process, broker().incarnationId());
    }

    @Test
    void neverReplacesAProcessThatWasUnfenced() {
        startAndServeAtOnce();
        Uuid process = broker().incarnationId();
        registerOtherProcess();
        cluster.runFor(Duration.ofSeconds(1));
        var heartbeat = BrokerHeartbeatRequest.builder().brokerId(1).brokerEpoch(broker().epoch())
                .currentMetadataOffset(raftMetric(node, "high-watermark") - 1).build();
        cluster.connect(node.controllerAddress()).send(Api.BROKER_HEARTBEAT, 1, heartbeat);
        assertWithin(Duration.ofSeconds(1), "the other process is unfenced", () -> !broker().fenced());

        cluster.runFor(Duration.ofSeconds(60));

        assertTrue(broker().fenced());
        assertNotEquals(process, broker().incarnationId());
        // The broker stays fenced until it is started again, at the end of the test.
        node.kill();
    }

    @Test
    void aSlowControllerDoesNotPreventRegistration() {
        // Longer than the broker waits for a response.
        long flushNanos = Nanos.ofSeconds(6);
        SimOptions slow = SimOptions.calm().withDisk(new SimOptions.DiskOptions(flushNanos, flushNanos, 0, 1L << 33));
        try (SimulatedCluster slowCluster = ClusterDriver.simulated(1).options(slow).build()) {
            SimulatedNode slowNode = slowCluster.node(1).start();
            assertTrue(slowCluster.world().runUntil(slowNode::isServing, Nanos.ofSeconds(200)),
                    () -> "the broker is not unfenced: " + slowNode.exitReason());
        }
    }

    @Test
    void isFencedWhenItHasStopped() {
        startAndServeAtOnce();
        node.beginStop();
        assertWithin(Duration.ofSeconds(5), "the node stops", () -> !node.isRunning());
        assertEquals(0, node.exitStatus());
        assertTrue(broker().fenced() || broker().inControlledShutdown());
    }
}
