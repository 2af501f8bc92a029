package dev.seedlog.specs.broker.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.client.admin.TopicCalls;
import dev.seedlog.log.Batches;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.simworld.engine.SimOptions;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.AlterReplicaLogDirsRequest;
import dev.seedlog.wire.message.AlterReplicaLogDirsRequest.AlterReplicaLogDir;
import dev.seedlog.wire.message.AlterReplicaLogDirsRequest.AlterReplicaLogDirTopic;
import dev.seedlog.wire.message.AlterReplicaLogDirsResponse;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A node whose disk, like Windows, rejects renaming and deleting open files. */
class WindowsDisksTest extends SingleNodeTest {

    private static final List<String> DIRECTORIES = List.of("/data/first", "/data/second");

    @Override
    protected void configure(SimulatedCluster.Builder builder) {
        builder.options(SimOptions.calm().withWindowsDisks())
                .config("log.dirs", String.join(",", DIRECTORIES))
                .config("log.segment.delete.delay.ms", "0");
    }

    private void produce(int records) {
        DataPath.produce(client, "orders", 0, DataPath.bytes(Batches.at(DataPath.NOW).records(records, 1_000)));
    }

    private boolean hasNoLog(String directory) {
        return node.disk().names(directory, true).stream().noneMatch(name -> name.startsWith("orders-0"));
    }

    @Test
    void aReplicaMovesToAnotherLogDirectoryWhileItsFilesAreOpen() {
        createTopic("orders", 1);
        produce(1);
        int target = hasNoLog(DIRECTORIES.get(0)) ? 0 : 1;
        var topic = AlterReplicaLogDirTopic.builder().name("orders").partitions(List.of(0)).build();
        var move = AlterReplicaLogDir.builder().path(DIRECTORIES.get(target)).topics(List.of(topic)).build();

        client.call(Api.ALTER_REPLICA_LOG_DIRS, 2, AlterReplicaLogDirsRequest.builder().dirs(List.of(move)).build(),
                AlterReplicaLogDirsResponse::read);

        cluster.awaitUntil("the source is deleted", () -> hasNoLog(DIRECTORIES.get(1 - target)));
        produce(1);
        assertEquals(List.of(0L, 1L), DataPath.baseOffsets(DataPath.fetch(client, "orders", 0, 0)));
    }

    @Test
    void aTopicIsDeletedWhileAFlushHoldsItsSegment() {
        createTopic("orders", 1, "flush.ms", "100");
        produce(1);
        cluster.runFor(Duration.ofSeconds(1));
        String directory = DIRECTORIES.get(hasNoLog(DIRECTORIES.get(0)) ? 1 : 0);
        produce(1);
        node.disk().devices().freeze(directory + "/orders-0/00000000000000000000.log");
        cluster.runFor(Duration.ofSeconds(1));

        cluster.call(TopicCalls.delete("orders"));

        cluster.awaitUntil("the log is renamed", () -> !node.disk().isDirectory(directory + "/orders-0"));
        node.disk().devices().thaw();
        cluster.awaitUntil("the log is deleted", () -> hasNoLog(directory));
    }
}
