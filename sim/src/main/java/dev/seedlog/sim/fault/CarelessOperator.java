package dev.seedlog.sim.fault;

import dev.seedlog.env.RandomSource;
import dev.seedlog.sim.cluster.ServerCluster;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.plan.FaultKind;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.simworld.SimNode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Simulates operator errors. Stops one broker (sometimes all brokers), applies one of the {@link OperatorMistakes} to
 * that broker's disk, and restarts the brokers in random order. The {@link FaultBudget} treats this fault like a lost
 * disk.
 */
final class CarelessOperator {

    private static final long LOOK_NANOS = 100 * FaultSite.MILLI;
    /** A broker that has not stopped after so many looks is killed. */
    private static final int MAX_LOOKS = 50;

    private final FaultSite site;
    private final HostFaults machines;
    private final List<Broker> brokers = new ArrayList<>();
    /** The node whose clean shutdown is awaited. */
    private @Nullable SimNode stopping;
    private boolean busy;
    private boolean over;

    private record Broker(ServerNode server, Operator operator, OperatorMistakes mistakes) {
    }

    /** {@code nodes} has the faults of the cluster's nodes, in their order. */
    CarelessOperator(FaultSite site, ServerCluster cluster, List<NodeFaults> nodes,
            HostFaults machines, Recorder recorder) {
        this.site = site;
        this.machines = machines;
        for (int i = 0; i < nodes.size(); i++) {
            ServerNode server = cluster.nodes().get(i);
            if (server.isBroker()) {
                brokers.add(new Broker(server, nodes.get(i).operator(),
                        new OperatorMistakes(server, cluster.metadata(), machines.budget(), recorder)));
            }
        }
    }

    /** Stops a broker for a mistake. The stopped brokers start again within {@code maxDownMs}. */
    FaultOutcome act(ServerNode server, int maxDownMs, RandomSource random) {
        Broker victim = brokers.stream().filter(broker -> broker.server == server).findFirst().orElse(null);
        if (busy) {
            return FaultOutcome.skipped("an earlier careless-operator is in progress");
        }
        if (victim == null || !victim.server.isRegistered() || victim.operator.diskFailed()) {
            return FaultOutcome.skipped("it needs a registered broker without disk errors");
        }
        if (!machines.budget().allowsLostDisk(victim.server)) {
            return FaultOutcome.OVER_BUDGET;
        }
        busy = true;
        var outcome = new FaultOutcome.Pending(FaultOutcome.incomplete("the faults ended during the shutdown"));
        List<Broker> stopped = new ArrayList<>(random.nextInt(3) == 0 ? brokers : List.of());
        stopped.remove(victim);
        stopped.add(victim);
        boolean kills = random.nextInt(4) == 0;
        // The victim is the last one to stop, so that it is often the last leader.
        stop(stopped, 0, kills, () -> {
            outcome.set(makeMistake(victim, random));
            brokers.forEach(broker -> broker.mistakes.backUp(random));
            stopped.forEach(broker -> broker.operator.startLater(FaultSite.MILLI * (1 + random.nextInt(maxDownMs))));
            busy = false;
        });
        return outcome;
    }

    private void stop(List<Broker> stopped, int next, boolean kills, Runnable then) {
        if (next == stopped.size()) {
            then.run();
            return;
        }
        SimNode node = stopped.get(next).server.node();
        if (node.running() && !kills) {
            node.resume();
            node.stop();
        }
        awaitStop(node, node.incarnation(), kills ? 0 : MAX_LOOKS, () -> stop(stopped, next + 1, kills, then));
    }

    private void awaitStop(SimNode node, int incarnation, int looksLeft, Runnable then) {
        boolean runs = node.running() && node.incarnation() == incarnation;
        if (runs && looksLeft > 0) {
            stopping = node;
            site.world().in(LOOK_NANOS, () -> {
                if (!over) {
                    awaitStop(node, incarnation, looksLeft - 1, then);
                }
            });
            return;
        }
        stopping = null;
        if (runs) {
            node.resume();
            node.kill();
        }
        then.run();
    }

    private FaultOutcome makeMistake(Broker victim, RandomSource random) {
        if (victim.server.node().running() || victim.operator.diskFailed()) {
            return FaultOutcome.incomplete("the broker was started again, or its disk failed");
        }
        if (!machines.budget().allowsLostDisk(victim.server)) {
            return FaultOutcome.incomplete("after the shutdown, the fault budget forbade the operator error");
        }
        Runnable mistake = victim.mistakes.generate(random);
        if (mistake != null) {
            machines.lose(victim.server, mistake, FaultKind.CARELESS_OPERATOR);
            return FaultOutcome.HIT;
        }
        return FaultOutcome.incomplete("the broker has no log, or its metadata version has no directory ids");
    }

    /** Makes no more mistakes. A clean shutdown in progress ends now. */
    void end() {
        over = true;
        if (stopping != null && stopping.running()) {
            stopping.resume();
            stopping.kill();
        }
    }
}
