package dev.seedlog.specs.cluster.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.client.admin.PlacementCalls;
import dev.seedlog.client.admin.TopicCalls;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.PartitionMetadata;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.specs.cluster.TopicClient;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A broker returns with logs whose topic or assignment has changed while it was down. */
class AbsentBrokerTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final Duration DELETION = Duration.ofSeconds(130);

    @AutoClose
    private final SimulatedCluster cluster =
            ClusterDriver.simulated(1).roles("broker", "broker", "controller").config("seedlog.shards", "2").start();
    private final SimulatedNode absent = cluster.node(2);

    @BeforeEach
    void stopWithRecords() {
        createTopic().produceAll(1, 5);
        absent.stop();
    }

    private TopicClient createTopic() {
        return TopicClient.create(cluster, TopicSpec.named("orders").replicas(1, 2).minInsyncReplicas(1));
    }

    private List<String> logs() {
        return absent.disk().names("/data", true).stream().filter(name -> name.contains("orders")).toList();
    }

    @Test
    void aDeletedTopicFreesItsSpace() {
        cluster.call(TopicCalls.delete("orders"));
        absent.start();
        cluster.runFor(DELETION);
        assertEquals(List.of(), logs());
    }

    @Test
    void aDeletedTopicFreesItsSpaceIfItsNameIsReused() {
        cluster.call(TopicCalls.delete("orders"));
        createTopic().produceAll(1, 2);
        absent.start();
        cluster.runFor(DELETION);
        assertEquals(List.of("orders-0"), logs());
    }

    @Test
    void anUnverifiedQuarantinedLogStaysUntilItsTopicIsDeleted() {
        cluster.call(PlacementCalls.reassign(ORDERS, List.of(1)));
        absent.isolateFrom(cluster.node(1));
        absent.start();
        cluster.runFor(DELETION);
        assertEquals(1, logs().size());
        absent.stop();
        cluster.call(TopicCalls.delete("orders"));
        absent.start();
        cluster.runFor(DELETION);
        assertEquals(List.of(), logs());
    }

    @Test
    void anUnknownTopicWithTheNameOfADeletedOneStays() {
        absent.disk().overwrite("/data/orders-0/" + LogFileNames.PARTITION_METADATA,
                PartitionMetadata.encode(new Uuid(7, 7)));
        cluster.call(TopicCalls.delete("orders"));
        absent.start();
        cluster.runFor(DELETION);
        assertEquals(1, logs().size());
    }
}
