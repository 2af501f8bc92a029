package dev.seedlog.sim.workload.hostile;

/**
 * One way in which the hostile test client deliberately misbehaves. An instance is used for an entire run, so it may
 * keep state.
 */
interface HostileAction {

    /** Starts the action. It may still be in progress when the next one starts. */
    void start(HostileClient client);
}
