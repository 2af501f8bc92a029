package dev.seedlog.simjvm.hook;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method as a hook, and lists the target methods that the Java agent intercepts with it. The hook's parameters
 * are the target's receiver followed by the target's arguments.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Hook {

    /** Where the hook is inserted. */
    enum At {
        /** The hook replaces calls of the method, which may be native. */
        CALL,
        /** The hook replaces the body if its {@linkplain Hook#when guard} holds. It may omit the last parameters. */
        BODY,
        /** The hook runs before the body. It may omit the last parameters. */
        ENTRY,
        /** The hook gets the first argument of its type, if there is one, and returns it or another one. */
        ARGUMENT,
        /** The hook runs before the method returns. It may have the receiver as its parameter. */
        EXIT,
        /** The hook gets the result of the method, and returns it or another one. */
        RESULT,
        /** The hook gets the value that is read from a static field, and returns it or another one. */
        READ
    }

    At at();

    /** The members, such as {@code java/lang/Thread.exit()V}. A name without a descriptor means all overloads. */
    String[] of();

    /** The guard of a replaced body: the name of a static method. */
    String when() default "isHeld";

    /** The class of the guard. */
    Class<?> in() default ScheduledThread.class;
}
