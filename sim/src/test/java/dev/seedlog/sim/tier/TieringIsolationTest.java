package dev.seedlog.sim.tier;

import static dev.seedlog.sim.tier.TieredTopic.NAME;
import static dev.seedlog.sim.tier.TieredTopic.PARTITION;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.client.admin.RecordCalls;
import dev.seedlog.log.Batches;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.simworld.engine.StoreFault;
import dev.seedlog.wire.Api;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Neither the store nor a client of a tiered topic takes what others need. */
class TieringIsolationTest {

    @Test
    void aFollowerThatAsksForTheStartDuringAnOutageStillReplicatesOtherTopics() {
        try (var t = TieredTopic.cluster(3, "seedlog.shards", "1").create(new int[] {1, 2, 3})) {
            t.cluster.allowDeleteRecords(NAME);
            t.cluster.createTopic(TopicSpec.named("local").replicas(new int[] {2, 3}).minInsyncReplicas(1));
            t.produce(5).cluster.node(3).stop();
            assertTrue(t.produce(30).cluster.call(RecordCalls.deleteBefore(PARTITION, 15)).isOk());
            t.awaitLocalStart(30).fail(StoreFault.OUTAGE);
            t.leader().stop();
            t.cluster.awaitLeader(NAME, 0, 2);
            t.cluster.node(3).start().awaitServing();
            t.runFor(3_000);
            t.cluster.awaitIsr("local", 0, List.of(2, 3));

            for (int i = 0; i < 5; i++) {
                t.produce("local", Batches.at(t.nowMs()));
            }

            assertEquals(0, t.leader().metric("kafka.server:type=DelayedRemoteListOffsetsMetrics,name=ExpiresPerSec"));
            assertEquals(List.of(30L), t.localSegments(t.cluster.node(3)));
        }
    }

    @Test
    void aConsumerThatRepeatsItsFetchDoesNotKeepTheCacheFromOthers() {
        try (var t = TieredTopic.cluster(1, "seedlog.remote.cache.bytes", "4000", "seedlog.shards", "1").create()) {
            t.produce(35).awaitLocalStart(30).fetch(t.leader(), 0);
            WireClient other = t.leader().connect();

            other.send(Api.FETCH, 12, TieredTopic.fetchRequest(20, 60_000));
            for (int i = 0; i < 40 && !other.hasResponse(); i++) {
                t.fetch(t.leader(), 0);
                t.runFor(500);
            }

            assertTrue(other.hasResponse());
        }
    }

    /** Seed 709958601109: each search kept its index in a full cache for seconds, until clients timed out. */
    @Test
    void aSearchByTimestampFreesTheCacheForTheNextOne() {
        try (var t = TieredTopic.cluster(1, "seedlog.remote.cache.bytes", "1",
                "remote.list.offsets.request.timeout.ms", "1000").create()) {
            t.produce(65).awaitLocalStart(60);

            for (long offset = 5; offset < 60; offset += 10) {
                assertEquals(offset, t.offset(t.acknowledged.get(offset)));
            }

            assertEquals(0, t.leader().metric("kafka.server:type=DelayedRemoteListOffsetsMetrics,name=ExpiresPerSec"));
        }
    }

    /** Seed 695521209192: the fetch that would have released the cache was queued behind the lookup. */
    @Test
    void aSearchByTimestampDoesNotWaitForEntriesThatArePinnedForFetches() {
        try (var t = TieredTopic.cluster(1, "seedlog.remote.cache.bytes", "1").create()) {
            t.produce(65).awaitLocalStart(60);
            for (long offset = 0; offset < 30; offset += 10) {
                t.fetch(t.leader(), offset);
            }

            assertEquals(45, t.listOffset(t.acknowledged.get(45L), 500).offset());
        }
    }

    @Test
    @Tag("slow")
    void recordsWithOldTimestampsRollOneSegmentInEachInterval() {
        try (var t = TieredTopic.cluster(1, "remote.log.manager.task.interval.ms", "5000").create(
                "internal.segment.bytes", "1000000", "local.retention.bytes", "-2", "local.retention.ms", "1000")) {
            long endMs = t.nowMs() + 12_000;

            while (t.nowMs() < endMs) {
                t.produce(Batches.at(t.nowMs() - 60_000));
                t.runFor(1);
            }

            assertTrue(t.urls(".log").size() <= 3, () -> t.urls(".log").size() + " segments");
        }
    }
}
