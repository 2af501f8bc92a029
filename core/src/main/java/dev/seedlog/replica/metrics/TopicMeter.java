package dev.seedlog.replica.metrics;

/** The traffic rate metrics, which are reported per topic and in total under the same names as in Kafka. */
public enum TopicMeter {
    /** Records that producers appended. */
    MESSAGES_IN("MessagesInPerSec", "messages", true),
    /** Bytes that producers appended. */
    BYTES_IN("BytesInPerSec", "bytes", true),
    /** Bytes that consumers fetched. */
    BYTES_OUT("BytesOutPerSec", "bytes", true),
    /** Bytes of batches that are too large. */
    BYTES_REJECTED("BytesRejectedPerSec", "bytes", true),
    /** Appends for producers, one for each partition in a request. */
    TOTAL_PRODUCE_REQUESTS("TotalProduceRequestsPerSec", "requests", true),
    /** Failed appends, excluding expected errors such as those after a leader change. */
    FAILED_PRODUCE_REQUESTS("FailedProduceRequestsPerSec", "requests", true),
    /** Records in batches that had to be converted, for example to another compression type. */
    PRODUCE_CONVERSIONS("ProduceMessageConversionsPerSec", "requests", true),
    /** Reads for consumers and followers, one for each partition in a fetch. */
    TOTAL_FETCH_REQUESTS("TotalFetchRequestsPerSec", "requests", true),
    /** Reads that failed because a log is corrupt. */
    FAILED_FETCH_REQUESTS("FailedFetchRequestsPerSec", "requests", true),
    /** Reads for members of share groups, one for each partition that had records. */
    TOTAL_SHARE_FETCH_REQUESTS("TotalShareFetchRequestsPerSec", "requests", true),
    /** Share group reads that failed because a log is corrupt. */
    FAILED_SHARE_FETCH_REQUESTS("FailedShareFetchRequestsPerSec", "requests", true),
    /** Share group acknowledgements, one for each partition in a request. */
    TOTAL_SHARE_ACKNOWLEDGEMENT_REQUESTS("TotalShareAcknowledgementRequestsPerSec", "requests", true),
    /** Share group acknowledgements that failed, for example because the acquisition lock had expired. */
    FAILED_SHARE_ACKNOWLEDGEMENT_REQUESTS("FailedShareAcknowledgementRequestsPerSec", "requests", true),
    /** Bytes that this broker fetched from leaders. */
    REPLICATION_BYTES_IN("ReplicationBytesInPerSec", "bytes", false),
    /** Bytes that followers fetched. */
    REPLICATION_BYTES_OUT("ReplicationBytesOutPerSec", "bytes", false),
    /** The part of {@link #REPLICATION_BYTES_IN} for replicas that a reassignment is adding. */
    REASSIGNMENT_BYTES_IN("ReassignmentBytesInPerSec", "bytes", false),
    /** The part of {@link #REPLICATION_BYTES_OUT} for replicas that a reassignment is adding. */
    REASSIGNMENT_BYTES_OUT("ReassignmentBytesOutPerSec", "bytes", false),
    /** Batches rejected by a compacted topic because a record has no key. */
    NO_KEY_COMPACTED("NoKeyCompactedTopicRecordsPerSec", "requests", false),
    /** Batches of an old format. */
    INVALID_MAGIC("InvalidMagicNumberRecordsPerSec", "requests", false),
    /** Batches with a wrong checksum or length. */
    INVALID_CRC("InvalidMessageCrcRecordsPerSec", "requests", false),
    /** Batches whose header contradicts itself or the records. */
    INVALID_OFFSET_OR_SEQUENCE("InvalidOffsetOrSequenceRecordsPerSec", "requests", false);

    private final String metricName;
    private final String event;
    private final boolean forEachTopic;

    TopicMeter(String metricName, String event, boolean forEachTopic) {
        this.metricName = metricName;
        this.event = event;
        this.forEachTopic = forEachTopic;
    }

    String metricName() {
        return metricName;
    }

    String event() {
        return event;
    }

    boolean isForEachTopic() {
        return forEachTopic;
    }
}
