package dev.seedlog.sim.tier;

import static dev.seedlog.sim.tier.TieredTopic.PARTITION;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.client.admin.PlacementCalls;
import dev.seedlog.log.Batches;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.simworld.engine.StoreFault;
import dev.seedlog.tier.bucket.BucketLayout;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A tiered partition's only replica loses its oldest local segments. Each segment has ten records. */
class LostFirstSegmentTest {
    private static final String GAP_UPLOADED = "tier.manifest.gap-uploaded";

    /** Seed 852564037678. The segments at offsets 10 and 20 are lost, and may have been uploaded. */
    @ParameterizedTest
    @CsvSource({"10, false", "10, true", "20, false", "20, true", "30, false"})
    void consumersAndUploadsContinueAfterTheLostRecords(int uploadedEndOffset, boolean restartsAgain) {
        try (var t = TieredTopic.on(1)) {
            t.cluster.allowDataLoss();
            t.produce(15).awaitLocalStart(10).alter("local.retention.bytes", "-2");
            t.produce(uploadedEndOffset - 10).awaitUploaded(uploadedEndOffset);
            t.fail(StoreFault.FULL).where(url -> url.endsWith(LogFileNames.LOG));
            t.produce(40 - uploadedEndOffset);
            SimulatedNode broker = loseSegments(t, 10, 20);
            expectLost(t, uploadedEndOffset, 30);

            broker.start().awaitServing();
            if (restartsAgain) {
                t.awaitLeading().runFor(1_000);
                broker.restart().awaitServing();
            }
            t.store.clearFaults();

            t.alter("local.retention.bytes", "1").awaitLocalStart(40).expectReadsFrom(0);
            assertEquals(uploadedEndOffset < 30 ? 1 : 0, t.hits(GAP_UPLOADED));
        }
    }

    /** Seed 302209304420. Local retention has not deleted a segment yet. */
    @Test
    void uploadsAreServedIfTheirLocalCopiesAreLostWithTheNextSegment() {
        try (var t = TieredTopic.on(1)) {
            t.cluster.allowDataLoss();
            t.alter("local.retention.bytes", "-2").produce(15).awaitUploaded(10);
            t.fail(StoreFault.FULL).where(url -> url.endsWith(LogFileNames.LOG));
            t.produce(10);
            SimulatedNode broker = loseSegments(t, 0, 10);
            expectLost(t, 10, 20);
            t.store.clearFaults();

            broker.start().awaitServing();

            t.produce(10).awaitUploaded(30).expectReadsFrom(0);
        }
    }

    /** Seed 468777490313. */
    @Test
    void twoLossesBeforeTheNextUploadFormOneGap() {
        try (var t = TieredTopic.on(1)) {
            t.cluster.allowDataLoss();
            t.produce(15).awaitLocalStart(10).fail(StoreFault.FULL).where(url -> url.endsWith(LogFileNames.LOG));
            t.produce(30);
            loseSegments(t, 10).start().awaitServing();
            t.awaitLeading();
            loseSegments(t, 20).start().awaitServing();
            expectLost(t, 10, 30);

            t.store.clearFaults();

            t.awaitLocalStart(40).expectReadsFrom(0);
        }
    }

    /** Seed 646788512085: the broker rejected its object store because the lost records were not in it. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStoreWithoutAFencingTokenNeedNotHaveTheLostRecords(boolean restartsAgain) {
        try (var t = TieredTopic.withoutFencingToken()) {
            t.cluster.allowDataLoss();
            t.create().produce(15).awaitLocalStart(10);
            t.fail(StoreFault.FULL).where(url -> url.endsWith(LogFileNames.LOG));
            SimulatedNode broker = loseSegments(t.produce(10), 10);
            expectLost(t, 10, 20);

            broker.start().awaitServing();
            if (restartsAgain) {
                t.runFor(1_000);
                broker.restart().awaitServing();
            }
            t.store.clearFaults();

            t.produce(10).awaitLocalStart(30).expectReadsFrom(0);
        }
    }

    @Test
    void aStoreWithoutAFencingTokenIsRecognizedIfTheManifestIsLostToo() {
        try (var t = TieredTopic.withoutFencingToken()) {
            t.cluster.allowDataLoss();
            t.create("local.retention.bytes", "-2").produce(25).awaitUploaded(20);
            loseSegments(t, 0, 10).start().awaitServing();
            t.awaitLeading().runFor(1_000);
            SimulatedNode broker = t.leader().stop();
            t.store.delete(t.url(BucketLayout.MANIFEST));

            broker.start().awaitServing();

            t.produce(10).awaitUploaded(30).expectReadsFrom(0);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theGapIsUploadedAfterALogDirectoryMove(boolean restartsAgain) {
        try (var t = TieredTopic.cluster(1, "log.dirs", "/data/a,/data/b").create()) {
            t.cluster.allowDataLoss();
            t.produce(15).awaitLocalStart(10).fail(StoreFault.FULL).where(url -> url.endsWith(LogFileNames.LOG));
            SimulatedNode broker = loseSegments(t.produce(10), 10);
            expectLost(t, 10, 20);
            broker.start().awaitServing();
            t.awaitLeading();

            String target = broker.server().directoryOf(PARTITION).startsWith("/data/a") ? "/data/b" : "/data/a";
            assertTrue(t.cluster.call(PlacementCalls.moveToDirectory(PARTITION, target)).isOk());
            t.cluster.awaitUntil(() -> (target + "/" + PARTITION).equals(broker.server().directoryOf(PARTITION)));
            if (restartsAgain) {
                t.runFor(1_000);
                broker.kill().start().awaitServing();
            }
            t.store.clearFaults();

            t.produce(10).awaitLocalStart(30).expectReadsFrom(0);
        }
    }

    @Test
    void aLostSegmentIsServedFromAnUploadThatTheManifestDoesNotListYet() {
        try (var t = TieredTopic.on(1)) {
            t.cluster.allowDataLoss();
            t.produce(15).awaitLocalStart(10).fail(StoreFault.FULL).where(url -> url.endsWith(BucketLayout.MANIFEST));
            t.produce(20).cluster.awaitUntil(() -> t.urls(BucketLayout.INDEX_SUFFIX).size() == 2);
            SimulatedNode broker = loseSegments(t, 10, 20);
            assertEquals(10, t.manifest().segments().endOffset());
            expectLost(t, 20, 30);
            t.store.clearFaults();

            broker.start().awaitServing();

            t.produce(10).awaitLocalStart(40).expectReadsFrom(0);
        }
    }

    /** Without its index, the upload of offsets 10 to 19 cannot be served, but it is the only copy of its records. */
    @Test
    void anIncompleteUploadOfTheLostRecordsIsKept() {
        try (var t = TieredTopic.on(1)) {
            t.cluster.allowDataLoss();
            t.produce(15).awaitLocalStart(10).fail(StoreFault.FULL)
                    .where(url -> url.endsWith(BucketLayout.INDEX_SUFFIX));
            t.produce(10).cluster.awaitUntil(() -> t.urls(BucketLayout.LOG_SUFFIX).size() == 2);
            String incomplete = t.urls(BucketLayout.LOG_SUFFIX).get(1);
            SimulatedNode broker = loseSegments(t, 10);
            expectLost(t, 10, 20);
            t.store.clearFaults();

            broker.start().awaitServing();
            t.produce(10).awaitLocalStart(30).expectReadsFrom(0);
            broker.restart().awaitServing();
            t.awaitLeading().runFor(10_000);

            assertEquals(incomplete, t.urls(BucketLayout.LOG_SUFFIX).get(1));
        }
    }

    @Test
    void missingObjectsBeforeTheLostRecordsAreNotSkipped() {
        try (var t = TieredTopic.on(1)) {
            t.cluster.allowDataLoss();
            t.cluster.allowCorruptObjects(TieredTopic.NAME);
            Map<String, byte[]> second = t.produce(25).awaitLocalStart(20).backUp(t.urls(".log").get(1));
            t.fail(StoreFault.FULL).where(url -> url.endsWith(LogFileNames.LOG));
            t.produce(10);
            SimulatedNode broker = loseSegments(t, 20);
            expectLost(t, 20, 30);
            second.keySet().forEach(t.store::delete);
            t.store.delete(t.url(BucketLayout.MANIFEST));
            t.store.clearFaults();

            broker.start().awaitServing();
            t.awaitProblem("the offsets 10 to 29 are in neither tier");
            assertEquals(0, t.hits(GAP_UPLOADED));

            t.copyMissing(second);
            t.produce(10).awaitLocalStart(40).expectReadsFrom(0);
        }
    }

    /** Seed 232731001011. */
    @Test
    void consumersPassTheGapIfTheLostSegmentHadAllLocalRecords() {
        try (var t = TieredTopic.on(1)) {
            t.cluster.allowDataLoss();
            t.produce(15).awaitLocalStart(10).fail(StoreFault.FULL).where(url -> url.endsWith(LogFileNames.LOG));
            t.alter("local.retention.ms", "1").cluster.awaitUntil(() -> t.localSegments(t.leader()).contains(15L));
            SimulatedNode broker = loseSegments(t, 10);
            expectLost(t, 10, 15);
            t.store.clearFaults();

            broker.start().awaitServing();

            t.awaitUploaded(15).expectReadsFrom(0);
            assertEquals(15, t.produce(Batches.at(t.nowMs())));
            t.awaitLocalStart(16).expectReadsFrom(0);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theGapDoesNotDelayRetention(boolean doUploadsFail) {
        try (var t = TieredTopic.on(1, "retention.ms", "60000")) {
            t.cluster.allowDataLoss();
            t.produce(15).awaitLocalStart(10).fail(StoreFault.FULL).where(url -> url.endsWith(LogFileNames.LOG));
            t.produce(30).runFor(50_000);
            SimulatedNode broker = loseSegments(t, 10);
            if (!doUploadsFail) {
                t.store.clearFaults();
            }

            broker.start().awaitServing();

            t.awaitLeading().runFor(20_000);
            assertTrue(t.offset(TieredTopic.EARLIEST) >= 40);
        }
    }

    @Test
    void interruptedUploadsOfTheGapLeaveNoObjects() {
        try (var t = TieredTopic.on(1)) {
            t.cluster.allowDataLoss();
            t.produce(15).awaitLocalStart(10).fail(StoreFault.FULL).where(url -> url.endsWith(LogFileNames.LOG));
            SimulatedNode broker = loseSegments(t.produce(10), 10);
            t.store.clearFaults();
            t.fail(StoreFault.FULL).where(url -> url.endsWith(BucketLayout.INDEX_SUFFIX));
            broker.start().awaitServing();
            t.runFor(10_000);
            broker.stop();
            t.store.clearFaults();

            broker.start().awaitServing();

            t.awaitUploaded(20).runFor(10_000);
            assertEquals(2, t.urls(BucketLayout.LOG_SUFFIX).size());
        }
    }

    /** Stops the broker, and deletes the log files of these segments. */
    private static SimulatedNode loseSegments(TieredTopic t, long... baseOffsets) {
        String directory = t.leader().server().directoryOf(PARTITION);
        SimulatedNode broker = t.leader().stop();
        for (long baseOffset : baseOffsets) {
            broker.disk().lose(LogFileNames.file(directory, baseOffset, LogFileNames.LOG));
        }
        return broker;
    }

    /** The lost offsets end with an empty batch, which has no timestamp. */
    private static void expectLost(TieredTopic t, long fromOffset, long toOffset) {
        if (fromOffset < toOffset) {
            t.acknowledged.subMap(fromOffset, toOffset).clear();
            t.acknowledged.put(toOffset - 1, -1L);
        }
    }
}
