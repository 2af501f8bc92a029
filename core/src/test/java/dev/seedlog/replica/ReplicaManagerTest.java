package dev.seedlog.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Uuid;
import dev.seedlog.log.LogWorld;
import dev.seedlog.log.MemoryDisk;
import dev.seedlog.log.directory.LogStore;
import dev.seedlog.metadata.storage.DirectoryIds;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.replica.leader.Acks;
import dev.seedlog.replica.leader.PartitionLeader;
import dev.seedlog.replica.leader.PendingProduce;
import dev.seedlog.replica.served.ServedPartition;
import dev.seedlog.replica.served.Waiter;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.metadata.PartitionChangeRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReplicaManagerTest {

    private final ReplicasFixture fixture = new ReplicasFixture();
    private final List<ErrorCode> responses = new ArrayList<>();

    @Test
    void aPartitionThatThisBrokerLeadsIsServed() {
        fixture.withTopic(1);
        assertEquals(ErrorCode.NONE, fixture.replica().unavailable());
        assertSame(fixture.replica(), fixture.replicas.find(ReplicasFixture.TOPIC, 0));
        assertNull(fixture.replicas.find(ReplicasFixture.TOPIC, 1));
        assertNull(fixture.replicas.find(ReplicasFixture.TOPIC, -1));
    }

    @Test
    void aPartitionThatAnotherBrokerLeadsIsNotServed() {
        fixture.withTopic(2, 1);
        assertEquals(ErrorCode.NOT_LEADER_OR_FOLLOWER, fixture.replica().unavailable());
        assertNull(new ReplicasFixture().withTopic(2, 3).replica(), "this broker has no replica");
    }

    @Test
    void aProduceIsAcknowledgedAfterTheQueuedBatchesAreWritten() {
        fixture.withTopic(1);
        for (Acks acks : Acks.values()) {
            produce(acks);
            assertEquals(List.of(), responses, acks + " before the turn ends");
            fixture.replicas.endTurn();
            assertEquals(List.of(ErrorCode.NONE), responses, acks + " after the turn");
            responses.clear();
        }
        assertEquals(9, fixture.leader().highWatermark());
    }

    @Test
    void withFlushedAcknowledgementsAProduceWaitsForTheFlush() {
        fixture.flushedAcks = true;
        fixture.withTopic(1);
        produce(Acks.LEADER);
        produce(Acks.ALL);
        produce(Acks.NONE);
        fixture.replicas.endTurn();
        assertEquals(List.of(ErrorCode.NONE), responses, "only acks=0 does not wait");
        assertEquals(0, fixture.leader().highWatermark());
    }

    @Test
    void aNewEpochOfTheSameLeaderAbortsNoRequests() {
        fixture.withTopic(1, 2);
        produce(Acks.ALL);
        fixture.replicas.endTurn();
        fixture.change(PartitionChangeRecord.builder().leader(1));
        assertEquals(1, fixture.leader().leaderEpoch());
        assertEquals(List.of(), responses);
        fixture.leader().followerFetched(2, 102, 3, 0);
        fixture.replicas.endTurn();
        assertEquals(List.of(ErrorCode.NONE), responses);
    }

    @Test
    void anIsrChangeAbortsNoRequests() {
        fixture.flushedAcks = true;
        fixture.withTopic(1, 2);
        produce(Acks.ALL);
        fixture.replicas.endTurn();
        fixture.change(PartitionChangeRecord.builder().isr(List.of(1)));
        assertEquals(List.of(), responses);
        assertEquals(0, fixture.leader().leaderEpoch());
    }

    @Test
    void lossOfLeadershipAbortsPendingRequests() {
        fixture.flushedAcks = true;
        fixture.withTopic(1, 2);
        produce(Acks.ALL);
        fixture.replicas.endTurn();
        fixture.change(PartitionChangeRecord.builder().leader(2));
        assertEquals(List.of(ErrorCode.NOT_LEADER_OR_FOLLOWER), responses);
        assertEquals(ErrorCode.NOT_LEADER_OR_FOLLOWER, fixture.replica().unavailable());
    }

    @Test
    void aDeletedTopicAbortsPendingRequestsAndIsRemoved() {
        fixture.flushedAcks = true;
        fixture.withTopic(1);
        produce(Acks.ALL);
        fixture.replicas.endTurn();
        fixture.removeTopic();
        assertEquals(List.of(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION), responses);
        assertNull(fixture.replica());
        assertEquals(List.of(), fixture.replicas.all());
    }

    /** Records that waited for the verification of their transaction may be appended after the deletion. */
    @Test
    void aDeletedTopicHasNoMetrics() {
        fixture.withTopic(1);
        PartitionLeader old = fixture.leader();
        produce(Acks.ALL);
        assertTrue(hasMetrics());
        fixture.removeTopic();
        old.append(BufferSlice.of(ReplicasFixture.bytes(1)), Acks.ALL, (short) 9);
        assertFalse(hasMetrics());
    }

    private boolean hasMetrics() {
        MetricReport report = new MetricReport();
        fixture.replicas.appender().topicMetrics().report(report);
        return report.values().keySet().stream().anyMatch(name -> name.tags().contains(ReplicasFixture.TOPIC));
    }

    @Test
    void anOfflineDirectoryAbortsPendingRequests() {
        fixture.flushedAcks = true;
        fixture.withTopic(1);
        produce(Acks.ALL);
        fixture.replicas.endTurn();
        fixture.world.directory.health().goOffline("a test", null);
        fixture.replicas.directoryOffline(fixture.world.directory);
        assertEquals(List.of(ErrorCode.KAFKA_STORAGE_ERROR), responses);
        fixture.change(PartitionChangeRecord.builder().leader(1));
        assertEquals(ErrorCode.KAFKA_STORAGE_ERROR, fixture.replica().unavailable());
    }

    @Test
    void reportsReplicasThatMayBeInAnOfflineDirectory() {
        ReplicasFixture fixture = new ReplicasFixture().withBrokers(1).withTopicKnown(1)
                .withDirectoryKnown(DirectoryIds.UNASSIGNED);
        fixture.world.directory.health().goOffline("a test", null);
        fixture.recoverAndStart();
        assertEquals(ErrorCode.KAFKA_STORAGE_ERROR, fixture.replica().unavailable());
        assertEquals(Map.of(0, DirectoryIds.LOST), fixture.directoriesTold);
    }

    /** The controller has applied a late request that names the source of a completed move. */
    @Test
    void correctsTheDirectoryOfAnOfflineReplica() {
        fixture.withTopic(1);
        fixture.world.directory.health().goOffline("a test", null);
        fixture.replicas.directoryOffline(fixture.world.directory);
        fixture.directoriesTold.clear();
        fixture.change(PartitionChangeRecord.builder().directories(List.of(new Uuid(8, 8))));
        assertEquals(Map.of(0, fixture.world.directory.directoryId()), fixture.directoriesTold);
    }

    @Test
    void reportsAReplicaWhoseLogCannotBeCreated() {
        fixture.withBrokers(1).disk.operationsUntilFailure(0);
        fixture.withTopic(1);
        assertEquals(ErrorCode.KAFKA_STORAGE_ERROR, fixture.replica().unavailable());
        assertEquals(Map.of(0, DirectoryIds.LOST), fixture.directoriesTold);
    }

    @Test
    void anElectableReplicaDoesNotStartEmptyWhileADirectoryIsOffline() {
        assertTrue(beginsEmpty(PartitionChangeRecord.builder().isr(List.of())));
        assertFalse(beginsEmpty(PartitionChangeRecord.builder().isr(List.of(1))));
        assertFalse(beginsEmpty(PartitionChangeRecord.builder().isr(List.of()).eligibleLeaderReplicas(List.of(1))));
        assertFalse(beginsEmpty(PartitionChangeRecord.builder().isr(List.of()).lastKnownElr(List.of(1))));
    }

    private static boolean beginsEmpty(PartitionChangeRecord.Builder change) {
        LogStore offline = LogWorld.on(new MemoryDisk()).start().directory;
        offline.health().goOffline("a test", null);
        ReplicasFixture fixture = new ReplicasFixture(new MemoryDisk(), offline).withTopicKnown(1)
                .withDirectoryKnown(DirectoryIds.UNASSIGNED);
        fixture.change(change);
        return fixture.replica().log() != null;
    }

    @Test
    void recreatesALostReplicaOnceAllDirectoriesAreOnline() {
        ReplicasFixture fixture = new ReplicasFixture().withBrokers(1).withTopicKnown(1)
                .withDirectoryKnown(DirectoryIds.LOST);
        fixture.recoverAndStart();
        assertEquals(Map.of(0, fixture.world.directory.directoryId()), fixture.directoriesTold);
    }

    @Test
    void aProduceFailsImmediatelyIfThePartitionWentOfflineAfterTheAppend() {
        fixture.withTopic(1);
        boolean[] isComplete = {false};
        PendingProduce pending = new PendingProduce(Acks.ALL, () -> isComplete[0] = true);
        PendingProduce.Part part = pending.add(fixture.leader(), fixture.append(Acks.ALL, 1));
        fixture.world.directory.health().goOffline("another part's append failed", null);
        fixture.replicas.directoryOffline(fixture.world.directory);
        pending.begin(fixture.timers, 1_000_000_000L);
        assertTrue(isComplete[0], "the fetch must not wait for an offline partition");
        assertEquals(ErrorCode.KAFKA_STORAGE_ERROR, part.error());
    }

    @Test
    void servesRecoveredLogs() {
        fixture.withTopic(1);
        fixture.append(Acks.ALL, 3);
        fixture.replicas.endTurn();
        fixture.world.stop();
        ReplicasFixture next = new ReplicasFixture(fixture.disk).withTopicKnown(1);
        next.recoverAndStart();
        assertEquals(3, next.leader().log().logEndOffset());
        assertEquals(3, next.leader().highWatermark());
    }

    @Test
    void neverReplacesALogThatWasNotLoaded() {
        String directory = LogWorld.PATH + "/" + ReplicasFixture.TOPIC + "-0";
        fixture.disk.createDirectories(directory);
        fixture.withTopic(1);
        assertEquals(ErrorCode.KAFKA_STORAGE_ERROR, fixture.replica().unavailable());
        assertEquals(List.of(), fixture.disk.list(directory));
    }

    @Test
    void renamesLogsOfUnknownTopicsToStray() {
        fixture.withTopic(1);
        fixture.append(Acks.ALL, 3);
        fixture.replicas.endTurn();
        fixture.world.stop();
        ReplicasFixture next = new ReplicasFixture(fixture.disk);
        next.recoverAndStart();
        next.world.stop();
        ReplicasFixture last = new ReplicasFixture(fixture.disk);
        assertEquals(List.of(), last.world.directory.partitions());
        assertTrue(fixture.disk.list(LogWorld.PATH).stream().anyMatch(entry -> entry.name().endsWith("-stray")));
        last.withTopic(1);
        assertNull(last.leader(), "the topic has returned with its id, so no empty log replaces its records");
    }

    @Test
    void checksTheMinimumIsrBeforeAnAppend() {
        fixture.minInsyncReplicas = 2;
        fixture.withTopic(1, 2);
        assertTrue(fixture.append(Acks.ALL, 1).accepted());
        fixture.change(PartitionChangeRecord.builder().isr(List.of(1)));
        assertEquals(ErrorCode.NOT_ENOUGH_REPLICAS, fixture.append(Acks.ALL, 1).error());
        assertTrue(fixture.append(Acks.LEADER, 1).accepted());
        assertEquals(2, fixture.leader().log().queuedEndOffset());
    }

    @Test
    void limitsTheMinimumIsrToTheReplicationFactor() {
        fixture.minInsyncReplicas = 3;
        fixture.withTopic(1);
        assertTrue(fixture.append(Acks.ALL, 1).accepted());
    }

    @Test
    void aNewConfigurationAppliesImmediately() {
        fixture.withTopic(1, 2);
        fixture.change(PartitionChangeRecord.builder().isr(List.of(1)));
        assertTrue(fixture.append(Acks.ALL, 1).accepted());
        fixture.minInsyncReplicas = 2;
        fixture.configsChanged();
        assertEquals(ErrorCode.NOT_ENOUGH_REPLICAS, fixture.append(Acks.ALL, 1).error());
    }

    @Test
    void aProduceThatTakesTooLongGetsATimeoutOnce() {
        fixture.flushedAcks = true;
        fixture.withTopic(1);
        produce(Acks.ALL);
        fixture.replicas.endTurn();
        fixture.passMillis(1_001);
        assertEquals(List.of(ErrorCode.REQUEST_TIMED_OUT), responses);
        fixture.change(PartitionChangeRecord.builder().leader(1));
        assertEquals(1, responses.size());
    }

    @Test
    void aWokenReaderCanWaitAgain() {
        fixture.withTopic(1);
        int[] woken = new int[1];
        int[] wokenAgain = new int[1];
        for (int i = 0; i < 8; i++) {
            fixture.leader().await(new WaitsAgain(woken, wokenAgain));
        }
        fixture.append(Acks.ALL, 1);
        fixture.replicas.endTurn();
        assertEquals(8, woken[0], "each waiter is notified once");
        assertEquals(0, wokenAgain[0], "a new waiter is notified of the next change");
        assertNotNull(fixture.leader());
        assertFalse(fixture.leader().isEpochEnded());
    }

    private void produce(Acks acks) {
        PendingProduce[] pending = new PendingProduce[1];
        PendingProduce.Part[] part = new PendingProduce.Part[1];
        pending[0] = new PendingProduce(acks, () -> responses.add(part[0].error()));
        part[0] = pending[0].add(fixture.leader(), fixture.append(acks, 3));
        pending[0].begin(fixture.timers, 1_000_000_000L);
    }

    /** Completes when it is notified, and adds another waiter to the list during its iteration. */
    private final class WaitsAgain implements Waiter {
        private final int[] woken;
        private final int[] wokenAgain;
        private boolean done;

        private WaitsAgain(int[] woken, int[] wokenAgain) {
            this.woken = woken;
            this.wokenAgain = wokenAgain;
        }

        @Override
        public void moved(ServedPartition partition) {
            done = true;
            woken[0]++;
            partition.await(new WaitsAgain(wokenAgain, wokenAgain));
        }

        @Override
        public void aborted(ServedPartition partition, ErrorCode why) {
            done = true;
        }

        @Override
        public boolean done() {
            return done;
        }
    }
}
