package dev.seedlog.specs.broker.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.specs.broker.OnOneAndThreeShards;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.AlterReplicaLogDirsRequest;
import dev.seedlog.wire.message.AlterReplicaLogDirsResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An AlterReplicaLogDirs request that names a topic under several log directories. */
@OnOneAndThreeShards
class RepeatedLogDirTopicsTest extends SingleNodeTest {
    @Test
    void theTopicIsListedOnceAndAPartitionsLastDirectoryApplies() {
        cluster.createTopic(TopicSpec.named("orders").partitions(4));
        AlterReplicaLogDirsRequest request = AlterReplicaLogDirsRequest.builder()
                .dirs(List.of(moves("/missing", 0, 1, 3), moves(node.logDirs().get(0), 2, 0))).build();

        var topics = client.call(Api.ALTER_REPLICA_LOG_DIRS, 2, request, AlterReplicaLogDirsResponse::read).results();

        assertEquals(1, topics.size());
        assertEquals(List.of("0 NONE", "1 LOG_DIR_NOT_FOUND", "2 NONE", "3 LOG_DIR_NOT_FOUND"),
                topics.get(0).partitions().stream()
                        .map(each -> each.partitionIndex() + " " + ErrorCode.forCode(each.errorCode())).sorted()
                        .toList());
    }

    private static AlterReplicaLogDirsRequest.AlterReplicaLogDir moves(String path, Integer... partitions) {
        return AlterReplicaLogDirsRequest.AlterReplicaLogDir.builder().path(path)
                .topics(List.of(AlterReplicaLogDirsRequest.AlterReplicaLogDirTopic.builder().name("orders")
                        .partitions(List.of(partitions)).build()))
                .build();
    }
}
