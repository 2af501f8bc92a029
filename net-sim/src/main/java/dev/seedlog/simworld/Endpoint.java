package dev.seedlog.simworld;

import dev.seedlog.env.RandomSource;

/**
 * One end of a simulated connection, as seen by the simulator's process and network models. Programs use the
 * {@code Connection} interface instead.
 */
interface Endpoint {

    /** The earliest arrival time that keeps the order of what this end sends. */
    long inOrder(long time);

    boolean isBetween(SimHost one, SimHost other);

    /** Resets the connection. */
    void reset();

    /** Makes the connection half-open: nothing arrives anymore, without notice. */
    void silence();

    /** Called when a host has rebooted and lost its state for this connection. */
    void machineBooted(SimHost machine);

    /** The process has stopped cleanly. */
    void processExited();

    /** The process was killed. The kernel closes the connection. */
    void processKilled(RandomSource chance);

    /** The process was killed by a power failure. The peer gets no notice. */
    void powerLost(RandomSource chance);

    /** Resets both ends if this end has the given local port. */
    void disconnectIfAt(int port);
}
