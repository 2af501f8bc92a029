package dev.seedlog.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.env.event.LogEvent.DeletionCause;
import dev.seedlog.log.Batches;
import dev.seedlog.metric.MetricNumbers;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.replica.leader.Acks;
import dev.seedlog.replica.leader.AppendOutcome;
import dev.seedlog.replica.leader.IsrProposal;
import dev.seedlog.replica.leader.IsrResponse;
import dev.seedlog.replica.leader.PendingProduce;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.message.AlterPartitionRequest.BrokerState;
import dev.seedlog.wire.message.AlterPartitionResponse;
import dev.seedlog.wire.metadata.PartitionChangeRecord;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Broker 1 leads a partition that brokers 2 and 3 follow. */
class ReplicatedLeaderTest {

    private final ReplicasFixture fixture = new ReplicasFixture().withBrokers(1, 2, 3);
    private final List<ErrorCode> responses = new ArrayList<>();

    @Test
    void acksAllWaitsForAllInSyncReplicas() {
        fixture.withTopic(1, 2, 3);
        produce(3);
        fetched(2, 3);
        assertEquals(List.of(), responses);
        assertEquals(0, fixture.leader().highWatermark());
        fetched(3, 3);
        assertEquals(List.of(ErrorCode.NONE), responses);
        assertEquals(3, fixture.leader().highWatermark());
    }

    @Test
    void aLaggingFollowerHoldsBackTheHighWatermarkUntilTheIsrShrinkCommits() {
        fixture.withTopic(1, 2, 3);
        produce(3);
        fetched(2, 3);
        fixture.passMillis(ReplicasFixture.LAG_MS + 1);
        fetched(2, 3);
        fixture.leader().shrinkIsr();
        assertEquals(List.of(1, 2), proposed());
        assertEquals(List.of(), responses, "the ISR change is not confirmed yet");
        commit(IntList.of(1, 2), 1);
        assertEquals(List.of(), responses, "the metadata may contain a higher minimum");
        fixture.change(PartitionChangeRecord.builder().isr(List.of(1, 2)));
        fixture.replicas.endTurn();
        assertEquals(List.of(ErrorCode.NONE), responses);
    }

    @Test
    void anIdleCaughtUpFollowerStaysInTheIsr() {
        fixture.withTopic(1, 2, 3);
        produce(3);
        fetched(2, 3);
        fetched(3, 3);
        fixture.passMillis(10 * ReplicasFixture.LAG_MS);
        fixture.leader().shrinkIsr();
        assertEquals(List.of(), fixture.proposals);
    }

    @Test
    void aSlightlyLaggingFollowerStaysInTheIsr() {
        fixture.withTopic(1, 2);
        for (int i = 1; i <= 8; i++) {
            produce(1);
            fetched(2, i - 1);
            fixture.passMillis(ReplicasFixture.LAG_MS / 2);
            fixture.leader().shrinkIsr();
        }
        assertEquals(List.of(), fixture.proposals, "each fetch reaches the end offset of the previous fetch");
    }

    @Test
    void aFollowerJoinsWhenItHasTheHighWatermarkAndTheStartOfTheEpoch() {
        fixture.withTopic(1, 2);
        fixture.append(Acks.LEADER, 4);
        fixture.replicas.endTurn();
        fixture.change(PartitionChangeRecord.builder().isr(List.of(1)).leader(1));
        assertEquals(4, fixture.leader().highWatermark());
        fetched(2, 3);
        assertEquals(List.of(), fixture.proposals);
        fetched(2, 4);
        assertEquals(List.of(1, 2), proposed());
        assertEquals(102, fixture.proposals.get(0).isr().get(1).brokerEpoch());
    }

    @Test
    void aProposedIsrMemberImmediatelyHoldsBackTheHighWatermark() {
        fixture.withTopic(1, 2);
        fixture.change(PartitionChangeRecord.builder().isr(List.of(1)));
        fetched(2, 0);
        assertEquals(List.of(1, 2), proposed());
        produce(2);
        assertEquals(List.of(), responses);
        fetched(2, 2);
        assertEquals(List.of(ErrorCode.NONE), responses);
    }

    @Test
    void producersDoNotWaitForTheBacklogOfARestartedFollower() {
        fixture.withTopic(1, 2);
        fixture.register(2, 102, true);
        fixture.change(PartitionChangeRecord.builder().isr(List.of(1)));
        fetched(2, 0);
        produce(3);
        fixture.register(2, 150, false);
        fixture.leader().followerFetched(2, 150, 0, 0);

        produce(1);

        assertEquals(List.of(ErrorCode.NONE, ErrorCode.NONE), responses);
    }

    @Test
    void aRestartedIsrMemberKeepsItsTimeToCatchUp() {
        fixture.withTopic(1, 2);
        fetched(2, 0);
        produce(3);
        fixture.register(2, 150, false);
        fixture.leader().followerFetched(2, 150, 0, 0);

        fixture.leader().shrinkIsr();

        assertEquals(List.of(), fixture.proposals);
    }

    @Test
    void throttlesAFollowerUntilTheHighWatermarkNeedsIt() {
        fixture.withTopic(1, 2);
        fixture.sending.cover(ReplicasFixture.TOPIC, "0:1", 1);
        fixture.sending.limit(10);
        fixture.leader().sent(2, 10_000);
        assertFalse(fixture.leader().isThrottled(2), "the follower is already in the ISR");
        fixture.change(PartitionChangeRecord.builder().isr(List.of(1)));
        fixture.passMillis(ReplicasFixture.LAG_MS + 1);
        fixture.append(Acks.LEADER, 4);
        fixture.replicas.endTurn();
        fixture.leader().sent(2, 10_000);
        assertTrue(fixture.leader().isThrottled(2));
        fetched(2, 4);
        assertFalse(fixture.leader().isThrottled(2), "the follower is already proposed");
    }

    @Test
    void aBrokerThatIsFencedOrHasAStaleEpochDoesNotJoinTheIsr() {
        fixture.withTopic(1, 2);
        fixture.change(PartitionChangeRecord.builder().isr(List.of(1)));
        fixture.register(2, 150, false);
        fetched(2, 0);
        assertEquals(List.of(), fixture.proposals, "epoch 102 is over");
        assertEquals(ErrorCode.NOT_LEADER_OR_FOLLOWER, fixture.leader().checkFollower(2, 102, true));
        fixture.register(2, 160, true);
        fixture.leader().followerFetched(2, 160, 0, 0);
        assertEquals(List.of(), fixture.proposals);
        fixture.register(2, 170, false);
        fixture.leader().followerFetched(2, 170, 0, 0);
        assertEquals(List.of(1, 2), proposed());
    }

    @Test
    void rejectsFollowersWithoutAReplica() {
        fixture.withTopic(1, 2);
        assertEquals(ErrorCode.UNKNOWN_LEADER_EPOCH, fixture.leader().checkFollower(3, 103, true));
        assertEquals(ErrorCode.NOT_LEADER_OR_FOLLOWER, fixture.leader().checkFollower(3, 103, false));
        assertEquals(ErrorCode.NONE, fixture.leader().checkFollower(2, 102, true));
        assertEquals(ErrorCode.NONE, fixture.leader().checkFollower(2, -1, true));
    }

    @Test
    void theHighWatermarkDoesNotAdvanceBelowTheMinimumIsr() {
        fixture.minInsyncReplicas = 2;
        fixture.withTopic(1, 2);
        produce(1);
        fixture.change(PartitionChangeRecord.builder().isr(List.of(1)));
        fixture.replicas.endTurn();
        assertEquals(List.of(), responses);
        assertEquals(0, fixture.leader().highWatermark());
        assertEquals(ErrorCode.NOT_ENOUGH_REPLICAS, fixture.append(Acks.ALL, 1).error());
        fixture.change(PartitionChangeRecord.builder().isr(List.of(1, 2)));
        fetched(2, 1);
        assertEquals(List.of(ErrorCode.NONE), responses);
    }

    @Test
    void aCommitBelowTheMinimumIsrReturnsAnError() {
        fixture.minInsyncReplicas = 2;
        fixture.withTopic(1, 2);
        produce(1);
        fixture.passMillis(ReplicasFixture.LAG_MS + 1);
        fixture.leader().shrinkIsr();
        fixture.leader().followerFetched(2, 102, 1, 0);
        commit(IntList.of(1), 1);
        assertEquals(List.of(ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND), responses);
    }

    @Test
    void retriesARejectedProposal() {
        fixture.withTopic(1, 2);
        fixture.change(PartitionChangeRecord.builder().isr(List.of(1)));
        fetched(2, 0);
        fixture.proposals.remove(0).response().rejected(ErrorCode.INELIGIBLE_REPLICA);
        fetched(2, 0);
        assertEquals(List.of(), fixture.proposals);
        fixture.passMillis(1_000);
        fetched(2, 0);
        assertEquals(List.of(1, 2), proposed(), "a fetch after the backoff causes a new proposal");
    }

    /** The restarted follower may have lost the records that qualified it (KAFKA-14139). */
    @Test
    void aRetryKeepsTheBrokerEpochsOfTheProposal() {
        fixture.withTopic(1, 2);
        fixture.change(PartitionChangeRecord.builder().isr(List.of(1)));
        produce(2);
        fetched(2, 2);
        IsrProposal first = fixture.proposals.remove(0);
        fixture.leader().followerFetched(2, 1_000, 0, 0);
        first.response().rejected(ErrorCode.NOT_CONTROLLER);
        assertEquals(first.isr(), fixture.proposals.remove(0).isr());
    }

    @Test
    void theBackoffGrowsEvenIfTheNewPartitionEpochArrivesBeforeTheRejection() {
        fixture.withTopic(1, 2);
        fixture.change(PartitionChangeRecord.builder().isr(List.of(1)));
        for (int backoffMs : List.of(1_000, 2_000, 4_000, 8_000, 8_000)) {
            fetched(2, 0);
            IsrResponse response = fixture.proposals.remove(0).response();
            fixture.change(PartitionChangeRecord.builder());
            response.rejected(ErrorCode.INELIGIBLE_REPLICA);
            fixture.passMillis(backoffMs - 1);
            fetched(2, 0);
            assertEquals(List.of(), fixture.proposals);
            fixture.passMillis(1);
        }
    }

    /** With the higher minimum, the controller has made broker 2 an eligible leader replica. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anIsrShrinkDoesNotCommitRecordsUnderAStaleMinIsr(boolean responseArrivesFirst) {
        fixture.withTopic(1, 2);
        produce(2);
        if (responseArrivesFirst) {
            fixture.passMillis(ReplicasFixture.LAG_MS + 1);
            fixture.leader().shrinkIsr();
            fixture.proposals.remove(0).response().committed(state(IntList.of(1), 1));
        }
        fixture.minInsyncReplicas = 2;
        fixture.change(PartitionChangeRecord.builder().isr(List.of(1)).eligibleLeaderReplicas(List.of(2)));
        assertEquals(0, fixture.leader().highWatermark());
    }

    @Test
    void anOutdatedProposalWaitsForTheMetadata() {
        fixture.withTopic(1, 2);
        fixture.change(PartitionChangeRecord.builder().isr(List.of(1)));
        fetched(2, 0);
        fixture.proposals.remove(0).response().rejected(ErrorCode.INVALID_UPDATE_VERSION);
        fetched(2, 0);
        assertEquals(List.of(), fixture.proposals);
        fixture.change(PartitionChangeRecord.builder().isr(List.of(1)));
        fetched(2, 0);
        assertEquals(List.of(1, 2), proposed());
    }

    @Test
    void aRejectedProposalIsCounted() {
        fixture.withTopic(1, 2);
        fixture.change(PartitionChangeRecord.builder().isr(List.of(1)));
        fetched(2, 0);
        fixture.proposals.remove(0).response().rejected(ErrorCode.INELIGIBLE_REPLICA);
        MetricReport report = new MetricReport();
        fixture.replicas.report(report, false);
        assertEquals(1, MetricNumbers.of(report).get(
                "kafka.server:type=ReplicaManager,name=FailedIsrUpdatesPerSec"));
    }

    @Test
    void ignoresResponsesOfEarlierEpochs() {
        fixture.withTopic(1, 2);
        fixture.change(PartitionChangeRecord.builder().isr(List.of(1)));
        fetched(2, 0);
        IsrProposal old = fixture.proposals.remove(0);
        fixture.change(PartitionChangeRecord.builder().leader(2));
        assertNull(fixture.leader());
        old.response().committed(state(IntList.of(1, 2), 2));
        old.response().rejected(ErrorCode.NOT_CONTROLLER);
        assertTrue(fixture.proposals.isEmpty());
    }

    /** The metadata may arrive before the response. Otherwise, the newer proposal would be committed unnoticed. */
    @Test
    void aLateResponseLeavesANewerProposalAlone() {
        fixture.withTopic(1, 2, 3);
        fixture.change(PartitionChangeRecord.builder().isr(List.of(1)));
        fetched(2, 0);
        IsrResponse first = fixture.proposals.remove(0).response();
        fixture.change(PartitionChangeRecord.builder().isr(List.of(1, 2)));
        fetched(3, 0);
        assertEquals(List.of(1, 2, 3), proposed());
        first.committed(state(IntList.of(1, 2), 2));
        first.rejected(ErrorCode.INELIGIBLE_REPLICA);
        fixture.passMillis(ReplicasFixture.LAG_MS + 1);
        produce(2);
        fetched(2, 2);
        assertEquals(0, fixture.leader().highWatermark(), "broker 3 may be in the ISR now");
        commit(IntList.of(1, 2, 3), 3);
        fetched(3, 2);
        assertEquals(2, fixture.leader().highWatermark());
    }

    @Test
    void appliesTheAssignmentFromMetadataAfterAnAlterPartitionResponse() {
        fixture.withTopic(1, 2, 3);
        fixture.change(PartitionChangeRecord.builder().replicas(List.of(1, 2, 3)).addingReplicas(List.of(3))
                .isr(List.of(1, 2)));
        fetched(3, 0);
        commit(IntList.of(1, 2, 3), 2);
        assertTrue(fixture.leader().isrStatus().isReassigned());
        fixture.change(PartitionChangeRecord.builder().addingReplicas(List.of()).isr(List.of(1, 2, 3)));
        assertFalse(fixture.leader().isrStatus().isReassigned());
    }

    @Test
    void withFlushedAcknowledgementsTheLeadersOwnFlushCountsToo() {
        fixture.flushedAcks = true;
        fixture.withTopic(1, 2);
        produce(2);
        fetched(2, 2);
        assertEquals(List.of(), responses);
        assertEquals(0, fixture.leader().highWatermark());
    }

    @Test
    void followsOnlyWhileAnotherBrokerLeads() {
        fixture.withTopic(2, 1);
        assertEquals(List.of(2), List.copyOf(fixture.followed.values()));
        fixture.change(PartitionChangeRecord.builder().leader(1));
        assertEquals(List.of(), List.copyOf(fixture.followed.values()));
        fixture.change(PartitionChangeRecord.builder().leader(2));
        assertEquals(List.of(2), List.copyOf(fixture.followed.values()));
        fixture.change(PartitionChangeRecord.builder().leader(-1));
        assertEquals(List.of(), List.copyOf(fixture.followed.values()));
    }

    @Test
    void theLowWatermarkIsTheSmallestLogStartOfLiveReplicas() {
        fixture.withTopic(1, 2, 3);
        fixture.append(Acks.LEADER, 5);
        fixture.replicas.endTurn();
        fixture.leader().followerFetched(2, 102, 5, 3);
        fixture.leader().followerFetched(3, 103, 5, 1);
        fixture.replicas.endTurn();
        fixture.leader().log().deleteRecordsBefore(4, DeletionCause.DELETE_RECORDS);
        assertEquals(1, fixture.leader().lowWatermark());
        fixture.register(3, 104, true);
        assertEquals(3, fixture.leader().lowWatermark());
    }

    /** Seed 26078847: a replaced leader reported a gap, but the next leader had the missing batches. */
    @Test
    void returnsOutOfOrderSequenceOnlyAfterLeadershipIsConfirmed() {
        fixture.withTopic(1, 2);
        produceInSequence(0);
        fetched(2, 1);
        produceInSequence(5);
        assertEquals(List.of(ErrorCode.NONE), responses);
        assertEquals(List.of(1, 2), proposed());
        produceInSequence(7);
        commit(IntList.of(1, 2), 0);
        assertEquals(List.of(ErrorCode.NONE, ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER), responses,
                "the first response may be older than the second request");
        commit(IntList.of(1, 2), 0);
        assertEquals(3, responses.size());
        produceInSequence(9);
        fixture.change(PartitionChangeRecord.builder().leader(2));
        assertEquals(ErrorCode.NOT_LEADER_OR_FOLLOWER, responses.get(3));
    }

    private void produceInSequence(int sequence) {
        BufferSlice batch = BufferSlice.of(ReplicasFixture.bytes(Batches.at(0).producer(7, 0, sequence)
                .records(1, 10)));
        produce(fixture.leader().append(batch, Acks.ALL, (short) 9));
    }

    private void produce(int records) {
        produce(fixture.append(Acks.ALL, records));
    }

    private void produce(AppendOutcome outcome) {
        PendingProduce[] pending = new PendingProduce[1];
        PendingProduce.Part[] part = new PendingProduce.Part[1];
        pending[0] = new PendingProduce(Acks.ALL, () -> responses.add(part[0].error()));
        part[0] = pending[0].add(fixture.leader(), outcome);
        pending[0].begin(fixture.timers, 1_000_000_000_000L);
        fixture.replicas.endTurn();
    }

    private void fetched(int broker, long offset) {
        fixture.leader().followerFetched(broker, 100 + broker, offset, 0);
        fixture.replicas.endTurn();
    }

    private List<Integer> proposed() {
        assertEquals(1, fixture.proposals.size());
        return fixture.proposals.get(0).isr().stream().map(BrokerState::brokerId).toList();
    }

    private void commit(IntList isr, int partitionEpoch) {
        fixture.proposals.remove(0).response().committed(state(isr, partitionEpoch));
        fixture.replicas.endTurn();
    }

    private static AlterPartitionResponse.PartitionData state(IntList isr, int partitionEpoch) {
        return AlterPartitionResponse.PartitionData.builder().partitionIndex(0).leaderId(1).leaderEpoch(0).isr(isr)
                .partitionEpoch(partitionEpoch).build();
    }
}
