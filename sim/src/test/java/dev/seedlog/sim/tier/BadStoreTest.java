package dev.seedlog.sim.tier;

import static dev.seedlog.sim.tier.TieredTopic.BATCH_BYTES;
import static dev.seedlog.sim.tier.TieredTopic.EARLIEST;
import static dev.seedlog.sim.tier.TieredTopic.LOCATION;
import static dev.seedlog.sim.tier.TieredTopic.NAME;
import static dev.seedlog.sim.tier.TieredTopic.PARTITION;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Nanos;
import dev.seedlog.client.admin.PlacementCalls;
import dev.seedlog.client.admin.RecordCalls;
import dev.seedlog.client.admin.TopicCalls;
import dev.seedlog.record.Crc32c;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.simworld.engine.StoreFault;
import dev.seedlog.tier.bucket.ClusterClaim;
import dev.seedlog.tier.bucket.RemoteSegments;
import dev.seedlog.wire.ErrorCode;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Object stores that cannot be used, and objects that are missing, corrupt or foreign. */
class BadStoreTest {
    @ParameterizedTest
    @EnumSource(names = {"REJECTION", "IGNORED_CONDITION", "FULL"})
    void aStoreThatFailsItsCheckGetsNoRecordsUntilItIsFixed(StoreFault fault) {
        try (var t = TieredTopic.cluster(1)) {
            t.fail(fault);
            t.cluster.node(1).restart().awaitServing();
            t.create().produce(25).runFor(3_000);
            assertEquals(1, t.health("StoreCheckFailing"));
            assertEquals(List.of(), t.urls(""));
            t.expectReadsFrom(0);
            t.store.clearFaults();
            t.awaitLocalStart(20).expectReadsFrom(0);
            assertEquals(0, t.health("StoreCheckFailing"));
        }
    }

    @Test
    void theLocationOfAnotherClusterIsNotWritten() {
        expectNoWrites(new ClusterClaim("other").encode(), "belongs to cluster other");
    }

    @Test
    void aLocationWithAnUnreadableClaimIsNotWritten() {
        expectNoWrites("unversioned\n".getBytes(StandardCharsets.UTF_8), "not a valid cluster claim");
    }

    private static void expectNoWrites(byte[] claim, String problem) {
        try (var t = TieredTopic.cluster(1)) {
            t.cluster.node(1).stop();
            t.store.urls("").forEach(t.store::delete);
            t.store.write(LOCATION + "/cluster", claim);
            t.cluster.node(1).start().awaitServing();
            t.create().produce(25).runFor(3_000);
            assertEquals(List.of(LOCATION + "/cluster"), t.store.urls(""));
            assertEquals(1, t.health("StoreCheckFailing"));
            t.awaitProblem(problem);
            t.store.delete(LOCATION + "/cluster");
        }
    }

    @Test
    void aBrokerWithoutAStoreKeepsItsSegmentsAndHidesNoUploadedRecords() {
        try (var t = TieredTopic.on(1)) {
            t.produce(15).awaitLocalStart(10).leader().config("remote.log.storage.system.enable", "false").restart()
                    .awaitServing();
            t.produce(20).runFor(3_000);
            assertEquals(ErrorCode.REQUEST_TIMED_OUT.code(), t.listOffset(EARLIEST, 1_000).errorCode());
            t.awaitLocalStart(10).leader().config("remote.log.storage.system.enable", null).restart().awaitServing();
            t.awaitLocalStart(30).expectReadsFrom(0);
        }
    }

    @Test
    void anEmptyLocationIsNotTakenForThatOfAPartitionWithUploadedRecords() {
        try (var t = TieredTopic.on(1)) {
            t.produce(15).awaitLocalStart(10).leader().config("seedlog.remote.storage.url", "s3://bucket/typo")
                    .restart()
                    .awaitServing();
            t.produce(20).runFor(3_000);
            assertEquals(ErrorCode.REQUEST_TIMED_OUT.code(), t.listOffset(EARLIEST, 1_000).errorCode());
            assertEquals(List.of(), t.store.urls("s3://bucket/typo/topics"));
            assertEquals(1, t.health("FailingPartitionCount"));
            t.leader().config("seedlog.remote.storage.url", LOCATION).restart().awaitServing();
            t.awaitLocalStart(30).expectReadsFrom(0);
        }
    }

    @Test
    void aReplicaThatHasMovedToAnotherDirectoryStillExpectsItsObjects() {
        try (var t = TieredTopic.cluster(1, "log.dirs", "/data/a,/data/b").create()) {
            SimulatedNode leader = t.produce(15).awaitLocalStart(10).leader();
            String target = leader.logDirs().get(leader.server().directoryOf(PARTITION).startsWith("/data/a") ? 1 : 0);
            assertTrue(t.cluster.call(PlacementCalls.moveToDirectory(PARTITION, target)).isOk());
            t.cluster.awaitUntil(() -> (target + "/" + PARTITION).equals(leader.server().directoryOf(PARTITION)));

            leader.config("seedlog.remote.storage.url", "s3://bucket/typo").restart().awaitServing();

            assertEquals(ErrorCode.REQUEST_TIMED_OUT.code(), t.listOffset(EARLIEST, 3_000).errorCode());
            leader.config("seedlog.remote.storage.url", LOCATION).restart().awaitServing();
            t.expectReadsFrom(0);
        }
    }

    @Test
    void aTopicWhoseObjectsAreLostContinuesAfterTieringWasTurnedOffAndOn() {
        try (var t = TieredTopic.on(1)) {
            t.cluster.allowDataLoss().allowCorruptObjects(NAME);
            t.produce(15).awaitLocalStart(10).urls("").forEach(t.store::delete);
            t.runFor(12_000);
            assertEquals(List.of(), t.urls(""));
            t.alter("remote.storage.enable", "false", "remote.log.delete.on.disable", "true").awaitOffset(EARLIEST, 10);
            t.alter("remote.storage.enable", "true").produce(10).awaitLocalStart(20).expectReadsFrom(10);
        }
    }

    @Test
    void aSingleReplicaServesTheUploadOfALocallyCorruptSegment() {
        try (var t = TieredTopic.cluster(1, "seedlog.scrub.pause.ms", "1000").create("local.retention.bytes", "-2")) {
            SimulatedNode leader = t.produce(45).awaitUploaded(40).leader();
            leader.disk().media().corrupt(leader.server().directoryOf(PARTITION) + "/00000000000000000010.log", 490, 1);
            t.awaitLocalStart(20).expectReadsFrom(0);
        }
    }

    /** The ways in which an object goes bad. */
    enum Corruption {
        DELETED, CUT, FLIPPED, REPLACED;

        void apply(TieredTopic t, String url, String otherUrl) {
            t.cluster.allowCorruptObjects(NAME);
            switch (this) {
                case DELETED -> t.store.delete(url);
                case CUT -> t.store.truncate(url, 20);
                case FLIPPED -> t.store.flipBit(url, 14);
                default -> t.store.write(url, t.store.read(otherUrl));
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void aBadObjectFailsItsReadersAndNoOthers(Corruption corruption) {
        for (String suffix : List.of(".log", ".index")) {
            try (var t = TieredTopic.on(1)) {
                t.produce(35).awaitLocalStart(30);
                String url = t.urls(suffix).get(0);
                byte[] original = t.store.read(url);
                corruption.apply(t, url, t.urls(suffix).get(1));
                assertEquals(ErrorCode.CORRUPT_MESSAGE.code(), t.fetch(t.leader(), 0).errorCode());
                assertTrue(t.metric("RemoteFetchErrorsPerSec") >= 3);
                assertEquals(1, t.health("FailingPartitionCount"));
                t.expectReadsFrom(10);
                t.store.write(url, original);
                t.expectReadsFrom(0);
            }
        }
    }

    @Test
    void aReadThatWasCorruptedInTransitIsRepeated() {
        try (var t = TieredTopic.on(1)) {
            t.produce(15).awaitLocalStart(10).fail(StoreFault.FLIPPED_BIT).where(url -> url.endsWith(".log")).atMost(2);
            assertEquals(2 * BATCH_BYTES, t.fetch(t.leader(), 0).records().sizeBytes());
            assertEquals(2, t.metric("RemoteFetchErrorsPerSec"));
        }
    }

    @ParameterizedTest
    @EnumSource
    void aBadObjectIsUploadedAgainBeforeItsLocalRecordsAreDeleted(Corruption corruption) {
        try (var t = TieredTopic.cluster(2, "seedlog.remote.sweep.interval.ms", "3600000")
                .create(new int[] {1, 2}, "local.retention.bytes", "-2")) {
            t.produce(35).awaitUploaded(30);
            corruption.apply(t, t.urls(".log").get(1), t.urls(".log").get(0));
            t.alter("local.retention.bytes", "1").awaitLocalStart(30).expectReadsFrom(0);
            t.awaitOnlyListedObjects();
        }
    }

    @Test
    void theSweepFindsAMissingObjectAtItsInterval() {
        try (var t = TieredTopic.on(1, "local.retention.bytes", "-2")) {
            t.produce(35).awaitUploaded(30);
            Corruption.DELETED.apply(t, t.urls(".index").get(1), "");
            t.runFor(6_000);
            assertEquals(3, t.urls(".index").size());
        }
    }

    @ParameterizedTest
    @EnumSource
    void aBadManifestIsRebuiltFromTheIndexes(Corruption corruption) {
        try (var t = TieredTopic.on(2)) {
            t.cluster.allowDeleteRecords(NAME);
            t.produce(15).cluster.call(RecordCalls.deleteBefore(PARTITION, 5));
            t.produce(20).awaitLocalStart(30);
            RemoteSegments before = t.manifest().segments();
            t.cluster.brokers().forEach(SimulatedNode::stop);
            corruption.apply(t, t.url("manifest"), t.urls(".index").get(0));
            t.cluster.brokers().forEach(SimulatedNode::start);
            t.cluster.awaitServing();
            t.expectReadsFrom(5);
            t.runFor(1_000);
            assertEquals(before, t.manifest().segments());
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"FLIPPED_BIT", "SHORT_READ"})
    void temporaryCorruptionOfReadsInTransitLosesNoSegment(StoreFault fault) {
        try (var t = TieredTopic.on(1)) {
            t.produce(35).awaitLocalStart(30).fail(fault);
            t.runFor(10_000);
            t.store.clearFaults();
            t.expectReadsFrom(0);
            assertEquals(0, t.hits("tier.manifest.rebuilt"));
        }
    }

    @Test
    void anIdleLeaderReplacesAManifestThatHasRotted() {
        try (var t = TieredTopic.on(1)) {
            t.produce(15).awaitLocalStart(10).store.flipBit(t.url("manifest"), 14);

            t.runFor(7_000);
            assertEquals(10, t.manifest().segments().endOffset());
        }
    }

    @Test
    void anOldVersionOfTheManifestLosesNoSegment() {
        try (var t = TieredTopic.on(1)) {
            t.cluster.allowCorruptObjects(NAME);
            byte[] old = t.produce(15).awaitUploaded(10).manifest().encode();
            t.produce(20).awaitLocalStart(30).store.write(t.url("manifest"), old);
            t.awaitUploaded(30).leader().restart().awaitServing();
            t.expectReadsFrom(0);
        }
    }

    @Test
    void objectsBeforeAGapAreServedWhenTheManifestIsRebuilt() {
        try (var t = TieredTopic.on(1)) {
            t.cluster.allowCorruptObjects(NAME);
            Map<String, byte[]> second = t.produce(35).awaitLocalStart(30).backUp(t.urls(".log").get(1));
            second.keySet().forEach(t.store::delete);
            t.store.delete(t.url("manifest"));

            t.awaitProblem("the offsets 10 to 19 are in neither tier").expectReadsFrom(20);
            assertTrue(t.fetch(t.leader(), 0).records().sizeBytes() > 0);
            assertEquals(0, t.fetch(t.leader(), 10).records().sizeBytes());

            t.copyMissing(second);
            t.expectReadsFrom(0);
        }
    }

    @Test
    void aManifestOfANewerReleaseIsNeitherBelievedNorReplaced() {
        try (var t = TieredTopic.on(1)) {
            t.cluster.allowCorruptObjects(NAME);
            byte[] original = t.produce(15).awaitLocalStart(10).manifest().encode();
            ByteBuffer newer = ByteBuffer.wrap(original.clone()).putShort(8, (short) 2);
            newer.putInt(4, new Crc32c().compute(new UnsafeBuffer(newer.array()), 8, original.length - 8));
            t.leader().stop();
            t.store.write(t.url("manifest"), newer.array());
            t.cluster.node(1).start().awaitServing();
            t.produce(20).runFor(12_000);
            assertArrayEquals(newer.array(), t.store.read(t.url("manifest")));
            t.awaitLocalStart(10).store.write(t.url("manifest"), original);
            t.expectReadsFrom(0);
        }
    }

    @Test
    void aTopicThatIsCreatedAgainDuringAnUploadHasOnlyItsOwnRecords() {
        try (var t = TieredTopic.on(2)) {
            t.produce(5).manifest();
            t.fail(StoreFault.LATE_WRITE).where(url -> url.endsWith(".log")).maxLateness(Nanos.ofSeconds(3));
            String deleted = t.url("");
            t.produce(10).cluster.awaitUntil(() -> t.store.pendingWrites() > 0);
            assertTrue(t.cluster.call(TopicCalls.delete(NAME)).isOk());
            t.store.clearFaults();
            t.create(new int[] {1, 2}).produce(25).awaitLocalStart(20).expectReadsFrom(0);
            t.cluster.awaitUntil(() -> t.store.pendingWrites() == 0 && t.store.urls(deleted).isEmpty());
        }
    }

    @Test
    void aRequestFailsAtItsTimeoutAndIsRepeatedAtGrowingIntervals() {
        try (var t = TieredTopic.cluster(1, "remote.log.manager.task.retry.backoff.ms", "1000",
                "remote.log.manager.task.retry.backoff.max.ms", "4000", "seedlog.remote.storage.timeout.ms", "2000")
                .create()) {
            t.manifest();
            t.fail(StoreFault.LOST_RESPONSE).where(url -> url.endsWith(".log"));
            t.produce(15).runFor(22_500);
            // They fail after about 2, 5, 9, 14 and 20 seconds.
            assertEquals(5, t.metric("RemoteCopyErrorsPerSec"));
        }
    }

    @Test
    void deletionsThatFailAreCountedAndRepeated() {
        try (var t = TieredTopic.on(1)) {
            t.produce(35).awaitLocalStart(30).fail(StoreFault.THROTTLING).where(url -> url.endsWith(".index"));
            t.alter("retention.bytes", "1").cluster.awaitUntil(() -> t.metric("RemoteDeleteErrorsPerSec") > 1);
            assertEquals(3, t.metric("RemoteDeleteLagSegments"));
            assertTrue(t.metric("RemoteDeleteLagBytes") > 30 * BATCH_BYTES);
            t.store.clearFaults();
            t.awaitOnlyListedObjects();
        }
    }

    @Test
    void aReplicaBehindTheLocalLogOfItsLeaderRejoinsDuringAnOutage() {
        try (var t = TieredTopic.on(2)) {
            t.cluster.node(2).stop();
            t.produce(35).awaitLocalStart(30).fail(StoreFault.OUTAGE);
            t.cluster.node(1).restart().awaitServing();
            t.cluster.node(2).start();
            t.cluster.awaitIsr(NAME, 0, List.of(1, 2));
        }
    }

    @Test
    void aNewReplicaNeedsTheStoreIfItsLeaderIsMissingTheSnapshotAndSkipsACorruptIndex() {
        try (var t = TieredTopic.cluster(2).create("local.retention.bytes", "1100")) {
            t.produce(35).awaitLocalStart(20).awaitUploaded(30);
            t.leader().disk().lose(t.leader().server().directoryOf(PARTITION) + "/00000000000000000020.snapshot");
            Corruption.FLIPPED.apply(t, t.urls(".index").get(1), "");
            t.fail(StoreFault.OUTAGE);
            assertTrue(t.cluster.call(PlacementCalls.reassign(PARTITION, List.of(1, 2))).isOk());
            t.runFor(5_000);
            assertTrue(t.cluster.node(2)
                    .metric("kafka.server:type=BrokerTopicMetrics,name=BuildRemoteLogAuxStateErrorsPerSec") > 0);
            t.store.clearFaults();
            t.cluster.awaitIsr(NAME, 0, List.of(1, 2));
            assertEquals(List.of(30L), t.localSegments(t.cluster.node(2)));
        }
    }
}
