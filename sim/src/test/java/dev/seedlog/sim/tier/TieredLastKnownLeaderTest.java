package dev.seedlog.sim.tier;

import static dev.seedlog.sim.tier.TieredTopic.NAME;

import dev.seedlog.log.file.LogFileNames;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Log comparisons in which the last known leader's local log is empty, because its records are in the object store. */
class TieredLastKnownLeaderTest {

    /** Seed 431105071285. */
    @Test
    void aLongerLogThatConflictsWithUploadedRecordsDoesNotWin() {
        try (var t = TieredTopic.cluster(2, "log.flush.interval.messages", "1")
                .create(new int[] {1, 2}, "local.retention.ms", "500")) {
            t.produce(5).cluster.node(1).isolateFrom(t.cluster.node(2));
            t.produceUnreplicated(20, 1).runFor(500);
            t.cluster.node(1).kill().heal();
            t.cluster.awaitLeader(NAME, 0, 2);
            t.produce(5).awaitLocalStart(10, 2);
            t.runFor(6_000);

            t.cluster.node(2).powerCut().start().awaitServing();
            t.cluster.node(1).start();

            t.cluster.awaitIsr(NAME, 0, List.of(1, 2));
            t.expectReadsFrom(0);
        }
    }

    /** Broker 3 has no checkpointed high watermark, so only its leader epochs show that it has the same records. */
    @Test
    void aLongerLogThatContinuesTheUploadedRecordsWins() {
        try (var t = TieredTopic.cluster(3, "replica.high.watermark.checkpoint.interval.ms", "3600000")) {
            t.cluster.node(3).config("remote.log.manager.task.interval.ms", "3600000").restart().awaitServing();
            t.create(new int[] {1, 2, 3}, "min.insync.replicas", "2");
            t.produce(15).awaitLocalStart(10, 1).awaitLocalStart(10, 2);
            t.cluster.node(3).kill();
            t.cluster.awaitIsr(NAME, 0, List.of(1, 2));

            String active = LogFileNames.file("/data/orders-0", 10, LogFileNames.LOG);
            List.of(2, 1).forEach(id -> t.cluster.node(id).powerCut().disk().overwrite(active, new byte[0]));
            List.of(2, 1, 3).forEach(id -> t.cluster.node(id).start().awaitServing());

            t.cluster.awaitIsr(NAME, 0, List.of(1, 2, 3));
            t.expectReadsFrom(0);
        }
    }
}
