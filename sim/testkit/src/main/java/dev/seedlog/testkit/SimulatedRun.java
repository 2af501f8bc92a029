package dev.seedlog.testkit;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.config.GroupConfigKey;
import dev.seedlog.env.Connection;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.ClusterSpec;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.journal.CommittedRecords;
import dev.seedlog.sim.journal.Journal;
import dev.seedlog.sim.journal.Journal.Kind;
import dev.seedlog.sim.oracle.EventRate;
import dev.seedlog.sim.page.RunRecording;
import dev.seedlog.sim.plan.Durations;
import dev.seedlog.sim.report.TimedEvent;
import dev.seedlog.sim.report.Timeline;
import dev.seedlog.sim.rule.Interception;
import dev.seedlog.simjvm.SimulatedJvm;
import dev.seedlog.simworld.SimWorld;
import dev.seedlog.simworld.engine.HostEvent;
import dev.seedlog.simworld.engine.SimFailure;
import dev.seedlog.testkit.Supervisor.Role;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Executes a simulated test once, with one {@link FaultPlan} and a new cluster. This class is the implementation behind
 * {@link Simulation}.
 *
 * <p>The thread that calls {@link #execute} drives the simulation's events. The test body runs as a simulated process,
 * so it can use Kafka clients, locks and clocks in the same way as the application. Simulated threads control the
 * cluster through {@link #call}, which hands the action to the driving thread.
 *
 * <p>The run ends when the test body returns, when the first failure occurs, or when the virtual time limit is reached.
 */
final class SimulatedRun implements DriverAccess {

    /** Longer than a rebalance with Kafka's defaults, which waits five minutes for a lost member. */
    static final Duration TIMEOUT = Duration.ofMinutes(10);

    /** Many applications have {@code localhost:9092} as their default. */
    private static final int KAFKA_PORT = 9092;
    private static final String LIMIT_PROPERTY = "seedlog.virtual.minutes";
    private static final Duration MAX_DURATION = Duration.ofDays(20);
    private static final long MIN_POLL_NANOS = Nanos.ofMillis(10);
    private static final long MAX_POLL_NANOS = Nanos.ofSeconds(1);
    /** Names that are already used for the cluster driver's hosts and for timeline event sources. */
    private static final Set<String> RESERVED_NAMES =
            Set.of("admin", "client", "network", Timeline.METADATA, DatabaseServer.NAME);

    private final ClusterSpec spec;
    private final FaultPlan plan;
    private final @Nullable RunRecording recording;
    private final SimulatedCluster cluster;
    private final Journal journal;
    private final Traffic traffic = new Traffic();
    private final DatabaseServer databases = new DatabaseServer(this);
    private final StaticsWatch statics = new StaticsWatch();
    private final StalledGroups stalls;
    private final RandomFaults faults;
    private final Simulation simulation;
    private final Map<String, Supervisor> processes = new LinkedHashMap<>();

    /** Runs the simulated threads. Null until {@link #execute} is called. */
    private @Nullable SimulatedJvm jvm;

    /** The virtual time at which the last known fault ends, or -1 if there has been no fault. */
    private long faultsEndNanos = -1;

    private boolean hasPassed;
    private String failurePrefix = "";

    /** The exception that caused the first failure, or null. It is reported after {@code failurePrefix}. */
    private @Nullable Throwable thrown;

    SimulatedRun(ClusterSpec spec, FaultPlan plan, @Nullable RunRecording recording) {
        this.spec = spec;
        this.plan = plan;
        this.recording = recording;
        SimulatedCluster.Builder builder = ClusterDriver.simulated(plan.seed());
        // An idle controller's no-op records are invisible to clients and expensive to simulate.
        builder.config("metadata.max.idle.interval.ms", "0");
        spec.applyTo(builder);
        cluster = builder.build();
        journal = new Journal(cluster::nowNanos, new CommittedRecords(cluster::metadata, cluster::nowNanos),
                cluster.timeline().memberNames(), recording);
        stalls = new StalledGroups(cluster::nowNanos);
        faults = new RandomFaults(this, plan);
        simulation = new Simulation(this, plan.seed());
    }

    /** Runs the body of the test until it ends, and then ends all threads. */
    Outcome execute(SimulatedJvm.Main body) {
        try (SimulatedJvm opened = SimulatedJvm.open(world()); databases) {
            jvm = opened;
            ClusterGuarantees guarantees = new ClusterGuarantees(cluster);
            startCluster();
            Outcome.Failure failure = drive(start(Timeline.TEST, Role.TEST, () -> {
                body.run();
                requireScriptedFaults();
                hasPassed = true;
            }));
            failure = guarantees.evaluate(failure);
            if (recording != null) {
                recording.focusOn(Stream.concat(processes(Role.APPLICATION), processes(Role.TEST)).map(Supervisor::name)
                        .toList());
                recording.onEnd();
            }
            return new Outcome(plan, failure, world().nowNanos(), world().trace().hash(), faults.injected(), journal,
                    diagnose(failure), failure == null && thrown instanceof RuntimeException aborted ? aborted : null);
        }
    }

    private Outcome.Diagnosis diagnose(Outcome.@Nullable Failure failure) {
        return new Outcome.Diagnosis(
                failure == null ? List.of() : stalls.describe(journal.records(), cluster.timeline().memberNames()),
                Stream.concat(statics.warnings().stream(), databases.warnings().stream()).toList());
    }

    private void startCluster() {
        if (recording != null) {
            recording.onStart(cluster);
        }
        cluster.oracle().observeRecords(journal.records());
        Interception interception = new Interception(simulation.rules(), cluster::metadata,
                (process, request, effect) -> journal.add(process, Kind.TURNING_POINT, effect, null));
        cluster.nodes().forEach(node -> node.server()
                .decorate(program -> interception.applyTo(node.id(), program, this::isFromApplication)));
        cluster.start();
        jvm().forward(KAFKA_PORT, cluster.brokerAddresses().get(0));
        cluster.timeline().observe(this::onEvent);
    }

    private boolean isFromApplication(Connection accepted) {
        Supervisor process = processes.get(accepted.remote().host());
        return process != null && process.role() != Role.FEED;
    }

    private void onEvent(TimedEvent timed) {
        Supervisor process = processes.get(timed.node());
        boolean isOfApplication = process != null && process.role() == Role.APPLICATION;
        boolean isOfMachine = timed.event() instanceof HostEvent
                && (isOfApplication || cluster.servers().named(timed.node()).isPresent());
        journal.add(timed, isOfMachine || Journal.isRebalance(timed.event()) ? Kind.TURNING_POINT : Kind.DETAIL);
        if (process != null && isOfApplication && timed.event() instanceof HostEvent.Exited exited) {
            process.onExited(exited.reason());
        }
    }

    private Outcome.@Nullable Failure drive(Supervisor test) {
        long maxMinutes = Long.getLong(LIMIT_PROPERTY, 60);
        BooleanSupplier isOver = () -> hasPassed || thrown != null || !test.isRunning();
        try {
            while (!isOver.getAsBoolean()) {
                long leftNanos = Math.max(0, nanosOf(Duration.ofMinutes(maxMinutes)) - world().nowNanos());
                if (!world().runUntil(() -> isOver.getAsBoolean() || jvm().hasCall(), leftNanos)) {
                    return new Outcome.Failure(
                            "The test has not ended after " + maxMinutes + " minutes of virtual time (-D"
                                    + LIMIT_PROPERTY + ")." + jvm().stacks(),
                            null, false);
                }
                if (jvm().hasCall()) {
                    jvm().runCall();
                }
            }
        } catch (SimFailure | EventRate.Exceeded e) {
            return jvm().failure()
                    .map(failure -> new Outcome.Failure(String.valueOf(failure.getMessage()), failure, false))
                    .orElseGet(
                            () -> new Outcome.Failure("Seedlog itself has failed; please report it: " + e, e, false));
        }
        if (thrown != null) {
            return failureOf(thrown);
        }
        return hasPassed ? null : new Outcome.Failure(
                "The test called System.exit; start code that does so with Simulation.process.", null, false);
    }

    /** A failed assumption skips its seed. */
    private Outcome.@Nullable Failure failureOf(Throwable cause) {
        if (cause.getClass().getName().equals("org.opentest4j.TestAbortedException")) {
            return null;
        }
        // AssertJ prints each element of a list on a line of its own.
        String reason = cause instanceof AssertionError && cause.getMessage() != null
                ? cause.getMessage().strip().replaceAll(",\\R +", ", ")
                : cause.toString();
        return new Outcome.Failure(failurePrefix + reason, cause, true);
    }

    private void requireScriptedFaults() {
        simulation.rules().verifyFired();
        processes.values().forEach(process -> process.pendingMoment().ifPresent(moment -> {
            throw new AssertionError("The test ended before the fault that should hit process " + process.name() + " "
                    + moment.words() + ".");
        }));
    }

    /** Fails the run after the current event loop iteration. Only the first failure is reported. */
    void fail(String prefix, Throwable cause) {
        if (thrown == null) {
            failurePrefix = prefix;
            thrown = cause;
        }
    }

    Supervisor start(String name, Role role, SimulatedJvm.Main main) {
        if (!name.matches("\\w[\\w.-]*")) {
            throw new IllegalArgumentException(
                    "'" + name + "' is not a valid process name: use letters, digits and hyphens");
        }
        if (RESERVED_NAMES.contains(name) || world().nodes().stream().anyMatch(node -> node.name().equals(name))) {
            throw new IllegalArgumentException("the name '" + name + "' is taken: give the process a different name");
        }
        Supervisor process = new Supervisor(this, name, role, main);
        processes.put(name, process);
        return process;
    }

    Stream<Supervisor> processes(Role role) {
        return processes.values().stream().filter(process -> process.role() == role);
    }

    /** Records that a fault is active from now for the given duration. */
    void onFault(long durationNanos) {
        faultsEndNanos = Math.max(faultsEndNanos, world().nowNanos() + durationNanos);
    }

    boolean hasHadFaultSince(long nanos) {
        return faultsEndNanos >= nanos || !cluster.nodes().stream().allMatch(SimulatedNode::isServing);
    }

    /** Returns a consumer, share or streams group's session timeout: the group's override, or the broker setting. */
    int sessionTimeoutMs(String type, String groupId) {
        GroupConfigKey key = GroupConfigKey.of(type + ".session.timeout.ms");
        String own = cluster.metadata().configs().value(new ConfigResource(ConfigResource.GROUP, groupId),
                key.ofGroup().name());
        String value = own != null ? own : spec.config().get(key.ofBroker().name());
        return value == null ? Supervisor.DEFAULT_SESSION_MS : (Integer) key.ofGroup().parse(value);
    }

    // ---- for simulated threads ----

    void requireInside() {
        if (jvm == null || !jvm.isInside()) {
            throw new IllegalStateException("A simulation can be used only by its test method and its processes, "
                    + "not before or after them or by other threads.");
        }
    }

    @Override
    public <T> T call(Supplier<T> action) {
        requireInside();
        return jvm().callOnDriver(action);
    }

    void sleep(long nanos) {
        requireInside();
        jvm().sleep(nanos);
    }

    void awaitEndOfFaults() {
        while (world().nowNanos() <= faultsEndNanos) {
            sleep(faultsEndNanos - world().nowNanos() + 1);
        }
    }

    /**
     * Polls at increasing intervals until {@code obstacle} returns null. A non-null result describes the unmet
     * condition, and becomes the start of the error message on timeout.
     */
    void await(Duration timeout, Supplier<@Nullable String> obstacle) {
        long startNanos = world().nowNanos();
        for (String found = obstacle.get(); found != null; found = obstacle.get()) {
            long waitedNanos = world().nowNanos() - startNanos;
            if (waitedNanos >= nanosOf(timeout)) {
                throw new AssertionError(found + " after " + Durations.text(nanosOf(timeout)) + " of virtual time.");
            }
            sleep(Math.max(MIN_POLL_NANOS, Math.min(waitedNanos / 10, MAX_POLL_NANOS)));
        }
    }

    static long nanosOf(Duration duration) {
        if (duration.toMillis() < 1 || duration.compareTo(MAX_DURATION) > 0) {
            throw new IllegalArgumentException(
                    "a duration must be from 1 ms to " + MAX_DURATION.toDays() + " days, not " + duration);
        }
        return duration.toNanos();
    }

    // ---- parts ----

    boolean hasStarted() {
        return jvm != null;
    }

    SimulatedJvm jvm() {
        return Objects.requireNonNull(jvm);
    }

    Simulation simulation() {
        return simulation;
    }

    SimulatedCluster cluster() {
        return cluster;
    }

    SimWorld world() {
        return cluster.world();
    }

    Journal journal() {
        return journal;
    }

    DatabaseServer databases() {
        return databases;
    }

    StaticsWatch statics() {
        return statics;
    }

    StalledGroups stalls() {
        return stalls;
    }

    Traffic traffic() {
        return traffic;
    }

    RandomFaults faults() {
        return faults;
    }
}
