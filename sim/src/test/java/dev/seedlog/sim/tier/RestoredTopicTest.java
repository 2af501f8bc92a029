package dev.seedlog.sim.tier;

import static dev.seedlog.sim.tier.TieredTopic.EARLIEST;
import static dev.seedlog.sim.tier.TieredTopic.NAME;
import static dev.seedlog.sim.tier.TieredTopic.forEachBatch;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.client.admin.TopicCalls;
import dev.seedlog.log.Batches;
import dev.seedlog.tier.bucket.BucketLayout;
import dev.seedlog.tier.bucket.PartitionManifest;
import dev.seedlog.tier.bucket.TopicDescription;
import dev.seedlog.wire.ErrorCode;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A topic whose first records are the objects of another one. */
class RestoredTopicTest {
    private static final String SOURCE = "s3://other/lost/partition";

    /** Copies the objects of a topic with several leader epochs to {@link #SOURCE}, and creates it again. */
    private static PartitionManifest loseTopic(TieredTopic t) {
        t.produce(15).leader().stop();
        t.cluster.awaitLeader(NAME, 0, 2);
        t.produce(20).awaitUploaded(30).cluster.node(1).start().awaitServing();
        PartitionManifest lost = t.manifest();
        t.urls("").forEach(url -> t.store.write(SOURCE + url.substring(url.lastIndexOf('/')), t.store.read(url)));
        assertTrue(t.cluster.call(TopicCalls.delete(NAME)).isOk());
        t.createRestored(30);
        return lost;
    }

    private static void writeFirstManifest(TieredTopic t, PartitionManifest lost) {
        var topic = new TopicDescription(NAME, t.cluster.metadata().topics().topic(NAME).id(), 1, new TreeMap<>());
        t.store.write(t.url(BucketLayout.RESTORED), lost.restoredAs(topic, SOURCE).encode());
    }

    @Test
    void itContinuesAtTheEndOfItsSourceAndServesTheRecordsWithItsOwnFirstEpoch() {
        try (var t = TieredTopic.on(2)) {
            PartitionManifest lost = loseTopic(t);
            assertEquals(ErrorCode.REQUEST_TIMED_OUT.code(), t.listOffset(EARLIEST, 2_000).errorCode());
            writeFirstManifest(t, lost);
            assertEquals(30, t.produce(Batches.at(t.nowMs())));
            t.produce(14).awaitLocalStart(40).expectReadsFrom(0);
            forEachBatch(t.fetch(t.leader(), 25), batch -> assertEquals(0, batch.partitionLeaderEpoch()));
            assertEquals(12, t.offset(t.acknowledged.get(12L)));
        }
    }

    @Test
    void neitherRetentionNorItsDeletionTouchesTheObjectsOfItsSource() {
        try (var t = TieredTopic.on(2)) {
            writeFirstManifest(t, loseTopic(t));
            List<String> ofSource = t.store.urls(SOURCE);
            t.produce(15).alter("retention.bytes", "2400").awaitOffset(EARLIEST, 20);
            t.cluster.allowCorruptObjects(NAME);
            t.store.delete(t.url(BucketLayout.MANIFEST));
            t.awaitUploaded(40).expectReadsFrom(20);
            assertTrue(t.cluster.call(TopicCalls.delete(NAME)).isOk());
            t.cluster.awaitUntil(() -> t.urls("").isEmpty());
            assertEquals(ofSource, t.store.urls(SOURCE));
        }
    }
}
