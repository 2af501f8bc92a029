package dev.seedlog.sim.workload.plan;

import dev.seedlog.client.ClientSettings;
import java.util.List;

/**
 * Describes the behavior of an admin client in a workload.
 *
 * @param client the client settings
 * @param meanPauseNanos the mean time between two actions
 * @param actions the possible actions
 */
public record AdminPlan(ClientSettings client, long meanPauseNanos, List<AdminAction> actions) implements ClientPlan {

    /** Copies the list. */
    public AdminPlan {
        actions = List.copyOf(actions);
    }
}
