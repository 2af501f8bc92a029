package dev.seedlog.client.group;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.WireFormatException;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.message.ConsumerProtocolAssignment;
import dev.seedlog.wire.message.ConsumerProtocolSubscription;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The messages that members of a consumer group exchange through the coordinator: subscriptions and assignments. The
 * coordinator does not read them. Each begins with a version; later versions only append fields.
 */
public final class ConsumerProtocol {

    /** The protocol type in JoinGroup requests. */
    public static final String TYPE = "consumer";

    private static final int VERSION_BYTES = 2;

    private ConsumerProtocol() {
    }

    /**
     * A member's subscription.
     *
     * @param topics the subscribed topics
     * @param owned the partitions that the member has and keeps unless they are assigned elsewhere
     * @param generation the generation of {@code owned}; -1 if unknown
     */
    record Subscription(SortedSet<String> topics, SortedSet<TopicPartition> owned, int generation) {
    }

    static BufferSlice encode(Subscription subscription) {
        List<ConsumerProtocolSubscription.TopicPartition> owned = new ArrayList<>();
        TopicPartition.byTopic(subscription.owned)
                .forEach((topic, partitions) -> owned.add(ConsumerProtocolSubscription.TopicPartition
                        .builder().topic(topic).partitions(IntList.copyOf(partitions)).build()));
        return versioned(ConsumerProtocolSubscription.builder().topics(List.copyOf(subscription.topics))
                .ownedPartitions(owned).generationId(subscription.generation).build(),
                ConsumerProtocolSubscription.HIGHEST_VERSION);
    }

    static BufferSlice encode(List<TopicPartition> assignment) {
        List<ConsumerProtocolAssignment.TopicPartition> assigned = new ArrayList<>();
        TopicPartition.byTopic(assignment)
                .forEach((topic, partitions) -> assigned.add(ConsumerProtocolAssignment.TopicPartition
                        .builder().topic(topic).partitions(IntList.copyOf(partitions)).build()));
        return versioned(ConsumerProtocolAssignment.builder().assignedPartitions(assigned).build(),
                ConsumerProtocolAssignment.HIGHEST_VERSION);
    }

    /**
     * Reads a subscription.
     *
     * @throws WireFormatException if it is malformed
     */
    static Subscription subscription(BufferSlice bytes) {
        WireReader in = new WireReader().wrap(bytes);
        short version = readVersion(in, ConsumerProtocolSubscription.HIGHEST_VERSION);
        ConsumerProtocolSubscription read = ConsumerProtocolSubscription.read(in, version);
        SortedSet<TopicPartition> owned = new TreeSet<>();
        for (ConsumerProtocolSubscription.TopicPartition topic : read.ownedPartitions()) {
            topic.partitions().forEach(partition -> owned.add(new TopicPartition(topic.topic(), partition)));
        }
        return new Subscription(new TreeSet<>(read.topics()), owned, read.generationId());
    }

    /**
     * Reads an assignment. No bytes mean no partitions.
     *
     * @throws WireFormatException if it is malformed
     */
    public static SortedSet<TopicPartition> assignment(@Nullable BufferSlice bytes) {
        SortedSet<TopicPartition> assigned = new TreeSet<>();
        if (bytes != null && bytes.lengthBytes() > 0) {
            WireReader in = new WireReader().wrap(bytes);
            short version = readVersion(in, ConsumerProtocolAssignment.HIGHEST_VERSION);
            for (ConsumerProtocolAssignment.TopicPartition topic : ConsumerProtocolAssignment.read(in, version)
                    .assignedPartitions()) {
                topic.partitions().forEach(partition -> assigned.add(new TopicPartition(topic.topic(), partition)));
            }
        }
        return assigned;
    }

    private static short readVersion(WireReader in, short newest) {
        short version = in.readInt16("version");
        if (version < 0) {
            throw new WireFormatException("version", in.position(), "a member's metadata has version " + version);
        }
        return (short) Math.min(version, newest);
    }

    private static BufferSlice versioned(WireMessage message, short version) {
        byte[] body = message.toBytes(version);
        byte[] all = new byte[VERSION_BYTES + body.length];
        all[1] = (byte) version;
        System.arraycopy(body, 0, all, VERSION_BYTES, body.length);
        return BufferSlice.of(all);
    }
}
