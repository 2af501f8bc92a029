package dev.seedlog.replica;

import dev.seedlog.base.RepeatedEvents;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.Clock;
import dev.seedlog.env.DiskException;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.replica.metrics.BrokerTopicMetrics;
import dev.seedlog.wire.ErrorCode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the partitions named in requests, or the error to return for them. */
public final class PartitionLookup {

    private static final Logger LOG = LoggerFactory.getLogger(PartitionLookup.class);

    private final Replicas replicas;
    private final MetadataView metadata;
    private final RepeatedEvents corruptReads = new RepeatedEvents(LOG::error);

    /** Searches this broker's replicas and the cluster's topics. */
    public PartitionLookup(Replicas replicas, MetadataView metadata) {
        this.replicas = replicas;
        this.metadata = metadata;
    }

    /** The latest committed metadata on this shard. */
    public MetadataImage image() {
        return metadata.image();
    }

    /** The metrics of the shard's topics. */
    public BrokerTopicMetrics topicMetrics() {
        return replicas.tools().topics();
    }

    /** The shard's clock. */
    public Clock clock() {
        return replicas.tools().clock();
    }

    /** The replica of a partition; null if this broker has none. */
    public Replica find(Uuid topicId, String topic, int partition) {
        return byId(topicId, topic) ? replicas.find(topicId, partition) : replicas.find(topic, partition);
    }

    /**
     * The error to return for a partition.
     *
     * @param replica the result of {@link #find}
     * @return NONE if this broker is the leader
     */
    public ErrorCode errorOf(Replica replica, Uuid topicId, String topic, int partition) {
        if (replica != null) {
            return replica.unavailable();
        }
        boolean byId = byId(topicId, topic);
        TopicImage known = byId ? metadata.image().topics().topic(topicId) : metadata.image().topics().topic(topic);
        if (known == null) {
            return byId ? ErrorCode.UNKNOWN_TOPIC_ID : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
        }
        return known.partition(partition) == null
                ? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION : ErrorCode.NOT_LEADER_OR_FOLLOWER;
    }

    /**
     * Compares a client's leader epoch with the current one (KIP-320).
     *
     * @param knownEpoch the client's epoch, or -1
     * @return NONE, FENCED_LEADER_EPOCH or UNKNOWN_LEADER_EPOCH
     */
    public static ErrorCode checkEpoch(int knownEpoch, int leaderEpoch) {
        if (knownEpoch < 0 || knownEpoch == leaderEpoch) {
            return ErrorCode.NONE;
        }
        return knownEpoch < leaderEpoch ? ErrorCode.FENCED_LEADER_EPOCH : ErrorCode.UNKNOWN_LEADER_EPOCH;
    }

    /** The error to return after a log could not be read. Exceptions that the log did not cause are rethrown. */
    public ErrorCode errorOf(RuntimeException failure) {
        if (failure instanceof LogDirectoryOffline || failure instanceof DiskException) {
            return ErrorCode.KAFKA_STORAGE_ERROR;
        }
        if (failure instanceof CorruptFileException) {
            corruptReads.add(clock().nanoTime(), "Returned CORRUPT_MESSAGE: " + failure.getMessage(), "");
            return ErrorCode.CORRUPT_MESSAGE;
        }
        throw failure;
    }

    /** New versions of requests name topics by id, older ones by name. */
    private static boolean byId(Uuid topicId, String topic) {
        return topic == null || topic.isEmpty() && !topicId.isZero();
    }
}
