package dev.seedlog.sim.fault;

import dev.seedlog.sim.plan.FaultKind;

/** Receives fault events so that they can be recorded in the operation history. */
@FunctionalInterface
public interface FaultListener {

    /** The points in a fault's lifecycle that are reported. */
    enum Moment {
        /** A fault with a duration starts. */
        BEGINS("start-"),
        /** It ends. */
        ENDS("stop-"),
        /** A fault without duration. */
        HAPPENS("");

        private final String prefix;

        Moment(String prefix) {
            this.prefix = prefix;
        }

        /** The prefix of the fault's name in histories. */
        String prefix() {
            return prefix;
        }
    }

    /** Ignores all faults. */
    FaultListener NONE = (kind, moment) -> {};

    /** A fault of this kind. */
    void onFault(FaultKind kind, Moment moment);
}
