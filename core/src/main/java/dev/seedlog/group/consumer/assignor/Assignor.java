package dev.seedlog.group.consumer.assignor;

import dev.seedlog.base.Uuid;
import dev.seedlog.group.modern.Assignment;
import java.util.List;

/** Computes the target assignment of a consumer group. The result depends only on the argument. */
public interface Assignor {
    /** The name in {@code group.consumer.assignors} and {@code group.remote.assignor}. */
    String name();

    /**
     * Assigns each partition of a subscribed topic to exactly one of its subscribers.
     *
     * @return the target of each member, in their order. An unchanged target is the member's own object.
     */
    List<Assignment<Uuid>> assign(GroupSpec group);
}
