package dev.seedlog.controller.partition;

import static dev.seedlog.controller.ControllerFixture.assigned;
import static dev.seedlog.controller.ControllerFixture.error;
import static dev.seedlog.controller.ControllerFixture.on;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Uuid;
import dev.seedlog.controller.ControllerFixture;
import dev.seedlog.controller.node.BrokerRegistrationHandler;
import dev.seedlog.metadata.LeaderRecoveryState;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.message.AlterPartitionRequest;
import dev.seedlog.wire.message.AlterPartitionRequest.BrokerState;
import dev.seedlog.wire.message.AlterPartitionRequest.PartitionData;
import dev.seedlog.wire.message.AlterPartitionRequest.TopicData;
import dev.seedlog.wire.message.AlterPartitionResponse;
import dev.seedlog.wire.message.CreateTopicsRequest.CreatableTopicConfig;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One partition on brokers 0, 1 and 2, led by 0. */
class AlterPartitionHandlerTest {

    private ControllerFixture cluster = new ControllerFixture().brokers(3);
    private Uuid topic;

    @BeforeEach
    void aPartition() {
        topic = cluster.createOne(assigned("orders", on(0, 1, 2))).topicId();
    }

    @Test
    void theLeaderSetsItsIsr() {
        AlterPartitionResponse.PartitionData result = alter(0, isr(0, 1));

        assertEquals(ErrorCode.NONE, error(result.errorCode()));
        assertEquals(IntList.of(0, 1), result.isr());
        assertEquals(List.of(0, 0, 1), List.of(result.leaderId(), result.leaderEpoch(), result.partitionEpoch()));
        assertEquals(IntList.of(0, 1), cluster.partition("orders", 0).isr());
    }

    @Test
    void acceptsAnIsrWithoutBrokerEpochs() {
        assertEquals(IntList.of(0, 2), alter(0, partition().newIsr(IntList.of(0, 2))).isr());
    }

    @Test
    void appendsARecordForAnUnchangedIsr() {
        long before = cluster.log.endOffset();
        AlterPartitionResponse.PartitionData result = alter(0, isr(0, 1, 2));

        assertEquals(ErrorCode.NONE, error(result.errorCode()));
        assertEquals(0, result.partitionEpoch());
        assertEquals(before + 1, cluster.log.endOffset(), "only a committed record proves the leadership");
    }

    @Test
    void oneRecordProvesLeadershipOfManyPartitions() {
        topic = cluster.createOne(assigned("pair", on(0, 1, 2), on(0, 1, 2))).topicId();
        long before = cluster.log.endOffset();
        List<AlterPartitionResponse.PartitionData> results =
                alter(0, List.of(isr(0, 1, 2).build(), isr(0, 1, 2).partitionIndex(1).build()));

        results.forEach(result -> assertEquals(ErrorCode.NONE, error(result.errorCode())));
        assertEquals(before + 1, cluster.log.endOffset());
        alter(0, List.of(isr(0, 1, 2).build(), isr(0, 1).partitionIndex(1).build()));
        assertEquals(before + 2, cluster.log.endOffset(), "the change of one partition proves the leadership of both");
    }

    @Test
    void onlyTheLeaderWithCurrentEpochsMayChangeTheIsr() {
        rejected(ErrorCode.INVALID_REQUEST, 1, isr(0, 1));
        rejected(ErrorCode.FENCED_LEADER_EPOCH, 0, isr(0, 1).leaderEpoch(-1));
        rejected(ErrorCode.NOT_CONTROLLER, 0, isr(0, 1).leaderEpoch(1));
        rejected(ErrorCode.NOT_CONTROLLER, 0, isr(0, 1).partitionEpoch(1));
        alter(0, isr(0, 1));
        rejected(ErrorCode.INVALID_UPDATE_VERSION, 0, isr(0, 2));
    }

    @Test
    void theIsrMustConsistOfDistinctReplicasAndIncludeTheLeader() {
        rejected(ErrorCode.INVALID_REQUEST, 0, isr(1, 2));
        rejected(ErrorCode.INVALID_REQUEST, 0, isr(0, 7));
        rejected(ErrorCode.INVALID_REQUEST, 0, isr(0, 1, 1));
    }

    /** Otherwise the leader could not shrink the ISR until the restarted broker fetches with its new broker epoch. */
    @Test
    void aRestartedMemberOfTheIsrMayStay() {
        assertEquals(0, alter(0, partition()
                .newIsrWithEpochs(List.of(member(0), member(1).toBuilder().brokerEpoch(1).build()))).errorCode());
    }

    @Test
    void aBrokerThatIsFencedOrHasAStaleEpochCannotJoinTheIsr() {
        alter(0, isr(0));
        rejected(ErrorCode.INELIGIBLE_REPLICA, 0, partition().partitionEpoch(1).newIsrWithEpochs(List.of(
                member(0), member(1).toBuilder().brokerEpoch(1).build())));
        cluster.passWhileAlive(ControllerFixture.SESSION_MS + 3_000, 0, 2);
        rejected(ErrorCode.INELIGIBLE_REPLICA, 0, isr(0, 1).partitionEpoch(1));
    }

    /** After the rejection, the leader commits records without waiting for the replica. */
    @Test
    void aDelayedCopyOfARejectedRequestCannotAddTheReplica() {
        cluster = new ControllerFixture();
        for (int id = 0; id < 3; id++) {
            cluster.respond(BrokerRegistrationHandler.CALL, cluster.seedlogRegistration(id, 1).build());
            cluster.heartbeat(id);
        }
        aPartition();
        alter(0, isr(0));
        PartitionData.Builder request = isr(0, 1).partitionEpoch(1);
        cluster.passWhileAlive(ControllerFixture.SESSION_MS + 3_000, 0, 2);
        assertEquals(ErrorCode.INELIGIBLE_REPLICA, error(alter(0, request).errorCode()));
        cluster.passWhileAlive(3_000, 0, 1, 2);
        assertTrue(cluster.image().cluster().isActive(1));
        rejected(ErrorCode.INVALID_UPDATE_VERSION, 0, request);
    }

    @Test
    void rejectsTheStartOfLeaderRecovery() {
        rejected(ErrorCode.INVALID_REQUEST, 0, isr(0).leaderRecoveryState(LeaderRecoveryState.RECOVERING.code()));
        rejected(ErrorCode.INVALID_REQUEST, 0, isr(0, 1).leaderRecoveryState(LeaderRecoveryState.RECOVERING.code()));
        rejected(ErrorCode.INVALID_REQUEST, 0, isr(0).leaderRecoveryState((byte) 9));
    }

    @Test
    void unknownTopicsPartitionsAndBrokersAreRejected() {
        rejected(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, 0, isr(0).partitionIndex(4));
        topic = new Uuid(9, 9);
        rejected(ErrorCode.UNKNOWN_TOPIC_ID, 0, isr(0));
        AlterPartitionRequest stale = AlterPartitionRequest.builder().brokerId(0).brokerEpoch(-1).build();

        assertEquals(ErrorCode.STALE_BROKER_EPOCH,
                cluster.rejection(AlterPartitionHandler.CALL, stale).error());
    }

    @Test
    void aLeaderResignsInFavorOfAnotherMember() {
        AlterPartitionResponse.PartitionData result = alter(0, isr());

        assertEquals(1, result.leaderId());
        assertEquals(IntList.of(1, 2), result.isr());
    }

    @Test
    void theLastIsrMemberCannotResign() {
        alter(0, isr(0));

        rejected(ErrorCode.ELIGIBLE_LEADERS_NOT_AVAILABLE, 0, isr().partitionEpoch(1));
    }

    /** The replica will truncate its log, so its earlier fetches must not qualify it for the ISR either. */
    @Test
    void aResignationFencesProposalsAndFetchesInFlight() {
        alter(0, isr(0, 1));
        assertEquals(ErrorCode.NONE, error(alter(2, isr().partitionEpoch(1)).errorCode()));

        rejected(ErrorCode.FENCED_LEADER_EPOCH, 0, isr(0, 1, 2).partitionEpoch(1));
        rejected(ErrorCode.FENCED_LEADER_EPOCH, 0, isr(0, 1, 2).partitionEpoch(2));
    }

    @Test
    void aReplicaStaysEligibleUntilItResignsAgain() {
        cluster = ControllerFixture.withElr().brokers(3);
        topic = cluster.createOne(assigned("orders", on(0, 1)).configs(List.of(CreatableTopicConfig.builder()
                .name("min.insync.replicas").value("2").build()))).topicId();
        rejected(ErrorCode.INVALID_REQUEST, 2, isr());
        alter(1, isr());
        assertEquals(IntList.of(1), cluster.partition("orders", 0).elr());
        alter(1, isr().partitionEpoch(1));

        assertEquals(IntList.empty(), cluster.partition("orders", 0).elr());
    }

    private void rejected(ErrorCode expected, int broker, PartitionData.Builder partition) {
        long before = cluster.log.endOffset();
        assertEquals(expected, error(alter(broker, partition).errorCode()));
        assertEquals(before, cluster.log.endOffset());
    }

    private AlterPartitionResponse.PartitionData alter(int broker, PartitionData.Builder partition) {
        return alter(broker, List.of(partition.build())).get(0);
    }

    private List<AlterPartitionResponse.PartitionData> alter(int broker, List<PartitionData> partitions) {
        AlterPartitionRequest request = AlterPartitionRequest.builder().brokerId(broker)
                .brokerEpoch(cluster.image().cluster().broker(broker).epoch())
                .topics(List.of(TopicData.builder().topicId(topic).partitions(partitions).build()))
                .build();
        return cluster.respond(AlterPartitionHandler.CALL, request).topics().get(0).partitions();
    }

    private PartitionData.Builder isr(int... brokers) {
        List<BrokerState> members = new ArrayList<>();
        for (int broker : brokers) {
            members.add(member(broker));
        }
        return partition().newIsrWithEpochs(members);
    }

    private BrokerState member(int broker) {
        long epoch = cluster.image().cluster().broker(broker) == null ? 0
                : cluster.image().cluster().broker(broker).epoch();
        return BrokerState.builder().brokerId(broker).brokerEpoch(epoch).build();
    }

    private PartitionData.Builder partition() {
        return PartitionData.builder().partitionIndex(0).leaderEpoch(0).partitionEpoch(0);
    }
}
