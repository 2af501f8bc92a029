package dev.seedlog.sim.fault;

import dev.seedlog.env.RandomSource;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.plan.FaultKind;
import java.util.List;
import java.util.function.Function;

/**
 * Corrupts the end of a broker's log and cuts the power, so that recovery takes acknowledged records for a torn write.
 * With flushed acknowledgements, all brokers lose power and the corrupt broker returns first. The controller then
 * elects that broker, and only the broker's comparison of the log ends saves the records.
 */
record CorruptTailPowerCut(List<ServerNode> servers, Function<ServerNode, NodeFaults> faults, HostFaults hosts) {

    private static final int MAX_FIRST_DOWN_MS = 1_000;
    /** Long enough for the controller to fence the other brokers in most runs. */
    private static final int MAX_DOWN_MS = 15_000;

    /** Injects the fault, or returns false if the fault budget or the broker's logs do not allow it. */
    boolean tryInject(ServerNode victim, RandomSource random) {
        boolean isSiteWide = hosts.budget().allowsSitePowerCut();
        if (!hosts.budget().allowsPowerCut(victim) || !faults.apply(victim).corruption().tryFlipInTail(random)) {
            return false;
        }
        long downNanos = FaultSite.duration(random, MAX_FIRST_DOWN_MS);
        cutPower(victim, downNanos);
        for (ServerNode other : servers) {
            if (isSiteWide && other != victim && other.isBroker() && other.node().running()) {
                cutPower(other, downNanos + FaultSite.MILLI * random.nextInt(MAX_DOWN_MS));
            }
        }
        return true;
    }

    private void cutPower(ServerNode server, long downNanos) {
        server.node().resume();
        hosts.cutPowerUnchecked(server, FaultKind.POWER_CUT);
        faults.apply(server).operator().startLater(downNanos);
    }
}
