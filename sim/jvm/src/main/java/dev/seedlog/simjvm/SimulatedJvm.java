package dev.seedlog.simjvm;

import dev.seedlog.base.HostPort;
import dev.seedlog.env.NodeProgram;
import dev.seedlog.simjvm.agent.Agent;
import dev.seedlog.simjvm.hook.ScheduledThread;
import dev.seedlog.simjvm.hook.StaticFields;
import dev.seedlog.simworld.SimWorld;
import dev.seedlog.simworld.engine.IoObserver;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Runs the Java processes of one simulation run. The thread that opens this object is called the driver. The driver
 * must also run the simulation and close this object. A JVM supports only one run at a time, because runs share static
 * fields.
 */
public final class SimulatedJvm implements AutoCloseable {

    /** Spring Boot's JVM-wide threads would belong to the first process, and its logs are captured. */
    private static final Map<String, String> PROPERTIES = Map.of(
            "spring.backgroundpreinitializer.ignore", "true",
            "spring.main.banner-mode", "off",
            "org.springframework.boot.logging.LoggingSystem", "none");
    private static final Semaphore ONE_RUN = new Semaphore(1, true);
    private static final AtomicBoolean HAS_WAITED = new AtomicBoolean();

    private final SimWorld world;
    private final Hosts hosts;
    private final Scheduler scheduler = new Scheduler();
    private final Directories directories = new Directories();
    private final List<JavaProcess> processes = new ArrayList<>();
    private final Deque<Runnable> calls = new ArrayDeque<>();
    private final List<String> addedProperties = new ArrayList<>();

    /** The main method of a process. */
    @FunctionalInterface
    public interface Main {
        void run() throws Throwable;
    }

    private SimulatedJvm(SimWorld world) {
        this.world = world;
        this.hosts = new Hosts(world);
    }

    /**
     * Starts a run, first waiting for any other thread's run to finish.
     *
     * @throws IllegalStateException if the agent does not work, or if the caller is part of another run
     */
    public static SimulatedJvm open(SimWorld world) {
        if (!Agent.hasOptions() || Agent.problem().isPresent()) {
            throw new IllegalStateException(
                    Agent.problem().orElse("The JVM was started without the agent or -XX:hashCode=2."));
        }
        if (ScheduledThread.isHeld() || ScheduledThread.isDriver()) {
            throw new IllegalStateException("Simulations cannot be nested.");
        }
        SimulatedJvm jvm = new SimulatedJvm(world);
        if (ONE_RUN.availablePermits() == 0 && !HAS_WAITED.getAndSet(true)) {
            System.err.println("A JVM runs one simulation at a time; fork more JVMs to run them in parallel.");
        }
        ONE_RUN.acquireUninterruptibly();
        jvm.begin();
        return jvm;
    }

    private void begin() {
        ScheduledThread.setDriver(Thread.currentThread());
        scheduler.begin();
        StaticFields.beforeRun(world.random("static fields").nextLong());
        PROPERTIES.forEach((name, value) -> {
            if (System.getProperties().putIfAbsent(name, value) == null) {
                addedProperties.add(name);
            }
        });
        world.observeIo(new IoObserver() {
            @Override
            public void afterEvent() {
                unwindEnded();
            }
        });
    }

    /**
     * A program for one shard. Its process ends with its last thread that is no daemon, with status 1 if a thread has
     * thrown an exception. A {@link #failure} ends the run of the world.
     */
    public NodeProgram program(Main main, ProcessObserver observer) {
        return (env, control) -> {
            JavaProcess process = new JavaProcess(world, scheduler, env, control, main, observer, directories, hosts);
            processes.add(process);
            return process;
        };
    }

    private void unwindEnded() {
        for (int i = processes.size() - 1; i >= 0; i--) {
            if (processes.get(i).hasEnded()) {
                JavaProcess ended = processes.remove(i);
                scheduler.kill(ended.threads());
                ended.observer().onEnded();
                ended.release();
            }
        }
    }

    /**
     * Forwards a {@code localhost} port to another host, for every process that does not itself listen on that port.
     */
    public void forward(int localPort, HostPort to) {
        hosts.forward(localPort, to);
    }

    /** Deletes the directory of a host whose process has ended in an earlier event. */
    public void eraseFiles(String machine) {
        directories.erase(machine);
    }

    /** Whether the calling thread belongs to a process of this run. */
    public boolean isInside() {
        return scheduler.isInside();
    }

    /**
     * Blocks the calling simulated thread until the driver has {@linkplain #runCall run} an action. The action runs
     * between two events, so it may change and run the world. Its exceptions are thrown to the caller.
     */
    public <T> T callOnDriver(Supplier<T> action) {
        return ServerThread.callOn(calls::add, action::get);
    }

    public boolean hasCall() {
        return !calls.isEmpty();
    }

    /** Runs the oldest action that waits for the driver. */
    public void runCall() {
        calls.remove().run();
    }

    /** Lets the calling simulated thread sleep. An interrupt stays pending. */
    public void sleep(long nanos) {
        SimulatedThread.current().block(SimulatedThread.Wait.DRIVER, nanos);
    }

    /** The first escape, deadlock or exceeded limit. */
    public Optional<ProcessFailure> failure() {
        return Optional.ofNullable(scheduler.failure());
    }

    /** The stacks of the threads that run application code, as indented lines. */
    public String stacks() {
        return scheduler.stacks();
    }

    /** Whether a debugger may be attached, so that real time has no limits. */
    public static boolean isDebugged() {
        return Watchdog.IS_DEBUGGED;
    }

    /** Ends all threads, without their finally blocks. */
    @Override
    public void close() {
        try {
            scheduler.killAll();
            processes.forEach(JavaProcess::release);
        } finally {
            directories.eraseAll();
            addedProperties.forEach(System::clearProperty);
            StaticFields.afterRun();
            ScheduledThread.setDriver(null);
            ONE_RUN.release();
        }
    }
}
