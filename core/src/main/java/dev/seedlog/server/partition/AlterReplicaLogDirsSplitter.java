package dev.seedlog.server.partition;

import dev.seedlog.server.service.TopicSplitter;
import dev.seedlog.wire.message.AlterReplicaLogDirsRequest;
import dev.seedlog.wire.message.AlterReplicaLogDirsRequest.AlterReplicaLogDir;
import dev.seedlog.wire.message.AlterReplicaLogDirsRequest.AlterReplicaLogDirTopic;
import dev.seedlog.wire.message.AlterReplicaLogDirsResponse;
import dev.seedlog.wire.message.AlterReplicaLogDirsResponse.AlterReplicaLogDirPartitionResult;
import dev.seedlog.wire.message.AlterReplicaLogDirsResponse.AlterReplicaLogDirTopicResult;
import java.util.ArrayList;
import java.util.List;

/** AlterReplicaLogDirs over several shards. */
final class AlterReplicaLogDirsSplitter extends TopicSplitter<AlterReplicaLogDirsRequest,
        AlterReplicaLogDirsSplitter.Wanted, Integer, AlterReplicaLogDirsResponse, AlterReplicaLogDirTopicResult,
        AlterReplicaLogDirPartitionResult> {

    /** The partitions of a topic that are wanted in one directory. */
    record Wanted(String path, AlterReplicaLogDirTopic topic) {
    }

    @Override
    protected List<Wanted> topics(AlterReplicaLogDirsRequest request) {
        List<Wanted> wanted = new ArrayList<>();
        request.dirs().forEach(directory ->
                directory.topics().forEach(topic -> wanted.add(new Wanted(directory.path(), topic))));
        return wanted;
    }

    @Override
    protected String name(Wanted wanted) {
        return wanted.topic.name();
    }

    @Override
    protected List<Integer> partitions(Wanted wanted) {
        return wanted.topic.partitions();
    }

    @Override
    protected int index(Integer partition) {
        return partition;
    }

    @Override
    protected Wanted with(Wanted wanted, List<Integer> partitions) {
        return new Wanted(wanted.path, wanted.topic.toBuilder().partitions(partitions).build());
    }

    @Override
    protected AlterReplicaLogDirsRequest withTopics(AlterReplicaLogDirsRequest request, List<Wanted> topics) {
        return request.toBuilder().dirs(topics.stream().map(wanted -> AlterReplicaLogDir.builder().path(wanted.path)
                .topics(List.of(wanted.topic)).build()).toList()).build();
    }

    @Override
    protected List<AlterReplicaLogDirTopicResult> responseTopics(AlterReplicaLogDirsResponse response) {
        return response.results();
    }

    @Override
    protected List<AlterReplicaLogDirPartitionResult> responsePartitions(AlterReplicaLogDirTopicResult topic) {
        return topic.partitions();
    }

    @Override
    protected AlterReplicaLogDirTopicResult responseTopic(AlterReplicaLogDirTopicResult topic,
                                                          List<AlterReplicaLogDirPartitionResult> partitions) {
        return topic.toBuilder().partitions(partitions).build();
    }

    @Override
    protected AlterReplicaLogDirsResponse response(List<AlterReplicaLogDirTopicResult> topics) {
        return AlterReplicaLogDirsResponse.builder().results(topics).build();
    }
}
