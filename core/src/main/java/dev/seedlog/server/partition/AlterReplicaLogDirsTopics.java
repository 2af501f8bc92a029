package dev.seedlog.server.partition;

import dev.seedlog.wire.RequestTopics;
import dev.seedlog.wire.message.AlterReplicaLogDirsRequest;
import dev.seedlog.wire.message.AlterReplicaLogDirsRequest.AlterReplicaLogDir;
import dev.seedlog.wire.message.AlterReplicaLogDirsRequest.AlterReplicaLogDirTopic;
import java.util.ArrayList;
import java.util.List;

/** Flattens the per-directory topic lists of an AlterReplicaLogDirs request, so that it can be split across shards. */
final class AlterReplicaLogDirsTopics
        implements RequestTopics<AlterReplicaLogDirsRequest, AlterReplicaLogDirsTopics.Wanted, Integer> {

    /** The partitions of a topic that should move to the given log directory. */
    record Wanted(String path, AlterReplicaLogDirTopic topic) {
    }

    @Override
    public List<Wanted> topics(AlterReplicaLogDirsRequest request) {
        List<Wanted> wanted = new ArrayList<>();
        request.dirs().forEach(
                directory -> directory.topics().forEach(topic -> wanted.add(new Wanted(directory.path(), topic))));
        return wanted;
    }

    @Override
    public String name(Wanted wanted) {
        return wanted.topic.name();
    }

    @Override
    public List<Integer> partitions(Wanted wanted) {
        return wanted.topic.partitions();
    }

    @Override
    public int index(Integer partition) {
        return partition;
    }

    @Override
    public Wanted withPartitions(Wanted wanted, List<Integer> partitions) {
        return new Wanted(wanted.path, wanted.topic.toBuilder().partitions(partitions).build());
    }

    @Override
    public AlterReplicaLogDirsRequest withTopics(AlterReplicaLogDirsRequest request, List<Wanted> topics) {
        return request.toBuilder().dirs(topics.stream().map(wanted -> AlterReplicaLogDir.builder().path(wanted.path)
                .topics(List.of(wanted.topic)).build()).toList()).build();
    }
}
