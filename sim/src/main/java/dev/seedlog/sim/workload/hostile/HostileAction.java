package dev.seedlog.sim.workload.hostile;

/** One kind of misbehavior. An instance serves a whole run, so it may keep state. */
interface HostileAction {

    /** Starts the action. It may still be in progress when the next one starts. */
    void start(HostileClient client);
}
