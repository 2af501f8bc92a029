package dev.seedlog.simjvm.hook;

import dev.seedlog.simjvm.hook.Hook.At;
import java.lang.invoke.MethodType;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Speeds up lambda linking by hashing method types by class name. The JDK interns method types using identity hash
 * codes, which are all equal in this JVM, so linking a lambda would otherwise search thousands of types. This class
 * must not use lambdas itself.
 */
public final class MethodTypeHooks {

    private static volatile @Nullable Set<String> earlyClasses;

    private MethodTypeHooks() {
    }

    /** Starts to hash by names. A type of only these classes may already be interned, so it keeps its hash. */
    public static void enable(Class<?>[] loaded) {
        Set<String> names = new HashSet<>();
        for (Class<?> each : loaded) {
            names.add(each.getName());
        }
        earlyClasses = names;
    }

    /** Whether a type has a class that was loaded after {@link #enable}. */
    public static boolean hasLateClass(MethodType type) {
        Set<String> early = earlyClasses;
        if (early == null) {
            return false;
        }
        for (int i = 0; i < type.parameterCount(); i++) {
            if (isLate(type.parameterType(i), early)) {
                return true;
            }
        }
        return isLate(type.returnType(), early);
    }

    private static boolean isLate(Class<?> type, Set<String> early) {
        return !type.isPrimitive() && !early.contains(type.getName());
    }

    @Hook(at = At.BODY, of = "java/lang/invoke/MethodType.hashCode", when = "hasLateClass", in = MethodTypeHooks.class)
    public static int hashByNames(MethodType type) {
        int hash = type.returnType().getName().hashCode();
        for (int i = 0; i < type.parameterCount(); i++) {
            hash = 31 * hash + type.parameterType(i).getName().hashCode();
        }
        return hash;
    }
}
