package dev.seedlog.sim.cli;

import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.plan.Plan;
import dev.seedlog.sim.report.Report;
import dev.seedlog.sim.run.RunObserver;
import dev.seedlog.simworld.SimWorld;
import org.jspecify.annotations.Nullable;

/** Tracks a single run's virtual time for the progress line and for log output. */
final class RunProgress implements RunObserver {

    private final long durationNanos;
    private volatile @Nullable SimWorld running;

    RunProgress(Plan plan) {
        this.durationNanos = plan.settings().durationNanos();
    }

    @Override
    public void onStart(SimulatedCluster cluster) {
        VirtualTimeLog.install(cluster);
        running = cluster.world();
    }

    /** Reads the clock of the run without a lock, because a stale value only delays the line. */
    ProgressLine.Status status() {
        SimWorld world = running;
        long nowNanos = world == null ? 0 : world.nowNanos();
        return new ProgressLine.Status(nowNanos / (durationNanos + 1.0), Report.seconds(nowNanos) + " of virtual time, "
                + (nowNanos < durationNanos ? "with faults" : "recovery and checks"));
    }
}
