package dev.seedlog.sim.draw;

import dev.seedlog.env.RandomSource;
import dev.seedlog.metadata.ClusterFeatures;
import dev.seedlog.metadata.SupportedFeatures;
import java.util.List;

/**
 * Draws whether a seed stays within the fault budget: then acknowledged records with acks=all survive. The
 * configuration is changed so that the seed's faults fit into the budget.
 */
final class BudgetDraw {

    private static final int BEYOND_PERCENT = 25;
    private static final String MIN_ISR = "min.insync.replicas";

    private BudgetDraw() {
    }

    static SwarmConfig draw(RandomSource random, SwarmConfig drawn) {
        if (random.nextInt(100) < BEYOND_PERCENT) {
            return drawn.beyondBudget(true);
        }
        boolean mayLoseOne = drawn.topology().replicas() > 1 && isEligibleKept(ClusterFeatures.byDefault(
                drawn.features().version())) && (!drawn.flushedAcks() || drawn.faults().mean(FaultKind.LOST_DISK) > 0
                        || drawn.faults().mean(FaultKind.CARELESS_OPERATOR) > 0);
        if (mayLoseOne) {
            drawn.topology().replication().put(MIN_ISR, "2");
            return isEligibleKept(drawn.features()) ? drawn : drawn.beginningWith(
                    drawn.features().with(List.of(SupportedFeatures.ELIGIBLE_LEADER_REPLICAS + "=1")));
        }
        if (drawn.faults().mean(FaultKind.POWER_CUT) > 0 || drawn.faults().mean(FaultKind.RELAPSE) > 0) {
            drawn.node().put(SwarmConfig.FLUSHED_ACKS, "true");
        }
        return drawn;
    }

    private static boolean isEligibleKept(ClusterFeatures features) {
        Short level = features.levels().get(SupportedFeatures.ELIGIBLE_LEADER_REPLICAS);
        return level != null && level > 0;
    }
}
