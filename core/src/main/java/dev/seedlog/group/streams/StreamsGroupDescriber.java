package dev.seedlog.group.streams;

import dev.seedlog.group.modern.Assignment;
import dev.seedlog.group.modern.ModernMember;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.metadata.TopicsImage;
import dev.seedlog.wire.coordinator.StreamsGroupTopologyValue;
import dev.seedlog.wire.message.StreamsGroupDescribeResponse;
import java.util.List;

/** Builds StreamsGroupDescribe responses. Existing internal topics are reported with their actual partition counts. */
final class StreamsGroupDescriber {

    private StreamsGroupDescriber() {
    }

    static StreamsGroupDescribeResponse.DescribedGroup describe(StreamsGroup group, TopicsImage topics) {
        StreamsTopology topology = group.topology();
        return StreamsGroupDescribeResponse.DescribedGroup.builder().groupId(group.id()).groupState(group.stateName())
                .groupEpoch(group.epoch()).assignmentEpoch(group.targetEpoch().epoch())
                .topology(topology == null ? null : StreamsGroupDescribeResponse.Topology.builder()
                        .epoch(topology.epoch()).subtopologies(topology.subtopologies().values().stream()
                                .map(subtopology -> describe(subtopology, topics)).toList())
                        .build())
                .members(group.members().stream().map(member -> describe(member, group.taskOffsets(member.id())))
                        .toList())
                .assignorName(StickyAssignor.NAME).build();
    }

    private static StreamsGroupDescribeResponse.Subtopology describe(StreamsGroupTopologyValue.Subtopology subtopology,
            TopicsImage topics) {
        return StreamsGroupDescribeResponse.Subtopology.builder().subtopologyId(subtopology.subtopologyId())
                .sourceTopics(subtopology.sourceTopics()).repartitionSinkTopics(subtopology.repartitionSinkTopics())
                .repartitionSourceTopics(describe(subtopology.repartitionSourceTopics(), topics))
                .stateChangelogTopics(describe(subtopology.stateChangelogTopics(), topics)).build();
    }

    private static List<StreamsGroupDescribeResponse.TopicInfo> describe(
            List<StreamsGroupTopologyValue.TopicInfo> internal, TopicsImage topics) {
        return internal.stream().map(info -> {
            TopicImage topic = topics.topic(info.name());
            return StreamsGroupDescribeResponse.TopicInfo.builder().name(info.name())
                    .partitions(topic == null ? info.partitions() : topic.partitionCount())
                    .replicationFactor(info.replicationFactor()).topicConfigs(info.topicConfigs().stream()
                            .map(config -> keyValue(config.key(), config.value())).toList())
                    .build();
        }).toList();
    }

    private static StreamsGroupDescribeResponse.Member describe(ModernMember<TaskKey, StreamsMetadata> member,
            TaskOffsets reported) {
        StreamsMetadata metadata = member.metadata();
        return StreamsGroupDescribeResponse.Member.builder().memberId(member.id()).memberEpoch(member.current().epoch())
                .instanceId(metadata.instanceId()).rackId(metadata.rack()).clientId(metadata.client().id())
                .clientHost(metadata.client().host()).topologyEpoch(metadata.topologyEpoch())
                .processId(metadata.processId()).taskOffsets(reported.offsets()).taskEndOffsets(reported.endOffsets())
                .userEndpoint(metadata.endpoint() == null ? null : StreamsGroupDescribeResponse.Endpoint.builder()
                        .host(metadata.endpoint().host()).port(metadata.endpoint().port()).build())
                .clientTags(metadata.tags().stream().map(tag -> keyValue(tag.key(), tag.value())).toList())
                .assignment(describe(member.current().assigned())).targetAssignment(describe(member.target())).build();
    }

    private static StreamsGroupDescribeResponse.Assignment describe(Assignment<TaskKey> tasks) {
        return StreamsGroupDescribeResponse.Assignment.builder().activeTasks(describe(tasks, TaskKey.Role.ACTIVE))
                .standbyTasks(describe(tasks, TaskKey.Role.STANDBY)).warmupTasks(describe(tasks, TaskKey.Role.WARMUP))
                .build();
    }

    private static List<StreamsGroupDescribeResponse.TaskIds> describe(Assignment<TaskKey> tasks, TaskKey.Role role) {
        return TaskKey.map(tasks, role, (id, partitions, epochs) -> StreamsGroupDescribeResponse.TaskIds.builder()
                .subtopologyId(id).partitions(partitions).build());
    }

    private static StreamsGroupDescribeResponse.KeyValue keyValue(String key, String value) {
        return StreamsGroupDescribeResponse.KeyValue.builder().key(key).value(value).build();
    }
}
