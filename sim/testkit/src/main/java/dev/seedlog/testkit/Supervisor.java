package dev.seedlog.testkit;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.NodeProgram;
import dev.seedlog.sim.journal.Journal.Kind;
import dev.seedlog.sim.journal.RecordRange;
import dev.seedlog.simjvm.SimulatedJvm;
import dev.seedlog.simworld.SimNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Manages the lifecycle of one simulated process. The supervisor starts the process, injects faults into it, and
 * restarts it after a crash or failure, as Kubernetes would.
 */
final class Supervisor {

    static final long RESTART_NANOS = Nanos.ofSeconds(1);
    /** The deadline of a scripted fault. */
    static final long NO_DEADLINE = Long.MAX_VALUE;
    /** Kafka's default session timeout with each group protocol. */
    static final int DEFAULT_SESSION_MS = 45_000;

    /** A process that fails this often without a fault in between has a bug. */
    private static final int MAX_FAILURES = 5;

    /** The kinds of processes. Only application processes are subject to network faults and are restarted. */
    enum Role {
        APPLICATION, FEED, TEST, DATABASE
    }

    /**
     * What a fault does, independent of when it is injected.
     *
     * @param losesResponse whether to drop the response that triggered the fault
     */
    record Effect(Runnable action, boolean losesResponse) {

        static final Effect LOST_RESPONSE = new Effect(() -> {}, true);
    }

    private record Trigger(Moment moment, Effect effect, long deadlineNanos) {
    }

    private final SimulatedRun run;
    private final String name;
    private final Role role;
    private final SimulatedJvm.Main main;
    private final NodeProgram program;
    private final SimNode machine;
    private final List<Trigger> triggers = new ArrayList<>();
    private final Calls calls = new Calls(this);
    private int sessionTimeoutMs = DEFAULT_SESSION_MS;
    private boolean isHeldDown;
    private boolean allowsDiskLoss;
    private boolean allowsScaleOut;
    private boolean isDiskLost;
    private long resumeNanos;
    private int failures;
    private long lastFailureNanos;
    private @Nullable Throwable lastUncaught;

    Supervisor(SimulatedRun run, String name, Role role, SimulatedJvm.Main main) {
        this.run = run;
        this.name = name;
        this.role = role;
        this.main = main;
        program = (env, control) -> run.jvm().program(main, new ClientWatch(run, this)).createShard(env, control);
        if (role == Role.APPLICATION) {
            machine = run.cluster().startClient(name, program);
        } else {
            machine = run.world().node(name);
            run.cluster().oracle().rate().addUnplanned(machine);
            machine.start(1, program);
        }
    }

    String name() {
        return name;
    }

    Role role() {
        return role;
    }

    SimNode machine() {
        return machine;
    }

    Calls calls() {
        return calls;
    }

    boolean isRunning() {
        return machine.running();
    }

    /** Returns whether the process has exited normally, or was stopped or killed with no restart pending. */
    boolean hasFinished() {
        return !isRunning() && (isHeldDown || machine.exitStatus() == 0);
    }

    int sessionTimeoutMs() {
        return sessionTimeoutMs;
    }

    void onSessionTimeout(int timeoutMs) {
        sessionTimeoutMs = timeoutMs;
    }

    void note(Kind kind, String text, @Nullable RecordRange records) {
        run.journal().add(name, role == Role.FEED && kind == Kind.STEP ? Kind.DETAIL : kind, text, records);
    }

    // ---- faults ----

    void start() {
        isHeldDown = false;
        if (!isRunning()) {
            calls.onRestart();
            if (isDiskLost) {
                isDiskLost = false;
                run.jvm().eraseFiles(name);
            }
            machine.start(1, program);
        }
    }

    void kill() {
        isHeldDown = true;
        machine.kill();
    }

    void beginStop() {
        isHeldDown = true;
        resumeIfPaused();
        machine.stop();
    }

    void crash(long downNanos) {
        if (isRunning()) {
            run.onFault(downNanos);
            machine.kill();
            restartIn(downNanos);
        }
    }

    void loseDisk(long downNanos) {
        crash(downNanos);
        isDiskLost = true;
        note(Kind.TURNING_POINT, "loses its disk", null);
    }

    void allowDiskLoss() {
        allowsDiskLoss = true;
    }

    boolean allowsDiskLoss() {
        return allowsDiskLoss;
    }

    void allowScaleOut() {
        allowsScaleOut = true;
    }

    boolean allowsScaleOut() {
        return allowsScaleOut;
    }

    Supervisor startCopy(String copyName) {
        return run.start(copyName, role, main);
    }

    private void restartIn(long nanos) {
        int incarnation = machine.incarnation();
        run.world().in(nanos, () -> {
            if (!isHeldDown && machine.incarnation() == incarnation) {
                start();
            }
        });
    }

    void pause(long nanos) {
        if (isRunning()) {
            run.onFault(nanos);
            resumeNanos = Math.max(machine.paused() ? resumeNanos : 0, run.world().nowNanos() + nanos);
            machine.pause();
            run.world().in(nanos, () -> {
                if (run.world().nowNanos() >= resumeNanos) {
                    resumeIfPaused();
                }
            });
        }
    }

    private void resumeIfPaused() {
        if (machine.paused()) {
            machine.resume();
        }
    }

    void isolate(long nanos) {
        partitionFrom(run.cluster().servers().machines(), nanos);
    }

    void partitionFrom(Collection<SimNode> others, long nanos) {
        run.onFault(nanos);
        run.world().network().partitionFor(List.of(machine), others, nanos);
    }

    /** Injects a fault when the process next reaches the given point, if that happens before the deadline. */
    void at(Moment moment, Effect effect, long deadlineNanos) {
        triggers.add(new Trigger(moment, effect, deadlineNanos));
    }

    /** Injects a fault at the given point, after skipping {@code skipped} occurrences. */
    void at(Moment moment, int skipped, Effect effect, long deadlineNanos) {
        at(moment, skipped == 0 ? effect : new Effect(() -> at(moment, skipped - 1, effect, deadlineNanos), false),
                deadlineNanos);
    }

    /** Fires the oldest fault that waits for this moment. Returns whether a response is lost. */
    boolean onMoment(Moment moment) {
        for (Trigger trigger : triggers) {
            if (trigger.moment == moment && run.world().nowNanos() < trigger.deadlineNanos) {
                triggers.remove(trigger);
                // This event runs before the event that sends the output of the current event loop iteration.
                run.world().in(0, trigger.effect.action);
                return trigger.effect.losesResponse;
            }
        }
        return false;
    }

    /** The moment of a scripted fault that has not happened. */
    Optional<Moment> pendingMoment() {
        return triggers.stream().filter(each -> each.deadlineNanos == NO_DEADLINE).map(Trigger::moment).findFirst();
    }

    // ---- failures ----

    /** The test may catch its own assertions, as Awaitility does. */
    void onAssertion(AssertionError created) {
        if (role != Role.TEST) {
            run.fail("An assertion in process " + name + " failed: ", created);
        }
    }

    void onUncaught(Throwable thrown) {
        if (role != Role.APPLICATION || thrown instanceof Error) {
            run.fail(role == Role.TEST ? "" : "Process " + name + " threw ", thrown);
        } else {
            lastUncaught = thrown;
            note(Kind.TURNING_POINT, "a thread ends with " + thrown, null);
        }
    }

    void onExited(String reason) {
        boolean isExcused = run.hasHadFaultSince(lastFailureNanos);
        failures = isExcused ? 1 : failures + 1;
        lastFailureNanos = run.world().nowNanos();
        if (failures < MAX_FAILURES) {
            restartIn(RESTART_NANOS);
        } else {
            run.fail("Process " + name + " failed " + MAX_FAILURES + " times in a row without a fault: ",
                    lastUncaught != null ? lastUncaught : new AssertionError(reason));
        }
        lastUncaught = null;
    }
}
