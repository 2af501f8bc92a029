package dev.seedlog.env;

/**
 * Reports how the partitions of a session compete for space in fetch responses, so that the simulator can detect
 * starvation. The responses alone do not show whether a partition was omitted for lack of space or for a legitimate
 * reason, such as a throttle.
 */
public interface FetchProbes {

    /** Reports nothing, as in production. */
    FetchProbes NONE = new FetchProbes() {
    };

    /** The type of client that fetches. */
    enum Kind {
        CONSUMER, FOLLOWER, SHARE_CONSUMER
    }

    /** The status of a partition in a session. */
    enum Status {
        /** The partition is waiting for space in a response. */
        WAITING,
        /** The next response contains records from the partition. */
        SERVED,
        /** The partition has no records to return, regardless of the space in the response. */
        IDLE
    }

    /**
     * Reports a partition's status. A Fetch reports each waiting partition before every response, whereas a share
     * session reports only changes.
     *
     * @param sessionId unique among the node's sessions of this kind
     * @param partition an immutable key that identifies the partition within the session. A share session also
     *     reports shard numbers, which stand for the partitions of a shard that it has yet to query
     */
    default void onPartition(Kind kind, long sessionId, Object partition, Status status) {
        // Only the simulator checks for starvation.
    }

    /** Reports that a fetch is complete. */
    default void onResponse(Kind kind, long sessionId) {
        // Only the simulator checks for starvation.
    }
}
