package dev.seedlog.controller.placement;

import dev.seedlog.metadata.MetadataImage;

/**
 * The replication factor of a new topic if neither the request nor {@code default.replication.factor} has one: three,
 * or one replica per broker in a smaller cluster. Brokers that are down or shutting down count, so that a topic that is
 * created during a rolling restart is as safe as any other. Brokers that an operator has closed to new replicas, by
 * cordoning or decommissioning them, do not count.
 */
public final class DefaultReplicationFactor {

    /** The factor in a cluster that has enough brokers. */
    public static final int MAX = 3;

    private DefaultReplicationFactor() {
    }

    public static short of(MetadataImage image) {
        return (short) Math.clamp(UsableBroker.includingStopping(image).size(), 1, MAX);
    }
}
