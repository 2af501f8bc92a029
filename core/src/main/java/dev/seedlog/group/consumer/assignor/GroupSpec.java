package dev.seedlog.group.consumer.assignor;

import dev.seedlog.base.Uuid;
import dev.seedlog.group.modern.Assignment;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The input of an {@link Assignor}.
 *
 * @param topics the existing topics with a subscriber, sorted by id
 * @param subscriptions the members' subscriptions, each an ascending array of indexes into {@code topics}. The list may
 *     contain empty arrays and duplicates.
 * @param members sorted by id
 */
public record GroupSpec(List<Topic> topics, List<int[]> subscriptions, List<Member> members) {
    /**
     * A subscribed topic.
     *
     * @param racks returns the racks of a partition's replicas; each call performs several metadata lookups
     */
    public record Topic(Uuid id, int partitionCount, IntFunction<List<String>> racks) {
    }

    /**
     * A group member, as seen by the assignor.
     *
     * @param subscription an index into {@link GroupSpec#subscriptions()}
     * @param target the member's previous target assignment. It may contain partitions that no longer exist or that the
     *     member no longer subscribes to. After a failover, it may overlap the target of another member.
     */
    public record Member(String id, @Nullable String instanceId, @Nullable String rack, int subscription,
            Assignment<Uuid> target) {
    }
}
