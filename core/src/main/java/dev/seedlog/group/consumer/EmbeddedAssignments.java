package dev.seedlog.group.consumer;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Uuid;
import dev.seedlog.group.ClientIdentity;
import dev.seedlog.group.classic.EmbeddedProtocol;
import dev.seedlog.group.classic.Protocol;
import dev.seedlog.group.modern.Assignment;
import dev.seedlog.group.modern.Claims;
import dev.seedlog.group.modern.CurrentAssignment;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.metadata.TopicsImage;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.message.ConsumerProtocolAssignment;
import dev.seedlog.wire.message.ConsumerProtocolSubscription;
import org.jspecify.annotations.Nullable;

/**
 * Translates between classic protocol subscriptions and assignments, which use topic names, and consumer group
 * assignments, which use topic ids.
 */
final class EmbeddedAssignments {

    private EmbeddedAssignments() {
    }

    static ConsumerMetadata metadata(@Nullable String instanceId, ClientIdentity client,
            ConsumerProtocolSubscription sent, int rebalanceTimeoutMs, @Nullable String assignor,
            ConsumerMetadata.Classic classic) {
        String rack = sent.rackId() == null || sent.rackId().isEmpty() ? null : sent.rackId();
        return new ConsumerMetadata(instanceId, rack, client, Subscription.of(sent.topics(), null), rebalanceTimeoutMs,
                assignor, classic);
    }

    /** The partitions that a member claims in its subscription, as {@link Claims} keeps them. */
    static Assignment<Uuid> claimed(ConsumerProtocolSubscription sent, CurrentAssignment<Uuid> current,
            TopicsImage topics) {
        Claims<Uuid> claims = new Claims<>(current);
        for (ConsumerProtocolSubscription.TopicPartition owned : sent.ownedPartitions()) {
            TopicImage topic = topics.topic(owned.topic());
            if (topic != null) {
                claims.add(topic.id(), owned.partitions());
            }
        }
        return claims.build();
    }

    /** Adds those partitions of a topic that exist. */
    static void addExisting(Assignment.Builder<Uuid> to, String name, IntList partitions, TopicsImage topics) {
        TopicImage topic = topics.topic(name);
        for (int i = 0; topic != null && i < partitions.size(); i++) {
            if (topic.partition(partitions.getInt(i)) != null) {
                to.add(topic.id(), partitions.getInt(i));
            }
        }
    }

    /** The assignment for a member with this protocol. Deleted topics are left out. */
    static BufferSlice write(Assignment<Uuid> assigned, Protocol protocol, TopicsImage topics) {
        return EmbeddedProtocol.write(ConsumerProtocolAssignment.builder()
                .assignedPartitions(assigned.filter((id, partition) -> topics.topic(id) != null)
                        .mapTopics((id, partitions, epochs) -> ConsumerProtocolAssignment.TopicPartition.builder()
                                .topic(requireNonNull(topics.topic(id)).name()).partitions(partitions).build()))
                .build(), protocol.metadata());
    }
}
