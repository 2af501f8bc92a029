package dev.seedlog.sim.report;

import dev.seedlog.sim.draw.Fault;

/**
 * A fault of a plan that was skipped or hit nothing.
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
