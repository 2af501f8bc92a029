package dev.seedlog.simjvm.agent;

import dev.seedlog.simjvm.hook.FileHooks;
import dev.seedlog.simjvm.hook.LogHooks;
import dev.seedlog.simjvm.hook.MethodTypeHooks;
import dev.seedlog.simjvm.hook.NativeThreads;
import java.io.IOException;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.sql.DriverManager;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;

/**
 * Instruments classes for simulation. Selected JDK classes are rewritten in place, and application and library classes
 * are rewritten as they load.
 */
final class Transformer implements ClassFileTransformer {

    /** The static fields of these would otherwise keep the pool or the directory of the first process. */
    private static final List<String> INITIALIZED_EARLY = List.of("java.util.concurrent.CompletableFuture",
            "java.util.concurrent.ForkJoinPool", "java.util.concurrent.SubmissionPublisher",
            "java.util.stream.AbstractTask", "java.io.File$TempDirectory", "java.nio.file.TempFileHelper");

    private final HookTable hooks = new HookTable();

    private Transformer() {
    }

    /** @throws NoSuchMethodException if the JDK is missing a method that must be hooked */
    static void install(Instrumentation jvm)
            throws IOException, ReflectiveOperationException, UnmodifiableClassException {
        Transformer transformer = new Transformer();
        for (String name : INITIALIZED_EARLY) {
            Class.forName(name);
        }
        for (String name : transformer.hooks.jdkClasses()) {
            Class.forName(name.replace('/', '.'), false, ClassLoader.getPlatformClassLoader());
        }
        // The hooks and the rewriters load their own classes now, because a class cannot load while it is rewritten.
        NativeThreads.unpark(Thread.currentThread());
        NativeThreads.park(false, 1);
        ClassRewriter.rewrite(Agent.classFile("java/lang/Thread"), Treatment.APPLICATION, StaticsScope.APPLICATION,
                transformer.hooks);
        StaticsScope.of(Transformer.class.getClassLoader(), Transformer.class.getProtectionDomain());
        FileHooks.markTemporaryDirectory();
        LogHooks.filterLoggers(logger -> NodeLogger.wrap(logger));

        jvm.addTransformer(transformer, true);
        jvm.retransformClasses(Stream.of(jvm.getAllLoadedClasses())
                .filter(type -> (type.getClassLoader() == null || type == DriverManager.class)
                        && jvm.isModifiableClass(type))
                .filter(type -> transformer.isRewritten(Type.getInternalName(type), null)).toArray(Class<?>[]::new));
        transformer.hooks.requireApplied();
        MethodTypeHooks.enable(jvm.getAllLoadedClasses());
    }

    private boolean isRewritten(String name, @Nullable ClassLoader loader) {
        return Treatment.of(name, loader) != Treatment.NAMED_METHODS || hooks.hasMethodsOf(name);
    }

    private byte[] rewrite(@Nullable ClassLoader loader, String name, ProtectionDomain domain, byte[] bytes) {
        return ClassRewriter.rewrite(bytes, Treatment.of(name, loader), StaticsScope.of(loader, domain), hooks);
    }

    @Override
    public byte @Nullable [] transform(@Nullable ClassLoader loader, @Nullable String name,
            @Nullable Class<?> redefined,
            ProtectionDomain domain, byte[] bytes) {
        if (name == null || !isRewritten(name, loader)) {
            return null;
        }
        try {
            ClassFile file = redefined == null && loader instanceof ProcessClassLoader own
                    ? own.ownFile(name.replace('/', '.')) : null;
            return file == null ? rewrite(loader, name, domain, bytes)
                    : file.rewrittenBy(() -> rewrite(loader, name, domain, bytes));
        } catch (RuntimeException | LinkageError e) {
            // The JVM would drop the exception silently.
            System.err
                    .println("Seedlog failed to rewrite " + name + ", so its clocks and locks are not simulated: " + e);
            return null;
        }
    }
}
