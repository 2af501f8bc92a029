package dev.seedlog.simjvm.hook;

import java.io.InputStream;
import java.io.PrintStream;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.SocketImplFactory;
import java.nio.channels.spi.SelectorProvider;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The interface through which hooks access a simulated process. Only the currently scheduled thread (see {@link
 * ScheduledThread}) calls these methods.
 */
public interface HookedProcess {

    void start(Thread thread);

    Thread newVirtualThread(String name, Runnable task, boolean inheritsThreadLocals);

    void onUncaught(Thread thread, Throwable thrown);

    /** The process has created an exception that may be a bug, even if it is caught. */
    void onSuspicious(Throwable created);

    List<Thread> shutdownHooks();

    /** Runs the shutdown hooks and terminates the process. It does not return. */
    void exit(int status);

    /** Fails the run, because the caller does something that is not simulated. It does not return. */
    Error reject(String action, String remedy);

    /** The system properties of this life; null if it has those of the JVM. */
    @Nullable Properties properties();

    /** The environment variables that it has besides those of the JVM. */
    Map<String, String> environment();

    /** Its default locale and time zone, if it has its own properties. */
    LocaleHooks locales();

    /** The process stores a value in a class. */
    void onClassValue(ClassValue<?> values, Class<?> type);

    void onStaticRead(String fieldName, @Nullable Object value);

    void onStaticWrite(String fieldName);

    /** The replacement of standard input. */
    InputStream input();

    HookedFiles files();

    SelectorProvider selectorProvider();

    SocketImplFactory socketFactory();

    String nameOf(InetAddress address);

    /** The address of a host, or for null that of the process. */
    InetAddress resolve(@Nullable String host);

    /** The process's own instance of something that a JVM has once. */
    <T> T singleton(Class<T> type, Supplier<T> factory);

    void onPoolCreated(Object pool);

    void onPoolUsed(Object pool);

    /** The process unparks a thread that is not simulated. */
    void onOutsiderWoken(Thread outsider);

    /** A KafkaConsumer or KafkaShareConsumer returns these ConsumerRecords. */
    void onPoll(Object records);

    /** Returns a JDBC connection or its replacement. The bootstrap class loader cannot see the JDBC types. */
    Object onJdbcConnection(Object connection, Object source);

    boolean isLogged(Level level, String className);

    /** Logs a message with placeholders as in SLF4J. The last argument may be an exception. */
    void log(Level level, String className, String message, Object[] arguments);

    /** The replacement of standard output and standard error. Threads outside of the run still reach {@code shared}. */
    PrintStream output(PrintStream shared);

    /** Replaces the default handler of the JVM for this process. */
    void setUncaughtHandler(Thread.@Nullable UncaughtExceptionHandler handler);
}
