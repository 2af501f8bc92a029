package dev.seedlog.simjvm;

import dev.seedlog.simjvm.agent.ProcessClassLoader;
import dev.seedlog.simjvm.hook.LocaleHooks;
import java.util.Map;
import java.util.Properties;

/**
 * State that is normally JVM-wide but is private to one incarnation of a simulated process.
 *
 * @param classes the class loader that gives the process its own classes and static fields
 * @param properties the process's complete system properties
 * @param environment the process's environment variables, in addition to the JVM's variables
 * @param locales the process's default locale and time zone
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
