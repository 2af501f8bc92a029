package dev.seedlog.simjvm;

/** A daemon thread in place of a virtual one, whose carriers and timers would belong to the whole JVM. */
final class VirtualThreadStandIn extends Thread {

    VirtualThreadStandIn(String name, Runnable task, boolean inheritsThreadLocals) {
        super(null, task, name, 0, inheritsThreadLocals);
        setDaemon(true);
    }
}
