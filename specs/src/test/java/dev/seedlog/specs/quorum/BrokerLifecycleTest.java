package dev.seedlog.specs.quorum;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Uuid;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.quorum.SnapshotPolicy;
import dev.seedlog.simworld.SimOptions;
import dev.seedlog.simworld.SimWorld;
import org.junit.jupiter.api.Test;

/** A broker in the same process as its controller. */
class BrokerLifecycleTest {

    private static final long SECOND = 1_000_000_000L;

    private final SingleController one = new SingleController(new SimWorld(1), SnapshotPolicy.DEFAULT);

    private BrokerImage broker() {
        return one.node.image.cluster().broker(1);
    }

    private void awaitServing() {
        assertTrue(one.world.runUntil(() -> one.node.serves(), SECOND / 2), "it is not unfenced");
    }

    @Test
    void registersAndServes() {
        one.start();
        awaitServing();
        assertFalse(broker().fenced());
        assertEquals("one", broker().endpoint("PLAINTEXT").host());
    }

    @Test
    void staysUnfencedByItsHeartbeats() {
        one.start();
        awaitServing();
        long epoch = broker().epoch();
        one.world.runFor(60 * SECOND);
        assertFalse(broker().fenced());
        assertEquals(epoch, broker().epoch());
    }

    @Test
    void servesAtOnceAfterAKillDespiteItsFormerSession() {
        one.start();
        awaitServing();
        long epoch = broker().epoch();
        one.machine.kill();
        one.start();
        awaitServing();
        assertTrue(broker().epoch() > epoch);
    }

    @Test
    void registersAgainAfterTheDelayedRegistrationOfAnEarlierProcess() {
        one.start();
        awaitServing();
        Uuid process = broker().incarnationId();

        one.node.registerOtherProcess();
        one.world.runFor(5 * SECOND);
        assertNotEquals(process, broker().incarnationId(), "the other process has a session timeout to show life");

        assertTrue(one.world.runUntil(() -> !broker().fenced(), 10 * SECOND), "it stays fenced");
        assertEquals(process, broker().incarnationId());
    }

    @Test
    void neverReplacesAProcessThatWasUnfenced() {
        one.start();
        awaitServing();
        Uuid process = broker().incarnationId();
        one.node.registerOtherProcess();
        one.settle();
        one.node.unfenceOtherProcess();
        assertTrue(one.world.runUntil(() -> !broker().fenced(), SECOND), "the other process stays fenced");

        one.world.runFor(60 * SECOND);

        assertTrue(broker().fenced());
        assertNotEquals(process, broker().incarnationId());
    }

    @Test
    void aSlowControllerDoesNotPreventRegistration() {
        // Longer than the broker waits for a response.
        long flushNanos = 6 * SECOND;
        SimOptions slow = SimOptions.calm().withDisk(
                new SimOptions.DiskOptions(flushNanos, flushNanos, 0, 1L << 33));
        SingleController controller = new SingleController(new SimWorld(1, slow), SnapshotPolicy.DEFAULT);
        controller.begin();
        assertTrue(controller.world.runUntil(() -> controller.node.serves(), 200 * SECOND),
                () -> "the broker is not unfenced: " + controller.machine.fatalReason());
    }

    @Test
    void isFencedWhenItHasStopped() {
        one.start();
        awaitServing();
        one.machine.stop();
        assertTrue(one.world.runUntil(() -> !one.machine.running(), 5 * SECOND), "it does not stop");
        assertEquals(0, one.machine.exitStatus());
        assertTrue(broker().fenced() || broker().inControlledShutdown());
    }
}
