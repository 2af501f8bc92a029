package dev.seedlog.env;

/** A message between two shards of the same node. Either the message is immutable or the receiver takes ownership. */
public interface ShardMessage {
    /** The estimated memory of a message or of one of its elements, without strings. */
    int ELEMENT_BYTES = 128;

    /**
     * The estimated memory of a message whose size a client controls, but which no request retains, such as a change to
     * a session. The sending shard delays fetch and share requests while too many of these bytes are queued.
     */
    default long unchargedBytes() {
        return 0;
    }
}
