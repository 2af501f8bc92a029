package dev.seedlog.sim.tier;

import static dev.seedlog.sim.tier.TieredTopic.EARLIEST;
import static dev.seedlog.sim.tier.TieredTopic.LOCATION;
import static dev.seedlog.sim.tier.TieredTopic.NAME;
import static dev.seedlog.sim.tier.TieredTopic.PARTITION;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.client.admin.RecordCalls;
import dev.seedlog.client.admin.TopicCalls;
import dev.seedlog.metadata.storage.FencingToken;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.simworld.engine.StoreFault;
import dev.seedlog.simworld.store.SimObjectStore;
import dev.seedlog.tier.bucket.BucketLayout;
import dev.seedlog.wire.ErrorCode;
import java.net.URL;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Stores that are copies, empty or newer than the cluster. None of them costs a record. */
class WrongStoreTest {
    private static final String ELSEWHERE = "s3://bucket/elsewhere";
    private static final String URL = "seedlog.remote.storage.url";

    /** Restores the object store from a backup that is missing the offsets 50 to 59. Returns the lost objects. */
    private static Map<String, byte[]> loseLastUpload(TieredTopic t) {
        Map<String, byte[]> backup = t.produce(55).awaitLocalStart(50).backUp(LOCATION);
        t.produce(10).awaitLocalStart(60).runFor(6_000);
        return t.restore(LOCATION, backup);
    }

    private static void copyElsewhere(TieredTopic t) {
        t.backUp(LOCATION).forEach((url, content) -> t.store.write(url.replace(LOCATION, ELSEWHERE), content));
    }

    private static void expectUnchanged(TieredTopic t, String prefix, Runnable steps) {
        Map<String, byte[]> before = t.backUp(prefix);
        steps.run();
        t.runFor(12_000);
        assertEquals(before.keySet(), t.backUp(prefix).keySet());
        before.forEach((url, content) -> assertArrayEquals(content, t.store.read(url), url));
    }

    @Test
    void anEarlierCopyIsOnlyReadUntilItsObjectsReturn() {
        try (var t = TieredTopic.on(2)) {
            Map<String, byte[]> lost = loseLastUpload(t);
            t.awaitProblem("an earlier copy");
            expectUnchanged(t, LOCATION, () -> t.produce(20).leader().restart().awaitServing());
            assertEquals(0, t.offset(EARLIEST));
            assertTrue(t.fetch(t.leader(), 49).records().sizeBytes() > 0);

            t.copyMissing(lost);
            t.awaitLocalStart(80).expectReadsFrom(0);
        }
    }

    @Test
    void onlyDeleteRecordsDiscardsTheRecordsThatAnAdoptedCopyIsMissing() {
        try (var t = TieredTopic.on(2)) {
            t.cluster.allowDeleteRecords(NAME);
            loseLastUpload(t);
            t.adopt().awaitProblem("seedlog topic trim orders -p 0 --before 60");
            expectUnchanged(t, t.url(""), () -> t.produce(20));
            assertEquals(12, t.offset(t.acknowledged.get(12L)));
            assertEquals(ErrorCode.REQUEST_TIMED_OUT.code(), t.listOffset(t.acknowledged.get(55L), 500).errorCode());

            assertEquals(60, t.cluster.call(RecordCalls.deleteBefore(PARTITION, 60)).value());
            t.awaitLocalStart(80).awaitOnlyListedObjects();
            t.expectReadsFrom(60);
        }
    }

    @Test
    void aConsumerWhoseEpochIsInAGapHasNotDiverged() {
        try (var t = TieredTopic.on(1)) {
            SimObjectStore earlier = t.produce(15).awaitLocalStart(10).store.copy();
            SimulatedNode broker = t.leader().restart();
            int missingEpoch = t.produce(5).listOffset(RecordCalls.LATEST, 0).leaderEpoch();
            broker.restart();
            t.produce(5).awaitLocalStart(20).runFor(6_000);

            t.store.mount(broker.stop().host(), earlier);
            broker.start().awaitServing();
            t.awaitProblem("the object store is missing some of the partition's records");
            assertEquals(-1, t.fetchAfter(missingEpoch, 20).divergingEpoch().endOffset());
            t.store.unmount(broker.host());
        }
    }

    @Test
    void anAdoptionWorksOnce() {
        try (var t = TieredTopic.on(1)) {
            Map<String, byte[]> lost = loseLastUpload(t);
            Map<String, byte[]> backup = t.backUp(LOCATION);
            t.adopt().copyMissing(lost);
            t.expectReadsFrom(0);
            t.runFor(1_000);

            Map<String, byte[]> adopted = t.restore(LOCATION, backup);
            expectUnchanged(t, LOCATION, () -> t.awaitProblem("an earlier copy"));
            t.restore(LOCATION, adopted);
        }
    }

    @Test
    void aLeaderWithACopyOfTheStoreChangesNeitherStore() {
        try (var t = TieredTopic.on(2)) {
            copyElsewhere(t.produce(55).awaitLocalStart(50));
            t.produce(10).awaitLocalStart(60);

            expectUnchanged(t, ELSEWHERE, () -> {
                t.cluster.node(2).config(URL, ELSEWHERE).restart().awaitServing();
                t.cluster.awaitIsr(NAME, 0, List.of(1, 2));
                t.cluster.node(1).restart().awaitServing();
                t.produce(20).awaitProblem("the cluster's object store is " + LOCATION);
            });

            t.cluster.node(2).config(URL, LOCATION).restart().awaitServing();
            t.awaitLocalStart(80).expectReadsFrom(0);
        }
    }

    @Test
    void aStoreMovesByACopyAndAnAdoption() {
        try (var t = TieredTopic.on(2)) {
            t.produce(25).awaitLocalStart(20);
            t.cluster.brokers().forEach(broker -> broker.config(URL, ELSEWHERE).restart().awaitServing());
            copyElsewhere(t);
            t.runFor(1_000);

            expectUnchanged(t, LOCATION, () -> t.adopt().produce(20).awaitLocalStart(40).expectReadsFrom(0));
        }
    }

    @Test
    void aMissingMountIsNotWritten() {
        try (var t = TieredTopic.on(1)) {
            SimulatedNode broker = t.produce(25).awaitLocalStart(20).leader().stop();
            Map<String, byte[]> mounted = t.restore(LOCATION, Map.of());
            broker.start().awaitServing();
            expectUnchanged(t, LOCATION, () -> t.produce(20).awaitProblem("it is not the cluster's object store"));

            t.restore(LOCATION, mounted);
            t.awaitLocalStart(40).expectReadsFrom(0);
        }
    }

    @Test
    void aSearchInAMissingMountDoesNotCountAfterTheMountReturns() {
        try (var t = TieredTopic.on(1)) {
            SimulatedNode broker = t.produce(25).awaitLocalStart(20).leader().loseDisk();
            t.store.mount(broker.host(), t.store.emptyCopy());
            broker.start().awaitServing();
            t.awaitProblem("it is not the cluster's object store").runFor(3_000);
            // A delay without a duration marks the moment at which the next search begins.
            t.fail(StoreFault.DELAY).maxDelay(1).where(t.url(BucketLayout.MANIFEST)::equals);
            t.cluster.stepUntil(() -> t.store.hits(StoreFault.DELAY) > 0);
            t.runFor(45);

            t.store.unmount(broker.host());
            assertEquals(20, t.offset(RecordCalls.LATEST));
        }
    }

    @Test
    void aCopyThatAppearsBetweenTwoChecksTakesNoLocalSegment() {
        try (var t = TieredTopic.on(1)) {
            t.cluster.allowCorruptObjects(NAME);
            SimObjectStore earlier = t.produce(15).awaitLocalStart(10).store.copy();
            long tokens = t.hits("tier.store.token-written");
            t.cluster.awaitUntil(() -> t.hits("tier.store.token-written") > tokens);
            t.runFor(500);

            t.store.mount(t.leader().host(), earlier);
            t.produce(10).awaitProblem("an earlier copy");
            assertEquals(List.of(10L, 20L), t.localSegments(t.leader()));

            t.store.unmount(t.leader().host());
            t.awaitLocalStart(20).expectReadsFrom(0);
        }
    }

    @Test
    void aClusterWithoutAFencingTokenAdoptsOnlyAStoreThatMatchesItsLogs() {
        try (var t = TieredTopic.withoutFencingToken()) {
            SimulatedNode broker = t.create().produce(15).awaitLocalStart(10).leader();
            copyElsewhere(t);
            t.produce(10).awaitLocalStart(20).leader().stop();
            t.store.clearFaults();

            expectUnchanged(t, ELSEWHERE, () -> broker.config(URL, ELSEWHERE).start().awaitServing());
            t.awaitProblem("it is missing records of orders-0");

            broker.config(URL, LOCATION).restart();
            t.cluster.awaitUntil(() -> t.cluster.metadata().storage().store().url().equals(LOCATION));
        }
    }

    /** Seed 488159510866: the check waited for the manifest, and its rebuild for the check. */
    @Test
    void aStoreWithoutAFencingTokenIsRecognizedByItsSegmentsIfAManifestIsLost() {
        try (var t = TieredTopic.withoutFencingToken()) {
            SimulatedNode broker = t.create().produce(15).awaitLocalStart(10).leader().stop();
            t.store.delete(t.url(BucketLayout.MANIFEST));
            broker.start().awaitServing();

            t.produce(10).awaitLocalStart(20).expectReadsFrom(0);
        }
    }

    @Test
    void aBrokerWhoseMetadataLagsDoesNotReportAClone() {
        try (var t = TieredTopic.on(2)) {
            SimulatedNode lagging = t.cluster.node(2).isolateFrom(t.cluster.activeController());
            t.cluster.awaitUntil(() -> t.status(lagging).problem().contains("it is newer"));
            t.runFor(10_000);
            assertFalse(t.status(lagging).problem().contains("clone"));

            lagging.heal();
            t.cluster.awaitUntil(() -> t.status(lagging).problem().isEmpty());
        }
    }

    @Test
    void aCloneDeletesNothingInTheStoreOfItsOriginal() {
        try (var t = TieredTopic.on(1)) {
            t.produce(25).awaitLocalStart(20);
            t.store.write(LOCATION + "/" + BucketLayout.FENCING_TOKENS + new FencingToken(100, 1), new byte[1]);

            expectUnchanged(t, LOCATION, () -> assertTrue(t.cluster.call(TopicCalls.delete(NAME)).isOk()));
            assertTrue(t.status(t.cluster.node(1)).problem().contains("this cluster is a clone"));
        }
    }

    @Test
    void aFollowerQuarantinesTheRecordsThatTheStoreIsMissing() {
        try (var t = TieredTopic.on(2)) {
            Map<String, byte[]> backup = t.produce(15).awaitLocalStart(10).backUp(t.url(""));
            SimulatedNode follower = t.cluster.node(2).stop();
            Map<String, byte[]> lost = t.produce(20).awaitLocalStart(30).restore(t.url(""), backup);

            follower.start();
            t.cluster.awaitIsr(NAME, 0, List.of(1, 2));
            assertEquals(5, t.quarantinedBatches(follower));
            t.copyMissing(lost);
        }
    }

    @Test
    void aFollowerThatMayBeElectedKeepsTheRecordsThatTheStoreIsMissing() {
        try (var t = TieredTopic.on(2, "local.retention.ms", "5000")) {
            SimObjectStore earlier = t.produce(15).awaitLocalStart(10).store.copy();
            SimulatedNode follower = t.cluster.node(2);
            t.store.mount(follower.host(), earlier);
            t.cluster.awaitUntil(() -> t.offset(TieredTopic.EARLIEST_LOCAL) == 15);
            t.runFor(6_000);
            t.store.mount(t.leader().host(), earlier);

            t.leader().kill().start().awaitServing();
            follower.kill().start().awaitServing();
            t.runFor(3_000);

            assertEquals(0, t.quarantinedBatches(follower));
            t.cluster.brokers().forEach(broker -> t.store.unmount(broker.host()));
            t.expectReadsFrom(0);
        }
    }
}
