package dev.seedlog.sim.scale;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.client.admin.BalancerCalls;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.wire.extension.BalancerAction;
import java.util.ArrayList;
import java.util.List;

/**
 * The program behind {@code ci/sim/scale.sh}. It simulates a large cluster that grows, loses a rack and shrinks, and
 * prints tables of its costs. The figures are counts, so they are the same on each host.
 */
public final class Scale {

    private static final int BROKERS = 30;
    private static final int NEW_BROKERS = 10;

    private Scale() {
    }

    /** Throws if the cluster breaks a guarantee, stays uneven, or does much more work than it must. */
    public static void main(String[] arguments) {
        List<FailoverWork> failovers = new ArrayList<>();
        try (LargeCluster small = new LargeCluster(3, 0)) {
            failovers.add(FailoverWork.of(small.cluster(), small.brokers().get(0)));
        }
        try (LargeCluster medium = new LargeCluster(12, 0)) {
            failovers.add(FailoverWork.of(medium.cluster(), medium.brokers().get(0)));
        }
        try (LargeCluster large = new LargeCluster(BROKERS, NEW_BROKERS)) {
            failovers.add(FailoverWork.of(large.cluster(), large.brokers().get(0)));
            System.out.println(FailoverWork.HEAD);
            failovers.forEach(each -> System.out.println(each.row()));
            failovers.forEach(each -> each.requireLinearFrom(failovers.get(0)));
            System.out.println("\n" + Phase.HEAD);
            resize(large);
        }
    }

    private static void resize(LargeCluster large) {
        List<SimulatedNode> first = large.brokers();
        List<SimulatedNode> all = large.cluster().brokers();
        large.setAutomatic(true);
        large.awaitRest(first);
        Phase.run("ten brokers join", large, all,
                () -> all.stream().filter(node -> !first.contains(node)).forEach(SimulatedNode::start));
        large.requireEven();

        List<SimulatedNode> survivors = all.stream().filter(node -> LargeCluster.rackOf(node) != 0).toList();
        Phase.run("a rack is lost", large, survivors,
                () -> all.stream().filter(node -> !survivors.contains(node)).forEach(SimulatedNode::kill));

        List<SimulatedNode> last = survivors.stream().filter(first::contains).toList();
        List<SimulatedNode> leaving = all.stream().filter(node -> !last.contains(node)).toList();
        Phase.run("the new and the dead brokers are decommissioned", large, last, () -> leaving.forEach(
                node -> large.submit(BalancerCalls.ofBroker(BalancerAction.DECOMMISSION, node.id()))));
        leaving.stream().filter(SimulatedNode::isRunning).forEach(SimulatedNode::stop);
        assertEquals(last.size(), large.cluster().metadata().cluster().brokers().size(), "registered brokers");

        Phase.run("a last balance", large, last, () -> large.submit(BalancerCalls.of(BalancerAction.BALANCE)));
        large.requireEven();
        large.requireNoThrottle();
        // The oracle starts all stopped brokers for its last checks. They stay empty.
        large.setAutomatic(false);
    }
}
