package dev.seedlog.simjvm.agent;

import java.beans.Introspector;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.ResourceBundle;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Gives each incarnation of a simulated process its own static fields by reloading classes from the test's class path.
 * The static initializers of those classes run inside the simulation, so any threads they start terminate with the
 * process.
 *
 * <p>Some classes are shared with the test instead of being reloaded. A shared class cannot see reloaded classes, so
 * every type in its signatures must also be shared.
 */
public final class ProcessClassLoader extends URLClassLoader {
    /**
     * These packages must be shared: the test kit inspects Kafka client objects, logging is bound only once, and a JVM
     * can load a native library only once.
     */
    private static final List<String> SHARED = List.of("org.apache.kafka.clients.", "org.apache.kafka.common.",
            "org.apache.kafka.server.", "org.apache.kafka.shaded.", "org.apache.kafka.streams.", "ch.qos.logback.",
            "org.apache.logging.", "org.rocksdb.", "org.xerial.snappy.", "com.github.luben.zstd.", "net.jpountz.",
            "com.sun.jna.");

    private final Predicate<String> isShared;
    private final List<Map.Entry<ClassValue<?>, Class<?>>> valuesInSharedClasses = new ArrayList<>();
    private final boolean sharesLibraries;
    private final Consumer<String> onDefined;

    /**
     * @param isShared selects additional classes to share with the test, by name
     * @param sharesLibraries whether only the classes in directories are defined again
     * @param onDefined gets the name of each class that it defines
     */
    public ProcessClassLoader(ClassLoader ofTest, Predicate<String> isShared, boolean sharesLibraries,
            Consumer<String> onDefined) {
        super(new URL[0], ofTest);
        this.onDefined = onDefined;
        this.isShared = isShared;
        this.sharesLibraries = sharesLibraries;
    }

    /** Whether a loader is of this kind, or descends from one. */
    static boolean isAbove(@Nullable ClassLoader loader) {
        return loader != null && (loader instanceof ProcessClassLoader || isAbove(loader.getParent()));
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        Class<?> loaded = findLoadedClass(name);
        if (loaded != null) {
            return loaded;
        }
        ClassFile file = ownFile(name);
        if (file == null) {
            return loadShared(name);
        }
        ClassFile.Origin origin = file.origin();
        String packageName = name.substring(0, Math.max(0, name.lastIndexOf('.')));
        if (origin.manifest() != null && getDefinedPackage(packageName) == null) {
            definePackage(packageName, origin.manifest(), origin.source().getLocation());
        }
        onDefined.accept(name);
        return defineClass(name, file.bytes(), 0, file.bytes().length, origin.source());
    }

    /** A proxy that the test has generated for a class does not fit the process's copy of that class. */
    private Class<?> loadShared(String name) throws ClassNotFoundException {
        int nested = name.indexOf('$');
        if (nested > 0 && !isShared.test(name) && ownFile(name.substring(0, nested)) != null) {
            throw new ClassNotFoundException(name);
        }
        return getParent().loadClass(name);
    }

    /** Notes a value of one of its classes in a shared class, which would keep this loader for ever (JDK-8136353). */
    public void onClassValue(ClassValue<?> values, Class<?> type) {
        if (values.getClass().getClassLoader() == this && type.getClassLoader() != this) {
            valuesInSharedClasses.add(Map.entry(values, type));
        }
    }

    /** Removes its classes from the JDK's caches, so that the JVM can unload them. */
    public void release() {
        valuesInSharedClasses.forEach(each -> each.getKey().remove(each.getValue()));
        ResourceBundle.clearCache(this);
        Introspector.flushCaches();
    }

    /** The file of a class that this loader defines; null for a shared or a generated class. */
    @Nullable ClassFile ownFile(String name) {
        if (name.startsWith("java.") || Treatment.of(name.replace('.', '/'), this) != Treatment.APPLICATION
                || SHARED.stream().anyMatch(name::startsWith) || isShared.test(name)) {
            return null;
        }
        return ClassFile.find(getParent(), name).filter(file -> switch (file.origin().kind()) {
            case DIRECTORY -> true;
            case LIBRARY -> !sharesLibraries;
            // A database in memory lives in the static fields of its driver.
            case JDBC_DRIVER -> false;
        }).orElse(null);
    }
}
