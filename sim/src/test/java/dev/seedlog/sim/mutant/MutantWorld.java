package dev.seedlog.sim.mutant;

import static net.bytebuddy.matcher.ElementMatchers.isBridge;
import static net.bytebuddy.matcher.ElementMatchers.named;
import static net.bytebuddy.matcher.ElementMatchers.not;
import static net.bytebuddy.matcher.ElementMatchers.takesArguments;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.BiFunction;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.pool.TypePool;

/** Loads Seedlog's classes once more, with planted bugs. The correct classes are not affected. */
final class MutantWorld extends ClassLoader {

    private static final String OURS = "dev.seedlog.";
    /** SLF4J has one provider in a JVM. */
    private static final String LOGGING = "dev.seedlog.logging.";

    private final List<Bug> bugs;
    private final ClassFileLocator classFiles;

    private MutantWorld(List<Bug> bugs) {
        super(MutantWorld.class.getClassLoader());
        // Planted bugs test the simulator's checks, so an assertion must not stop the node first.
        clearAssertionStatus();
        this.bugs = bugs;
        this.classFiles = ClassFileLocator.ForClassLoader.of(getParent());
    }

    /**
     * A function of the faults (the name of a kind, or a constant of {@link VerdictOfSeed}) and a seed. It runs the
     * seed with this bug, and returns the kinds of its violations; empty if there are none.
     */
    static BiFunction<String, Long, String> with(Bug bug) {
        return with(bug, VerdictOfSeed.class);
    }

    /** A function that is loaded with the classes of a bug. */
    static BiFunction<String, Long, String> with(Bug bug, Class<?> function) {
        return with(List.of(bug), function);
    }

    /** The same for a bug with parts in several classes. */
    static BiFunction<String, Long, String> with(List<Bug> parts, Class<?> function) {
        MutantWorld world = new MutantWorld(parts);
        try {
            Class<?> run = world.loadClass(function.getName());
            return cast(run.getDeclaredConstructor().newInstance());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot make the world of " + parts, e);
        }
    }

    /** Loads a class, and all that it uses, with a bug. */
    static Class<?> load(Bug bug, Class<?> type) throws ClassNotFoundException {
        return load(List.of(bug), type);
    }

    /** The same for a bug with parts in several classes. */
    static Class<?> load(List<Bug> parts, Class<?> type) throws ClassNotFoundException {
        return new MutantWorld(parts).loadClass(type.getName());
    }

    @SuppressWarnings("unchecked")
    private static BiFunction<String, Long, String> cast(Object run) {
        return (BiFunction<String, Long, String>) run;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith(OURS) || name.startsWith(LOGGING)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? define(name) : loaded;
        }
    }

    private Class<?> define(String name) throws ClassNotFoundException {
        Bug bug = bugs.stream().filter(each -> each.className().equals(name)).findFirst().orElse(null);
        byte[] bytes = bug == null ? read(name) : plant(bug);
        return defineClass(name, bytes, 0, bytes.length);
    }

    /** Throws if the bug does not fit its method any more. */
    static void checkPlantable(Bug bug) {
        new MutantWorld(List.of(bug)).plant(bug);
    }

    private byte[] plant(Bug bug) {
        String name = bug.className();
        var type = TypePool.Default.of(classFiles).describe(name).resolve();
        String[] method = bug.method().split("/");
        var methods = named(method[0]).and(takesArguments(Integer.parseInt(method[1]))).and(not(isBridge()));
        if (type.getDeclaredMethods().filter(methods).size() != 1) {
            throw new IllegalStateException(bug + ": " + name + " has no method " + bug.method() + " any more");
        }
        return new ByteBuddy().redefine(type, classFiles)
                .visit(Advice.to(bug.advice(), classFiles).on(methods)).make().getBytes();
    }

    private byte[] read(String name) throws ClassNotFoundException {
        try (InputStream in = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (in == null) {
                throw new ClassNotFoundException(name);
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
