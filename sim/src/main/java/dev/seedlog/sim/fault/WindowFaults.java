package dev.seedlog.sim.fault;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.config.node.ProcessRole;
import dev.seedlog.env.RandomSource;
import dev.seedlog.env.event.Subject;
import dev.seedlog.sim.cluster.ServerCluster;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.plan.Fault.Scheduled;
import dev.seedlog.sim.plan.FaultKind;
import dev.seedlog.sim.plan.Window;
import dev.seedlog.sim.report.Note;
import dev.seedlog.sim.report.Totals;
import dev.seedlog.simworld.engine.WorldObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Injects faults when a node enters a {@link Window}, a short interval in which a state change, such as a vote or a
 * coordinator record, is not yet durable or committed. Crashing the node immediately would hide bugs in which a
 * response is sent too early. Most faults therefore hold the window open first: the node keeps running, but cannot
 * flush or replicate.
 */
final class WindowFaults implements WindowDetector.Listener {

    private static final long HOLD_NANOS = Nanos.ofMillis(100);

    private final ServerCluster cluster;
    private final ClusterEvents events;
    private final TargetedFaults steps;
    private final Totals totals;
    private final WorldObserver timeline;
    private final List<Waiting> waiting = new ArrayList<>();
    /** The nodes that a fault is about to hit. Other faults keep waiting. */
    private final Set<String> claimed = new TreeSet<>();

    /** A fault that has reached its scheduled time and is waiting for a node to enter the window. */
    private static final class Waiting {
        private final Scheduled fault;
        private final Window window;
        private final boolean holdsWindow;
        private final FaultOutcome.Pending outcome =
                new FaultOutcome.Pending(
                        FaultOutcome.skipped("no node performed that action before the fault phase ended"));
        private int turnsToSkip;

        private Waiting(Scheduled fault, Window window, RandomSource random) {
            this.fault = fault;
            this.window = window;
            this.turnsToSkip = fault.variant() == 0 ? 0 : random.nextInt(window.turns());
            this.holdsWindow = fault.kind() != FaultKind.RESET && (window.endsWithCommit() || random.nextInt(2) == 0);
        }
    }

    WindowFaults(ServerCluster cluster, ClusterEvents events, TargetedFaults steps, Totals totals,
            WorldObserver timeline) {
        this.cluster = cluster;
        this.events = events;
        this.steps = steps;
        this.totals = totals;
        this.timeline = timeline;
    }

    /** Lets a fault wait for its window until the faults end. */
    FaultOutcome await(Scheduled fault, Window window, RandomSource random) {
        Waiting added = new Waiting(fault, window, random);
        waiting.add(added);
        return added.outcome;
    }

    @Override
    public boolean isWaiting() {
        return !waiting.isEmpty();
    }

    @Override
    public void onEntered(Window window, String node) {
        Waiting first = waiting.stream().filter(each -> each.window == window).findFirst().orElse(null);
        if (first == null || !claimed.add(node)) {
            return;
        }
        if (first.turnsToSkip-- > 0) {
            // All writes in one event loop iteration count as a single write.
            events.in(0, () -> claimed.remove(node));
            return;
        }
        waiting.remove(first);
        cluster.nodes().stream().filter(server -> server.node().name().equals(node))
                .forEach(server -> events.in(0, () -> begin(first, server)));
    }

    private void begin(Waiting due, ServerNode server) {
        timeline.onEvent(server.node().name(),
                new Note(Subject.THIS_NODE, due.fault.kind().id() + " is due: the node " + due.window.action()));
        if (!due.holdsWindow) {
            hit(due, server);
            return;
        }
        // Hold the window open until just after the injection, so that nothing is flushed or replicated in between.
        long holdNanos = HOLD_NANOS + 1;
        steps.faultsOf(server.id()).disk().stick(holdNanos);
        if (due.window.endsWithCommit() && cluster.nodes().size() > 1) {
            ProcessRole replicas = due.window.isOfMetadataLog() ? ProcessRole.CONTROLLER : ProcessRole.BROKER;
            steps.cutOff(server.id(), replicas, holdNanos);
            // The blocked links would otherwise deliver the append later.
            events.in(HOLD_NANOS, () -> steps.reset(server.id(), replicas));
        }
        events.in(HOLD_NANOS, () -> hit(due, server));
    }

    private void hit(Waiting due, ServerNode server) {
        claimed.remove(server.node().name());
        if (!server.node().running()) {
            due.outcome.set(FaultOutcome.DOWN);
            return;
        }
        long nanos = Nanos.ofMillis(due.fault.durationMs());
        ProcessFaults process = steps.faultsOf(server.id()).processes();
        due.outcome.set(switch (due.fault.kind()) {
            case KILL -> process.kill(nanos, due.fault.timing());
            case POWER_CUT -> process.cutPower(nanos, due.fault.timing());
            case RESET -> steps.resetClients(server.id());
            default -> steps.isolate(server.id(), nanos);
        });
        totals.hit(due.window);
    }
}
