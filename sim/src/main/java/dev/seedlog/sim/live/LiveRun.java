package dev.seedlog.sim.live;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.LateInit;
import dev.seedlog.client.ClientSettings;
import dev.seedlog.env.NodeControl;
import dev.seedlog.env.NodeProgram;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.ShardMessage;
import dev.seedlog.env.ShardProgram;
import dev.seedlog.env.Timer;
import dev.seedlog.histories.Extras;
import dev.seedlog.histories.Op;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.sim.plan.TransactionGenerator;
import dev.seedlog.sim.plan.WorkloadGenerator;
import dev.seedlog.sim.workload.ClientPrograms;
import dev.seedlog.sim.workload.Substitutes;
import dev.seedlog.sim.workload.client.Workload;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.sim.workload.history.WorkCounts;
import dev.seedlog.sim.workload.partition.AuditorProgram;
import dev.seedlog.sim.workload.plan.ProducerPlan;
import dev.seedlog.sim.workload.plan.WorkloadPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the simulator's clients on a real cluster. All clients share one event loop (shard), so that a single thread
 * records the operation history. After the workload, all data must be readable in bounded time, as in the simulator.
 */
public final class LiveRun implements NodeProgram {

    private static final long SECOND = 1_000_000_000;
    private static final long MILLI = 1_000_000;
    private static final long LOOK_NANOS = 50 * MILLI;
    private static final long SETTLE_NANOS = 3 * SECOND;
    /** The time for followers to find their leader after a partition, and to be counted. */
    private static final long REPLICAS_SETTLE_NANOS = 10 * SECOND;
    /** Longer than a producer's delivery timeout. */
    private static final long PATIENCE_NANOS = 150 * SECOND;
    private static final ClientSettings CALM_CLIENT = new ClientSettings("calm", 5 * SECOND, 50 * MILLI, SECOND,
            Map.of());

    private final Plan plan;
    private final FaultInjector troubles;
    private final Runnable over;
    private @Nullable Recorder recorder;
    private BooleanSupplier isEndRequested = () -> false;
    private boolean converged;
    private long beganMillis;
    private volatile String activity = "starting";

    /**
     * The parameters of a run.
     *
     * @param bootstrap the bootstrap servers
     * @param seed the seed of the workload
     * @param nanos the duration
     * @param batches the approximate number of batches
     * @param prefix the prefix of topics and groups, unique for the run
     * @param replicas the highest replication factor that the topics may have
     * @param hasKafkaBrokers whether some brokers are Apache Kafka
     */
    public record Plan(List<HostPort> bootstrap, long seed, long nanos, int batches, String prefix, int replicas,
            boolean hasKafkaBrokers) {
        /** A plan for Seedlog's brokers. */
        public Plan(List<HostPort> bootstrap, long seed, long nanos, int batches, String prefix, int replicas) {
            this(bootstrap, seed, nanos, batches, prefix, replicas, false);
        }

        private WorkloadPlan generate() {
            WorkloadPlan work = generate("work");
            // Without acknowledgements, no loss could be detected.
            for (int i = 2; work.clients(ProducerPlan.class).stream()
                    .allMatch(producer -> producer.settings().acks() == 0); i++) {
                work = generate("work " + i);
            }
            work = work.plus(new TransactionGenerator(new SeededRandom(seed).fork("transactions"), nanos, prefix)
                    .generate());
            return replicas > 1 ? work.forReplicas() : work;
        }

        private WorkloadPlan generate(String stream) {
            return new WorkloadGenerator(new SeededRandom(seed).fork(stream), nanos, batches, prefix).generate();
        }
    }

    /**
     * @param troubles injects faults
     * @param over called on the shard's thread at the end
     */
    public LiveRun(Plan plan, FaultInjector troubles, Runnable over) {
        this.plan = plan;
        this.troubles = troubles;
        this.over = over;
    }

    /** Ends the work before its planned time, as soon as a condition holds. */
    public LiveRun endingWhen(BooleanSupplier condition) {
        isEndRequested = condition;
        return this;
    }

    /** The history. Only call this after the run. */
    public List<Op> history() {
        return recorder == null ? List.of() : recorder.ops();
    }

    /** The counts of the workload. */
    public WorkCounts counts() {
        return requireRecorder().counts();
    }

    /** A few words about the current step. Any thread may call this. */
    public String activity() {
        return activity;
    }

    /** The seed of the workload. */
    public long seed() {
        return plan.seed;
    }

    /** The start of the history on the system's clock. */
    public long beganMillis() {
        return beganMillis;
    }

    /** Whether everything was readable in time. */
    public boolean converged() {
        return converged;
    }

    @Override
    public ShardProgram createShard(ShardEnv env, NodeControl control) {
        return new Shard(env, control);
    }

    /** The event loop program that runs all clients. */
    private final class Shard implements ShardProgram {

        private final ShardEnv env;
        private final NodeControl control;
        private final Workload workload;
        private final ClientPrograms programs;
        private final List<ShardProgram> clients = new ArrayList<>();
        private final Timer look;
        private final long beganNanos;
        private State state = State.WORKING;
        private long stateNanos;
        @LateInit
        private AuditorProgram early;
        @LateInit
        private AuditorProgram last;
        private int stopped;

        private Shard(ShardEnv env, NodeControl control) {
            this.env = env;
            this.control = control;
            this.look = env.timers().create("look", this::look);
            this.beganNanos = env.clock().nanoTime();
            this.stateNanos = beganNanos;
            beganMillis = env.clock().epochMillis();
            recorder = new Recorder(() -> env.clock().nanoTime() - beganNanos, Extras.of("seed", plan.seed))
                    .withReplicas(plan.replicas);
            this.workload = new Workload(plan.bootstrap, plan.generate(), recorder, CodecInstances.fastest())
                    .withKafkaBrokers(plan.hasKafkaBrokers);
            if (plan.replicas > 1) {
                workload.withStaleReads();
            }
            this.programs = new ClientPrograms(workload, CALM_CLIENT, Substitutes.NONE);
        }

        @Override
        public void start() {
            programs.all().forEach(this::add);
            troubles.begin(env, requireRecorder());
            look.startIn(LOOK_NANOS);
        }

        private void add(String name, NodeProgram program) {
            // The workload's random numbers only depend on the seed.
            ShardEnv own = new ShardEnv(env.clock(), env.timers(), new SeededRandom(plan.seed).fork("client/" + name),
                    env.network(), env.disk(), env.shards(), env.faults(), env.probes());
            ShardProgram client = program.createShard(own, new Ended());
            clients.add(client);
            client.start();
        }

        private void look() {
            long now = env.clock().nanoTime();
            activity = state.name().toLowerCase(Locale.ROOT) + ", " + counts().acked() + " records acknowledged";
            switch (state) {
                case WORKING -> {
                    if (now - beganNanos >= plan.nanos || isEndRequested.getAsBoolean()) {
                        workload.end();
                        troubles.end();
                        become(State.HEALING);
                    }
                }
                case HEALING -> enterIfComplete(State.FINISHING, troubles.unhealed());
                case FINISHING -> enterIfComplete(State.SETTLING, programs.unfinished());
                case SETTLING -> {
                    if (now - stateNanos >= (plan.replicas > 1 ? REPLICAS_SETTLE_NANOS : SETTLE_NANOS)) {
                        last = programs.auditor(true);
                        add("auditor", last);
                        become(State.AUDITING);
                    }
                }
                case AUDITING -> enterIfComplete(State.OVER, unread());
                default -> {
                    // The node is being stopped.
                }
            }
            if (state != State.OVER) {
                look.startIn(LOOK_NANOS);
            }
        }

        private @Nullable String unread() {
            if (!early.done() || !last.done()) {
                return (early.done() ? last : early).unfinished();
            }
            List<String> missing = programs.missing(last.ends());
            return missing.isEmpty() ? null : "readers did not reach the end: " + missing;
        }

        /** Enters the next state if nothing is missing, and the last one if that takes too long. */
        private void enterIfComplete(State next, @Nullable String missing) {
            if (missing == null) {
                converged = next == State.OVER;
                if (converged) {
                    programs.compare(last);
                }
                become(next);
            } else if (env.clock().nanoTime() - stateNanos > PATIENCE_NANOS) {
                requireRecorder().broken("no-progress", Scope.CLUSTER, "after the work had ended: " + missing);
                become(State.OVER);
            }
        }

        private void become(State next) {
            if (!state.next().contains(next)) {
                throw new IllegalStateException("from " + state + " to " + next);
            }
            state = next;
            stateNanos = env.clock().nanoTime();
            if (state == State.FINISHING) {
                requireRecorder().healed();
                early = programs.auditor(false);
                add("early auditor", early);
            } else if (state == State.OVER) {
                over.run();
            }
        }

        @Override
        public void onMail(int fromShard, ShardMessage message) {
            // There is one shard.
        }

        @Override
        public void endTurn() {
            clients.forEach(ShardProgram::endTurn);
        }

        @Override
        public void stop() {
            look.stop();
            clients.forEach(ShardProgram::stop);
            // Clients may still send requests until now, which belong to the history.
            requireRecorder().finish();
        }

        /** Waits for the last client. */
        private final class Ended implements NodeControl {
            @Override
            public void ready(HostPort bootstrap) {
                // Clients have no listeners.
            }

            @Override
            public void stopped() {
                stopped++;
                if (stopped == clients.size()) {
                    workload.close();
                    control.stopped();
                }
            }

            @Override
            public void fatal(int exitStatus, String why) {
                control.fatal(exitStatus, why);
            }
        }
    }

    /** The recorder, once the run has started. */
    private Recorder requireRecorder() {
        return requireNonNull(recorder);
    }
}
