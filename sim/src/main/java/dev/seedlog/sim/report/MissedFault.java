package dev.seedlog.sim.report;

import dev.seedlog.sim.plan.Fault;

/**
 * A planned fault that was skipped or had no effect.
 *
 * @param fault the fault
 * @param reason for example {@code skipped: the process is down}
 */
public record MissedFault(Fault fault, String reason) {

    @Override
    public String toString() {
        return fault + " (" + reason + ")";
    }
}
