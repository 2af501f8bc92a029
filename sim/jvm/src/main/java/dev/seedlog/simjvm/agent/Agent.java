package dev.seedlog.simjvm.agent;

import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.lang.reflect.Method;
import java.security.ProtectionDomain;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The Java agent's entry point. An agent failure never stops the JVM; it only fails the tests that need the agent. */
public final class Agent {

    /** This class must not use them, or the application's class loader would define them. */
    private static final List<String> HOOK_CLASSES = List.of("Hook", "Hook$At", "HookedThread", "HookedProcess",
            "ProcessKilled", "ScheduledThread", "NativeThreads", "StaticFields", "StaticFields$Counter", "ThreadHooks",
            "ValueHooks", "ProcessHooks", "HookedFiles", "FileHooks", "NetworkHooks",
            "EscapeHooks", "PropertyHooks", "LocaleHooks", "LogHooks", "MethodTypeHooks", "ReferenceHooks");
    private static final List<String> OPENED_PACKAGES =
            List.of("jdk.internal.misc", "java.lang", "java.util.concurrent.locks", "sun.net.www.http");

    private static volatile boolean isLoaded;
    private static volatile @Nullable String problem;

    private Agent() {
    }

    /** Called by the JVM for the option {@code -javaagent}. */
    public static void premain(@Nullable String arguments, Instrumentation jvm) {
        if (isLoaded) {
            return;
        }
        isLoaded = true;
        try {
            openJdk(jvm, Agent.class.getModule());
            for (String name : HOOK_CLASSES) {
                openJdk(jvm, defineInBootstrapLoader("dev/seedlog/simjvm/hook/" + name).getModule());
            }
            Transformer.install(jvm);
        } catch (IOException | ReflectiveOperationException | UnmodifiableClassException | RuntimeException
                | LinkageError e) {
            problem =
                    "The simulation does not support " + jdk() + " (" + e + "); run it on a current OpenJDK 25.";
        }
    }

    /** Whether the JVM has the agent and {@code -XX:hashCode=2}, which gives all objects one identity hash. */
    @SuppressWarnings("IdentityBinaryExpression") // The operands are two different objects.
    public static boolean hasOptions() {
        return isLoaded && new Object().hashCode() == new Object().hashCode();
    }

    /** The reason why the agent does not work in this JVM, as a sentence. */
    public static Optional<String> problem() {
        return Optional.ofNullable(problem);
    }

    /** The JDK's name in reports. A seed repeats only on the same one. */
    public static String jdk() {
        return "JDK " + System.getProperty("java.version");
    }

    private static void openJdk(Instrumentation jvm, Module to) {
        Map<String, Set<Module>> opens = new HashMap<>();
        OPENED_PACKAGES.forEach(name -> opens.put(name, Set.of(to)));
        jvm.redefineModule(Object.class.getModule(), Set.of(to), Map.of(), opens, Set.of(), Map.of());
    }

    /** Appending a jar to the boot class path would need a temporary file, and disable class data sharing. */
    private static Class<?> defineInBootstrapLoader(String name) throws IOException, ReflectiveOperationException {
        byte[] bytes = classFile(name);
        Class<?> unsafe = Class.forName("jdk.internal.misc.Unsafe");
        Method define = unsafe.getMethod("defineClass", String.class, byte[].class, int.class, int.class,
                ClassLoader.class, ProtectionDomain.class);
        return (Class<?>) define.invoke(unsafe.getMethod("getUnsafe").invoke(null), name, bytes, 0, bytes.length, null,
                null);
    }

    static byte[] classFile(String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(ClassLoader.getSystemResourceAsStream(name + ".class"), name)) {
            return in.readAllBytes();
        }
    }
}
