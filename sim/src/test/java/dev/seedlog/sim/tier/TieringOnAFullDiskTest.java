package dev.seedlog.sim.tier;

import org.junit.jupiter.api.Test;

/** A directory that is low on disk space does not wait for local retention. */
class TieringOnAFullDiskTest {

    @Test
    void allSegmentsMoveToTheStoreIncludingTheActiveOne() {
        try (var t = TieredTopic.cluster(1, "seedlog.disk.reserve.bytes", "200000")
                .create("local.retention.bytes", "-2")) {
            t.produce(45).awaitUploaded(40).leader().disk().fillUpTo(150_000);
            t.awaitLocalStart(45).expectReadsFrom(0);
        }
    }
}
