package dev.seedlog.tier.bucket;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.metadata.StoreIdentity;
import org.jspecify.annotations.Nullable;

/**
 * The keys below a cluster's location.
 *
 * <pre>
 * cluster                                     the id of the only cluster that writes here
 * stamps/EPOCH-TOKEN                          shows the age of this store; see {@link StoreIdentity}
 * probes/NODE-SHARD                           tests whether the store honors conditions
 * deleted/TOPIC-ID                            the topic is deleted, and some of its objects may be left
 * topics/TOPIC-ID/PARTITION/manifest          the {@link PartitionManifest}
 * topics/TOPIC-ID/PARTITION/restored          the first manifest of a restored partition
 * topics/TOPIC-ID/PARTITION/SEGMENT.log       record batches, as in a segment file; see {@link SegmentName}
 * topics/TOPIC-ID/PARTITION/SEGMENT.index     their {@link SegmentIndex}
 * topics/TOPIC-ID/PARTITION/SEGMENT.verified  a replica has read both back, so the local copies may go
 * </pre>
 */
public final class BucketLayout {
    public static final String CLUSTER = "cluster";
    public static final String STAMPS = "stamps/";
    public static final String PROBES = "probes/";
    public static final String DELETED = "deleted/";
    public static final String TOPICS = "topics/";
    public static final String MANIFEST = "manifest";
    public static final String RESTORED = "restored";
    public static final String LOG_SUFFIX = ".log";
    public static final String INDEX_SUFFIX = ".index";
    public static final String VERIFIED_SUFFIX = ".verified";

    /** A directory's name has at most 255 bytes, and the id tells topics apart. */
    private static final int MAX_NAME_CHARS = 200;

    private BucketLayout() {
    }

    /** The content of an object whose key says everything. */
    public static BufferSlice markerContent() {
        return BufferSlice.of(new byte[] {'\n'});
    }

    /** The part of a key that stands for a topic. */
    public static String topicPart(String topic, Uuid topicId) {
        return topic.substring(0, Math.min(topic.length(), MAX_NAME_CHARS)) + "-" + topicId;
    }

    /** The id in a {@link #topicPart}; null if the text is none. */
    public static @Nullable Uuid topicIdOf(String topicPart) {
        int at = topicPart.length() - Uuid.ZERO.toString().length();
        try {
            return at > 1 && topicPart.charAt(at - 1) == '-' ? Uuid.parse(topicPart.substring(at)) : null;
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /** The prefix of a partition's objects, with its slash. */
    public static String partitionPrefix(TopicPartition partition, Uuid topicId) {
        return TOPICS + topicPart(partition.topic(), topicId) + "/" + partition.partition() + "/";
    }
}
