package dev.seedlog.testkit;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.RandomSource;
import dev.seedlog.sim.plan.Durations;
import dev.seedlog.sim.plan.FaultGenerator;
import dev.seedlog.testkit.Supervisor.Effect;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A random fault that disrupts calls between two application processes, such as a delayed or lost HTTP response. It
 * consists of a description for the failure report and an action that injects the fault.
 */
record CallFault(String words, Runnable action) {

    /** Longer than the timeouts that callers commonly have. */
    private static final int MAX_DELAY_MS = 40_000;

    /** Generates a fault that starts now, or returns empty if no victim has made or received a call yet. */
    static Optional<CallFault> generate(SimulatedRun run, List<Supervisor> victims, long deadlineNanos,
            RandomSource random) {
        List<Supervisor> all = run.processes(Supervisor.Role.APPLICATION).toList();
        List<CallFault> choices = new ArrayList<>();
        long nanos = Nanos.ofMillis(FaultGenerator.mostlyShortMs(random, MAX_DELAY_MS));
        for (Supervisor caller : all) {
            for (Supervisor callee : all) {
                if (caller.calls().callees().contains(callee.name())
                        && (victims.contains(caller) || victims.contains(callee))) {
                    choices.addAll(ofLink(run, caller, callee, nanos));
                    choices.add(afterCall("lose the response to ", caller, Effect.LOST_RESPONSE, deadlineNanos));
                }
            }
            if (victims.contains(caller) && !caller.calls().callees().isEmpty()) {
                choices.add(afterCall("crash ", caller,
                        new Effect(() -> caller.crash(Supervisor.RESTART_NANOS), true), deadlineNanos));
            }
        }
        return choices.isEmpty() ? Optional.empty() : Optional.of(choices.get(random.nextInt(choices.size())));
    }

    private static CallFault afterCall(String verb, Supervisor caller, Effect effect, long deadlineNanos) {
        return new CallFault(verb + caller.name() + " " + Moment.AFTER_CALL.words(),
                () -> caller.at(Moment.AFTER_CALL, effect, deadlineNanos));
    }

    private static List<CallFault> ofLink(SimulatedRun run, Supervisor caller, Supervisor callee, long nanos) {
        String duration = " for " + Durations.text(nanos);
        return List.of(new CallFault("delay responses of " + callee.name() + " to " + caller.name() + duration, () -> {
            run.onFault(nanos);
            run.world().network().clog(callee.machine(), caller.machine(), nanos);
        }), new CallFault("partition " + caller.name() + " from " + callee.name() + duration,
                () -> caller.partitionFrom(List.of(callee.machine()), nanos)));
    }
}
