package dev.seedlog.specs.cluster.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Uuid;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.specs.cluster.TopicClient;
import dev.seedlog.specs.cluster.VoterAdmin;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.AllocateProducerIdsRequest;
import dev.seedlog.wire.message.AllocateProducerIdsResponse;
import dev.seedlog.wire.message.AlterPartitionRequest;
import dev.seedlog.wire.message.AlterPartitionResponse;
import dev.seedlog.wire.message.AssignReplicasToDirsRequest;
import dev.seedlog.wire.message.AssignReplicasToDirsResponse;
import dev.seedlog.wire.message.BeginQuorumEpochRequest;
import dev.seedlog.wire.message.BeginQuorumEpochResponse;
import dev.seedlog.wire.message.BrokerHeartbeatRequest;
import dev.seedlog.wire.message.BrokerHeartbeatResponse;
import dev.seedlog.wire.message.EndQuorumEpochRequest;
import dev.seedlog.wire.message.EndQuorumEpochResponse;
import dev.seedlog.wire.message.FetchSnapshotRequest;
import dev.seedlog.wire.message.FetchSnapshotResponse;
import dev.seedlog.wire.message.ListOffsetsRequest;
import dev.seedlog.wire.message.ListOffsetsResponse;
import dev.seedlog.wire.message.MetadataResponse;
import dev.seedlog.wire.message.OffsetForLeaderEpochRequest;
import dev.seedlog.wire.message.OffsetForLeaderEpochResponse;
import dev.seedlog.wire.message.VoteRequest;
import dev.seedlog.wire.message.VoteResponse;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Requests with an old or unknown leader epoch are rejected by every API, and change nothing. */
class WrongEpochsTest {

    private static final String QUORUM_TOPIC = "__cluster_metadata";
    private static final long NO_BROKER_EPOCH = 1_000_000;

    @AutoClose
    private SimulatedCluster cluster;

    private TopicClient topic;
    private MetadataResponse.MetadataResponsePartition partition;
    private HostPort controller;
    private int quorumEpoch;

    /** Changes the leaders of the quorum and of the partition, so that both have earlier epochs. */
    @BeforeEach
    void begin() {
        cluster = ClusterDriver.simulated(3).brokers(3).start();
        SimulatedNode first = cluster.activeController();
        first.kill();
        cluster.activeController();
        first.start();
        cluster.awaitServing();
        topic = TopicClient.create(cluster, TopicSpec.named("orders").replicas(1, 2, 3));
        topic.produceAll(1, 2);
        cluster.node(1).kill();
        int leader = cluster.awaitLeaderOtherThan("orders", 0, 1).id();
        cluster.node(1).start();
        cluster.awaitServing();
        cluster.awaitIsr("orders", 0, List.of(1, 2, 3));
        topic.produceAll(leader, 1);
        partition = topic.describe(leader);
        controller = cluster.activeController().controllerAddress();
        quorumEpoch = VoterAdmin.describe(cluster, controller).leaderEpoch();
    }

    @AfterEach
    void nothingHasChanged() {
        cluster.runFor(Duration.ofSeconds(3));
        assertEquals(partition, topic.describe(partition.leaderId()));
        assertEquals(quorumEpoch,
                VoterAdmin.describe(cluster, cluster.activeController().controllerAddress()).leaderEpoch());
        topic.produceAll(partition.leaderId(), 1);
        assertEquals(topic.acknowledged(), topic.read(partition.leaderId()));
    }

    @Test
    void clientsGetFencedOrUnknownLeaderEpoch() {
        assertEquals(ErrorCode.FENCED_LEADER_EPOCH, fetch(partition.leaderEpoch() - 1));
        assertEquals(ErrorCode.UNKNOWN_LEADER_EPOCH, fetch(partition.leaderEpoch() + 1));
        assertEquals(ErrorCode.FENCED_LEADER_EPOCH, listOffsets(leader(), -1, partition.leaderEpoch() - 1));
        assertEquals(ErrorCode.UNKNOWN_LEADER_EPOCH, listOffsets(leader(), -1, partition.leaderEpoch() + 1));
        assertEquals(ErrorCode.FENCED_LEADER_EPOCH, epochEnd(leader(), partition.leaderEpoch() - 1));
        assertEquals(ErrorCode.UNKNOWN_LEADER_EPOCH, epochEnd(leader(), partition.leaderEpoch() + 1));
    }

    @Test
    void aFollowerComparesTheEpochFirstAndListsItsOffsetsForDebugging() {
        HostPort follower = cluster.node(partition.leaderId() % 3 + 1).address();
        int epoch = partition.leaderEpoch();
        assertEquals(ErrorCode.FENCED_LEADER_EPOCH, listOffsets(follower, -1, epoch - 1));
        assertEquals(ErrorCode.NOT_LEADER_OR_FOLLOWER, listOffsets(follower, -1, epoch));
        assertEquals(ErrorCode.UNKNOWN_LEADER_EPOCH, listOffsets(follower, -1, epoch + 1));
        assertEquals(ErrorCode.NONE, listOffsets(follower, -2, epoch));
        assertEquals(ErrorCode.UNKNOWN_LEADER_EPOCH, listOffsets(follower, -2, epoch + 1));
        assertEquals(ErrorCode.NOT_LEADER_OR_FOLLOWER, epochEnd(follower, epoch));
        assertEquals(ErrorCode.UNKNOWN_LEADER_EPOCH, epochEnd(follower, epoch + 1));
    }

    @Test
    void anOldQuorumEpochIsFenced() {
        assertEquals(ErrorCode.FENCED_LEADER_EPOCH, vote(quorumEpoch - 1, false));
        assertEquals(ErrorCode.FENCED_LEADER_EPOCH, vote(quorumEpoch - 1, true));
        assertEquals(ErrorCode.FENCED_LEADER_EPOCH, beginQuorumEpoch(quorumEpoch - 1));
        assertEquals(ErrorCode.FENCED_LEADER_EPOCH, endQuorumEpoch(quorumEpoch - 1));
        assertEquals(ErrorCode.FENCED_LEADER_EPOCH, fetchSnapshot(quorumEpoch - 1));
        assertEquals(ErrorCode.UNKNOWN_LEADER_EPOCH, fetchSnapshot(quorumEpoch + 1));
    }

    @Test
    void aStaleBrokerEpochIsRejected() {
        assertEquals(ErrorCode.STALE_BROKER_EPOCH, ErrorCode.forCode(cluster.call(controller, Api.BROKER_HEARTBEAT, 1,
                BrokerHeartbeatRequest.builder().brokerId(1).brokerEpoch(NO_BROKER_EPOCH).wantShutDown(true).build(),
                BrokerHeartbeatResponse::read).errorCode()));
        assertEquals(ErrorCode.STALE_BROKER_EPOCH, ErrorCode.forCode(cluster.call(controller,
                Api.ALLOCATE_PRODUCER_IDS, 0, AllocateProducerIdsRequest.builder().brokerId(1)
                        .brokerEpoch(NO_BROKER_EPOCH).build(),
                AllocateProducerIdsResponse::read).errorCode()));
        assertEquals(ErrorCode.STALE_BROKER_EPOCH, ErrorCode.forCode(cluster.call(controller,
                Api.ASSIGN_REPLICAS_TO_DIRS, 0, AssignReplicasToDirsRequest.builder().brokerId(1)
                        .brokerEpoch(NO_BROKER_EPOCH).directories(List.of(AssignReplicasToDirsRequest.DirectoryData
                                .builder().id(new Uuid(7, 7)).build()))
                        .build(),
                AssignReplicasToDirsResponse::read).errorCode()));
        assertEquals(ErrorCode.STALE_BROKER_EPOCH, ErrorCode.forCode(cluster.call(controller, Api.ALTER_PARTITION, 3,
                AlterPartitionRequest.builder().brokerId(partition.leaderId()).brokerEpoch(NO_BROKER_EPOCH)
                        .topics(List.of(AlterPartitionRequest.TopicData.builder().topicId(topic.id()).build())).build(),
                AlterPartitionResponse::read).errorCode()));
    }

    private ErrorCode fetch(int epoch) {
        return ErrorCode.forCode(topic.fetch(partition.leaderId(), 13, 0, epoch).responses().get(0).partitions().get(0)
                .errorCode());
    }

    private HostPort leader() {
        return cluster.node(partition.leaderId()).address();
    }

    private ErrorCode listOffsets(HostPort broker, int replicaId, int epoch) {
        return ErrorCode.forCode(cluster.call(broker, Api.LIST_OFFSETS, 6, ListOffsetsRequest.builder()
                .replicaId(replicaId)
                .topics(List.of(ListOffsetsRequest.ListOffsetsTopic.builder().name("orders")
                        .partitions(List.of(ListOffsetsRequest.ListOffsetsPartition.builder().partitionIndex(0)
                                .currentLeaderEpoch(epoch).timestamp(-1).build()))
                        .build()))
                .build(),
                ListOffsetsResponse::read).topics().get(0).partitions().get(0).errorCode());
    }

    private ErrorCode epochEnd(HostPort broker, int epoch) {
        return ErrorCode.forCode(cluster.call(broker, Api.OFFSET_FOR_LEADER_EPOCH, 4, OffsetForLeaderEpochRequest
                .builder().replicaId(-1).topics(List.of(OffsetForLeaderEpochRequest.OffsetForLeaderTopic.builder()
                        .topic("orders").partitions(List.of(OffsetForLeaderEpochRequest.OffsetForLeaderPartition
                                .builder().partition(0).currentLeaderEpoch(epoch).leaderEpoch(0).build()))
                        .build()))
                .build(), OffsetForLeaderEpochResponse::read).topics().get(0).partitions().get(0).errorCode());
    }

    private ErrorCode vote(int epoch, boolean preVote) {
        return ErrorCode.forCode(cluster.call(controller, Api.VOTE, 2, VoteRequest.builder().voterId(-1)
                .topics(List.of(VoteRequest.TopicData.builder().topicName(QUORUM_TOPIC)
                        .partitions(List.of(VoteRequest.PartitionData.builder().partitionIndex(0).replicaEpoch(epoch)
                                .replicaId(otherVoter()).lastOffset(NO_BROKER_EPOCH).lastOffsetEpoch(epoch - 1)
                                .preVote(preVote).build()))
                        .build()))
                .build(),
                VoteResponse::read).topics().get(0).partitions().get(0).errorCode());
    }

    private ErrorCode beginQuorumEpoch(int epoch) {
        return ErrorCode.forCode(cluster.call(controller, Api.BEGIN_QUORUM_EPOCH, 1, BeginQuorumEpochRequest.builder()
                .voterId(-1).topics(List.of(BeginQuorumEpochRequest.TopicData.builder().topicName(QUORUM_TOPIC)
                        .partitions(List.of(BeginQuorumEpochRequest.PartitionData.builder().partitionIndex(0)
                                .leaderId(otherVoter()).leaderEpoch(epoch).build()))
                        .build()))
                .build(),
                BeginQuorumEpochResponse::read).topics().get(0).partitions().get(0).errorCode());
    }

    private ErrorCode endQuorumEpoch(int epoch) {
        return ErrorCode.forCode(cluster.call(controller, Api.END_QUORUM_EPOCH, 1, EndQuorumEpochRequest.builder()
                .topics(List.of(EndQuorumEpochRequest.TopicData.builder().topicName(QUORUM_TOPIC)
                        .partitions(List.of(EndQuorumEpochRequest.PartitionData.builder().partitionIndex(0)
                                .leaderId(otherVoter()).leaderEpoch(epoch).build()))
                        .build()))
                .build(),
                EndQuorumEpochResponse::read).topics().get(0).partitions().get(0).errorCode());
    }

    private ErrorCode fetchSnapshot(int epoch) {
        return ErrorCode.forCode(cluster.call(controller, Api.FETCH_SNAPSHOT, 1, FetchSnapshotRequest.builder()
                .replicaId(otherVoter()).maxBytes(1000).topics(List.of(FetchSnapshotRequest.TopicSnapshot.builder()
                        .name(QUORUM_TOPIC).partitions(List.of(FetchSnapshotRequest.PartitionSnapshot.builder()
                                .partition(0).currentLeaderEpoch(epoch).snapshotId(FetchSnapshotRequest.SnapshotId
                                        .builder().endOffset(1).epoch(1).build())
                                .build()))
                        .build()))
                .build(),
                FetchSnapshotResponse::read).topics().get(0).partitions().get(0).errorCode());
    }

    private int otherVoter() {
        return cluster.activeController().id() % 3 + 1;
    }
}
