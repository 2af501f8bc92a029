package dev.seedlog.simjvm;

/**
 * A daemon thread that substitutes for a virtual thread in a simulation. A real virtual thread would depend on JVM-wide
 * carrier threads and timers.
 */
final class VirtualThreadStandIn extends Thread {

    VirtualThreadStandIn(String name, Runnable task, boolean inheritsThreadLocals) {
        super(null, task, name, 0, inheritsThreadLocals);
        setDaemon(true);
    }
}
