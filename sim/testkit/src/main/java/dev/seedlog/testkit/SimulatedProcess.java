package dev.seedlog.testkit;

import dev.seedlog.testkit.Supervisor.Effect;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * A process of the application, on a machine of its own. It ends with its last thread that is no daemon. If a thread
 * has thrown an exception by then, or if it exits with a status other than 0, it restarts after a second.
 *
 * <p>A crash runs no {@code finally} block and no shutdown hook. It only releases monitors, and locks whose {@code
 * finally} block begins with {@code unlock()}. Objects that the test has created survive it, so they can stand for a
 * database.
 *
 * <p>Its {@code java.io.tmpdir} is a directory of its own, which is empty at first and survives a crash.
 *
 * <p>A fault at a {@link Moment} happens later, while the test waits. The test fails if that moment never comes.
 */
public final class SimulatedProcess {

    private final SimulatedRun run;
    private final Supervisor supervisor;

    /** The main method of a process. It runs again after each restart. */
    @FunctionalInterface
    public interface Main {

        /** Creates the application's clients and threads, and may run for ever. */
        void run() throws Exception;
    }

    SimulatedProcess(SimulatedRun run, Supervisor supervisor) {
        this.run = run;
        this.supervisor = supervisor;
    }

    /** Whether it exists at this moment. A paused process also runs. */
    public boolean isRunning() {
        return supervisor.isRunning();
    }

    /** Crashes it now. It restarts after a second. */
    public SimulatedProcess crash() {
        return apply(this::crashBriefly);
    }

    /** Crashes it at the next such moment. It restarts after a second. */
    public SimulatedProcess crashAt(Moment moment) {
        return apply(moment, new Effect(this::crashBriefly, true));
    }

    /** Crashes it now, as when its machine is replaced. It restarts after a second, with an empty directory. */
    public SimulatedProcess loseDisk() {
        return apply(() -> supervisor.loseDisk(Supervisor.RESTART_NANOS));
    }

    /** Lets a third of its random crashes {@linkplain #loseDisk lose its disk}. */
    public SimulatedProcess allowDiskLoss() {
        return apply(supervisor::allowDiskLoss);
    }

    /** Lets random faults run its main method once more for a time, as another instance on a new machine. */
    public SimulatedProcess allowScaleOut() {
        return apply(supervisor::allowScaleOut);
    }

    /** Freezes all of its threads for a time, as a long garbage collection does. This does not wait. */
    public SimulatedProcess pause(Duration duration) {
        return apply(() -> supervisor.pause(SimulatedRun.nanosOf(duration)));
    }

    /** Freezes it at the next such moment. */
    public SimulatedProcess pauseAt(Moment moment, Duration duration) {
        long nanos = SimulatedRun.nanosOf(duration);
        return apply(moment, new Effect(() -> supervisor.pause(nanos), false));
    }

    /** Partitions it from all brokers for a time. This does not wait. */
    public SimulatedProcess isolate(Duration duration) {
        return apply(() -> supervisor.isolate(SimulatedRun.nanosOf(duration)));
    }

    /** Partitions it from another process for a time. Bytes in flight arrive after that. This does not wait. */
    public SimulatedProcess partitionFrom(SimulatedProcess other, Duration duration) {
        Supervisor peer = other.supervisor();
        return apply(() -> supervisor.partitionFrom(List.of(peer.machine()), SimulatedRun.nanosOf(duration)));
    }

    /** Resets the connection after another process has handled its next call. */
    public SimulatedProcess loseNextCallResponse() {
        return apply(Moment.AFTER_CALL, Effect.LOST_RESPONSE);
    }

    /** Resets the connection after a broker has handled its next commit of offsets or of a transaction. */
    public SimulatedProcess loseNextCommitResponse() {
        return apply(Moment.AFTER_COMMIT, Effect.LOST_RESPONSE);
    }

    /** Resets the connection after a broker has handled its next batch. */
    public SimulatedProcess loseNextSendResponse() {
        return apply(Moment.AFTER_SEND, Effect.LOST_RESPONSE);
    }

    /** Resets a JDBC connection after the database has committed its next writes. The caller gets SQLSTATE 08006. */
    public SimulatedProcess loseNextDatabaseCommitResponse() {
        return apply(Moment.AFTER_DATABASE_COMMIT, Effect.LOST_RESPONSE);
    }

    /** Crashes it, and leaves it down until {@link #start}. */
    public SimulatedProcess kill() {
        return apply(supervisor::kill);
    }

    /** Runs its shutdown hooks, as SIGTERM does, and waits for its end. It stays down until {@link #start}. */
    public SimulatedProcess stop() {
        return apply(supervisor::beginStop).awaitExit();
    }

    /** Starts it, unless it runs. */
    public SimulatedProcess start() {
        return apply(supervisor::start);
    }

    /**
     * Waits until it has ended and will not restart.
     *
     * @throws AssertionError after ten minutes of virtual time
     */
    public SimulatedProcess awaitExit() {
        run.await(SimulatedRun.TIMEOUT, () -> supervisor.hasFinished() ? null : "Process " + this + " has not ended");
        return this;
    }

    /**
     * Waits until it listens at a port. The test and other processes reach it there by its name.
     *
     * @throws AssertionError after ten minutes of virtual time
     */
    public SimulatedProcess awaitListening(int port) {
        run.await(SimulatedRun.TIMEOUT,
                () -> supervisor.calls().isListening(port) ? null : "Process " + this + " has not opened port " + port);
        return this;
    }

    private void crashBriefly() {
        supervisor.crash(Supervisor.RESTART_NANOS);
    }

    private SimulatedProcess apply(Moment moment, Effect effect) {
        return apply(() -> supervisor.at(Objects.requireNonNull(moment, "moment"), effect, Supervisor.NO_DEADLINE));
    }

    private SimulatedProcess apply(Runnable action) {
        run.run(action);
        return this;
    }

    Supervisor supervisor() {
        run.requireInside();
        return supervisor;
    }

    /** Its name. */
    @Override
    public String toString() {
        return supervisor.name();
    }
}
