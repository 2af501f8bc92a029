package dev.seedlog.sim.fault;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.simworld.SimNode;
import dev.seedlog.simworld.SimWorld;
import java.util.function.BooleanSupplier;

/**
 * Decides for how long clients may receive a corrupt batch. A broker verifies a batch before it serves a consumer,
 * unless the same process has written or verified the batch within the last minute. Corruption is therefore excused
 * only if it hit bytes that the running process had written or prefetched, and only for a minute of that process.
 */
record WarmCorruption(SimWorld world, Recorder recorder) {

    private static final long WARM_NANOS = 60_000 * FaultSite.MILLI;
    /** How long corrupt bytes may still be in flight after they were sent. */
    private static final long IN_FLIGHT_NANOS = 30_000 * FaultSite.MILLI;
    private static final long POLL_NANOS = 500 * FaultSite.MILLI;

    /** Call when a batch is corrupted, with its position and size. {@code isActive} turns false after the repair. */
    void onCorrupted(SimNode node, TopicPartition partition, String path, int position, int sizeBytes,
            BooleanSupplier isActive) {
        if (node.disk().isAnyPrepared(path, position, sizeBytes)) {
            int incarnation = node.incarnation();
            long coldNanos = world.nowNanos() + WARM_NANOS;
            excuseWhile(partition, () -> isActive.getAsBoolean() && node.running() && node.incarnation() == incarnation
                    && world.nowNanos() < coldNanos);
        }
    }

    private void excuseWhile(TopicPartition partition, BooleanSupplier isWarm) {
        recorder.corruptAtLeastUntil(partition, world.nowNanos() + POLL_NANOS + IN_FLIGHT_NANOS);
        world.in(POLL_NANOS, () -> {
            if (isWarm.getAsBoolean()) {
                excuseWhile(partition, isWarm);
            }
        });
    }
}
