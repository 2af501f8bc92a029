package dev.seedlog.sim.storm;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.LateInit;
import dev.seedlog.cli.ExitStatus;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.event.Subject;
import dev.seedlog.sim.live.FaultInjector;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.history.Scope;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Injects planned faults into a real cluster of local processes. A fault is skipped if another fault makes it
 * impossible.
 */
public final class Storm implements FaultInjector {

    private static final long LOOK_NANOS = 20_000_000;
    private static final long RESTART_NANOS = 500_000_000;
    private static final String BEGINS = "start-";
    private static final String ENDS = "stop-";
    private static final int LAST_LINES = 15;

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

    private final StormCluster cluster;
    private final StormPlan plan;
    private final StormLinks links;
    private final List<StormNode> nodes = new ArrayList<>();
    private final List<Episode> open = new ArrayList<>();
    private final Map<StormFault, Integer> hits = new EnumMap<>(StormFault.class);
    @LateInit
    private TimedActions actions;
    @LateInit
    private Recorder recorder;

    public Storm(StormCluster cluster, StormPlan plan) {
        this.cluster = cluster;
        this.plan = plan;
        this.links = new StormLinks(cluster.parties(), cluster.proxy());
        for (int node = 1; node <= cluster.parties().nodes(); node++) {
            nodes.add(new StormNode(node));
        }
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
        cluster.check();
        for (StormCluster.Event event = cluster.nextEvent(); event != null; event = cluster.nextEvent()) {
            StormNode node = nodes.get(event.node() - 1);
            if (!event.ready()) {
                ended(node, event.status());
            } else if (node.is(NodeState.STARTING)) {
                node.become(NodeState.SERVING);
            }
        }
        actions.in(LOOK_NANOS, this::look);
    }

    private void ended(StormNode node, int status) {
        boolean expected = node.is(NodeState.ENDING) && (!node.stopsCleanly() || status == ExitStatus.OK);
        node.become(NodeState.DOWN);
        node.setPaused(false);
        update(node);
        if (!expected) {
            recorder.broken("node-failed", Scope.of(Subject.node("node-" + node.id())),
                    "node " + node.id() + " exited with status " + status + ": "
                            + cluster.lastWords(node.id(), LAST_LINES));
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
            cluster.proxy().cut(whose(planned), planned.node(), planned.fault() == StormFault.RESET ? 0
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
                cluster.proxy().deafen(whose(planned), node.id());
                yield () -> cluster.proxy().endDeafness(node.id());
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
        cluster.kill(node.id());
    }

    private Runnable stopped(StormNode node) {
        node.setStopsCleanly(true);
        node.become(NodeState.ENDING);
        cluster.stop(node.id());
        return () -> startAgain(node);
    }

    private Runnable paused(StormNode node) {
        node.setPaused(true);
        cluster.pause(node.id());
        return () -> {
            if (node.paused()) {
                node.setPaused(false);
                cluster.resume(node.id());
            }
        };
    }

    /** A node with a full disk may stop. It is restarted after the disk has free space again. */
    private Runnable filled(StormNode node) {
        node.setStopsCleanly(false);
        node.become(NodeState.ENDING);
        cluster.fillDisk();
        return () -> {
            cluster.freeDisk();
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
            cluster.startNode(node.id());
        } else if (node.is(NodeState.ENDING)) {
            actions.in(LOOK_NANOS, () -> startAgain(node));
        }
    }

    private void update(StormNode node) {
        cluster.proxy().refuse(node.id(), node.refuses());
    }

    private static IntPredicate whose(PlannedFault planned) {
        return party -> planned.peer() == Parties.ALL || planned.peer() == party;
    }
}
