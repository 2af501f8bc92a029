package dev.seedlog.simjvm;

import dev.seedlog.simjvm.agent.ProcessClassLoader;
import java.util.Map;
import java.util.Properties;

/**
 * The things that one life of a process does not share with the JVM.
 *
 * @param classes defines its classes, and so its static fields
 * @param properties all of its system properties
 * @param environment its variables besides those of the JVM
 */
public record OwnState(ProcessClassLoader classes, Properties properties, Map<String, String> environment) {

    /** Gives this state to the process of the calling thread, which must be its only one. */
    public void enter() {
        SimulatedThread.current().process().setOwnState(this);
        Thread.currentThread().setContextClassLoader(classes);
    }

    /** The JDK's pools give their threads the system's class loader, which means that of the application. */
    void adopt(Thread thread) {
        if (thread.getContextClassLoader() == ClassLoader.getSystemClassLoader()) {
            thread.setContextClassLoader(classes);
        }
    }
}
