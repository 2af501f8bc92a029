package dev.seedlog.sim.tier;

import static dev.seedlog.sim.tier.TieredTopic.EARLIEST;
import static dev.seedlog.sim.tier.TieredTopic.EARLIEST_LOCAL;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.log.Batches;
import dev.seedlog.sim.driver.SimulatedNode;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Records with old timestamps stay for the default retention time after their write, in both storage tiers. */
class BackfillTest {

    private static final int RECORDS = 25;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBackfillExpiresAWeekAfterItsWriteOrUpload(boolean isTiered) {
        try (var t = backfilled("remote.storage.enable", String.valueOf(isTiered), "retention.ms", null)) {
            assertEquals(isTiered ? 20 : 0, t.offset(EARLIEST_LOCAL));
            restartAfterDays(t, 6);
            t.expectReadsFrom(0);

            restartAfterDays(t, 2);
            t.cluster.awaitUntil("the closed segments expire", () -> t.offset(EARLIEST) >= 20);
        }
    }

    @Test
    void aBackfillStaysOnTheDiskWithoutALocalLimit() {
        try (var t = backfilled("local.retention.bytes", null, "retention.ms", null)) {
            assertEquals(0, t.offset(EARLIEST_LOCAL));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anExplicitWeekDeletesABackfillImmediately(boolean isTiered) {
        try (var t = backfilled("remote.storage.enable", String.valueOf(isTiered), "retention.ms", "604800000")) {
            assertEquals(RECORDS, t.offset(EARLIEST));
        }
    }

    private static TieredTopic backfilled(String... changes) {
        TieredTopic t = TieredTopic.cluster(1, "log.retention.check.interval.ms", "500").create()
                .alter("remote.log.delete.on.disable", "true").alter(changes);
        for (int i = 0; i < RECORDS; i++) {
            t.produce(Batches.at(t.nowMs() - Duration.ofDays(8).toMillis()));
        }
        t.runFor(40_000);
        return t;
    }

    private static void restartAfterDays(TieredTopic t, int days) {
        t.cluster.nodes().forEach(SimulatedNode::stop);
        t.cluster.nodes().forEach(node -> node.machine().clock().jumpWall(Duration.ofDays(days).toNanos()));
        t.cluster.nodes().forEach(SimulatedNode::start);
        t.cluster.awaitServing();
        t.runFor(40_000);
    }
}
