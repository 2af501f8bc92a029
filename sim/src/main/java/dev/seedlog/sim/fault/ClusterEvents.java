package dev.seedlog.sim.fault;

import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.quorum.storage.QuorumObserver;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.simworld.SimWorld;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Triggers a fault when a cluster event, such as an election, occurs. */
final class ClusterEvents implements QuorumObserver {

    private record Awaited(BooleanSupplier come, long deadlineNanos, Runnable action) {
    }

    private final SimWorld world;
    private final List<Awaited> awaited = new ArrayList<>();
    private int controller;
    private int epoch = -1;
    private long committedOffset = -1;
    private boolean over;

    ClusterEvents(SimWorld world) {
        this.world = world;
    }

    /** Runs an action when a condition holds, unless it takes too long. */
    void once(BooleanSupplier come, long patienceNanos, Runnable action) {
        awaited.add(new Awaited(come, world.nowNanos() + patienceNanos, action));
        look();
    }

    /** Runs an action after a delay, unless the faults have ended. */
    void in(long nanos, Runnable action) {
        world.in(nanos, () -> {
            if (!over) {
                action.run();
            }
        });
    }

    /** Drops all waiting actions. */
    void end() {
        over = true;
        awaited.clear();
    }

    /** The last elected leader of the quorum, or 0. */
    int controller() {
        return controller;
    }

    /** The latest epoch of the quorum with a leader. */
    int epoch() {
        return epoch;
    }

    /** The highest committed offset of the metadata log. */
    long committedOffset() {
        return committedOffset;
    }

    @Override
    public void leads(int nodeId, int newEpoch) {
        if (newEpoch > epoch) {
            controller = nodeId;
            epoch = newEpoch;
            look();
        }
    }

    @Override
    public void committed(int nodeId, RecordBatch batch) {
        if (batch.baseOffset() > committedOffset) {
            committedOffset = batch.baseOffset();
            look();
        }
    }

    @Override
    public void follows(int nodeId, long appliedOffset, MetadataImage image) {
        look();
    }

    private void look() {
        for (Awaited each : List.copyOf(awaited)) {
            if (each.deadlineNanos() < world.nowNanos()) {
                awaited.remove(each);
            } else if (each.come().getAsBoolean()) {
                awaited.remove(each);
                // The event was reported in the middle of an event loop iteration.
                in(0, each.action());
            }
        }
    }
}
