package dev.seedlog.group.consumer;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Uuid;
import dev.seedlog.group.modern.Assignment;
import dev.seedlog.group.modern.ModernMember;
import dev.seedlog.metadata.TopicsImage;
import dev.seedlog.wire.message.ConsumerGroupDescribeResponse;

/** Describes consumer groups for ConsumerGroupDescribe. Partitions of deleted topics are left out. */
final class ConsumerGroupDescriber {

    private static final byte CLASSIC_MEMBER = 0;
    private static final byte CONSUMER_MEMBER = 1;

    private ConsumerGroupDescriber() {
    }

    static ConsumerGroupDescribeResponse.DescribedGroup describe(ConsumerGroup group, String assignor,
            TopicsImage topics) {
        return ConsumerGroupDescribeResponse.DescribedGroup.builder().groupId(group.id()).groupState(group.stateName())
                .groupEpoch(group.epoch()).assignmentEpoch(group.targetEpoch().epoch()).assignorName(assignor)
                .members(group.members().stream().map(member -> describe(member, topics)).toList()).build();
    }

    private static ConsumerGroupDescribeResponse.Member describe(ModernMember<Uuid, ConsumerMetadata> member,
            TopicsImage topics) {
        ConsumerMetadata metadata = member.metadata();
        return ConsumerGroupDescribeResponse.Member.builder().memberId(member.id()).instanceId(metadata.instanceId())
                .rackId(metadata.rack()).memberEpoch(member.current().epoch()).clientId(metadata.client().id())
                .clientHost(metadata.client().host()).subscribedTopicNames(metadata.subscription().topics())
                .subscribedTopicRegex(metadata.subscription().regex())
                .assignment(describe(member.current().owned(), topics))
                .targetAssignment(describe(member.target(), topics))
                .memberType(metadata.isClassic() ? CLASSIC_MEMBER : CONSUMER_MEMBER).build();
    }

    private static ConsumerGroupDescribeResponse.Assignment describe(Assignment<Uuid> assignment, TopicsImage topics) {
        return ConsumerGroupDescribeResponse.Assignment.builder()
                .topicPartitions(assignment.filter((id, partition) -> topics.topic(id) != null)
                        .mapTopics((id, partitions, epochs) -> ConsumerGroupDescribeResponse.TopicPartitions.builder()
                                .topicId(id).topicName(requireNonNull(topics.topic(id)).name()).partitions(partitions)
                                .build()))
                .build();
    }
}
