package dev.seedlog.simjvm.hook;

import dev.seedlog.simjvm.hook.Hook.At;
import java.io.PrintStream;
import java.lang.System.Logger.Level;
import java.lang.invoke.CallSite;
import java.lang.invoke.ConstantCallSite;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.Arrays;
import java.util.function.UnaryOperator;
import java.util.logging.LogRecord;
import java.util.logging.SimpleFormatter;
import java.util.stream.Stream;

/**
 * Redirects a simulated thread's log lines to its simulated process. The lines bypass the logging backend, so a run
 * does not depend on the logging configuration.
 */
public final class LogHooks {

    private static volatile UnaryOperator<Object> loggerFilter = UnaryOperator.identity();

    private LogHooks() {
    }

    /** Sets a function that may replace each new logger of SLF4J. */
    public static void filterLoggers(UnaryOperator<Object> filter) {
        loggerFilter = filter;
    }

    @Hook(at = At.RESULT, of = "org/slf4j/LoggerFactory.getLogger(Ljava/lang/String;)Lorg/slf4j/Logger;")
    public static Object onLogger(Object logger) {
        return loggerFilter.apply(logger);
    }

    @Hook(at = At.READ, of = {"java/lang/System.out", "java/lang/System.err"})
    public static PrintStream output(PrintStream shared) {
        return ScheduledThread.isScheduled() ? ScheduledThread.require().process().output(shared) : shared;
    }

    /** Tomcat and the JDK use java.util.logging, whose own configuration has already filtered the record. */
    @Hook(at = At.BODY, of = "java/util/logging/Logger.log(Ljava/util/logging/LogRecord;)V", when = "isScheduled")
    public static void logRecord(Object logger, LogRecord record) {
        Level level = Stream.of(Level.ERROR, Level.WARNING, Level.INFO)
                .filter(each -> record.getLevel().intValue() >= each.getSeverity()).findFirst().orElse(Level.DEBUG);
        log(level, String.valueOf(record.getLoggerName()), 0,
                new Object[] {"{}", new SimpleFormatter().formatMessage(record), record.getThrown()});
    }

    /** Links the call of a logger's method such as {@code info} or {@code isInfoEnabled}. */
    public static CallSite linkLog(MethodHandles.Lookup caller, String level, MethodType type, MethodHandle original)
            throws ReflectiveOperationException {
        MethodHandles.Lookup lookup = MethodHandles.lookup();
        MethodHandle hook = lookup.findStatic(LogHooks.class, type.returnType() == void.class ? "log" : "isLogged",
                MethodType.methodType(type.returnType(), Level.class, String.class, int.class, Object[].class));
        int messageIndex = type.parameterCount() > 1 && type.parameterType(1).getName().endsWith(".Marker") ? 2 : 1;
        MethodHandle simulated = MethodHandles
                .insertArguments(hook, 0, Level.valueOf(level), caller.lookupClass().getName(), messageIndex)
                .asCollector(Object[].class, type.parameterCount()).asType(type);
        MethodHandle isHeld = lookup.findStatic(ScheduledThread.class, "isHeld", MethodType.methodType(boolean.class));
        return new ConstantCallSite(
                MethodHandles.guardWithTest(isHeld, simulated, original.asFixedArity().asType(type)));
    }

    private static boolean isLogged(Level level, String className, int messageIndex, Object[] call) {
        return ScheduledThread.isScheduled() && ScheduledThread.require().process().isLogged(level, className);
    }

    private static void log(Level level, String className, int messageIndex, Object[] call) {
        if (isLogged(level, className, messageIndex, call)) {
            Object[] rest = Arrays.copyOfRange(call, messageIndex + 1, call.length);
            ScheduledThread.require().process().log(level, className, String.valueOf(call[messageIndex]),
                    rest.length == 1 && rest[0] instanceof Object[] varargs ? varargs : rest);
        }
    }
}
