package dev.seedlog.real.plugin;

import dev.seedlog.env.plugin.PluginException;
import java.util.Arrays;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Describes the exceptions of running plugins. Their messages are omitted, because they may quote a credential. */
public final class PluginFailures {

    private static final Logger LOG = LoggerFactory.getLogger(PluginFailures.class);
    /** A chain of causes can be circular. */
    private static final int MAX_CAUSES = 20;

    private PluginFailures() {
    }

    /** Returns the type and origin of an exception. The stack trace is logged at the DEBUG level. */
    public static PluginException of(String plugin, Throwable failure) {
        if (LOG.isDebugEnabled()) {
            LOG.debug("The {} failed", plugin, withoutMessages(failure));
        }
        Throwable root = rootCause(failure);
        return PluginException
                .failed("the " + plugin + " threw " + root.getClass().getName() + " at "
                        + location(root.getStackTrace()));
    }

    /** A copy of an exception and its causes that has only their types and stack traces. */
    public static Throwable withoutMessages(Throwable failure) {
        return withoutMessages(failure, MAX_CAUSES);
    }

    private static Throwable withoutMessages(Throwable failure, int maxCauses) {
        Throwable cause = failure.getCause();
        Throwable copy = new Throwable(failure.getClass().getName(),
                cause == null || maxCauses == 0 ? null : withoutMessages(cause, maxCauses - 1));
        copy.setStackTrace(failure.getStackTrace());
        return copy;
    }

    static Throwable rootCause(Throwable failure) {
        Throwable root = failure;
        for (int depth = 0; depth < MAX_CAUSES && root.getCause() != null; depth++) {
            root = root.getCause();
        }
        return root;
    }

    /** The innermost stack frame outside of the JDK's base module. */
    static String location(StackTraceElement[] stack) {
        return Arrays.stream(stack).filter(frame -> !"java.base".equals(frame.getModuleName())).findFirst()
                .map(frame -> frame.getClassName() + "." + frame.getMethodName() + ":" + frame.getLineNumber())
                .orElse("an unknown location");
    }
}
