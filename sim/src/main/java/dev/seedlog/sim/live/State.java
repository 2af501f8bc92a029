package dev.seedlog.sim.live;

import java.util.EnumSet;
import java.util.Set;

/** The phases of a workload run against a real cluster, in order. */
enum State {
    /** Clients run their workload, with faults. */
    WORKING,
    /** Clients finish their pending operations, and faults are ended. */
    HEALING,
    /** Clients finish their pending operations on a healthy cluster. */
    FINISHING,
    /** Waits for batches that may still be in flight. */
    SETTLING,
    /** All partitions are read completely. */
    AUDITING,
    /** Everything was read, or it took too long. */
    OVER;

    /** The states that may follow this one. */
    Set<State> next() {
        return switch (this) {
            case WORKING -> EnumSet.of(HEALING, OVER);
            case HEALING -> EnumSet.of(FINISHING, OVER);
            case FINISHING -> EnumSet.of(SETTLING, OVER);
            case SETTLING -> EnumSet.of(AUDITING, OVER);
            case AUDITING -> EnumSet.of(OVER);
            case OVER -> EnumSet.noneOf(State.class);
        };
    }
}
