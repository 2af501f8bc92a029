package dev.seedlog.sim.run;

import static java.util.Objects.requireNonNull;

import dev.seedlog.client.ClientSettings;
import dev.seedlog.histories.Extras;
import dev.seedlog.histories.Op;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.sim.cluster.ClientMachines;
import dev.seedlog.sim.cluster.CommittedMetadata;
import dev.seedlog.sim.cluster.DamagedFiles;
import dev.seedlog.sim.cluster.NodeFactory;
import dev.seedlog.sim.cluster.SeedlogNodes;
import dev.seedlog.sim.cluster.ServerCluster;
import dev.seedlog.sim.draw.OptionalClient;
import dev.seedlog.sim.draw.Plan;
import dev.seedlog.sim.draw.SwarmDraw;
import dev.seedlog.sim.fault.Nemesis;
import dev.seedlog.sim.oracle.EventRate;
import dev.seedlog.sim.oracle.MemoryWatch;
import dev.seedlog.sim.oracle.QuorumWatch;
import dev.seedlog.sim.oracle.ReplicaWatch;
import dev.seedlog.sim.report.SeedResult;
import dev.seedlog.sim.report.StackTraces;
import dev.seedlog.sim.report.Timeline;
import dev.seedlog.sim.report.Totals;
import dev.seedlog.sim.report.Verdict;
import dev.seedlog.sim.report.Violation;
import dev.seedlog.sim.workload.ClientPrograms;
import dev.seedlog.sim.workload.client.Workload;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.simworld.SimFailure;
import dev.seedlog.simworld.SimWorld;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@link Plan}: a cluster with a workload and faults. Then all faults end, the cluster must recover in bounded
 * time, and the clients' history is checked.
 */
public final class SeedRun {

    private static final long SECOND = 1_000_000_000;
    private static final long MILLI = 1_000_000;
    private static final long SETTLE_NANOS = 20 * SECOND;
    /**
     * A follower detects a dead connection after 10 s and its fetch wait. Only then does the high watermark advance.
     */
    private static final long REPLICAS_SETTLE_NANOS = 30 * SECOND;
    private static final ClientSettings CALM_CLIENT = new ClientSettings("calm", 5 * SECOND, 50 * MILLI, SECOND,
            Map.of());

    private final Plan plan;
    private final @Nullable Consumer<List<Op>> history;
    private final SimWorld world;
    private final Totals totals = new Totals();
    private final Recorder recorder;
    private final Workload workload;
    private final ClientPrograms programs;
    private final ServerCluster cluster;
    private final ReplicaWatch replicas;
    private final Timeline timeline;
    private final Nemesis faults;
    private final ClientMachines clients;
    /** Formats and first starts explain nothing, so the timeline begins after them. */
    private boolean hasStarted;

    private SeedRun(Plan plan, NodeFactory factory, RunOptions options) {
        this.history = options.history();
        this.plan = plan;
        this.world = new SimWorld(plan.noiseSeed(), plan.worldOptions());
        world.trace().setSink(options.trace());
        world.abortWhen(Thread.currentThread()::isInterrupted);
        this.cluster = new ServerCluster(world, factory, plan, totals);
        CommittedMetadata metadata = cluster.metadata();
        this.recorder = new Recorder(world::nowNanos, Extras.of("seed", plan.noiseSeed()))
                .withReplicas(plan.topology().replicas()).withTopicIds(metadata::topicId)
                .withTimeouts(() -> world.probes().count("txn.timed-out"));
        if (plan.settings().beyondBudget()) {
            recorder.beyondBudget();
        }
        Map<Integer, String> servers = new TreeMap<>();
        cluster.nodes().forEach(server -> servers.put(server.id(), server.node().name()));
        this.timeline = new Timeline(world::nowNanos, servers);
        world.observe((node, what) -> {
            if (hasStarted) {
                timeline.add(node, what);
            }
            options.observer().onEvent(node, what);
        });
        metadata.whenNewer(timeline::add);
        metadata.whenNewer(new PartitionCounts(totals)::look);
        new QuorumWatch(metadata, (broker, partition) -> cluster.broker(broker)
                .filter(server -> DamagedFiles.isDamaged(server, partition)).isPresent());
        this.replicas = new ReplicaWatch(world, cluster, recorder);
        replicas.observe(new RecordEvents(timeline));
        this.workload = new Workload(cluster.bootstrap(), plan.workload(), recorder,
                CodecInstances.pureJava());
        if (!plan.topology().isSole()) {
            workload.withStaleReads();
        }
        metadata.whenNewer(new TopicDefaults(plan, recorder)::look);
        cluster.votersAre(workload.clusterWork().voters());
        cluster.mayMove(workload.clusterWork()::hasManyVoters);
        this.programs = new ClientPrograms(workload, CALM_CLIENT);
        this.clients = new ClientMachines(world);
        this.faults = new Nemesis(world, cluster, clients, plan, recorder, totals);
    }

    /** Runs a seed with the node of this build. */
    public static SeedResult run(long seed) {
        return run(seed, RunOptions.USUAL);
    }

    /** Runs a seed with options. */
    public static SeedResult run(long seed, RunOptions options) {
        return run(SwarmDraw.draw(seed).without(options.without()), new SeedlogNodes(), options);
    }

    /** Runs a plan with the node of this build. */
    public static SeedResult run(Plan plan) {
        return run(plan, new SeedlogNodes(), RunOptions.USUAL);
    }

    /**
     * Runs a plan. The result has the seed of its noise.
     *
     * @param factory creates the nodes
     * @param options the receivers of the trace and the history
     */
    public static SeedResult run(Plan plan, NodeFactory factory, RunOptions options) {
        SeedRun run = new SeedRun(plan, factory, options);
        options.observer().onStart(run.world, run.cluster, run.recorder);
        try (WorldLog log = new WorldLog(run.world, run.timeline, options.observer())) {
            return run.run();
        } finally {
            run.workload.close();
        }
    }

    private SeedResult run() {
        try {
            startAll();
            world.probes().observeMemory(new MemoryWatch(workload.recorder()));
            new EventRate(world, plan.workload());
            world.runFor(plan.settings().durationNanos());
            workload.end();
            faults.heal();
            return judge();
        } catch (SimFailure failure) {
            return threw(failure);
        } catch (EventRate.Exceeded failure) {
            return result(Verdict.VIOLATED,
                    List.of(new Violation("hot-loop", String.valueOf(failure.getMessage()), world.nowNanos(),
                            List.of())));
        } catch (RuntimeException failure) {
            return broken(failure);
        }
    }

    private void startAll() {
        cluster.format();
        cluster.start();
        programs.all().forEach(clients::start);
        OptionalClient.of(plan).forEach(each -> clients.start(each.id(), each.create(plan, workload, CALM_CLIENT)));
        hasStarted = true;
        faults.begin();
    }

    /** Waits until the cluster has recovered, then checks the history. */
    private SeedResult judge() {
        // Batches with acks=0 and earlier attempts of retried ones may still be in flight.
        String problem = new ConvergenceCheck(world, cluster, recorder, programs)
                .problem(plan.topology().replicas() > 1 ? REPLICAS_SETTLE_NANOS : SETTLE_NANOS);
        if (problem == null) {
            replicas.checkMarkers();
        }
        return problem == null ? judged(Verdict.OK) : stuck(problem);
    }

    private SeedResult stuck(String what) {
        List<String> leaderless = cluster.metadata().withoutLeader();
        recorder.broken("no-progress", "after all faults had ended: " + what
                + (leaderless.isEmpty() ? "" : "; without a leader: " + leaderless));
        return judged(Verdict.STUCK);
    }

    /** Checks the history. The verdict is {@code otherwise}, unless there are further violations. */
    private SeedResult judged(Verdict otherwise) {
        addGaveUp();
        if (world.probes().count("replica.gap") > 0) {
            recorder.broken("replica-gap", "a follower appended behind a gap in a log that was never compacted");
        }
        recorder.finish();
        List<Violation> violations = Violation.findIn(recorder.ops());
        boolean expected = violations.size() == (otherwise == Verdict.OK ? 0 : 1);
        return result(expected ? otherwise : Verdict.VIOLATED, violations);
    }

    private void addGaveUp() {
        Violation gaveUp = faults.gaveUp();
        if (gaveUp != null) {
            recorder.broken(gaveUp.kind(), gaveUp.what());
        }
    }

    /** A failure of a node is a violation. A failure of a client is an error of the simulator. */
    private SeedResult threw(SimFailure failure) {
        if (failure.getCause() instanceof OutOfMemoryError error) {
            // All nodes and all parallel runs share the heap, so RunGuard finds out which run is the cause.
            throw error;
        }
        boolean ours = !cluster.has(failure.node());
        return result(ours ? Verdict.BROKEN : Verdict.VIOLATED, List.of(new Violation(
                ours ? "client-failed" : "node-failed", failure.node() + ": " + failure.getCause(), failure.timeNanos(),
                StackTraces.lines(failure.getCause()))));
    }

    private SeedResult broken(RuntimeException failure) {
        return result(Verdict.BROKEN, List.of(new Violation("harness-failed", failure.toString(), world.nowNanos(),
                StackTraces.lines(failure))));
    }

    private SeedResult result(Verdict verdict, List<Violation> violations) {
        recorder.finish();
        requireNonNull(history).accept(recorder.ops());
        addTotals();
        return new SeedResult(plan.noiseSeed(), verdict, world.nowNanos(), world.events(),
                new SeedResult.TraceMark(world.trace().hex(), world.trace().checkpoints()),
                new SeedResult.Coverage(totals, faults.missed()), violations, timeline.explain(violations));
    }

    private void addTotals() {
        RunTotals sums = new RunTotals(totals);
        sums.addClients(recorder.counts());
        sums.addOperators(workload.clusterWork());
        sums.addNodes(cluster, recorder.partitions());
        sums.addWorld(world);
    }
}
