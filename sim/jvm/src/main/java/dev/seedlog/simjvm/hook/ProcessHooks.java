package dev.seedlog.simjvm.hook;

import dev.seedlog.simjvm.hook.Hook.At;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Constructor;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import org.jspecify.annotations.Nullable;

/** Hooks that give each simulated process its own version of JVM-wide facilities, such as shutdown and thread pools. */
public final class ProcessHooks {

    private static final String POLL = ".poll(Ljava/time/Duration;)Lorg/apache/kafka/clients/consumer/ConsumerRecords;";
    private static final String CONCURRENT = "java/util/concurrent/";

    private ProcessHooks() {
    }

    private static HookedProcess process() {
        return ScheduledThread.require().process();
    }

    @Hook(at = At.BODY, of = "java/lang/Runtime.exit")
    public static void exit(Runtime runtime, int status) {
        process().exit(status);
    }

    @Hook(at = At.BODY, of = "java/lang/Runtime.halt")
    public static void halt(Runtime runtime, int status) {
        process().shutdownHooks().clear();
        process().exit(status);
    }

    @Hook(at = At.BODY, of = "java/lang/Thread.setDefaultUncaughtExceptionHandler")
    public static void setUncaughtHandler(Thread.@Nullable UncaughtExceptionHandler handler) {
        process().setUncaughtHandler(handler);
    }

    @Hook(at = At.BODY, of = "java/lang/Runtime.addShutdownHook", when = "isScheduled")
    public static void addShutdownHook(Runtime runtime, Thread hook) {
        process().shutdownHooks().add(hook);
    }

    @Hook(at = At.BODY, of = "java/lang/Runtime.removeShutdownHook", when = "isScheduled")
    public static boolean removeShutdownHook(Runtime runtime, Thread hook) {
        return process().shutdownHooks().remove(hook);
    }

    /** A static registry adds its shutdown hook only once, and that hook would close the contexts of all processes. */
    @Hook(at = At.READ, of = "org/springframework/boot/SpringApplication.shutdownHook")
    public static Object shutdownRegistry(Object shared) {
        return ScheduledThread.isScheduled() ? ownInstance(shared.getClass()) : shared;
    }

    static <T> T ownInstance(Class<T> type) {
        return process().singleton(type, () -> {
            try {
                Constructor<T> constructor = type.getDeclaredConstructor();
                constructor.setAccessible(true);
                return constructor.newInstance();
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("failed to create a " + type.getName() + " for this process", e);
            }
        });
    }

    @Hook(at = At.CALL,
            of = "java/lang/management/ManagementFactory.getPlatformMBeanServer()Ljavax/management/MBeanServer;")
    public static MBeanServer beanServer() {
        return ScheduledThread.isScheduled()
                ? process().singleton(MBeanServer.class, MBeanServerFactory::newMBeanServer)
                : ManagementFactory.getPlatformMBeanServer();
    }

    /** The JVM's collectors and logging outlive a process. They would keep its memory, and call it after its end. */
    @Hook(at = At.BODY, when = "isScheduled", of = {"sun/management/NotificationEmitterSupport.addNotificationListener",
        "sun/management/NotificationEmitterSupport.removeNotificationListener",
        "ch/qos/logback/classic/LoggerContext.addListener", "ch/qos/logback/classic/LoggerContext.addTurboFilter"})
    public static void skipListener() {
        // A process sees neither real collections nor the log lines of others.
    }

    @Hook(at = At.ENTRY, of = "java/lang/ClassValue.getFromHashMap")
    public static void onClassValue(ClassValue<?> values, Class<?> type) {
        if (ScheduledThread.isHeld()) {
            process().onClassValue(values, type);
        }
    }

    @Hook(at = At.READ, of = {CONCURRENT + "ForkJoinPool.common", CONCURRENT + "CompletableFuture.ASYNC_POOL",
        "jdk/internal/net/http/HttpClientImpl.ASYNC_POOL"})
    public static Executor commonPool(Executor shared) {
        return ScheduledThread.isScheduled()
                ? process().singleton(ForkJoinPool.class, () -> new ForkJoinPool(ValueHooks.PROCESSORS)) : shared;
    }

    @Hook(at = At.READ, of = CONCURRENT + "CompletableFuture$Delayer.delayer")
    public static ScheduledThreadPoolExecutor delayer(ScheduledThreadPoolExecutor shared) {
        return ScheduledThread.isScheduled() ? process().singleton(ScheduledThreadPoolExecutor.class,
                () -> new ScheduledThreadPoolExecutor(1, shared.getThreadFactory())) : shared;
    }

    @Hook(at = At.EXIT, of = {CONCURRENT + "ThreadPoolExecutor.<init>", CONCURRENT + "ForkJoinPool.<init>",
        "java/util/Timer.<init>"})
    public static void onPoolCreated(Object pool) {
        if (ScheduledThread.isScheduled()) {
            process().onPoolCreated(pool);
        }
    }

    @Hook(at = At.ENTRY, of = {CONCURRENT + "ThreadPoolExecutor.execute", CONCURRENT + "ForkJoinPool.signalWork",
        CONCURRENT + "ScheduledThreadPoolExecutor.delayedExecute", "java/util/Timer.sched"})
    public static void onPoolUsed(Object pool) {
        if (ScheduledThread.isScheduled()) {
            process().onPoolUsed(pool);
        }
    }

    /** Executors, callbacks and listener containers would swallow these. */
    @Hook(at = At.EXIT, of = {"java/lang/AssertionError.<init>", "java/util/ConcurrentModificationException.<init>"})
    public static void onSuspicious(Throwable created) {
        if (ScheduledThread.isScheduled()) {
            process().onSuspicious(created);
        }
    }

    @Hook(at = At.RESULT, of = {"org/apache/kafka/clients/consumer/KafkaConsumer" + POLL,
        "org/apache/kafka/clients/consumer/KafkaShareConsumer" + POLL})
    public static Object onPoll(Object records) {
        if (ScheduledThread.isScheduled()) {
            process().onPoll(records);
        }
        return records;
    }

    /** Called with the result and the receiver of each method that may open a JDBC connection. */
    public static @Nullable Object onJdbcConnection(@Nullable Object connection, Object source) {
        return connection != null && ScheduledThread.isScheduled() ? process().onJdbcConnection(connection, source)
                : connection;
    }

    /** All processes share the drivers. */
    @Hook(at = At.BODY, of = "java/sql/DriverManager.deregisterDriver", when = "isScheduled")
    public static void keepDriver() {
        // The next life needs it.
    }

    /** Standard input is a terminal at which nothing is typed. Many programs read it only to stay alive. */
    @Hook(at = At.READ, of = "java/lang/System.in")
    public static InputStream input(InputStream shared) {
        return ScheduledThread.isScheduled() ? process().input() : shared;
    }
}
