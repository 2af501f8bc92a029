package dev.seedlog.replica.background;

import dev.seedlog.env.Timer;
import dev.seedlog.env.Timers;
import dev.seedlog.replica.Replica;
import dev.seedlog.replica.ReplicaManager;
import java.util.ArrayDeque;

/** Removes lagging followers from the ISR. The check runs twice per {@code replica.lag.time.max.ms}. */
public final class IsrChecks {

    private static final int PARTITIONS_PER_TURN = 1_000;

    private final ReplicaManager replicas;
    private final long intervalNanos;
    private final Timer timer;
    private final ArrayDeque<Replica> left = new ArrayDeque<>();

    /**
     * Creates the timer without starting it.
     *
     * @param lagNanos {@code replica.lag.time.max.ms}
     */
    public IsrChecks(ReplicaManager replicas, long lagNanos, Timers timers) {
        this.replicas = replicas;
        this.intervalNanos = Math.max(1, lagNanos / 2);
        this.timer = timers.create("isr checks", this::advance);
    }

    /** Starts the timer. */
    public void start() {
        timer.startIn(intervalNanos);
    }

    /** Stops the timer. */
    public void stop() {
        timer.stop();
    }

    private void advance() {
        if (left.isEmpty()) {
            left.addAll(replicas.all());
        }
        for (int i = 0; i < PARTITIONS_PER_TURN && !left.isEmpty(); i++) {
            Replica replica = left.poll();
            if (replica.leader() != null) {
                replica.leader().shrinkIsr();
            }
        }
        timer.startIn(left.isEmpty() ? intervalNanos : 0);
    }
}
