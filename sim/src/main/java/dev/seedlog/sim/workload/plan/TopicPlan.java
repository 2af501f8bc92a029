package dev.seedlog.sim.workload.plan;

import dev.seedlog.histories.KeyProfile;
import java.util.Map;
import java.util.TreeMap;

/**
 * Describes a topic in a workload.
 *
 * @param name the topic name
 * @param partitions the initial number of partitions
 * @param configs the topic configuration
 * @param kind how records may be removed from the topic
 * @param replicas the replication factor, or {@link #BY_DEFAULT}
 */
public record TopicPlan(String name, int partitions, Map<String, String> configs, Kind kind,
        short replicas) {

    /** Selects the default replication factor of the cluster. */
    public static final short BY_DEFAULT = -1;
    /** The lowest {@code max.message.bytes} that an administrator sets on a topic with retention. */
    public static final int LOWERED_MAX_MESSAGE_BYTES = 500;

    /** The lowest {@code segment.bytes}, which is just below the default of {@code max.message.bytes}. */
    private static final String DEFAULT_LIMIT_BYTES = "1048576";

    /** The ways in which records may be removed from a topic. */
    public enum Kind {
        /** Its records are never removed. */
        KEPT,
        /** Retention or DeleteRecords removes its oldest records. */
        SHRINKING,
        /** Compaction keeps only the newest record of each key. Retention may apply as well. */
        COMPACTED,
        /**
         * Like {@link #SHRINKING}, and the topic is deleted and created again. Only clients that use topic ids may use
         * it.
         */
        CHURNED,
        /** Its records are never removed, and transactions write to it. */
        TRANSACTIONAL,
        /** Like {@link #COMPACTED}, and transactions write to it. */
        COMPACTED_TRANSACTIONAL,
        /** Like {@link #SHRINKING}, and transactions write to it. */
        SHRINKING_TRANSACTIONAL,
        /** Like {@link #CHURNED}, and transactions write to it. */
        CHURNED_TRANSACTIONAL
    }

    /** Creates the plan of a topic with the default replication factor. */
    public TopicPlan(String name, int partitions, Map<String, String> configs, Kind kind) {
        this(name, partitions, configs, kind, BY_DEFAULT);
    }

    /** Copies the configuration. */
    public TopicPlan {
        configs = new TreeMap<>(configs);
    }

    /** Its cleanup policy in the history. */
    public KeyProfile.Cleanup cleanup() {
        return switch (kind) {
            case KEPT, TRANSACTIONAL -> KeyProfile.Cleanup.NONE;
            case COMPACTED, COMPACTED_TRANSACTIONAL -> configs.getOrDefault("cleanup.policy", "").contains("delete")
                    ? KeyProfile.Cleanup.COMPACT_DELETE : KeyProfile.Cleanup.COMPACT;
            default -> KeyProfile.Cleanup.DELETE;
        };
    }

    /** Whether its log contains transaction markers and aborted records. */
    public boolean transactional() {
        return kind == Kind.TRANSACTIONAL || kind == Kind.COMPACTED_TRANSACTIONAL
                || kind == Kind.SHRINKING_TRANSACTIONAL || kind == Kind.CHURNED_TRANSACTIONAL;
    }

    /** Whether producers write records whose timestamps are older than the default retention time, which it has. */
    public boolean isBackfilled() {
        return kind == Kind.SHRINKING && !configs.containsKey("retention.ms");
    }

    /** Whether DeleteRecords requests may remove its oldest records. */
    public boolean shrinks() {
        return kind == Kind.SHRINKING || kind == Kind.SHRINKING_TRANSACTIONAL;
    }

    /** A lower bound of the topic's {@code max.message.bytes} during a run. */
    public int lowestMaxMessageBytes() {
        return kind == Kind.SHRINKING || churned() ? LOWERED_MAX_MESSAGE_BYTES
                : Integer.parseInt(configs.getOrDefault("max.message.bytes", DEFAULT_LIMIT_BYTES));
    }

    /** A lower bound of the topic's segment size. */
    public int segmentBytes() {
        return Integer.parseInt(configs.getOrDefault("internal.segment.bytes", DEFAULT_LIMIT_BYTES));
    }

    /** Whether compaction removes records from its log. */
    public boolean compacted() {
        return cleanup().compacts();
    }

    /** Whether it is deleted and created again, so that only its id identifies it. */
    public boolean churned() {
        return kind == Kind.CHURNED || kind == Kind.CHURNED_TRANSACTIONAL;
    }

    /**
     * Whether a controller may respond that a partition is unknown. A former active controller that has not learned of
     * its successor does not know about partitions that were added since.
     */
    public boolean mayBeUnknown(int partition) {
        return churned() || partition >= partitions;
    }
}
