package dev.seedlog.controller.partition;

import static dev.seedlog.controller.ControllerFixture.assigned;
import static dev.seedlog.controller.ControllerFixture.error;
import static dev.seedlog.controller.ControllerFixture.on;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Uuid;
import dev.seedlog.controller.ControllerFixture;
import dev.seedlog.controller.topic.CreatePartitionsHandler;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.storage.DirectoryIds;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.message.AlterPartitionReassignmentsRequest;
import dev.seedlog.wire.message.AlterPartitionReassignmentsRequest.ReassignablePartition;
import dev.seedlog.wire.message.AlterPartitionReassignmentsRequest.ReassignableTopic;
import dev.seedlog.wire.message.AlterPartitionReassignmentsResponse.ReassignablePartitionResponse;
import dev.seedlog.wire.message.AlterPartitionRequest;
import dev.seedlog.wire.message.CreatePartitionsRequest;
import dev.seedlog.wire.message.CreatePartitionsRequest.CreatePartitionsTopic;
import dev.seedlog.wire.message.CreateTopicsRequest.CreatableTopicConfig;
import dev.seedlog.wire.message.ListPartitionReassignmentsRequest;
import dev.seedlog.wire.message.ListPartitionReassignmentsResponse.OngoingTopicReassignment;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One partition on brokers 0, 1 and 2 of five, led by 0. */
class AlterPartitionReassignmentsHandlerTest {

    private ControllerFixture cluster = new ControllerFixture().brokers(5);
    private Uuid topic;

    @BeforeEach
    void aPartition() {
        topic = cluster.createOne(assigned("orders", on(0, 1, 2))).topicId();
    }

    @Test
    void oldReplicasAreRemovedOnceTheNewReplicasAreInSync() {
        assertEquals(ErrorCode.NONE, error(move(3, 4).errorCode()));
        assertEquals(IntList.of(3, 4, 0, 1, 2), partition().replicas());
        assertEquals(IntList.of(3, 4), partition().assignment().adding());
        assertEquals(IntList.of(0, 1, 2), partition().assignment().removing());
        assertEquals(0, partition().leader());
        assertEquals(DirectoryIds.UNASSIGNED, partition().assignment().directory(3));

        alterIsr(0, 1, 2, 3);
        assertEquals(IntList.of(3, 4, 0, 1, 2), partition().replicas(), "a new replica is not in the ISR yet");
        alterIsr(0, 1, 2, 3, 4);

        assertEquals(IntList.of(3, 4), partition().replicas());
        assertEquals(IntList.of(3, 4), partition().isr());
        assertEquals(3, partition().leader());
        assertTrue(partition().leaderEpoch() > 0);
        assertEquals(List.of(), list());
    }

    @Test
    void reorderingReplicasCompletesImmediately() {
        move(2, 1, 0);

        assertEquals(IntList.of(2, 1, 0), partition().replicas());
        assertEquals(0, partition().leader(), "the leader is one of the new replicas");
        assertEquals(List.of(), list());
    }

    @Test
    void partitionsCreatedDuringAReassignmentGetTheTargetReplicationFactor() {
        move(3, 4);
        cluster.respond(CreatePartitionsHandler.CALL, CreatePartitionsRequest.builder().topics(List.of(
                CreatePartitionsTopic.builder().name("orders").count(2).assignments(null).build())).build());

        assertEquals(2, cluster.partition("orders", 1).replicas().size());
    }

    @Test
    void listsOngoingReassignments() {
        move(0, 1, 3);

        OngoingTopicReassignment listed = list().get(0);
        assertEquals("orders", listed.name());
        assertEquals(IntList.of(0, 1, 3, 2), listed.partitions().get(0).replicas());
        assertEquals(IntList.of(3), listed.partitions().get(0).addingReplicas());
        assertEquals(IntList.of(2), listed.partitions().get(0).removingReplicas());
    }

    @Test
    void cancellationRestoresTheReplicas() {
        move(3, 4);
        alterIsr(0, 1, 2, 3);
        assertEquals(ErrorCode.NONE, error(cancel().errorCode()));

        assertEquals(IntList.of(0, 1, 2), partition().replicas());
        assertEquals(IntList.of(0, 1, 2), partition().isr());
        assertEquals(ErrorCode.NO_REASSIGNMENT_IN_PROGRESS, error(cancel().errorCode()));
    }

    @Test
    void aRepeatedReassignmentIsStillCancelled() {
        move(3, 4);
        PartitionImage once = partition();
        move(3, 4);
        assertEquals(once, partition());

        cancel();
        assertEquals(IntList.of(0, 1, 2), partition().replicas());
    }

    @Test
    void aRepeatedReassignmentStillWaitsForTheNewReplica() {
        move(0, 1, 2, 3);
        move(0, 1, 2, 3);

        assertEquals(IntList.of(3), list().get(0).partitions().get(0).addingReplicas());
    }

    @Test
    void cancellationDropsTheNewReplicasOfAllRequests() {
        move(3);
        move(4);
        cancel();

        assertEquals(IntList.of(0, 1, 2), partition().replicas());
    }

    @Test
    void aRetargetedReassignmentDoesNotWaitForTheFormerTargetReplica() {
        move(0, 1, 3);
        move(0, 1, 4);
        alterIsr(0, 1, 2, 4);
        assertEquals(IntList.of(0, 1, 4), partition().replicas());

        move(0, 1, 3);
        move(0, 1, 4);
        assertEquals(List.of(), list());
    }

    /**
     * Nothing is committed while the added replica is the only ISR member, so the original replicas in the ELR have all
     * committed records.
     */
    @Test
    void cancellationNeedsALiveOldReplicaWithAllRecords() {
        cluster = ControllerFixture.withElr().brokers(4);
        topic = cluster.createOne(assigned("orders", on(0, 1)).configs(List.of(CreatableTopicConfig.builder()
                .name("min.insync.replicas").value("2").build()))).topicId();
        move(2, 3);
        alterIsr(0, 1, 2);
        cluster.passWhileAlive(ControllerFixture.SESSION_MS + 2_000, 1, 2, 3);
        cluster.passWhileAlive(ControllerFixture.SESSION_MS + 2_000, 2, 3);
        assertEquals(IntList.of(2), partition().isr());

        assertEquals(ErrorCode.INVALID_REPLICA_ASSIGNMENT, error(cancel().errorCode()));
        cluster.start(0);
        assertEquals(ErrorCode.INVALID_REPLICA_ASSIGNMENT, error(cancel().errorCode()),
                "broker 0 left the ISR before the others");
        cluster.heartbeat(1);
        cluster.assign(1, DirectoryIds.LOST, topic, 0);
        assertEquals(ErrorCode.INVALID_REPLICA_ASSIGNMENT, error(cancel().errorCode()), "broker 1 has no usable log");
        cluster.assign(1, ControllerFixture.directory(1), topic, 0);
        assertEquals(ErrorCode.NONE, error(cancel().errorCode()));
        assertEquals(IntList.of(0, 1, 2), partition().replicas(), "the only in-sync replica stays");

        alterIsr(0, 1, 2);
        assertEquals(IntList.of(0, 1), partition().replicas());
    }

    /** Both changes would be based on the same state, and their combination would drop broker 2. */
    @Test
    void aSecondEntryForTheSamePartitionIsRejected() {
        var request = AlterPartitionReassignmentsRequest.builder().topics(List.of(ReassignableTopic.builder()
                .name("orders").partitions(List.of(
                        ReassignablePartition.builder().replicas(IntList.of(0, 1, 3)).build(),
                        ReassignablePartition.builder().replicas(IntList.of(2, 1, 0)).build()))
                .build())).build();

        var results = cluster.respond(AlterPartitionReassignmentsHandler.CALL, request).responses().get(0).partitions();

        assertEquals(ErrorCode.INVALID_REQUEST, error(results.get(1).errorCode()));
        assertEquals(IntList.of(0, 1, 3), partition().assignment().target());
    }

    @Test
    void badAssignmentsAreRejectedAndChangeNothing() {
        assertEquals(ErrorCode.INVALID_REPLICA_ASSIGNMENT, error(move(3, 3).errorCode()));
        assertEquals(ErrorCode.INVALID_REPLICA_ASSIGNMENT, error(move(3, 9).errorCode()));
        assertEquals(ErrorCode.INVALID_REPLICA_ASSIGNMENT, error(move().errorCode()));
        assertEquals(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, error(ask("orders", 7, true, 1).errorCode()));
        assertEquals(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, error(ask("sales", 0, true, 1).errorCode()));
        assertEquals(ErrorCode.INVALID_REPLICATION_FACTOR, error(ask("orders", 0, false, 3, 4).errorCode()));
        assertEquals(IntList.of(0, 1, 2), partition().replicas());
    }

    private PartitionImage partition() {
        return cluster.partition("orders", 0);
    }

    private ReassignablePartitionResponse move(int... brokers) {
        return ask("orders", 0, true, brokers);
    }

    private ReassignablePartitionResponse cancel() {
        return ask("orders", 0, true, null);
    }

    private ReassignablePartitionResponse ask(String name, int partition, boolean anyFactor, int... brokers) {
        AlterPartitionReassignmentsRequest request = AlterPartitionReassignmentsRequest.builder()
                .allowReplicationFactorChange(anyFactor)
                .topics(List.of(ReassignableTopic.builder().name(name).partitions(List.of(
                        ReassignablePartition.builder().partitionIndex(partition)
                                .replicas(brokers == null ? null : IntList.of(brokers)).build()))
                        .build()))
                .build();
        return cluster.respond(AlterPartitionReassignmentsHandler.CALL, request).responses().get(0).partitions().get(0);
    }

    private List<OngoingTopicReassignment> list() {
        return cluster.respond(AlterPartitionReassignmentsHandler.LIST_CALL,
                ListPartitionReassignmentsRequest.builder().topics(null).build()).topics();
    }

    private void alterIsr(int... brokers) {
        PartitionImage now = partition();
        cluster.respond(AlterPartitionHandler.CALL,
                AlterPartitionRequest.builder().brokerId(now.leader())
                        .brokerEpoch(cluster.image().cluster().broker(now.leader()).epoch())
                        .topics(List.of(AlterPartitionRequest.TopicData.builder().topicId(topic).partitions(List.of(
                                AlterPartitionRequest.PartitionData.builder().partitionIndex(0)
                                        .leaderEpoch(now.leaderEpoch()).partitionEpoch(now.partitionEpoch())
                                        .newIsr(IntList.of(brokers)).build()))
                                .build()))
                        .build());
    }
}
