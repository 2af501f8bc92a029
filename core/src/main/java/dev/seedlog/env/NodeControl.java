package dev.seedlog.env;

import dev.seedlog.base.HostPort;

/**
 * Lets the code on a shard (an event loop thread) report readiness, shutdown and fatal errors to the process that hosts
 * it.
 */
public interface NodeControl {

    /** The node accepts clients at this address. */
    void ready(HostPort bootstrap);

    /** The levels of the node's loggers. */
    default LogLevels logLevels() {
        return LogLevels.NONE;
    }

    /** This shard has shut down cleanly. */
    void stopped();

    /**
     * The node cannot start or continue.
     *
     * @param exitStatus the exit status of the process: 2 for usage or configuration errors, otherwise 5
     * @param why the error, the affected object and the remedy
     */
    void fatal(int exitStatus, String why);
}
