package dev.seedlog.sim.workload.plan;

import dev.seedlog.client.ClientSettings;
import dev.seedlog.client.fetch.FetcherSettings;
import dev.seedlog.client.group.GroupProtocol;
import dev.seedlog.client.group.GroupSettings;
import java.util.List;

/**
 * Describes the behavior of a consumer group member in a workload.
 *
 * @param client the client settings
 * @param settings the fetch settings
 * @param group the group settings
 * @param topics the subscribed topics
 * @param meanLifeNanos the mean time until the member leaves or crashes; 0 for never
 * @param meanCommitNanos the mean time between commits; 0 for none
 * @param behavior how the member changes during the run
 */
public record MemberPlan(ClientSettings client, FetcherSettings settings, GroupSettings group, List<String> topics,
        long meanLifeNanos, long meanCommitNanos, MemberBehavior behavior) implements ClientPlan {

    /** Copies the list. */
    public MemberPlan {
        topics = List.copyOf(topics);
    }

    /** The protocols that it may use. */
    public List<GroupProtocol> protocols() {
        return behavior.protocols().isEmpty() ? List.of(group.protocol()) : behavior.protocols();
    }
}
