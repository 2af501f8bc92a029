package dev.seedlog.sim.workload.plan;

import dev.seedlog.client.ClientSettings;
import dev.seedlog.client.produce.ProducerSettings;
import dev.seedlog.record.Compression;
import java.util.List;

/**
 * Describes the behavior of a producer in a workload.
 *
 * @param client the client settings
 * @param settings the producer settings
 * @param topics the topics
 * @param compressions the compression types, selected at random for each batch
 * @param sizes the sizes of batches and records
 * @param meanPauseNanos the mean time between batches
 * @param maxPending the maximum number of pending batches
 */
public record ProducerPlan(ClientSettings client, ProducerSettings settings, List<String> topics,
        List<Compression> compressions, Sizes sizes, long meanPauseNanos, int maxPending) implements ClientPlan {

    /**
     * The sizes of batches.
     *
     * @param maxRecords the largest number of records
     * @param maxValueBytes the largest value
     * @param keys whether records have keys
     */
    public record Sizes(int maxRecords, int maxValueBytes, boolean keys) {
    }

    /** Copies the lists. */
    public ProducerPlan {
        topics = List.copyOf(topics);
        compressions = List.copyOf(compressions);
    }

    /** This plan with acks=all in place of acks=1. */
    ProducerPlan forReplicas() {
        ProducerSettings all = new ProducerSettings((short) -1, settings.idempotent(), settings.maxInFlight(),
                settings.timeoutMs(), settings.retryBackoffNanos(), settings.deliveryTimeoutNanos());
        return settings.acks() != 1 ? this
                : new ProducerPlan(client, all, topics, compressions, sizes, meanPauseNanos, maxPending);
    }
}
