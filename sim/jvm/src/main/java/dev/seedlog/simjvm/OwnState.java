package dev.seedlog.simjvm;

import dev.seedlog.simjvm.agent.ProcessClassLoader;
import dev.seedlog.simjvm.hook.LocaleHooks;
import java.util.Map;
import java.util.Properties;

/**
 * The things that one life of a process does not share with the JVM.
 *
 * @param classes defines its classes, and so its static fields
 * @param properties all of its system properties
 * @param environment its variables besides those of the JVM
 * @param locales its default locale and time zone
 */
public record OwnState(ProcessClassLoader classes, Properties properties, Map<String, String> environment,
        LocaleHooks locales) {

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
