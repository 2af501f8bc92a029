package dev.seedlog.metadata;

import java.util.List;

/**
 * The internal topics in which the coordinators store their state. A coordinator loads all records of its partition
 * into the heap, and the topic's partition count determines each coordinator's portion of the memory budget. Clients
 * therefore cannot add partitions or produce to these topics, unless an operator has set
 * {@code seedlog.internal.topics.writable}.
 */
public final class InternalTopics {

    /** The committed offsets and group metadata. */
    public static final String CONSUMER_OFFSETS = "__consumer_offsets";
    /** The state of transactions. */
    public static final String TRANSACTION_STATE = "__transaction_state";
    /** The state of share groups. */
    public static final String SHARE_GROUP_STATE = "__share_group_state";

    private static final List<String> ALL = List.of(CONSUMER_OFFSETS, TRANSACTION_STATE, SHARE_GROUP_STATE);

    private InternalTopics() {
    }

    /** Whether a topic is internal. */
    public static boolean contains(String topic) {
        return ALL.contains(topic);
    }
}
