package dev.seedlog.histories.share;

import dev.seedlog.histories.HistorySituation;
import dev.seedlog.histories.partitionlog.KnownRecords;
import dev.seedlog.histories.share.SharePartitionHistory.Delivered;

/** Checks that the records delivered to share consumers match the partition's log. */
record ContentCheck(Evidence evidence) {

    void check() {
        evidence.partition().records.forEach((offset, life) -> life.deliveries()
                .forEach(delivery -> check(offset, delivery, life.deliveries().get(0))));
    }

    private void check(long offset, Delivered delivery, Delivered first) {
        long at = delivery.call().to();
        Long logged = evidence.log().valueAt(offset);
        long expected = logged == null ? first.value() : logged;
        KnownRecords.Origin origin = evidence.log().origin(delivery.value());
        evidence.reachedIf(HistorySituation.KNOWN_RECORD_DELIVERED, logged != null);
        evidence.reachedIf(HistorySituation.SHARE_ABORT_PASSED,
                evidence.profile().readCommitted() && origin != null && evidence.log().isSentAfterAbort(origin));
        if (delivery.value() != expected) {
            report(ShareAnomaly.WRONG_RECORD, offset, delivery, "where the log has value " + expected,
                    logged == null ? first.call().to() : evidence.log().learntAt(offset));
        } else if (origin == null || at < origin.invokedAt()) {
            report(ShareAnomaly.WRONG_RECORD, offset, delivery, "but had not been sent", -1);
        } else if (origin.isRejected()) {
            report(ShareAnomaly.WRONG_RECORD, offset, delivery, "but its send was rejected", origin.endedAt());
        } else if (evidence.profile().readCommitted() && (origin.isAborted() || at < origin.commitFrom())) {
            report(ShareAnomaly.UNCOMMITTED, offset, delivery,
                    "but its transaction was " + (origin.isAborted() ? "aborted" : "open"), origin.endedAt());
        }
    }

    private void report(String anomaly, long offset, Delivered delivery, String why, long shownBy) {
        evidence.report(anomaly, offset,
                "value " + delivery.value() + " was delivered at offset " + offset + ", " + why,
                delivery.call().to(), shownBy);
    }
}
