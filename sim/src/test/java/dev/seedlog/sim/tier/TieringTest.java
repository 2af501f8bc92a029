package dev.seedlog.sim.tier;

import static dev.seedlog.sim.tier.TieredTopic.BATCH_BYTES;
import static dev.seedlog.sim.tier.TieredTopic.EARLIEST;
import static dev.seedlog.sim.tier.TieredTopic.EARLIEST_LOCAL;
import static dev.seedlog.sim.tier.TieredTopic.NAME;
import static dev.seedlog.sim.tier.TieredTopic.PARTITION;
import static dev.seedlog.sim.tier.TieredTopic.forEachBatch;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.Uuid;
import dev.seedlog.client.admin.ConfigCalls;
import dev.seedlog.client.admin.PlacementCalls;
import dev.seedlog.client.admin.RecordCalls;
import dev.seedlog.client.admin.TopicCalls;
import dev.seedlog.log.Batches;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.simworld.engine.StoreFault;
import dev.seedlog.wire.ErrorCode;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tiered storage as clients and operators see it, while the store works. */
class TieringTest {
    @Test
    void consumersReadBothTiersAfterAllReplicasHaveDeletedTheUploadedSegments() {
        try (var t = TieredTopic.on(3)) {
            t.produce(35).awaitUploaded(30).awaitLocalStart(30);
            t.expectReadsFrom(0);
            t.expectReadsFrom(17);
            assertEquals(0, t.fetch(t.leader(), 33).logStartOffset());
            assertEquals(30 * BATCH_BYTES, t.metric("RemoteCopyBytesPerSec"));
            assertEquals(30 * BATCH_BYTES, t.metric("RemoteLogSizeBytes"));
            assertEquals(3, t.metric("RemoteLogMetadataCount"));
            assertEquals(3, t.metric("RemoteCopyRequestsPerSec"));
        }
    }

    @Test
    void listOffsetsReturnsTheBoundariesOfBothTiers() {
        try (var t = TieredTopic.on(1, "local.retention.bytes", "1100")) {
            assertEquals(List.of(0L, 0L, -1L, 0L), Stream.of(-2, -4, -5, -6).map(t::offset).toList());
            t.produce(35).awaitUploaded(30).awaitLocalStart(20);
            assertEquals(List.of(0L, 20L, 29L, 30L), Stream.of(-2, -4, -5, -6).map(t::offset).toList());
            t.leader().restart().awaitServing();
            t.produce(1);
            assertEquals(0, t.listOffset(EARLIEST, 0).leaderEpoch());
        }
    }

    @Test
    void timestampsAreFoundInBothTiers() {
        try (var t = TieredTopic.on(1)) {
            t.produce(13);
            long latest = t.produce(Batches.at(t.nowMs() + 60_000));
            t.produce(21).awaitLocalStart(30);
            for (long offset : List.of(0L, 5L, 12L)) {
                assertEquals(offset, t.offset(t.acknowledged.get(offset)));
            }
            assertEquals(latest, t.offset(t.acknowledged.get(33L)));
            assertEquals(latest, t.offset(RecordCalls.MAX_TIMESTAMP));
            long later = t.produce(Batches.at(t.nowMs() + 70_000));
            assertEquals(later, t.offset(RecordCalls.MAX_TIMESTAMP));
            assertEquals(later, t.offset(t.acknowledged.get(latest) + 1));
        }
    }

    /** The first chunk has a later timestamp before the start of the log, so the search needs two chunks. */
    @Test
    void aTimestampIsFoundBehindDeletedRecordsWithTheSmallestCache() {
        try (var t = TieredTopic.cluster(1, "seedlog.remote.cache.bytes", "1").create()) {
            t.cluster.allowDeleteRecords(NAME);
            t.produce(Batches.at(t.nowMs() + 60_000));
            t.produce(34).awaitLocalStart(30);
            assertEquals(1, t.cluster.call(RecordCalls.deleteBefore(PARTITION, 1)).value());
            assertEquals(15, t.offset(t.acknowledged.get(15L)));
        }
    }

    /** Seed 709958601004: the upload waited for a flush, which only the next record would have caused. */
    @Test
    void anIdlePartitionUploadsASegmentWhoseSnapshotWasRebuilt() {
        try (var t = TieredTopic.on(1)) {
            t.fail(StoreFault.OUTAGE);
            t.produce(15).runFor(1_000);
            String directory = t.leader().server().directoryOf(PARTITION);
            SimulatedNode broker = t.leader().stop();
            broker.disk().lose(LogFileNames.file(directory, 10, LogFileNames.SNAPSHOT));
            broker.disk().lose(LogFileNames.file(directory, 15, LogFileNames.SNAPSHOT));
            t.store.clearFaults();
            broker.start().awaitServing();
            t.awaitLocalStart(10).expectReadsFrom(0);
        }
    }

    @Test
    void anOpenTransactionIsNotUploadedAndAnAbortedOneIsHiddenInEachOfItsSegments() {
        try (var t = TieredTopic.cluster(1, "transaction.partition.verification.enable", "false").create()) {
            t.produce(15).produce(Batches.at(t.nowMs()).producer(7, 0, 0).transactional());
            t.produce(9).produce(Batches.at(t.nowMs()).producer(7, 0, 1).transactional());
            t.produce(19).awaitUploaded(10).runFor(2_000);
            assertEquals(10, t.manifest().segments().endOffset());
            t.endTransaction(7, false);
            t.awaitLocalStart(40);
            t.expectReadsFrom(0);
            assertEquals(List.of(), t.fetch(t.leader(), 3).abortedTransactions());
            for (long offset : List.of(15L, 25L, 41L)) {
                assertEquals(15, t.fetch(t.leader(), offset).abortedTransactions().get(0).firstOffset());
            }
        }
    }

    @Test
    void deleteRecordsMovesTheStartOfBothTiersForEachLeader() {
        try (var t = TieredTopic.on(2)) {
            t.cluster.allowDeleteRecords(NAME);
            t.produce(35).awaitLocalStart(30);
            assertEquals(15, t.cluster.call(RecordCalls.deleteBefore(PARTITION, 15)).value());
            t.leader().kill();
            t.cluster.awaitLeader(NAME, 0, 2);
            assertEquals(15, t.offset(EARLIEST));
            assertEquals(ErrorCode.OFFSET_OUT_OF_RANGE.code(), t.fetch(t.leader(), 14).errorCode());
            t.expectReadsFrom(15);
            assertEquals(33, t.cluster.call(RecordCalls.deleteBefore(PARTITION, 33)).value());
            t.awaitOnlyListedObjects();
            assertEquals(List.of(), t.urls(".log"));
            t.produce(10).awaitUploaded(40).awaitLocalStart(40).expectReadsFrom(33);
        }
    }

    @Test
    void retentionCountsBothTiers() {
        try (var t = TieredTopic.on(2, "retention.bytes", "2400")) {
            t.produce(55).awaitOffset(EARLIEST, 30);
            t.awaitLocalStart(50).awaitOnlyListedObjects();
            t.expectReadsFrom(30);
            assertTrue(t.metric("RemoteDeleteRequestsPerSec") > 0);
            t.alter("retention.ms", "3000").awaitOffset(EARLIEST, 55);
            t.awaitOnlyListedObjects();
        }
    }

    @Test
    void anIdleActiveSegmentIsUploadedWhenItsLocalRetentionEnds() {
        try (var t = TieredTopic.on(2, "local.retention.bytes", "-2", "local.retention.ms", "5000")) {
            t.produce(15).awaitUploaded(10).runFor(4_000);
            assertEquals(0, t.offset(EARLIEST_LOCAL));
            t.awaitLocalStart(15).expectReadsFrom(0);
        }
    }

    @Test
    void aCopyLagDelaysUploadsUntilEitherLimit() {
        try (var t = TieredTopic.on(1, "local.retention.bytes", "-2", "remote.copy.lag.ms", "60000",
                "remote.copy.lag.bytes", "1100")) {
            expectCopyLag(t);
        }
    }

    @Test
    void aCopyLagHasDefaultsOnTheBroker() {
        try (var t = TieredTopic.cluster(1, "log.remote.copy.lag.ms", "60000", "log.remote.copy.lag.bytes", "1100")) {
            expectCopyLag(t.create("local.retention.bytes", "-2"));
        }
    }

    private static void expectCopyLag(TieredTopic t) {
        t.produce(35).awaitUploaded(20).runFor(50_000);
        assertEquals(20, t.manifest().segments().endOffset());
        t.runFor(10_000);
        t.awaitUploaded(30);
    }

    @Test
    void localRetentionHasDefaultsOnTheBroker() {
        try (var t = TieredTopic.cluster(1, "log.local.retention.bytes", "1100", "log.local.retention.ms", "5000")) {
            t.create();
            assertTrue(t.cluster.call(ConfigCalls.alterTopic(NAME, Collections.singletonMap("local.retention.bytes",
                    null))).isOk());
            t.produce(35).awaitLocalStart(20).awaitLocalStart(35);
        }
    }

    @Test
    void aNewReplicaCopiesOnlyTheLocalTailAndKnowsTheProducers() {
        try (var t = TieredTopic.cluster(2).create("local.retention.bytes", "1100")) {
            Batches retried = Batches.at(t.nowMs()).producer(7, 0, 0);
            t.produce(3).produce(retried);
            t.produce(31).awaitLocalStart(20);
            moveToBroker2(t);
            assertEquals(20, t.localSegments(t.leader()).get(0));
            assertEquals(1, t.metric("BuildRemoteLogAuxStateRequestsPerSec"));
            t.leader().kill().start().awaitServing();
            assertEquals(3, t.produce(retried));
            t.expectReadsFrom(0);
        }
    }

    /** Seed 45474010559: the retry was rejected as out of order, and the producer wrote it again in a new epoch. */
    @Test
    void eachOfTheLastFiveBatchesOfAProducerIsKnownWhenOnlyTheStoreHasThem() {
        try (var t = TieredTopic.cluster(2).create()) {
            List<Batches> inFlight = IntStream.range(0, 5)
                    .mapToObj(sequence -> Batches.at(t.nowMs()).producer(7, 0, sequence)).toList();
            List<Long> offsets = inFlight.stream().map(t::produce).toList();
            t.produce(30).awaitLocalStart(30);
            t.leader().kill().start().awaitServing();
            assertEquals(offsets, inFlight.stream().map(t::produce).toList());
            moveToBroker2(t);
            assertEquals(offsets, inFlight.stream().map(t::produce).toList());
            t.expectReadsFrom(0);
        }
    }

    @Test
    void aNewReplicaCanSkipAllUploadedRecords() {
        try (var t = TieredTopic.cluster(2, "follower.fetch.last.tiered.offset.enable", "true")
                .create("local.retention.bytes", "1100")) {
            t.produce(35).awaitLocalStart(20).awaitUploaded(30);
            moveToBroker2(t);
            assertEquals(List.of(30L), t.localSegments(t.leader()));
            t.expectReadsFrom(0);
        }
    }

    private static void moveToBroker2(TieredTopic t) {
        assertTrue(t.cluster.call(PlacementCalls.reassign(PARTITION, List.of(2))).isOk());
        t.cluster.awaitLeader(NAME, 0, 2);
    }

    @Test
    void aFollowerSendsAConsumerOfUploadedRecordsToTheLeader() {
        try (var t = TieredTopic.on(2)) {
            t.produce(15).awaitLocalStart(10);
            assertEquals(ErrorCode.NOT_LEADER_OR_FOLLOWER.code(), t.fetch(t.cluster.node(2), 5).errorCode());
            assertEquals(0, t.fetch(t.cluster.node(2), 12).logStartOffset());
        }
    }

    @Test
    void anExistingTopicIsTieredFromItsStartEvenIfItWasCompacted() {
        try (var t = TieredTopic.cluster(1, "log.cleaner.backoff.ms", "100").create("remote.storage.enable", "false",
                "cleanup.policy", "compact", "min.cleanable.dirty.ratio", "0.01")) {
            for (int i = 0; i < 35; i++) {
                t.produce(Batches.at(t.nowMs()).keyed());
            }
            t.cluster.awaitUntil("the log is compacted",
                    () -> t.fetch(t.leader(), 0).records().sizeBytes() < 10 * BATCH_BYTES);
            t.runFor(2_000);
            TreeMap<Long, Long> kept = new TreeMap<>();
            for (long offset = 0; offset < 35; offset++) {
                forEachBatch(t.fetch(t.leader(), offset), batch -> kept.put(batch.baseOffset(), batch.maxTimestamp()));
            }
            t.acknowledged.keySet().retainAll(kept.keySet());
            t.alter("cleanup.policy", "delete", "remote.storage.enable", "true").runFor(2_000);
            assertTrue(t.offset(EARLIEST_LOCAL) > 0);
            t.expectReadsFrom(0);
        }
    }

    @Test
    void withoutCopiesTheUploadedRecordsStayReadableAndExpire() {
        try (var t = TieredTopic.on(2)) {
            t.produce(25).awaitLocalStart(20);
            t.alter("remote.log.copy.disable", "true", "local.retention.bytes", "-2").produce(20).runFor(2_000);
            assertEquals(20, t.manifest().segments().endOffset());
            t.expectReadsFrom(0);
            t.alter("retention.bytes", "1400").awaitLocalStart(30).awaitOnlyListedObjects();
            assertEquals(30, t.offset(EARLIEST));
        }
    }

    @Test
    void turningTieringOffDeletesTheObjectsAndTurningItOnBeginsAtTheLocalLog() {
        try (var t = TieredTopic.on(2, "local.retention.bytes", "1100")) {
            t.produce(35).awaitLocalStart(20);
            t.alter("remote.storage.enable", "false", "remote.log.delete.on.disable", "true").awaitOffset(EARLIEST, 20);
            t.cluster.awaitUntil("the objects are gone", () -> t.urls(".log").isEmpty() && t.urls(".index").isEmpty());
            t.produce(10).alter("remote.storage.enable", "true").awaitLocalStart(30).expectReadsFrom(20);
            assertEquals(20, t.offset(EARLIEST));
        }
    }

    @Test
    void theObjectsOfADeletedTopicGoButNotThoseOfAnUnknownOne() {
        try (var t = TieredTopic.on(2)) {
            String unknown = TieredTopic.LOCATION + "/topics/lost-" + new Uuid(5, 6) + "/0/manifest";
            t.store.write(unknown, new byte[] {1});
            t.produce(25).awaitUploaded(20);
            assertTrue(t.cluster.call(TopicCalls.delete(NAME)).isOk());
            t.cluster.awaitUntil("the objects are gone", () -> t.urls("").isEmpty());
            t.cluster.awaitUntil("the marker is gone", () -> t.store.urls(TieredTopic.LOCATION + "/deleted").isEmpty());
            assertNotNull(t.store.read(unknown));
        }
    }

    @Test
    void uploadsAndReadsKeepToTheQuotasOfTheBroker() {
        try (var t = TieredTopic.cluster(1, "remote.log.manager.copy.max.bytes.per.second", "500",
                "remote.log.manager.copy.quota.window.num", "2", "remote.log.manager.copy.quota.window.size.seconds",
                "2",
                "remote.log.manager.fetch.max.bytes.per.second", "1000", "remote.log.manager.fetch.quota.window.num",
                "1", "remote.log.manager.fetch.quota.window.size.seconds", "2").create()) {
            long beganNanos = t.cluster.nowNanos();
            t.produce(105).awaitUploaded(100);
            // Each quota has saved its windows.
            assertEquals((10_000 - 4 * 500) / 500, Nanos.toMillis(t.cluster.nowNanos() - beganNanos) / 1_000.0, 1);
            t.awaitLocalStart(100);
            beganNanos = t.cluster.nowNanos();
            t.expectReadsFrom(0);
            assertEquals(8 + 5, Nanos.toMillis(t.cluster.nowNanos() - beganNanos) / 1_000.0, 3);
        }
    }

    @Test
    void consumersOfTheSameRangeShareTheReadsAndReadAhead() {
        try (var t = TieredTopic.on(1)) {
            t.produce(35).awaitLocalStart(30).fetch(t.leader(), 0);
            t.runFor(100);
            // The index, the chunk with two batches, and the next four chunks.
            assertEquals(6, t.metric("RemoteFetchRequestsPerSec"));
            t.expectReadsFrom(0);
            long readBytes = t.metric("RemoteFetchBytesPerSec");
            t.expectReadsFrom(0);
            assertEquals(readBytes, t.metric("RemoteFetchBytesPerSec"));
        }
    }

    @Test
    void uploadsBeginAtTheIntervalOfTheTask() {
        try (var t = TieredTopic.cluster(1, "remote.log.manager.task.interval.ms", "20000").create()) {
            t.manifest();
            t.produce(15).awaitUploaded(10).produce(10).awaitUploaded(20).produce(10).runFor(15_000);
            assertEquals(20, t.manifest().segments().endOffset());
            t.awaitUploaded(30);
        }
    }
}
