package dev.seedlog.server.service;

import dev.seedlog.env.ShardMessage;
import dev.seedlog.metadata.MetadataDelta;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.server.pipeline.ApiTable;

/**
 * A set of related APIs and their state on one broker shard, such as the group APIs and their coordinators. A service
 * is created after log recovery and before the shard leads any partition. All methods run on that shard.
 */
public interface BrokerService {

    /** Adds the rows of this service's APIs. */
    void register(ApiTable apis);

    /** Applies committed metadata, after the shard's replicas have applied it. */
    default void onMetadata(MetadataDelta delta) {
    }

    /**
     * Handles a message of another shard.
     *
     * @return false if the message is not for this service
     */
    default boolean onMessage(int from, ShardMessage message) {
        return false;
    }

    /** Reports the metrics of this service. */
    default void report(MetricReport report) {
    }

    /** Ends the work that waits. The connections of clients are closed before, the logs afterwards. */
    default void stop() {
    }
}
