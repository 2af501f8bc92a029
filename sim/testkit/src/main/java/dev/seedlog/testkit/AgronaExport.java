package dev.seedlog.testkit;

import dev.seedlog.base.AgronaAccess;
import java.lang.invoke.MethodHandles.Lookup;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import org.agrona.DirectBuffer;

/**
 * Exports {@code jdk.internal.misc} to Agrona at run time, so that a test needs no JVM option. This relies on two
 * private members of the JDK; see {@code specs/design/testing.md#embedded-clusters-need-no-jvm-option}.
 */
final class AgronaExport {

    private static final String PACKAGE = "jdk.internal.misc";

    private AgronaExport() {
    }

    /**
     * Exports the package, unless a JVM option already did. Must be called before any Agrona buffer is used.
     *
     * @throws IllegalStateException if this JVM does not allow the export; the message shows the Maven and Gradle
     *     configuration to add
     */
    static void ensure() {
        Module javaBase = Object.class.getModule();
        Module agrona = DirectBuffer.class.getModule();
        if (javaBase.isExported(PACKAGE, agrona)) {
            return;
        }
        try {
            MethodType type = MethodType.methodType(void.class, String.class, Module.class);
            lookupIn(Module.class).findVirtual(Module.class, "implAddExports", type).invoke(javaBase, PACKAGE, agrona);
        } catch (Throwable e) {
            throw new IllegalStateException("""
                    Seedlog needs an option in this JVM.
                      Maven, in the configuration of Surefire: <argLine>%1$s</argLine>
                      Gradle: tasks.test { jvmArgs("%1$s") }""".formatted(AgronaAccess.JVM_FLAG), e);
        }
    }

    /** The factory is called by reflection, because javac's warning about it cannot be suppressed. */
    private static Lookup lookupIn(Class<?> type) throws ReflectiveOperationException {
        Class<?> factory = Class.forName("sun.reflect.ReflectionFactory");
        Constructor<?> constructor = (Constructor<?>) factory
                .getMethod("newConstructorForSerialization", Class.class, Constructor.class)
                .invoke(factory.getMethod("getReflectionFactory").invoke(null), Lookup.class,
                        Lookup.class.getDeclaredConstructor(Class.class));
        return (Lookup) constructor.newInstance(type);
    }
}
