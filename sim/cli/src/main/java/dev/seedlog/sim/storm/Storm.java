package dev.seedlog.sim.storm;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.LateInit;
import dev.seedlog.cli.ExitStatus;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.event.Subject;
import dev.seedlog.node.Topology;
import dev.seedlog.sim.driver.ClusterFailure;
import dev.seedlog.sim.driver.ProcessCluster;
import dev.seedlog.sim.driver.ProcessNode;
import dev.seedlog.sim.live.FaultInjector;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.history.Scope;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Injects planned faults into a real cluster of local processes. A fault is skipped if another fault makes it
 * impossible.
 *
 * <p>Faults are scheduled on the workload's event loop, which must not block. Process and disk operations therefore run
 * in order on a separate thread, and the event loop inspects the processes only while no operation is pending.
 */
public final class Storm implements FaultInjector, Closeable {

    private static final long LOOK_NANOS = 20_000_000;
    private static final long RESTART_NANOS = 500_000_000;
    private static final String BEGINS = "start-";
    private static final String ENDS = "stop-";

    /** An active fault. */
    private static final class Episode {
        private final StormFault fault;
        private final String target;
        private final Runnable repair;

        private Episode(StormFault fault, String target, Runnable repair) {
            this.fault = fault;
            this.target = target;
            this.repair = repair;
        }
    }

    private final ProcessCluster cluster;
    private final Proxy proxy;
    private final @Nullable SmallDisk disk;
    private final ExecutorService executor = Executors.newSingleThreadExecutor(task -> new Thread(task, "faults"));
    /** Completes after all submitted process and disk operations, or with the first failure. */
    private volatile CompletableFuture<Void> operations = CompletableFuture.completedFuture(null);
    private final StormPlan plan;
    private final StormLinks links;
    private final List<StormNode> nodes = new ArrayList<>();
    private final List<Episode> open = new ArrayList<>();
    private final Map<StormFault, Integer> hits = new EnumMap<>(StormFault.class);
    @LateInit
    private TimedActions actions;
    @LateInit
    private Recorder recorder;

    /**
     * Starts the proxy in front of a cluster whose nodes have not started yet.
     *
     * @param disk the disk to fill; null if the plan has no full-disk fault
     */
    public Storm(ProcessCluster cluster, StormPlan plan, @Nullable SmallDisk disk) throws IOException {
        Parties parties = new Parties(cluster.nodes().size());
        this.cluster = cluster;
        this.plan = plan;
        this.disk = disk;
        this.proxy = new Proxy(parties);
        this.links = new StormLinks(parties, proxy);
        for (ProcessNode node : cluster.nodes()) {
            nodes.add(new StormNode(node.id()));
            for (Topology.Listener listener : node.listeners()) {
                proxy.door(node.id(), listener.advertised().port(), listener.bound().port());
            }
        }
        proxy.start();
    }

    /** Formats and starts the nodes. After startup, an unexpected exit is recorded in the history as a violation. */
    public void startNodes() throws IOException {
        try {
            cluster.format();
            cluster.nodes().forEach(ProcessNode::start);
            cluster.nodes().forEach(ProcessNode::awaitServing);
        } catch (ClusterFailure e) {
            throw new IOException("failed to start the cluster\n" + e.getMessage(), e);
        }
        cluster.nodes().forEach(ProcessNode::allowExit);
    }

    /** Shuts down all nodes after the run, and returns a message for each node that did not stop in time. */
    public List<String> stopNodes() {
        operations.join();
        cluster.nodes().forEach(ProcessNode::beginStop);
        List<String> problems = new ArrayList<>();
        for (ProcessNode node : cluster.nodes()) {
            try {
                node.awaitExit();
            } catch (ClusterFailure e) {
                problems.add(node + " did not stop");
            }
        }
        return problems;
    }

    /** Waits for pending operations, so that the caller can close the cluster, and stops the proxy. */
    @Override
    public void close() {
        operations.exceptionally(failure -> null).join();
        executor.shutdown();
        proxy.close();
    }

    /** The number of injections of each fault. Only call this after the run. */
    public Map<StormFault, Integer> hits() {
        return hits;
    }

    @Override
    public void begin(ShardEnv env, Recorder takesDown) {
        recorder = takesDown;
        actions = new TimedActions(env);
        plan.faults().forEach(planned -> actions.in(planned.atNanos(), () -> inject(planned)));
        look();
    }

    @Override
    public void end() {
        actions.clear();
        List.copyOf(open).forEach(this::end);
        nodes.forEach(this::startAgain);
        look();
    }

    @Override
    public @Nullable String unhealed() {
        return nodes.stream().filter(node -> node.paused() || !node.is(NodeState.SERVING)).map(StormNode::toString)
                .findFirst().orElse(null);
    }

    private void look() {
        Throwable failure = proxy.failure();
        if (failure != null) {
            throw new IllegalStateException("the fault injection proxy failed: " + failure, failure);
        }
        if (operations.isDone()) {
            operations.join();
            nodes.forEach(this::inspect);
        }
        actions.in(LOOK_NANOS, this::look);
    }

    private void inspect(StormNode node) {
        ProcessNode process = cluster.node(node.id());
        if (!node.is(NodeState.DOWN) && !process.isRunning()) {
            ended(node, process.exitStatus());
        } else if (node.is(NodeState.STARTING) && process.isServing()) {
            node.become(NodeState.SERVING);
        }
    }

    private void submit(Runnable operation) {
        operations = operations.thenRunAsync(operation, executor);
    }

    private void ended(StormNode node, int status) {
        boolean expected = node.is(NodeState.ENDING) && (!node.stopsCleanly() || status == ExitStatus.OK);
        node.become(NodeState.DOWN);
        node.setPaused(false);
        update(node);
        if (!expected) {
            recorder.broken("node-failed", Scope.of(Subject.node("node-" + node.id())),
                    "node " + node.id() + " exited with status " + status + ": "
                            + cluster.node(node.id()).logTail());
            actions.in(RESTART_NANOS, () -> startAgain(node));
        }
    }

    private void inject(PlannedFault planned) {
        StormNode node = nodes.get(planned.node() - 1);
        if (planned.fault().hitsProcess() && !(node.sound() && node.is(NodeState.SERVING))) {
            return;
        }
        hits.merge(planned.fault(), 1, Integer::sum);
        if (planned.fault().isMoment()) {
            recorder.fault(planned.fault().id(), "", "node-" + planned.node());
            proxy.cut(whose(planned), planned.node(), planned.fault() == StormFault.RESET ? 0
                    : 1 + planned.amount());
            return;
        }
        String target = planned.fault() == StormFault.KILL_ALL ? "nemesis" : "node-" + planned.node();
        recorder.fault(planned.fault().id(), BEGINS, target);
        Episode episode = new Episode(planned.fault(), target, startFault(planned, node));
        open.add(episode);
        actions.in(planned.lengthNanos(), () -> end(episode));
    }

    private void end(Episode episode) {
        if (open.remove(episode)) {
            episode.repair.run();
            recorder.fault(episode.fault.id(), ENDS, episode.target);
        }
    }

    /**
     * Starts a fault with a duration.
     *
     * @return the action that ends it
     */
    private Runnable startFault(PlannedFault planned, StormNode node) {
        return switch (planned.fault()) {
            case KILL -> killed(List.of(node));
            case KILL_ALL -> killed(nodes);
            case CLEAN_RESTART -> stopped(node);
            case PAUSE -> paused(node);
            case FULL_DISK -> filled(node);
            case REFUSE -> refused(node);
            case HALF_OPEN -> {
                proxy.deafen(whose(planned), node.id());
                yield () -> proxy.endDeafness(node.id());
            }
            default -> {
                StormLinks.Rule rule = requireNonNull(links.rule(planned));
                links.add(rule);
                yield () -> links.remove(rule);
            }
        };
    }

    private Runnable killed(List<StormNode> victims) {
        List<StormNode> hit = victims.stream().filter(StormNode::alive).toList();
        hit.forEach(this::kill);
        return () -> hit.forEach(this::startAgain);
    }

    private void kill(StormNode node) {
        node.setStopsCleanly(false);
        node.setReachable(false);
        if (!node.is(NodeState.ENDING)) {
            node.become(NodeState.ENDING);
        }
        update(node);
        submit(cluster.node(node.id())::kill);
    }

    private Runnable stopped(StormNode node) {
        node.setStopsCleanly(true);
        node.become(NodeState.ENDING);
        submit(cluster.node(node.id())::beginStop);
        return () -> startAgain(node);
    }

    private Runnable paused(StormNode node) {
        node.setPaused(true);
        submit(cluster.node(node.id())::pause);
        return () -> {
            if (node.paused()) {
                node.setPaused(false);
                submit(cluster.node(node.id())::resume);
            }
        };
    }

    /** A node with a full disk may stop. It is restarted after the disk has free space again. */
    private Runnable filled(StormNode node) {
        node.setStopsCleanly(false);
        node.become(NodeState.ENDING);
        submit(requireNonNull(disk)::fill);
        return () -> {
            submit(requireNonNull(disk)::free);
            if (node.is(NodeState.ENDING)) {
                kill(node);
            }
            startAgain(node);
        };
    }

    private Runnable refused(StormNode node) {
        node.addRefusal(1);
        update(node);
        return () -> {
            node.addRefusal(-1);
            update(node);
        };
    }

    private void startAgain(StormNode node) {
        if (node.is(NodeState.DOWN)) {
            node.become(NodeState.STARTING);
            node.setReachable(true);
            update(node);
            submit(cluster.node(node.id())::start);
        } else if (node.is(NodeState.ENDING)) {
            actions.in(LOOK_NANOS, () -> startAgain(node));
        }
    }

    private void update(StormNode node) {
        proxy.refuse(node.id(), node.refuses());
    }

    private static IntPredicate whose(PlannedFault planned) {
        return party -> planned.peer() == Parties.ALL || planned.peer() == party;
    }
}
