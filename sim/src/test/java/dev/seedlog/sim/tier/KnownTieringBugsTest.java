package dev.seedlog.sim.tier;

import static dev.seedlog.sim.tier.TieredTopic.BATCH_BYTES;
import static dev.seedlog.sim.tier.TieredTopic.EARLIEST;
import static dev.seedlog.sim.tier.TieredTopic.NAME;
import static dev.seedlog.sim.tier.TieredTopic.PARTITION;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Nanos;
import dev.seedlog.client.admin.PlacementCalls;
import dev.seedlog.client.admin.RecordCalls;
import dev.seedlog.log.Batches;
import dev.seedlog.log.epoch.EpochEnd;
import dev.seedlog.log.epoch.EpochEntry;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.simworld.engine.StoreFault;
import dev.seedlog.tier.bucket.RemoteSegments;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.FetchResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The situations in which Kafka's tiered storage has failed, and the races of our own design. */
class KnownTieringBugsTest {
    /** KAFKA-20732. */
    @Test
    void aNewLeaderCountsRecordsThatAreInBothTiersOnce() {
        try (var t = TieredTopic.on(2, "retention.bytes", "4000", "local.retention.bytes", "-2")) {
            t.produce(35).awaitUploaded(30).fail(StoreFault.OUTAGE);
            t.leader().kill();
            t.cluster.awaitLeader(NAME, 0, 2);
            t.runFor(3_000);
            t.store.clearFaults();
            t.runFor(3_000);
            assertEquals(0, t.offset(EARLIEST));
        }
    }

    /** KAFKA-17062. */
    @Test
    void failedUploadsDoNotCountForRetentionAndAreDeleted() {
        try (var t = TieredTopic.on(1, "retention.bytes", "4000")) {
            t.produce(15).awaitUploaded(10).fail(StoreFault.LOST_RESPONSE).where(url -> url.endsWith(".index"));
            t.produce(20).cluster.awaitUntil(() -> t.metric("RemoteCopyErrorsPerSec") >= 6);
            assertEquals(0, t.offset(EARLIEST));
            t.store.clearFaults();
            t.awaitUploaded(30).awaitOnlyListedObjects();
            t.expectReadsFrom(0);
        }
    }

    /** KAFKA-16511. The follower has rolled at other offsets, so its first upload begins within a segment. */
    @Test
    void segmentsOfLeadersThatRollAtOtherOffsetsDoNotOverlapAndExpire() {
        try (var t = TieredTopic.on(2, "local.retention.bytes", "-2")) {
            t.cluster.node(2).stop();
            t.cluster.awaitIsr(NAME, 0, List.of(1));
            t.alter("internal.segment.bytes", "700").produce(18).alter("internal.segment.bytes", "10000");
            t.awaitUploaded(14).cluster.node(2).start();
            t.cluster.awaitIsr(NAME, 0, List.of(1, 2));
            t.leader().kill();
            t.cluster.awaitLeader(NAME, 0, 2);
            t.alter("internal.segment.bytes", "1000").produce(20).runFor(2_000);
            assertFalse(t.localSegments(t.leader()).contains(14L));
            RemoteSegments uploaded = t.manifest().segments();
            assertTrue(uploaded.endOffset() > 14);
            assertEquals(uploaded.endOffset() * BATCH_BYTES, uploaded.sizeBytes());
            t.alter("retention.ms", "1000").awaitOffset(EARLIEST, 38);
            t.awaitOnlyListedObjects();
        }
    }

    /** KAFKA-17995. */
    @Test
    void aRetentionAboveTheCurrentTimeDeletesNothingAndHindersNothing() {
        try (var t = TieredTopic.on(1, "retention.ms", String.valueOf(Long.MAX_VALUE), "retention.bytes", "2400")) {
            t.produce(55).awaitLocalStart(50).runFor(2_000);
            assertEquals(30, t.offset(EARLIEST));
        }
    }

    /** KAFKA-20609. */
    @Test
    void aTimestampInTheFutureDoesNotKeepAnUploadedSegmentOnTheDisk() {
        try (var t = TieredTopic.on(2, "local.retention.bytes", "-2", "local.retention.ms", "3000")) {
            t.produce(Batches.at(t.nowMs() + 3_000_000));
            t.produce(14).awaitLocalStart(15).expectReadsFrom(0);
        }
    }

    /** KAFKA-19763. */
    @Test
    void manyReadersOfUploadedRecordsKeepToTheCacheAndAllAdvance() {
        try (var t = TieredTopic.cluster(1, "seedlog.remote.cache.bytes", "4000", "seedlog.shards", "1").create()) {
            t.produce(205).awaitLocalStart(200);
            List<WireClient> readers = new ArrayList<>();
            for (int offset = 0; offset < 200; offset += 10) {
                readers.add(t.leader().connect());
                readers.get(offset / 10).send(Api.FETCH, 12, TieredTopic.fetchRequest(offset, 60_000));
            }
            for (int i = 0; i < 20; i++) {
                t.runFor(50);
                assertTrue(t.leader().metric("kafka.server:type=Budget,name=Used,resource=remote-read-bytes") <= 3_000);
            }
            for (WireClient reader : readers) {
                assertTrue(reader.receive(Api.FETCH, 12, FetchResponse::read).responses().get(0).partitions().get(0)
                        .records().sizeBytes() > 0);
            }
        }
    }

    /** KAFKA-19599. */
    @Test
    void requestsWaitWhileTheManifestIsNotKnown() {
        try (var t = TieredTopic.cluster(1, "remote.fetch.max.wait.ms", "700",
                "remote.list.offsets.request.timeout.ms", "4000").create()) {
            t.produce(15).awaitLocalStart(10).fail(StoreFault.OUTAGE);
            t.leader().restart().awaitServing();
            t.produce(1);
            long beganNanos = t.cluster.nowNanos();
            assertEquals(0, t.fetch(t.leader(), 0).errorCode());
            assertEquals(700, Nanos.toMillis(t.cluster.nowNanos() - beganNanos), 50);
            assertEquals(ErrorCode.REQUEST_TIMED_OUT.code(), t.listOffset(EARLIEST, 0).errorCode());
            assertEquals(ErrorCode.REQUEST_TIMED_OUT.code(), t.listOffset(0, 1_000).errorCode());
            assertEquals(5_700, Nanos.toMillis(t.cluster.nowNanos() - beganNanos), 600);
            assertEquals(2, t.leader()
                    .metric("kafka.server:type=DelayedRemoteListOffsetsMetrics,name=ExpiresPerSec"));
            t.store.clearFaults();
            assertEquals(0, t.offset(EARLIEST));
        }
    }

    /** KAFKA-19530. */
    @Test
    void duringAnOutageTheLagGrowsAndOnlyRemoteReadsWait() {
        try (var t = TieredTopic.on(3)) {
            t.produce(15).awaitLocalStart(10).fail(StoreFault.OUTAGE);
            t.produce(20).runFor(3_000);
            assertEquals(2, t.metric("RemoteCopyLagSegments"));
            t.leader().stop();
            t.cluster.awaitLeaderOtherThan(NAME, 0, 1);
            t.produce(10).expectReadsFrom(10);
            t.runFor(3_000);
            assertEquals(30 * BATCH_BYTES, t.metric("RemoteCopyLagBytes"));
            assertEquals(1, t.health("FailingPartitionCount"));
            t.cluster.node(1).start();
            t.cluster.awaitIsr(NAME, 0, List.of(1, 2, 3));
            t.awaitLocalStart(10).store.clearFaults();
            t.awaitLocalStart(40).expectReadsFrom(0);
            assertEquals(0, t.metric("RemoteCopyLagBytes"));
            assertEquals(0, t.health("FailingPartitionCount"));
        }
    }

    @Test
    void aLatePutOfAFormerLeaderDoesNotReplaceTheManifest() {
        try (var t = TieredTopic.on(2)) {
            t.produce(15).awaitUploaded(10).store.faults(t.leader().host()).set(StoreFault.LATE_WRITE, 1_000)
                    .where(url -> url.endsWith("manifest")).maxLateness(Nanos.ofSeconds(40));
            t.produce(10).runFor(5_000);
            t.leader().stop();
            t.cluster.awaitLeader(NAME, 0, 2);
            t.produce(30).awaitLocalStart(50);
            assertTrue(t.store.pendingWrites() > 0);
            t.cluster.assertHolds(Duration.ofSeconds(45), "the manifest stays",
                    () -> t.manifest().segments().endOffset() == 50, () -> t.manifest().toString());
            t.awaitOnlyListedObjects();
            t.expectReadsFrom(0);
        }
    }

    @Test
    void aLeaderThatWasReplacedWithoutKnowingItChangesNothing() {
        try (var t = TieredTopic.on(2)) {
            t.produce(15).awaitUploaded(10);
            t.store.faults(t.leader().host()).set(StoreFault.OUTAGE, 1_000);
            t.produce(10).leader().isolate();
            t.cluster.awaitLeader(NAME, 0, 2);
            t.produce(30).awaitLocalStart(50, 2).store.clearFaults();
            t.cluster.assertHolds(Duration.ofSeconds(12), "the manifest stays",
                    () -> t.manifest().leaderEpoch() == 1, () -> t.manifest().toString());
            assertTrue(t.hits("tier.manifest.fenced") > 0);
            t.expectReadsFrom(0);
        }
    }

    @Test
    void anObjectStaysWhileAPutOfTheManifestMayStillListIt() {
        try (var t = TieredTopic.cluster(1, "seedlog.remote.sweep.interval.ms", "1000").create()) {
            t.produce(5).manifest();
            t.fail(StoreFault.LATE_WRITE).where(url -> url.endsWith("manifest")).maxLateness(Nanos.ofSeconds(30));
            t.produce(10).awaitUploaded(10).store.clearFaults();
            t.awaitLocalStart(10).expectReadsFrom(0);
        }
    }

    @Test
    void aSegmentStaysUntilTheManifestListsIt() {
        try (var t = TieredTopic.on(2)) {
            t.produce(15).awaitLocalStart(10).fail(StoreFault.FULL);
            t.produce(20).runFor(5_000);
            t.awaitLocalStart(10).expectReadsFrom(0);
        }
    }

    @Test
    void anUncleanLeaderKeepsItsNewRecordsAndTheObjectsOfTheLostOnes() {
        try (var t = TieredTopic.on(2)) {
            t.cluster.allowDataLoss().allowDeleteRecords(NAME);
            t.produce(15).awaitLocalStart(10).cluster.node(2).stop();
            Map<String, byte[]> earlier = t.backUp(t.url(""));
            t.produce(40).awaitUploaded(50);
            assertTrue(t.cluster.call(RecordCalls.deleteBefore(PARTITION, 5)).isOk());
            List<String> lost = t.urls(".log").subList(2, 5);
            electUncleanlyBeside(t, earlier);
            t.acknowledged.tailMap(15L).clear();
            t.produce(50).store.clearFaults();
            t.cluster.node(1).start();
            t.awaitUploaded(60).awaitLocalStart(60).runFor(6_000);
            t.expectReadsFrom(5);
            assertTrue(t.urls(".log").containsAll(lost));
            assertEquals(new EpochEnd(0, 15), t.cluster.call(RecordCalls.epochEnd(PARTITION, 0)).value());
        }
    }

    @Test
    void theStartOfALostHistoryDoesNotDeleteTheRecordsOfAnUncleanLeader() {
        try (var t = TieredTopic.on(2)) {
            t.cluster.allowDataLoss().allowDeleteRecords(NAME);
            t.produce(5).cluster.node(2).stop();
            Map<String, byte[]> earlier = t.backUp(t.url(""));
            t.produce(30);
            assertTrue(t.cluster.call(RecordCalls.deleteBefore(PARTITION, 35)).isOk());
            electUncleanlyBeside(t, earlier);
            t.acknowledged.clear();
            t.produce(40).store.clearFaults();
            // Broker 1 keeps bytes of the lost history below its start. The last check of the files must not meet them.
            t.awaitUploaded(40).awaitLocalStart(40).expectReadsFrom(5);
        }
    }

    /** Seed 928524880988: broker 2's local log starts at offset 10, within a batch that broker 1 has uploaded. */
    @Test
    void anUncleanLeaderServesItsOwnUploads() {
        try (var t = TieredTopic.on(2)) {
            int epoch = uploadTwoHistories(t, 15);

            electUncleanly(t, 2).awaitUploaded(10).expectReadsFrom(0);

            assertEquals(new EpochEntry(epoch, 0), t.manifest().segments().epochs().get(0));
        }
    }

    /** The other history is longer, and broker 2 has no local record with which to compare it. */
    @Test
    void anUncleanLeaderWithoutLocalRecordsKeepsItsHistory() {
        try (var t = TieredTopic.on(2, "local.retention.ms", "5000")) {
            int epoch = uploadTwoHistories(t, 10);

            electUncleanly(t, 2).produce(15).awaitUploaded(20).expectReadsFrom(0);

            assertEquals(new EpochEntry(epoch, 0), t.manifest().segments().epochs().get(0));
        }
    }

    /**
     * Broker 2 uploads its first ten records, and then broker 1 uploads different records of an earlier epoch. Both
     * brokers are stopped afterwards. Returns the epoch of broker 2's records.
     */
    private static int uploadTwoHistories(TieredTopic t, int recordsOfBroker2) {
        t.cluster.allowDataLoss().node(2).stop();
        t.fail(StoreFault.OUTAGE);
        t.produceUnreplicated(3, 8).leader().stop();
        t.store.clearFaults();
        electUncleanly(t, 2).produce(recordsOfBroker2).awaitLocalStart(10, 2);
        int epoch = t.manifest().segments().epochOf(0);
        t.leader().stop();
        electUncleanly(t, 1).awaitUploaded(16).leader().stop();
        return epoch;
    }

    private static TieredTopic electUncleanly(TieredTopic t, int brokerId) {
        t.cluster.node(brokerId).start().awaitServing();
        assertTrue(t.cluster.call(PlacementCalls.electUnclean(PARTITION)).isOk());
        return t.awaitLeading();
    }

    /** Elects broker 2 while it sees earlier objects. Then the later ones return, and an outage begins. */
    private static void electUncleanlyBeside(TieredTopic t, Map<String, byte[]> earlier) {
        t.leader().stop();
        Map<String, byte[]> later = t.restore(t.url(""), earlier);
        electUncleanly(t, 2).runFor(1_000);
        t.fail(StoreFault.OUTAGE);
        t.restore(t.url(""), later);
    }

    @Test
    void aConsumerLearnsOfADivergenceAmongTheUploadedRecords() {
        try (var t = TieredTopic.on(2)) {
            int lostEpoch = divergeAtOffsetFive(t);

            for (long position : List.of(8L, 30L, 33L)) {
                assertEquals(5, t.fetchAfter(lostEpoch, position).divergingEpoch().endOffset());
            }
        }
    }

    /** Seed 9350908: the leader reported the local log start offset instead, and the consumer skipped records. */
    @Test
    void aDivergenceAmongTheUploadedRecordsIsNotReportedBeforeTheManifestIsLoaded() {
        try (var t = TieredTopic.on(2)) {
            int lostEpoch = divergeAtOffsetFive(t);
            t.cluster.node(1).start().awaitServing();
            t.awaitLocalStart(30).runFor(3_000);
            t.fail(StoreFault.OUTAGE);
            t.leader().stop();
            t.awaitLeading().expectReadsFrom(30);

            short retriable = ErrorCode.OFFSET_NOT_AVAILABLE.code();
            assertEquals(retriable, t.fetchAfter(lostEpoch, 30).errorCode());
            assertEquals(retriable, t.fetchAfter(lostEpoch, 33).errorCode());
            assertEquals(retriable, t.endOffsetFor(lostEpoch).errorCode());

            t.store.clearFaults();
            t.cluster.awaitUntil(() -> t.endOffsetFor(lostEpoch).endOffset() == 5);
        }
    }

    @Test
    void aFollowerSendsAConsumerBackToTheLeaderIfItCannotValidateTheEpoch() {
        try (var t = TieredTopic.on(2)) {
            int lostEpoch = divergeAtOffsetFive(t);
            var follower = t.cluster.node(1);
            follower.start().awaitServing();
            t.awaitLocalStart(30).runFor(3_000);

            assertEquals(ErrorCode.NOT_LEADER_OR_FOLLOWER.code(), t.fetchAfter(follower, lostEpoch, 33).errorCode());
            assertEquals(ErrorCode.NONE.code(), t.fetchAfter(follower, t.manifest().leaderEpoch(), 33).errorCode());
        }
    }

    @Test
    void aConsumerIsNotRedirectedToAFollowerBeforeItsEpochIsValidated() {
        String selector = "org.apache.kafka.common.replica.RackAwareReplicaSelector";
        try (var t = TieredTopic.cluster(2, "replica.selector.class", selector).create(new int[] {1, 2})) {
            // Without an object store, the follower keeps all its segments.
            t.cluster.node(2).config("broker.rack", "b").config("remote.log.storage.system.enable", "false").restart();
            int oldEpoch = t.produce(5).manifest().leaderEpoch();
            reelectFirstBroker(t);
            t.produce(30).awaitLocalStart(30, 1);
            assertEquals(2, t.fetchAfter("b", oldEpoch, 5).preferredReadReplica());

            t.fail(StoreFault.OUTAGE);
            reelectFirstBroker(t);
            assertEquals(-1, t.fetchAfter("b", oldEpoch, 5).preferredReadReplica());
            t.cluster.node(2).config("remote.log.storage.system.enable", null).restart();
        }
    }

    private static void reelectFirstBroker(TieredTopic t) {
        t.runFor(3_000);
        t.cluster.node(1).restart().awaitServing();
        t.cluster.awaitUntil(() -> t.cluster.call(PlacementCalls.electPreferred(PARTITION)).isOk());
        t.awaitLeading().runFor(3_000);
    }

    /** Replaces the records from offset 5 in an unclean election, and returns the leader epoch of the lost records. */
    private static int divergeAtOffsetFive(TieredTopic t) {
        t.cluster.allowDataLoss();
        t.produce(5).cluster.node(2).stop();
        int lostEpoch = t.manifest().leaderEpoch();
        t.fail(StoreFault.OUTAGE);
        t.produce(30).leader().stop();
        t.store.clearFaults();
        t.cluster.node(2).start().awaitServing();
        assertTrue(t.cluster.call(PlacementCalls.electUnclean(PARTITION)).isOk());
        t.produce(30).awaitLocalStart(30);
        return lostEpoch;
    }

    @Test
    void aCorruptBatchIsNotUploaded() {
        try (var t = TieredTopic.on(2)) {
            t.fail(StoreFault.OUTAGE);
            t.produce(15);
            SimulatedNode leader = t.leader();
            leader.disk().media().corrupt(leader.server().directoryOf(PARTITION) + "/00000000000000000000.log", 490, 1);
            t.store.clearFaults();
            t.awaitLocalStart(10).expectReadsFrom(0);
            assertTrue(t.hits("tier.upload.corrupt") > 0);
        }
    }
}
