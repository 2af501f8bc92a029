package dev.seedlog.testkit;

import dev.seedlog.testkit.Supervisor.Effect;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * A handle for controlling an application process that runs on its own simulated host. The process exits when its last
 * non-daemon thread ends. It is restarted after one second if any thread threw an uncaught exception, or if the exit
 * status is not 0.
 *
 * <p>A simulated crash runs no {@code finally} blocks or shutdown hooks. It only releases monitors, and locks whose
 * {@code finally} block starts with {@code unlock()}. Objects created by the test survive the crash, so they can serve
 * as a fake database.
 *
 * <p>Each process has its own {@code java.io.tmpdir} directory, which starts empty and survives crashes.
 *
 * <p>A fault scheduled for a {@link Moment} is injected later, while the test is waiting. The test fails if the process
 * never reaches that point.
 */
public final class SimulatedProcess {

    private final SimulatedRun run;
    private final Supervisor supervisor;

    /** The main method of a process. It runs again after each restart. */
    @FunctionalInterface
    public interface Main {

        /** Creates the application's clients and threads. This method may run forever. */
        void run() throws Exception;
    }

    SimulatedProcess(SimulatedRun run, Supervisor supervisor) {
        this.run = run;
        this.supervisor = supervisor;
    }

    /** Returns whether the process is currently running. A paused process counts as running. */
    public boolean isRunning() {
        return supervisor.isRunning();
    }

    /** Crashes the process immediately. The process restarts after one second. */
    public SimulatedProcess crash() {
        return apply(this::crashBriefly);
    }

    /** Crashes the process when it next reaches the given point. The process restarts after one second. */
    public SimulatedProcess crashAt(Moment moment) {
        return apply(moment, new Effect(this::crashBriefly, true));
    }

    /** Crashes the process as if its host were replaced. It restarts after one second with an empty directory. */
    public SimulatedProcess loseDisk() {
        return apply(() -> supervisor.loseDisk(Supervisor.RESTART_NANOS));
    }

    /** Makes a third of the randomly injected crashes also {@linkplain #loseDisk erase the process's disk}. */
    public SimulatedProcess allowDiskLoss() {
        return apply(supervisor::allowDiskLoss);
    }

    /** Allows random fault injection to temporarily run an additional instance of this process on a new host. */
    public SimulatedProcess allowScaleOut() {
        return apply(supervisor::allowScaleOut);
    }

    /** Freezes all threads for the given duration, like a long garbage collection pause. Returns without waiting. */
    public SimulatedProcess pause(Duration duration) {
        return apply(() -> supervisor.pause(SimulatedRun.nanosOf(duration)));
    }

    /** Freezes the process for the given duration when it next reaches the given point. */
    public SimulatedProcess pauseAt(Moment moment, Duration duration) {
        long nanos = SimulatedRun.nanosOf(duration);
        return apply(moment, new Effect(() -> supervisor.pause(nanos), false));
    }

    /** Cuts the process off from all brokers for the given duration. Returns without waiting. */
    public SimulatedProcess isolate(Duration duration) {
        return apply(() -> supervisor.isolate(SimulatedRun.nanosOf(duration)));
    }

    /**
     * Partitions the network between this process and another process for the given duration. Bytes in flight are
     * delivered after the partition heals. Returns without waiting.
     */
    public SimulatedProcess partitionFrom(SimulatedProcess other, Duration duration) {
        Supervisor peer = other.supervisor();
        return apply(() -> supervisor.partitionFrom(List.of(peer.machine()), SimulatedRun.nanosOf(duration)));
    }

    /**
     * Drops the response to this process's next call to another process. The connection is reset after the other
     * process has handled the call.
     */
    public SimulatedProcess loseNextCallResponse() {
        return apply(Moment.AFTER_CALL, Effect.LOST_RESPONSE);
    }

    /**
     * Drops the response to this process's next offset commit or transaction commit. The connection is reset after the
     * broker has handled the request.
     */
    public SimulatedProcess loseNextCommitResponse() {
        return apply(Moment.AFTER_COMMIT, Effect.LOST_RESPONSE);
    }

    /**
     * Drops the response to this process's next produce request. The connection is reset after the broker has handled
     * the request.
     */
    public SimulatedProcess loseNextSendResponse() {
        return apply(Moment.AFTER_SEND, Effect.LOST_RESPONSE);
    }

    /**
     * Drops the response to this process's next database commit. The JDBC connection is reset after the writes are
     * committed, and the caller gets SQLSTATE 08006.
     */
    public SimulatedProcess loseNextDatabaseCommitResponse() {
        return apply(Moment.AFTER_DATABASE_COMMIT, Effect.LOST_RESPONSE);
    }

    /** Crashes the process, and leaves it down until {@link #start} is called. */
    public SimulatedProcess kill() {
        return apply(supervisor::kill);
    }

    /**
     * Runs the process's shutdown hooks, as SIGTERM does, and waits for the process to exit. The process stays down
     * until {@link #start} is called.
     */
    public SimulatedProcess stop() {
        return apply(supervisor::beginStop).awaitExit();
    }

    /** Starts the process, unless it is already running. */
    public SimulatedProcess start() {
        return apply(supervisor::start);
    }

    /**
     * Waits until the process has exited and will not be restarted.
     *
     * @throws AssertionError after ten minutes of virtual time
     */
    public SimulatedProcess awaitExit() {
        run.await(SimulatedRun.TIMEOUT, () -> supervisor.hasFinished() ? null : "Process " + this + " has not ended");
        return this;
    }

    /**
     * Waits until the process is listening on the port. The test and other processes can then connect, using the
     * process name as the host name.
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

    /** Returns the process name. */
    @Override
    public String toString() {
        return supervisor.name();
    }
}
