package dev.seedlog.testkit;

import dev.seedlog.base.Nanos;
import dev.seedlog.sim.journal.Journal;
import java.util.List;

/**
 * Simulates routine deployment operations on application processes: rolling restarts, scaling in and scaling out. Like
 * an orchestrator, it stops a process with SIGTERM, followed by SIGKILL after a grace period.
 */
final class Deployments {

    /** Kubernetes' default of {@code terminationGracePeriodSeconds}. */
    private static final long GRACE_NANOS = Nanos.ofSeconds(30);
    private static final long POLL_NANOS = Nanos.ofMillis(100);

    private final SimulatedRun run;

    Deployments(SimulatedRun run) {
        this.run = run;
    }

    /** Restarts one process after the other, with a gap after each start. */
    void roll(List<Supervisor> processes, long gapNanos) {
        Runnable rest = processes.size() == 1 ? () -> {}
                : () -> after(gapNanos, () -> roll(processes.subList(1, processes.size()), gapNanos));
        restart(processes.get(0), POLL_NANOS, rest);
    }

    /** Stops an instance for the given duration. */
    void scaleIn(Supervisor process, long nanos) {
        restart(process, nanos, () -> {});
    }

    /** Runs an additional instance on a new host for the given duration. */
    void scaleOut(Supervisor process, String name, long nanos) {
        if (!process.hasFinished()) {
            Supervisor extra = process.startCopy(name);
            after(nanos, () -> stop(extra, () -> {}));
        }
    }

    /** A process that has finished, or that the test has stopped, stays down. */
    private void restart(Supervisor process, long downNanos, Runnable then) {
        if (!process.isRunning()) {
            then.run();
            return;
        }
        stop(process, () -> after(downNanos, () -> {
            process.start();
            then.run();
        }));
    }

    private void stop(Supervisor process, Runnable then) {
        process.note(Journal.Kind.TURNING_POINT, "gets SIGTERM", null);
        process.beginStop();
        awaitEnd(process, GRACE_NANOS, then);
    }

    private void awaitEnd(Supervisor process, long leftNanos, Runnable then) {
        if (!process.isRunning()) {
            then.run();
        } else if (leftNanos > 0) {
            after(POLL_NANOS, () -> awaitEnd(process, leftNanos - POLL_NANOS, then));
        } else {
            process.kill();
            then.run();
        }
    }

    /** Schedules a step, and extends the fault injection period to include it. */
    private void after(long nanos, Runnable step) {
        run.onFault(nanos);
        run.world().in(nanos, step);
    }
}
