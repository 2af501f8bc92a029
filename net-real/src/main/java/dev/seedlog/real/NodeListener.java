package dev.seedlog.real;

import dev.seedlog.base.HostPort;

/**
 * Receives a node's lifecycle events. Callbacks run on the node's threads and must not block or exit the process; leave
 * that to the thread waiting in {@link RealNode#awaitEnd}. Termination is reported only once, through either
 * {@link #fatal} or {@link #stopped()}.
 */
public interface NodeListener {

    /** The node is ready for clients. */
    void ready(HostPort bootstrap);

    /**
     * The node has failed. Its sockets are closed.
     *
     * @param exitStatus the exit status for the process, never 0
     * @param why the error, the affected object and the remedy
     */
    void fatal(int exitStatus, String why);

    /** All shards have shut down cleanly. */
    void stopped();
}
