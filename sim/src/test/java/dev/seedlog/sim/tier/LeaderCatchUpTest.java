package dev.seedlog.sim.tier;

import static dev.seedlog.sim.tier.TieredTopic.NAME;
import static dev.seedlog.sim.tier.TieredTopic.PARTITION;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Uuid;
import dev.seedlog.client.admin.PlacementCalls;
import dev.seedlog.client.admin.RecordCalls;
import dev.seedlog.log.Batches;
import dev.seedlog.log.epoch.EpochEnd;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.record.BatchCursor;
import dev.seedlog.sim.cluster.ReplicaLog;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.simworld.engine.StoreFault;
import dev.seedlog.tier.bucket.BucketLayout;
import dev.seedlog.wire.message.FetchResponse;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Elected replicas whose logs end before the uploads. */
class LeaderCatchUpTest {
    @Test
    void anOnlyReplicaWithALostDiskWaitsForTheStoreAndKnowsItsProducers() {
        try (var t = TieredTopic.on(1)) {
            Batches retried = Batches.at(t.nowMs()).producer(7, 0, 0);
            t.produce(3).produce(retried);
            t.produce(31).awaitLocalStart(30).fail(StoreFault.OUTAGE);
            t.leader().loseDisk().format().start().awaitServing();
            t.acknowledged.tailMap(30L).clear();
            t.awaitProblem("cannot lead").runFor(10_000);
            assertFalse(t.isLeading());

            t.store.clearFaults();
            assertEquals(3, t.produce(retried));
            assertEquals(30, t.produce(Batches.at(t.nowMs())));
            t.produce(10).awaitLocalStart(40).expectReadsFrom(0);
            assertEquals(new EpochEnd(0, 30), t.cluster.call(RecordCalls.epochEnd(PARTITION, 0)).value());
        }
    }

    /**
     * The only replica loses its flushed segments from an offset on. Offsets 20 to 29 are uploaded, and have a later
     * epoch than any record that remains.
     */
    @ParameterizedTest
    @ValueSource(longs = {0, 20, 30})
    void anOnlyReplicaServesItsUploadsAndSkipsOnlyTheOtherLostOffsets(long firstLostOffset) {
        try (var t = TieredTopic.cluster(1, "log.flush.interval.messages", "1",
                "log.flush.offset.checkpoint.interval.ms", "500").create("local.retention.bytes", "-2")) {
            t.cluster.allowDataLoss();
            t.produce(20).leader().restart().awaitServing();
            t.produce(15).awaitUploaded(30).runFor(2_000);
            SimulatedNode broker = t.leader().kill();
            for (long offset = firstLostOffset; offset <= 30; offset += 10) {
                broker.disk().overwrite(LogFileNames.file("/data/orders-0", offset, LogFileNames.LOG), new byte[0]);
            }
            t.acknowledged.tailMap(30L).clear();

            broker.start().awaitServing();

            assertEquals(35, t.produce(Batches.at(t.nowMs())));
            t.produce(25).cluster.awaitUntil("the uploads continue", () -> t.manifest().segments().endOffset() > 45);
            t.expectReadsFrom(0);
            t.alter("local.retention.bytes", "1").cluster.awaitUntil(() -> t.localSegments(broker).get(0) > 45);
            t.expectReadsFrom(0);
        }
    }

    /** A corrupt last batch is not reported as a lost end, and recovery lowers the recovery point to that batch. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void anOnlyReplicaWaitsForTheStoreBeforeItSkipsACorruptEndEvenAfterARestart(int starts) {
        try (var t = TieredTopic.cluster(1, "log.flush.interval.messages", "1",
                "log.flush.offset.checkpoint.interval.ms", "500").create("local.retention.bytes", "-2")) {
            t.cluster.allowDataLoss();
            t.produce(35).awaitUploaded(30).runFor(2_000);
            SimulatedNode broker = t.leader().kill();
            String segment = LogFileNames.file("/data/orders-0", 30, LogFileNames.LOG);
            byte[] content = broker.disk().content(segment);
            content[content.length - 2] ^= 1;
            broker.disk().overwrite(segment, content);
            // An empty batch, which has no timestamp, replaces the record.
            t.acknowledged.put(34L, -1L);
            t.fail(StoreFault.OUTAGE);

            for (int i = 0; i < starts; i++) {
                (i == 0 ? broker : broker.kill()).start().awaitServing();
                t.runFor(10_000);
                assertFalse(t.isLeading());
            }

            t.store.clearFaults();
            assertEquals(35, t.produce(Batches.at(t.nowMs())));
            t.expectReadsFrom(0);
        }
    }

    /** Seed 928524882938. A move pauses the log's flushes while it waits for the target directory's checkpoint. */
    @Test
    void aLogDirectoryMoveWaitsUntilTheProducerStateIsInstalled() {
        try (var t = TieredTopic.cluster(1, "log.dirs", "/data/a,/data/b").create()) {
            Batches retried = Batches.at(t.nowMs()).producer(7, 0, 0);
            t.produce(3).produce(retried);
            t.produce(31).awaitLocalStart(30).fail(StoreFault.OUTAGE);
            SimulatedNode leader = t.leader().loseDisk().format().start().awaitServing();
            t.awaitProblem("cannot lead").store.clearFaults();
            // The catch-up is retried after about a second, which must fall into the move's attempt to switch files.
            t.runFor(500);
            String target = leader.logDirs().get(leader.server().directoryOf(PARTITION).startsWith("/data/a") ? 1 : 0);
            leader.disk().faults().stick(path -> path.startsWith(target + "/" + LogFileNames.LOG_STARTS));
            assertTrue(t.cluster.call(PlacementCalls.moveToDirectory(PARTITION, target)).isOk());

            t.cluster.awaitUntil(() -> t.hits("tier.leader.continued") > 0);
            t.runFor(100);
            leader.disk().faults().unstick();
            t.cluster.awaitUntil(() -> (target + "/" + PARTITION).equals(leader.server().directoryOf(PARTITION)));

            assertEquals(3, t.produce(retried));
            t.acknowledged.tailMap(30L).clear();
            t.produce(15).leader().restart().awaitServing();
            assertEquals(3, t.produce(retried));
        }
    }

    /** The move starts while the log is empty and has no producer snapshot. */
    @Test
    void aLogDirectoryMoveCopiesProducerStateThatIsInstalledLater() {
        try (var t = TieredTopic.cluster(1, "log.dirs", "/data/a,/data/b").create()) {
            Batches retried = Batches.at(t.nowMs()).producer(7, 0, 0);
            t.produce(3).produce(retried);
            t.produce(31).awaitLocalStart(30);
            SimulatedNode leader = t.leader().loseDisk().format().start().awaitServing();
            t.awaitLeading().acknowledged.tailMap(30L).clear();
            String source = leader.server().directoryOf(PARTITION);
            String target = leader.logDirs().get(source.startsWith("/data/a") ? 1 : 0);
            String snapshot = LogFileNames.file(source, 30, LogFileNames.SNAPSHOT);
            leader.stop().disk().lose(snapshot);
            t.fail(StoreFault.OUTAGE).where(url -> url.endsWith(BucketLayout.INDEX_SUFFIX));
            leader.start().awaitServing();
            Supplier<Uuid> assigned = () -> t.cluster.metadata().topics().topic(NAME).partition(0).directoryOf(1);
            Uuid sourceId = assigned.get();
            assertTrue(t.cluster.call(PlacementCalls.moveToDirectory(PARTITION, target)).isOk());
            t.cluster.stepUntil(() -> !assigned.get().equals(sourceId));
            leader.disk().faults().stick(path -> path.startsWith(snapshot)
                    || path.startsWith(target + "/" + LogFileNames.LOG_STARTS));
            t.runFor(2_000);
            assertFalse(t.isLeading());

            t.store.clearFaults();
            t.runFor(10_000);
            leader.disk().faults().unstick();
            t.cluster.awaitUntil(() -> (target + "/" + PARTITION).equals(leader.server().directoryOf(PARTITION)));

            t.produce(1).leader().kill().start().awaitServing();
            assertEquals(3, t.produce(retried));
        }
    }

    @Test
    void transactionsWhoseMarkersWereLostEndAsTheyHad() {
        try (var t = TieredTopic.cluster(1, "transaction.partition.verification.enable", "false").create()) {
            t.produce(8).produce(Batches.at(t.nowMs()).producer(7, 0, 0).transactional());
            t.produce(Batches.at(t.nowMs()).producer(8, 0, 0).transactional());
            t.endTransaction(7, true);
            t.endTransaction(8, false);
            t.awaitLocalStart(10).leader().loseDisk().format().start().awaitServing();

            assertEquals(12, t.produce(Batches.at(t.nowMs())));
            assertEquals(13, t.fetch(t.leader(), 10).lastStableOffset());
            assertEquals(List.of(8L), t.fetch(t.leader(), 10).abortedTransactions().stream()
                    .map(FetchResponse.AbortedTransaction::producerId).toList());
        }
    }

    /** Seed 171632347058: the transaction stayed open after the corrupt segment was deleted, which stopped uploads. */
    @Test
    void aCorruptMarkerInAnUploadedSegmentLeavesNoTransactionOpen() {
        try (var t = TieredTopic.cluster(1, "transaction.partition.verification.enable", "false")
                .create("local.retention.bytes", "-2", "local.retention.ms", "-2")) {
            t.produce(7).produce(Batches.at(t.nowMs()).producer(7, 0, 0).transactional());
            t.endTransaction(7, true);
            SimulatedNode broker = t.produce(3).awaitUploaded(10).leader().stop();
            String segment = LogFileNames.file("/data/" + PARTITION, 0, LogFileNames.LOG);
            BatchCursor batches = ReplicaLog.batches(broker.disk().content(segment));
            int markerEnd = 0;
            while (batches.next() == BatchCursor.Step.BATCH && batches.batch().baseOffset() <= 8) {
                markerEnd += batches.batch().sizeBytes();
            }
            broker.disk().media().rot(segment, markerEnd - 1, 1);
            broker.disk().lose(LogFileNames.file("/data/" + PARTITION, 0, LogFileNames.INDEX));

            broker.start().awaitServing();

            t.awaitLocalStart(10).produce(20).awaitUploaded(30);
        }
    }

    /** Seed 6561093787: the transaction looked open, and the leader ended it a second time, always as committed. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCorruptLocalCopyOfAnUploadedAbortMarkerDoesNotCommitItsTransaction(boolean isUploadLost) {
        try (var t = TieredTopic.cluster(1, "transaction.partition.verification.enable", "false")
                .create("local.retention.bytes", "-2", "local.retention.ms", "-2")) {
            t.produce(7).produce(Batches.at(t.nowMs()).producer(7, 0, 0).transactional());
            t.endTransaction(7, false);
            t.produce(3).awaitUploaded(10).runFor(90_000);
            long end = t.manifest().segments().endOffset();
            SimulatedNode broker = t.leader().kill();
            String directory = "/data/" + PARTITION;
            broker.disk().names(directory, false).stream()
                    .filter(name -> LogFileNames.offsetOf(name) >= end || name.equals(LogFileNames.INVENTORY))
                    .forEach(name -> broker.disk().lose(directory + "/" + name));
            String segment = LogFileNames.file(directory, 0, LogFileNames.LOG);
            BatchCursor batches = ReplicaLog.batches(broker.disk().content(segment));
            int markerEnd = 0;
            while (batches.next() == BatchCursor.Step.BATCH && batches.batch().baseOffset() <= 8) {
                markerEnd += batches.batch().sizeBytes();
            }
            broker.disk().media().rot(segment, markerEnd - 1, 1);
            t.cluster.allowDataLoss();
            t.acknowledged.tailMap(end).clear();
            Map<String, byte[]> uploads = t.backUp("");
            if (isUploadLost) {
                t.urls(".log").forEach(t.store::delete);
            }

            broker.start().awaitServing();

            assertEquals(end, t.produce(Batches.at(t.nowMs())), "no marker is appended");
            if (isUploadLost) {
                assertEquals(0, t.localSegments(broker).get(0), "the only copy stays in the log");
                t.copyMissing(uploads);
            } else {
                assertEquals(end + 1, t.fetch(broker, end).lastStableOffset());
            }
        }
    }

    @Test
    void anUncleanLeaderLosesOnlyTheRecordsAfterTheLastUpload() {
        try (var t = TieredTopic.on(2)) {
            t.cluster.allowDataLoss();
            t.produce(15).awaitLocalStart(10).cluster.node(2).stop();
            t.produce(40).awaitLocalStart(50).leader().stop();
            t.cluster.node(2).start().awaitServing();
            assertTrue(t.cluster.call(PlacementCalls.electUnclean(PARTITION)).isOk());
            t.acknowledged.tailMap(50L).clear();

            assertEquals(50, t.produce(Batches.at(t.nowMs())));
            t.expectReadsFrom(0);
            assertEquals(0, t.quarantinedBatches(t.leader()));
        }
    }

    @Test
    void anUndetectedRestoreKeepsUnverifiedRecordsInQuarantine() {
        try (var t = TieredTopic.on(1, "local.retention.bytes", "-2")) {
            t.cluster.allowDataLoss();
            Runnable restore = t.produce(5).leader().disk().backUp(t.leader().logDirs().get(0));
            SimulatedNode broker = t.produce(30).awaitUploaded(30).leader().kill();
            restore.run();
            broker.start().awaitServing();
            t.acknowledged.tailMap(30L).clear();

            assertEquals(30, t.produce(Batches.at(t.nowMs())));
            t.expectReadsFrom(0);
            assertEquals(5, t.quarantinedBatches(broker));
        }
    }
}
