package dev.seedlog.server.partition;

import dev.seedlog.wire.RequestTopics;
import dev.seedlog.wire.message.AlterReplicaLogDirsRequest;
import dev.seedlog.wire.message.AlterReplicaLogDirsRequest.AlterReplicaLogDir;
import dev.seedlog.wire.message.AlterReplicaLogDirsRequest.AlterReplicaLogDirTopic;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Groups the moves of an AlterReplicaLogDirs request by topic, as the response does; the request groups them by log
 * directory. As in Kafka, the last directory applies if the request repeats a partition.
 */
final class AlterReplicaLogDirsTopics implements RequestTopics<AlterReplicaLogDirsRequest,
        AlterReplicaLogDirsTopics.Topic, AlterReplicaLogDirsTopics.Move> {
    /** The requested moves of one topic's partitions. */
    record Topic(String name, List<Move> moves) {
    }

    /** A partition and its destination log directory. */
    record Move(int partition, String path) {
    }

    @Override
    public List<Topic> topics(AlterReplicaLogDirsRequest request) {
        Map<String, Map<Integer, Move>> moves = new LinkedHashMap<>();
        for (AlterReplicaLogDir directory : request.dirs()) {
            for (AlterReplicaLogDirTopic topic : directory.topics()) {
                for (int partition : topic.partitions()) {
                    moves.computeIfAbsent(topic.name(), name -> new LinkedHashMap<>())
                            .put(partition, new Move(partition, directory.path()));
                }
            }
        }
        return moves.entrySet().stream().map(each -> new Topic(each.getKey(), List.copyOf(each.getValue().values())))
                .toList();
    }

    @Override
    public String name(Topic topic) {
        return topic.name;
    }

    @Override
    public List<Move> partitions(Topic topic) {
        return topic.moves;
    }

    @Override
    public int index(Move move) {
        return move.partition;
    }

    @Override
    public Topic withPartitions(Topic topic, List<Move> moves) {
        return new Topic(topic.name, moves);
    }

    @Override
    public AlterReplicaLogDirsRequest withTopics(AlterReplicaLogDirsRequest request, List<Topic> topics) {
        List<AlterReplicaLogDir> directories = new ArrayList<>();
        for (Topic topic : topics) {
            Map<String, List<Integer>> byPath = new LinkedHashMap<>();
            topic.moves.forEach(
                    move -> byPath.computeIfAbsent(move.path, path -> new ArrayList<>()).add(move.partition));
            byPath.forEach((path, partitions) -> directories.add(AlterReplicaLogDir.builder().path(path)
                    .topics(List.of(AlterReplicaLogDirTopic.builder().name(topic.name).partitions(partitions).build()))
                    .build()));
        }
        return request.toBuilder().dirs(directories).build();
    }
}
