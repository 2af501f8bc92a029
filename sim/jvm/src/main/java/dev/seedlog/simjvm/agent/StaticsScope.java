package dev.seedlog.simjvm.agent;

import java.net.URL;
import java.security.ProtectionDomain;
import org.jspecify.annotations.Nullable;

/**
 * How widely a class's static fields are shared. The scope determines how the class's static initializer and static
 * field accesses are rewritten.
 */
public enum StaticsScope {
    /** All processes and runs share those of a library. Its initializer runs once, so outside of the simulation. */
    LIBRARY,
    /** The same, for the application's own classes. Their accesses are watched for state that outlives a crash. */
    APPLICATION,
    /** They belong to one life of a process. */
    LIFE;

    /** The scope of a class. The application's classes are those in a directory. */
    public static StaticsScope of(@Nullable ClassLoader loader, @Nullable ProtectionDomain domain) {
        if (ProcessClassLoader.isAbove(loader)) {
            return LIFE;
        }
        URL location = domain == null || domain.getCodeSource() == null ? null : domain.getCodeSource().getLocation();
        return location != null && location.getPath().endsWith("/") ? APPLICATION : LIBRARY;
    }
}
