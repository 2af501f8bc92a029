package dev.seedlog.server.partition;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.replica.ReplicaManager;
import dev.seedlog.request.RequestContext;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.AlterReplicaLogDirsRequest;
import dev.seedlog.wire.message.AlterReplicaLogDirsResponse;
import dev.seedlog.wire.message.AlterReplicaLogDirsResponse.AlterReplicaLogDirPartitionResult;
import dev.seedlog.wire.message.AlterReplicaLogDirsResponse.AlterReplicaLogDirTopicResult;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/**
 * Handles AlterReplicaLogDirs, versions 1 and 2 (KIP-113): moves replicas of this broker to other log directories. The
 * response confirms that the moves have started; DescribeLogDirs shows their progress. Version 2 is flexible.
 */
final class AlterReplicaLogDirsHandler {

    private final ReplicaManager replicas;
    private final MetadataView metadata;

    AlterReplicaLogDirsHandler(ReplicaManager replicas, MetadataView metadata) {
        this.replicas = replicas;
        this.metadata = metadata;
    }

    void handle(RequestContext context, AlterReplicaLogDirsRequest request) {
        context.respond(response(request, this::move));
    }

    /** The directory is noted for a replica that does not exist yet, whatever the error says. */
    private ErrorCode move(TopicPartition partition, String path) {
        ErrorCode error =
                replicas.moves().move(partition, replicas.find(partition.topic(), partition.partition()), path);
        boolean exists = metadata.image().topics().contains(partition);
        return error == ErrorCode.REPLICA_NOT_AVAILABLE && !exists ? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION : error;
    }

    /** The response that fails all of a request. */
    static WireMessage failed(AlterReplicaLogDirsRequest request, short version, ErrorCode error) {
        return response(request, (partition, path) -> error);
    }

    private static AlterReplicaLogDirsResponse response(AlterReplicaLogDirsRequest request,
            BiFunction<TopicPartition, String, ErrorCode> errors) {
        List<AlterReplicaLogDirTopicResult> results = new ArrayList<>();
        for (AlterReplicaLogDirsTopics.Topic topic : new AlterReplicaLogDirsTopics().topics(request)) {
            List<AlterReplicaLogDirPartitionResult> partitions = new ArrayList<>();
            for (AlterReplicaLogDirsTopics.Move move : topic.moves()) {
                ErrorCode error = errors.apply(new TopicPartition(topic.name(), move.partition()), move.path());
                partitions.add(AlterReplicaLogDirPartitionResult.builder().partitionIndex(move.partition())
                        .errorCode(error.code()).build());
            }
            results.add(AlterReplicaLogDirTopicResult.builder().topicName(topic.name()).partitions(partitions).build());
        }
        return AlterReplicaLogDirsResponse.builder().results(results).build();
    }
}
