package dev.seedlog.sim.oracle.replica;

import static dev.seedlog.sim.driver.ClusterDriver.simulated;
import static dev.seedlog.sim.scenario.TopicOption.setting;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.sim.driver.ClusterFailure;
import dev.seedlog.sim.scenario.Scenario;
import dev.seedlog.simworld.store.SimObjectStore;
import dev.seedlog.tier.bucket.BucketLayout;
import dev.seedlog.tier.bucket.PartitionManifest;
import dev.seedlog.tier.bucket.RemoteSegment;
import dev.seedlog.tier.bucket.RemoteSegments;
import dev.seedlog.tier.bucket.SegmentName;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class TierWatchTest {

    private static final String LOCATION = "s3://bucket/cluster";

    @Test
    void acceptsAReplicaThatBeginsAfterTheUploadedRecords() {
        try (Scenario t = tiered()) {
            var follower = t.followersOf("orders-0").get(0).kill();
            upload(t);
            follower.start();
            t.cluster().awaitUntil(() -> t.cluster().world().probes().count("tier.follower.restarted") > 0);
        }
    }

    @Test
    void findsAListedObjectThatIsMissingInTheEnd() {
        Scenario t = tiered();
        String index = upload(t).get(0);
        t.consumer().expectReadsExactly(40);
        store(t).delete(index);

        assertViolates("missing-from-tiers", t);
    }

    @Test
    void findsAnObjectThatNoSweepRemoves() {
        Scenario t = tiered();
        String index = upload(t).get(0);
        String ofALaterLeader = index.replaceFirst("-0-[0-9a-f]{16}", "-99-0000000000000000");
        store(t).write(ofALaterLeader, new byte[1]);

        assertViolates("leftover-object", t);
    }

    @Test
    void findsAManifestThatDropsRecords() {
        assertViolates("wrong-manifest", withForgedManifest(listed -> listed.cutAt(1)));
        assertViolates("deleted-too-early", withForgedManifest(listed -> listed.startingAt(1)));
    }

    @Test
    void findsAManifestThatListsNoObject() {
        SegmentName name = new SegmentName(40, 41, 0, 0, 0);
        RemoteSegment segment = new RemoteSegment(name, 41, 1, 1, 0, 0, 0, "");

        assertViolates("wrong-upload", withForgedManifest(listed -> listed.with(segment, List.of())));
    }

    @Test
    void findsTheDeletionOfAListedObject() {
        Scenario t = tiered();
        watch(t).onDeleted("node-1", upload(t).get(0));

        assertViolates("deleted-listed-object", t);
    }

    @Test
    void findsAWriteToAnotherLocation() {
        Scenario t = tiered();
        watch(t).onWritten("node-1", LOCATION + "-2/cluster", new byte[1]);

        assertViolates("foreign-object", t);
    }

    private static Scenario withForgedManifest(UnaryOperator<RemoteSegments> change) {
        Scenario t = tiered();
        String url = upload(t).stream().filter(each -> each.endsWith(BucketLayout.MANIFEST)).findFirst().orElseThrow();
        PartitionManifest stored = PartitionManifest.decode(store(t).read(url));
        watch(t).onWritten("node-1", url, stored.with(change.apply(stored.segments())).encode());
        return t;
    }

    private static TierWatch watch(Scenario t) {
        return t.cluster().oracle().tiers();
    }

    private static void assertViolates(String kind, Scenario t) {
        String message = assertThrows(ClusterFailure.class, t::close).getMessage();
        assertTrue(message.contains(kind), message);
    }

    private static Scenario tiered() {
        return Scenario.on(simulated(7).brokers(3).config("seedlog.remote.storage.url", LOCATION)
                .config("remote.log.manager.task.interval.ms", "500")
                .config("seedlog.remote.sweep.interval.ms", "20000"))
                .topic("orders", setting("remote.storage.enable", "true"), setting("local.retention.ms", "1000"));
    }

    /** Produces records, waits until only the store has them, and returns the URLs of the objects. */
    private static List<String> upload(Scenario t) {
        t.producer().acksAll().send(40).expectAcked(40);
        t.runFor(5_000);
        return store(t).urls(LOCATION + "/topics/");
    }

    private static SimObjectStore store(Scenario t) {
        return t.cluster().world().objectStore();
    }
}
