package dev.seedlog.sim.storm;

/**
 * How the proxy forwards connections from one source (a node or a set of clients) to a node.
 *
 * @param requests whether bytes to the node are passed on
 * @param responses whether bytes from the node are passed on
 * @param delayNanos the delay in both directions
 */
record ProxyLink(boolean requests, boolean responses, long delayNanos) {

    /** No faults. */
    static final ProxyLink CLEAR = new ProxyLink(true, true, 0);
}
