package dev.seedlog.tier.bucket;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.metadata.storage.StoreIdentity;
import org.jspecify.annotations.Nullable;

/**
 * Defines the object keys that tiered storage uses, relative to the cluster's object store URL.
 *
 * <pre>
 * cluster                                     the {@link ClusterClaim}: the only cluster allowed to write here
 * stamps/EPOCH-TOKEN                          a fencing token that reveals outdated copies; see {@link StoreIdentity}
 * probes/NODE-SHARD                           a scratch object for testing conditional writes
 * deleted/TOPIC-ID                            marks a deleted topic that may still have objects
 * topics/TOPIC-ID/PARTITION/manifest          the {@link PartitionManifest}
 * topics/TOPIC-ID/PARTITION/restored          the initial manifest of a restored partition
 * topics/TOPIC-ID/PARTITION/SEGMENT.log       record batches, as in a segment file; see {@link SegmentName}
 * topics/TOPIC-ID/PARTITION/SEGMENT.index     the {@link SegmentIndex}
 * topics/TOPIC-ID/PARTITION/SEGMENT.verified  a replica has verified both objects, so local copies may be deleted
 * </pre>
 */
public final class BucketLayout {
    public static final String CLUSTER = "cluster";
    public static final String FENCING_TOKENS = "stamps/";
    public static final String PROBES = "probes/";
    public static final String DELETED = "deleted/";
    public static final String TOPICS = "topics/";
    public static final String MANIFEST = "manifest";
    public static final String RESTORED = "restored";
    public static final String LOG_SUFFIX = ".log";
    public static final String INDEX_SUFFIX = ".index";
    public static final String VERIFIED_SUFFIX = ".verified";

    /** Topic names are shortened to fit the 255-byte limit on directory names. The topic id keeps keys unique. */
    private static final int MAX_NAME_CHARS = 200;

    private BucketLayout() {
    }

    /** Returns placeholder content for a marker object, where only the key matters. */
    public static BufferSlice markerContent() {
        return BufferSlice.of(new byte[] {'\n'});
    }

    /** Returns the key component that identifies a topic. */
    public static String topicPart(String topic, Uuid topicId) {
        return topic.substring(0, Math.min(topic.length(), MAX_NAME_CHARS)) + "-" + topicId;
    }

    /** Extracts the topic id from a {@link #topicPart}, or returns null if the string is malformed. */
    public static @Nullable Uuid topicIdOf(String topicPart) {
        int at = topicPart.length() - Uuid.ZERO.toString().length();
        try {
            return at > 1 && topicPart.charAt(at - 1) == '-' ? Uuid.parse(topicPart.substring(at)) : null;
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /** Returns the key prefix of a partition's objects, including the trailing slash. */
    public static String partitionPrefix(TopicPartition partition, Uuid topicId) {
        return TOPICS + topicPart(partition.topic(), topicId) + "/" + partition.partition() + "/";
    }
}
