package dev.seedlog.controller.partition;

import static dev.seedlog.controller.ControllerFixture.assigned;
import static dev.seedlog.controller.ControllerFixture.on;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.Uuid;
import dev.seedlog.controller.ControllerFixture;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.storage.DirectoryIds;
import dev.seedlog.metadata.storage.ReplicaLogEnd;
import dev.seedlog.wire.extension.Extension;
import dev.seedlog.wire.extension.KafkaLogEndsField;
import dev.seedlog.wire.message.AssignReplicasToDirsRequest;
import dev.seedlog.wire.message.AssignReplicasToDirsRequest.DirectoryData;
import dev.seedlog.wire.message.AssignReplicasToDirsRequest.PartitionData;
import dev.seedlog.wire.message.AssignReplicasToDirsRequest.TopicData;
import dev.seedlog.wire.message.CreateTopicsRequest.CreatableTopicConfig;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Broker 0 was the last ISR member and has lost records. Brokers 1 and 2 are not eligible. */
class UncleanRecoveryTest {

    private static final long TIMEOUT_MS = 300_000;

    private final ControllerFixture cluster = ControllerFixture.withElr().brokers(3);
    private Uuid topic;

    @BeforeEach
    void theLastLeaderIsIncomplete() {
        topic = cluster.createOne(assigned("orders", on(0, 1, 2)).configs(List.of(CreatableTopicConfig.builder()
                .name("min.insync.replicas").value("1").build()))).topicId();
        cluster.passWhileAlive(2 * ControllerFixture.SESSION_MS, 0);
        assertEquals(List.of(0), partition().isr());
        cluster.heartbeat(1);
        cluster.heartbeat(2);
        cluster.assign(0, DirectoryIds.INCOMPLETE, topic, 0);
    }

    private PartitionImage partition() {
        return cluster.partition("orders", 0);
    }

    /** Reports a log end, and returns the leader. */
    private int report(int broker, int lastEpoch, long endOffset) {
        return report(broker, new ReplicaLogEnd(partition().leaderEpoch(), lastEpoch, endOffset, 0, new TreeMap<>()));
    }

    private int report(int broker, ReplicaLogEnd logEnd) {
        AssignReplicasToDirsRequest request = cluster.assignment(broker, DirectoryIds.UNASSIGNED, topic, 0);
        cluster.respond(AssignReplicasToDirsHandler.CALL,
                request.toBuilder().directories(List.of(DirectoryData.builder()
                        .id(partition().directoryOf(broker))
                        .topics(List.of(TopicData.builder().topicId(topic).partitions(
                                List.of(PartitionData.builder().unknownTaggedFields(Extension.fields(logEnd.toField()))
                                        .build()))
                                .build()))
                        .build())).build());
        return partition().leader();
    }

    @Test
    void theLatestEpochWinsOnceAllHaveReported() {
        assertEquals(PartitionImage.NO_LEADER, report(0, -1, 0));
        assertEquals(PartitionImage.NO_LEADER, report(1, 3, 90));
        assertEquals(2, report(2, 4, 50));
    }

    @Test
    void aKafkaReplicaCanBeElectedWhenAnotherBrokerReportsItsLogEnd() {
        report(0, 4, 10);
        report(1, 4, 20);
        var ofKafka = new KafkaLogEndsField(2, cluster.image().cluster().brokerEpoch(2),
                List.of(new KafkaLogEndsField.Entry(topic, 0, partition().leaderEpoch(), 4, 50, 0)));

        cluster.respond(AssignReplicasToDirsHandler.CALL, AssignReplicasToDirsRequest.builder().brokerId(0)
                .brokerEpoch(cluster.image().cluster().brokerEpoch(0)).unknownTaggedFields(Extension.fields(ofKafka))
                .build());

        assertEquals(2, partition().leader());
    }

    @Test
    void aCompleteReplicaWinsATie() {
        report(0, 4, 50);
        report(1, 4, 49);
        assertEquals(2, report(2, 4, 50));
    }

    @Test
    void aReportFromAnEarlierLeaderEpochDoesNotCount() {
        report(0, -1, 0);
        report(1, 4, 50);
        assertEquals(PartitionImage.NO_LEADER,
                report(2, new ReplicaLogEnd(partition().leaderEpoch() - 1, 4, 50, 0, new TreeMap<>())));
    }

    @Test
    void aDelayedReportOfTheDirectoryDoesNotElectTheIncompleteReplica() {
        cluster.assign(0, ControllerFixture.directory(0), topic, 0);
        assertEquals(PartitionImage.NO_LEADER, partition().leader());
    }

    @Test
    void onlyACompleteReplicaIsElectedAfterTheTimeout() {
        report(0, 4, 10);
        cluster.passWhileAlive(TIMEOUT_MS, 0, 1);
        assertEquals(PartitionImage.NO_LEADER, report(0, 4, 10));
        assertEquals(PartitionImage.NO_LEADER, report(1, 4, 50));
        cluster.passWhileAlive(TIMEOUT_MS, 0, 1);
        assertEquals(1, report(1, 4, 50));
    }
}
