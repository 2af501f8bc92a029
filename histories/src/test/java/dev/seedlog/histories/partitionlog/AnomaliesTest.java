package dev.seedlog.histories.partitionlog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seedlog.histories.HistoryViolation;
import dev.seedlog.histories.Lines;
import dev.seedlog.histories.UncheckableHistoryException;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The smallest history of each anomaly, next to a valid one that is nearly the same. */
class AnomaliesTest {

    private static final String PLAIN = "n info key-profile {:key 0, :topic-id \"t\", :topic-partition \"t-0\", "
            + ":replicas 1, :cleanup \"none\", :unclean-election? false, :read-committed? false, "
            + ":transactional? false}";
    private static final String THREE_REPLICAS = PLAIN.replace(":replicas 1", ":replicas 3");
    private static final String FORGETS = PLAIN.replace("\"none\"", "\"delete\"");
    private static final String COMPACTS = PLAIN.replace("\"none\"", "\"compact\"");
    private static final String TRANSACTIONAL = PLAIN.replace(":transactional? false", ":transactional? true");
    private static final String SENT_1 = "0 send [[:send 0 1]] -> [[:send 0 [0 1]]]";
    private static final String SENT_2 = "0 send [[:send 0 2]] -> [[:send 0 [1 2]]]";
    private static final String BEYOND = "n info beyond-budget nil";

    private static List<HistoryViolation> violations(String... lines) {
        PartitionLogChecker checker = new PartitionLogChecker();
        Lines.feed(checker, lines);
        return checker.summary().kept();
    }

    private static void valid(String... lines) {
        assertEquals(List.of(), violations(lines));
    }

    private static void shows(String anomaly, String... lines) {
        showsAll(List.of(anomaly), lines);
    }

    private static void showsAll(List<String> anomalies, String... lines) {
        List<HistoryViolation> found = violations(lines);
        TreeSet<String> names = new TreeSet<>(found.stream().map(HistoryViolation::anomaly).toList());
        assertEquals(new TreeSet<>(anomalies), names, found.toString());
    }

    private static String profile(int producer, int acks, boolean idempotent) {
        return "n info producer-profile {:producer " + producer + ", :acks " + acks + ", :idempotent? " + idempotent
                + ", :ordered? " + idempotent + "}";
    }

    private static String poll(int process, String pairs, int from, int to) {
        return process + " poll [[:poll]] -> [[:poll {0 [" + pairs + "]}]] | :positions {0 [" + from + " " + to + "]}";
    }

    private static String last(String pairs, int from, int to) {
        return "9 poll [[:poll]] -> [[:poll {0 [" + pairs + "]}]] | :final? true, :positions {0 [" + from + " " + to
                + "]}";
    }

    @Test
    void sentAndReadRecordsAreValid() {
        valid(PLAIN, SENT_1, SENT_2, poll(1, "[0 1]", 0, 1), poll(1, "[1 2]", 1, 2), last("[0 1] [1 2]", 0, 2));
        valid(SENT_1, SENT_2, "1 poll [[:poll]] -> [[:poll {0 [[0 1] [1 2]]}]]");
    }

    @Test
    void onlyDiscardedOffsetsMayBeSkipped() {
        String third = "0 send [[:send 0 3]] -> [[:send 0 [2 3]]]";
        String discard = "n info discard-records {:key 0, :start 0, :end 1}";
        valid(PLAIN, SENT_1, SENT_2, discard, last("[1 2]", 0, 2));
        showsAll(List.of("int-poll-skip", "lost-write"), PLAIN, SENT_1, SENT_2, third, discard, last("[2 3]", 0, 3));
        shows("int-poll-skip", PLAIN, SENT_1, SENT_2, poll(1, "[1 2]", 0, 2), discard, last("[1 2]", 0, 2));
    }

    @Test
    void anAcknowledgedRecordMissingFromTheFinalReadIsLost() {
        shows("lost-write", PLAIN, SENT_1, SENT_2, last("[0 1]", 0, 1));
        shows("lost-write", TRANSACTIONAL, SENT_1, SENT_2, last("[1 2]", 0, 2).replace(":positions {0 [0 2]}",
                ":positions {0 [1 2]}"));
        valid(PLAIN, SENT_1, "0 invoke send [[:send 0 2]]", "0 info send [[:send 0 2]]", last("[0 1]", 0, 1));
        valid(PLAIN, SENT_1, last("[0 1]", 0, 1), SENT_2);
    }

    @Test
    void aConsumedRecordMissingFromTheFinalReadIsLost() {
        String unknown = "0 invoke send [[:send 0 2]]";
        shows("lost-write", PLAIN, SENT_1, unknown, poll(1, "[1 2]", 1, 2), last("[0 1]", 0, 1),
                "0 info send [[:send 0 2]]");
        valid(PLAIN, SENT_1, unknown, poll(1, "[1 2]", 1, 2), last("[0 1] [1 2]", 0, 2), "0 info send [[:send 0 2]]");
    }

    @Test
    void withoutFinalReadsRecordsBeforeAConsumedOneMustBeRead() {
        shows("lost-write", SENT_1, SENT_2, "1 poll [[:poll]] -> [[:poll {0 [[1 2]]}]]");
        shows("unseen", SENT_1, SENT_2, "1 poll [[:poll]] -> [[:poll {0 [[0 1]]}]]");
        valid(SENT_1, SENT_2, "1 poll [[:poll]] -> [[:poll {0 [[1 2]]}]]",
                "2 poll [[:poll]] -> [[:poll {0 [[0 1]]}]]");
    }

    /** Seed 232730999912. */
    @Test
    void anUnfinishedFinalReadDoesNotProveALoss() {
        shows("unseen", PLAIN, SENT_1, SENT_2, "3 list-offsets {:key 0} -> {:key 0, :end 2}", last("[0 1]", 0, 1));
        shows("lost-write", THREE_REPLICAS, SENT_1, SENT_2, "3 list-offsets {:key 0} -> {:key 0, :end 1}",
                last("[0 1]", 0, 1));
    }

    @Test
    void recordsAcknowledgedWithoutAnOffsetMustBeReadSomewhere() {
        String unplaced = "0 send [[:send 0 2]] -> [[:send 0 [nil 2]]]";
        shows("unseen", SENT_1, unplaced, "1 poll [[:poll]] -> [[:poll {0 [[0 1]]}]]");
        shows("unseen", PLAIN, SENT_1, unplaced, last("[0 1]", 0, 1));
        valid(SENT_1, unplaced, "1 poll [[:poll]] -> [[:poll {0 [[0 1] [nil 2]]}]]");
        valid(PLAIN, SENT_1, unplaced, last("[0 1] [1 2]", 0, 2));
        valid(PLAIN, SENT_1, last("[0 1]", 0, 1), unplaced);
        valid(FORGETS, SENT_1, unplaced, last("[0 1]", 0, 1));
        valid(PLAIN, SENT_1, unplaced, BEYOND, last("[0 1]", 0, 1));
        valid(PLAIN, profile(4, 0, false), SENT_1, unplaced + " | :producer 4", last("[0 1]", 0, 1));
    }

    @Test
    void acksOneOfSeveralReplicasAllowsLosses() {
        String one = "0 send [[:send 0 1]] -> [[:send 0 [0 1]]] | :producer 4";
        shows("lost-write", PLAIN, profile(4, 1, true), one, last("", 0, 0));
        shows("lost-write", THREE_REPLICAS, profile(4, -1, true), one, last("", 0, 0));
        valid(THREE_REPLICAS, profile(4, 1, true), one, last("", 0, 0));
        valid(PLAIN, profile(4, 0, false), one.replace("[0 1]]]", "[nil 1]]]"), last("", 0, 0));
    }

    @Test
    void deletedRecordsAreNotLost() {
        String delete = "3 delete-records {:key 0, :start 1} -> {:key 0, :start 1}";
        shows("lost-write", PLAIN, SENT_1, SENT_2, last("[1 2]", 1, 2));
        valid(PLAIN, SENT_1, SENT_2, delete, last("[1 2]", 1, 2));
        shows("lost-write", PLAIN, SENT_1, SENT_2, delete, last("", 2, 2));
        valid(FORGETS, SENT_1, SENT_2, last("", 2, 2));
        shows("lost-write", FORGETS, SENT_1, SENT_2, last("", 0, 0));
    }

    @Test
    void recordsDeletedDuringTheFinalReadAreNotLost() {
        String asked = "9 invoke poll [[:poll]]";
        String gone = "9 fail poll [[:poll]] | :error :offset-out-of-range, :positions {0 [1 1]}";
        String[] read = {FORGETS, SENT_1, SENT_2, "0 send [[:send 0 3]] -> [[:send 0 [2 3]]]", last("[0 1]", 0, 1)};
        valid(with(read, asked, gone, last("[2 3]", 2, 3)));
        valid(with(read, asked, gone, last("", 3, 3)));
        shows("lost-write", with(read, asked, gone, last("", 2, 2)));
        shows("poll-skip", with(read, last("[2 3]", 2, 3)));
        read[0] = PLAIN;
        showsAll(List.of("lost-write", "offset-out-of-range"), with(read, asked, gone, last("[2 3]", 2, 3)));
    }

    @Test
    void compactedLogsMayHaveGaps() {
        valid(COMPACTS, SENT_1, SENT_2, poll(1, "[1 2]", 0, 2), last("[1 2]", 0, 2));
        shows("inconsistent-offsets", COMPACTS, SENT_1, SENT_2, last("[0 2]", 0, 2));
    }

    @Test
    void compactionKeepsTheNewestRecordOfEachKey() {
        String one = "0 send [[:send 0 1]] -> [[:send 0 [0 1]]] | :record-keys [7]";
        String[] written = {COMPACTS, one, "0 send [[:send 0 2]] -> [[:send 0 [1 2]]] | :record-keys [7]",
            "0 send [[:send 0 3]] -> [[:send 0 [2 3]]] | :record-keys [8]", last("[1 2] [2 3]", 0, 3)};
        valid(written);
        written[4] = last("[0 1] [2 3]", 0, 3);
        showsAll(List.of("lost-write", "int-poll-skip"), written);
        written[4] = last("[1 2]", 0, 3);
        showsAll(List.of("lost-write", "poll-skip"), written);
    }

    @Test
    void aTombstoneIsKeptUntilItMayHaveExpired() {
        String sent = SENT_1 + " | :record-keys [7], :tombstones? true";
        String expired = "n info highest-log-start {:key 0, :start 0} | :expired-below ";
        showsAll(List.of("lost-write", "poll-skip"), COMPACTS, sent, last("", 0, 1), expired + 0);
        valid(COMPACTS, sent, last("", 0, 1), expired + 1);
        valid(COMPACTS, sent, last("", 0, 1));
        shows("lost-write", COMPACTS, sent, last("", 0, 0));
    }

    @Test
    void compactionRemovesNoRecordForAnAbortedOne() {
        String[] written = {COMPACTS, "0 send [[:send 0 1]] -> [[:send 0 [0 1]]] | :record-keys [7]",
            "0 invoke send [[:send 0 2]] | :record-keys [7]", "0 fail send [[:send 0 2]] | :aborted? true",
            last("", 0, 3)};
        showsAll(List.of("lost-write", "poll-skip"), written);
        written[3] = "0 info send [[:send 0 2]]";
        valid(written);
    }

    @Test
    void compactionKeepsARecordThatWasReadWithoutAResponseToItsSend() {
        String[] read = {COMPACTS, "0 invoke send [[:send 0 1]] | :record-keys [7]", poll(1, "[0 1]", 0, 1),
            "0 info send [[:send 0 1]]", last("", 0, 1)};
        showsAll(List.of("lost-write", "poll-skip"), read);
        read[0] = COMPACTS.replace(":transactional? false", ":transactional? true");
        valid(read);
        read[0] = read[0].replace(":read-committed? false", ":read-committed? true");
        showsAll(List.of("lost-write", "poll-skip"), read);
    }

    @Test
    void aConsumerReadsRecordsThatCompactionKeeps() {
        String[] written = {COMPACTS, "0 send [[:send 0 1]] -> [[:send 0 [0 1]]] | :record-keys [6]",
            "0 send [[:send 0 2]] -> [[:send 0 [1 2]]] | :record-keys [7]",
            "0 send [[:send 0 3]] -> [[:send 0 [2 3]]] | :record-keys [8]"};
        String newer = "5 send [[:send 0 4]] -> [[:send 0 [3 4]]] | :record-keys [7]";
        shows("int-poll-skip", with(written, poll(1, "[0 1] [2 3]", 0, 3), poll(2, "[0 1] [1 2] [2 3]", 0, 3)));
        shows("poll-skip", with(written, poll(1, "[0 1]", 0, 1), poll(1, "[2 3]", 2, 3)));
        shows("int-poll-skip", with(written, poll(1, "[0 1] [2 3]", 0, 3), newer));
        valid(with(written, newer, poll(1, "[0 1] [2 3]", 0, 3)));
        valid(with(written, "5 invoke send [[:send 0 4]] | :record-keys [7]", poll(1, "[0 1] [2 3]", 0, 3),
                "5 info send [[:send 0 4]]"));
        shows("int-poll-skip", with(written, newer.replace("[7]", "[8]"), poll(1, "[0 1] [2 3]", 0, 3)));
        written[2] = "0 send [[:send 0 2]] -> [[:send 0 [1 2]]]";
        valid(with(written, poll(1, "[0 1] [2 3]", 0, 3), poll(2, "[0 1] [1 2] [2 3]", 0, 3)));
    }

    @Test
    void beyondTheBudgetAcknowledgedRecordsMayBeLost() {
        String other = "5 send [[:send 0 3]] -> [[:send 0 [1 3]]]";
        shows("lost-write", PLAIN, SENT_1, SENT_2, last("[0 1]", 0, 1));
        valid(PLAIN, SENT_1, SENT_2, BEYOND, last("[0 1]", 0, 1));
        valid(PLAIN, SENT_1, SENT_2, BEYOND, other, last("[0 1] [1 3]", 0, 2));
        valid(PLAIN, BEYOND, SENT_1, SENT_2, poll(1, "[0 1] [1 2]", 0, 2), poll(1, "[0 1]", 0, 1), last("", 0, 0));
    }

    @Test
    void beyondTheBudgetOnlyLossesAreAllowed() {
        shows("unwritten", PLAIN, BEYOND, SENT_1, last("[0 1] [1 5]", 0, 2));
        shows("G1a", PLAIN, BEYOND, "0 invoke send [[:send 0 1]]", "0 fail send [[:send 0 1]]", last("[0 1]", 0, 1));
        shows("duplicate", PLAIN, BEYOND, SENT_1, last("[0 1] [1 1]", 0, 2));
        shows("nonmonotonic-send", PLAIN, BEYOND, SENT_1, SENT_2, last("[0 2] [1 1]", 0, 2));
        shows("int-nonmonotonic-poll", PLAIN, BEYOND, SENT_1, SENT_2,
                "1 poll [[:poll]] -> [[:poll {0 [[1 2] [0 1]]}]]");
    }

    @Test
    void lossesExcuseNothingThatWasReadBefore() {
        String invoked = "0 invoke send [[:send 0 1]]";
        String read = poll(1, "[0 1]", 0, 1);
        String end = last("", 0, 0);
        shows("G1a", PLAIN, invoked, "0 fail send [[:send 0 1]]", read, BEYOND, end);
        shows("G1a", PLAIN, invoked, read, BEYOND, "0 fail send [[:send 0 1]]", end);
        shows("duplicate", PLAIN, SENT_1, poll(1, "[0 1] [1 1]", 0, 2), BEYOND, end);
        shows("poll-skip", TRANSACTIONAL, SENT_1, SENT_2, poll(1, "[0 1]", 0, 2), BEYOND, end);
        valid(PLAIN, SENT_1, read, BEYOND, end);
    }

    @Test
    void anOffsetHasOneValue() {
        shows("inconsistent-offsets", SENT_1, "1 send [[:send 0 2]] -> [[:send 0 [0 2]]]",
                "2 poll [[:poll]] -> [[:poll {0 [[0 1]]}]]");
        valid(SENT_1, "1 send [[:send 1 2]] -> [[:send 1 [0 2]]]",
                "2 poll [[:poll]] -> [[:poll {0 [[0 1]], 1 [[0 2]]}]]");
    }

    @Test
    void aValueHasOneOffset() {
        String twice = "1 poll [[:poll]] -> [[:poll {0 [[0 1] [1 1]]}]]";
        shows("duplicate", SENT_1, twice);
        String[] retried = {PLAIN, profile(4, -1, false), "0 invoke send [[:send 0 1]] | :producer 4",
            "0 ok send [[:send 0 [0 1]]] | :attempts 2", last("[0 1] [1 1]", 0, 2)};
        valid(retried);
        retried[3] = "0 ok send [[:send 0 [0 1]]] | :attempts 1";
        shows("duplicate", retried);
        retried[3] = "0 ok send [[:send 0 [0 1]]] | :attempts 2";
        retried[1] = profile(4, -1, true);
        shows("duplicate", retried);
    }

    /** Only records are replicated, so a new replica knows no producer whose records were deleted (KIP-360). */
    @Test
    void duplicatesAreAllowedAfterTheProducersRecordsWereDeleted() {
        String[] retried = {PLAIN, profile(4, -1, true), "0 invoke send [[:send 0 1]] | :producer 4",
            poll(1, "[0 1]", 0, 1), "3 delete-records {:key 0, :start 1} -> {:key 0, :start 1}",
            "0 ok send [[:send 0 [5 1]]] | :attempts 2"};
        valid(retried);
        retried[5] = "0 ok send [[:send 0 [5 1]]] | :attempts 1";
        shows("duplicate", retried);
        retried[5] = "0 ok send [[:send 0 [5 1]]] | :attempts 2";
        retried[4] = "3 delete-records {:key 0, :start 0} -> {:key 0, :start 0}";
        shows("duplicate", retried);
    }

    @Test
    void aRecordInTheFinalReadWasNotDeletedBeforeItsDuplicate() {
        String[] retried = {FORGETS, profile(4, -1, true), "0 invoke send [[:send 0 1]] | :producer 4",
            poll(1, "[0 1]", 0, 1), "0 ok send [[:send 0 [1 1]]] | :attempts 2", last("[0 1] [1 1]", 0, 2)};
        shows("duplicate", retried);
        retried[5] = last("[1 1]", 1, 2);
        valid(retried);
    }

    @Test
    void failedOperationsAreNotRead() {
        String invoked = "0 invoke send [[:send 0 1]]";
        String read = "1 poll [[:poll]] -> [[:poll {0 [[0 1]]}]]";
        shows("G1a", invoked, "0 fail send [[:send 0 1]]", read);
        shows("G1a", invoked, read, "0 fail send [[:send 0 1]]");
        shows("G1a", invoked, "0 fail send nil", read);
        valid(invoked, "0 info send [[:send 0 1]]", read);
    }

    @Test
    void onlyReadUncommittedReturnsAbortedRecords() {
        String invoked = "0 invoke txn [[:send 0 1]]";
        String aborted = "0 fail txn [[:send 0 1]] | :aborted? true";
        String read = "1 poll [[:poll]] -> [[:poll {0 [[0 1]]}]]";
        valid(TRANSACTIONAL, invoked, aborted, read);
        shows("G1a", TRANSACTIONAL.replace(":read-committed? false", ":read-committed? true"), invoked, aborted, read);
    }

    @Test
    void onlySentRecordsAreRead() {
        shows("unwritten", SENT_1, "1 poll [[:poll]] -> [[:poll {0 [[0 1] [1 5]]}]]");
        valid(SENT_1, "0 invoke send [[:send 0 5]]", "1 poll [[:poll]] -> [[:poll {0 [[0 1] [1 5]]}]]",
                "0 info send [[:send 0 5]]");
    }

    @Test
    void recordsAreReadAfterTheirSend() {
        shows("G1c-realtime", "1 poll [[:poll]] -> [[:poll {0 [[0 1]]}]]", SENT_1);
        valid("0 invoke send [[:send 0 1]]", "1 poll [[:poll]] -> [[:poll {0 [[0 1]]}]]",
                "0 ok send [[:send 0 [0 1]]]");
    }

    @Test
    void aTransactionDoesNotReadItsOwnRecords() {
        String txn = "0 txn [[:send 0 1] [:poll]] -> [[:send 0 [0 1]] [:poll {0 [[0 1]]}]]";
        shows("precommitted-read", txn);
        valid(TRANSACTIONAL, txn);
        valid(txn.replace("{0 [[0 1]]}", "{}"), "1 poll [[:poll]] -> [[:poll {0 [[0 1]]}]]");
    }

    @Test
    void aPollSkipsNoRecordBetweenItsFirstAndLast() {
        String third = "0 send [[:send 0 3]] -> [[:send 0 [2 3]]]";
        String all = "2 poll [[:poll]] -> [[:poll {0 [[0 1] [1 2] [2 3]]}]]";
        shows("int-poll-skip", SENT_1, SENT_2, third, all, "1 poll [[:poll]] -> [[:poll {0 [[0 1] [2 3]]}]]");
        valid(SENT_1, "0 send [[:send 0 3]] -> [[:send 0 [2 3]]]", "1 poll [[:poll]] -> [[:poll {0 [[0 1] [2 3]]}]]");
        shows("int-poll-skip", PLAIN, SENT_1, third, last("[0 1] [2 3]", 0, 3));
        valid(TRANSACTIONAL, SENT_1, third, last("[0 1] [2 3]", 0, 3));
    }

    @Test
    void aPollSkipsNoRecordBeforeItsNextPosition() {
        shows("poll-skip", PLAIN, SENT_1, SENT_2, poll(1, "[0 1]", 0, 2), last("[0 1] [1 2]", 0, 2));
        valid(PLAIN, SENT_1, SENT_2, poll(1, "[0 1]", 0, 1), last("[0 1] [1 2]", 0, 2));
        valid(TRANSACTIONAL, SENT_1, poll(1, "[0 1]", 0, 2), last("[0 1]", 0, 2));
    }

    @Test
    void aPollContinuesAfterTheLastOne() {
        String both = "2 poll [[:poll]] -> [[:poll {0 [[0 1] [1 2] [2 3]]}]]";
        String third = "0 send [[:send 0 3]] -> [[:send 0 [2 3]]]";
        String first = "1 poll [[:poll]] -> [[:poll {0 [[0 1]]}]]";
        String skipping = "1 poll [[:poll]] -> [[:poll {0 [[2 3]]}]]";
        shows("poll-skip", SENT_1, SENT_2, third, both, first, skipping);
        shows("nonmonotonic-poll", SENT_1, SENT_2, third, both, skipping, first);
        shows("nonmonotonic-poll", SENT_1, SENT_2, third, both, first, first);
        valid(SENT_1, SENT_2, third, both, "1 subscribe [0] -> [0]", skipping, first);
        valid(SENT_1, SENT_2, third, both, first, "1 assign [1] -> [1]", "1 assign [0] -> [0]", skipping);
        shows("poll-skip", SENT_1, SENT_2, third, both, first, "1 assign [0 1] -> [0 1]", skipping);
        valid(SENT_1, SENT_2, third, both, skipping, "1 assign [0] -> [0] | :seek-to-beginning? true", first);
        valid(SENT_1, SENT_2, third, both, first, skipping + " | :rebalance-log [{:keys [0]}]");
        valid(SENT_1, SENT_2, third, both, first, skipping.replaceFirst("1", "11"));
    }

    @Test
    void aConsumersPositionIsBehindTheRecordsItRead() {
        shows("nonmonotonic-poll", PLAIN, SENT_1, SENT_2, poll(1, "[0 1] [1 2]", 0, 1), poll(1, "[1 2]", 1, 2),
                last("[0 1] [1 2]", 0, 2));
        valid(PLAIN, SENT_1, SENT_2, poll(1, "[0 1]", 0, 1), poll(1, "[1 2]", 1, 2), last("[0 1] [1 2]", 0, 2));
    }

    @Test
    void aConsumerMaySkipDeletedRecords() {
        String third = "0 send [[:send 0 3]] -> [[:send 0 [2 3]]]";
        String both = "2 poll [[:poll]] -> [[:poll {0 [[0 1] [1 2] [2 3]]}]]";
        String first = "1 poll [[:poll]] -> [[:poll {0 [[0 1]]}]]";
        String skipping = "1 poll [[:poll]] -> [[:poll {0 [[2 3]]}]]";
        valid(SENT_1, SENT_2, third, both, first,
                "3 delete-records {:key 0, :start 2} -> {:key 0, :start 2}", skipping);
        shows("poll-skip", SENT_1, SENT_2, third, both, first,
                "3 delete-records {:key 0, :start 1} -> {:key 0, :start 1}", skipping);
    }

    @Test
    void aPollIsInOrder() {
        shows("int-nonmonotonic-poll", SENT_1, SENT_2, "1 poll [[:poll]] -> [[:poll {0 [[1 2] [0 1]]}]]");
        shows("nonmonotonic-poll", PLAIN, SENT_1, SENT_2, poll(1, "[0 1] [1 2]", 1, 2), last("[0 1] [1 2]", 0, 2));
        valid(SENT_1, SENT_2, "1 poll [[:poll]] -> [[:poll {0 [[0 1] [1 2]]}]]");
    }

    @Test
    void theLogKeepsTheOrderOfAProducer() {
        String out = "0 invoke send [[:send 0 1]] | :producer 4";
        String behind = "1 invoke send [[:send 0 2]] | :producer 4";
        String[] crossed = {PLAIN, profile(4, -1, true), out, behind, "1 ok send [[:send 0 [0 2]]]",
            "0 ok send [[:send 0 [1 1]]]", last("[0 2] [1 1]", 0, 2)};
        shows("nonmonotonic-send", crossed);
        crossed[1] = profile(4, -1, false);
        valid(crossed);
        shows("int-nonmonotonic-send", "0 send [[:send 0 1] [:send 0 2]] -> [[:send 0 [1 1]] [:send 0 [0 2]]]",
                "1 poll [[:poll]] -> [[:poll {0 [[0 2] [1 1]]}]]");
        valid("0 send [[:send 0 1] [:send 0 2]] -> [[:send 0 [0 1]] [:send 0 [1 2]]]",
                "1 poll [[:poll]] -> [[:poll {0 [[0 1] [1 2]]}]]");
    }

    @Test
    void possibleDuplicatesAreOrderedByTheirFirstOccurrence() {
        String[] repeated = {PLAIN, profile(4, -1, false).replace(":ordered? false", ":ordered? true"),
            "0 invoke send [[:send 0 1]] | :producer 4", "0 info send [[:send 0 1]] | :attempts 2",
            "1 send [[:send 0 2]] -> [[:send 0 [1 2]]] | :producer 4",
            "3 delete-records {:key 0, :start 1} -> {:key 0}", last("[1 2] [2 1]", 1, 3)};
        valid(repeated);
        repeated[1] = profile(4, -1, true);
        valid(repeated);
        repeated[5] = "3 delete-records {:key 0, :start 0} -> {:key 0}";
        shows("nonmonotonic-send", repeated);
    }

    @Test
    void anAbandonedRequestMayArriveLaterUnlessFenced() {
        String[] late = {PLAIN, profile(4, -1, false).replace(":ordered? false", ":ordered? true"),
            "0 invoke send [[:send 0 1]] | :producer 4", "0 info send [[:send 0 1]] | :producer 4 :attempts 1",
            "1 send [[:send 0 2]] -> [[:send 0 [0 2]]] | :producer 4", last("[0 2] [1 1]", 0, 2)};
        valid(late);
        late[1] = profile(4, -1, true);
        shows("nonmonotonic-send", late);
    }

    @Test
    void laterSendsHaveHigherOffsets() {
        String read = "2 poll [[:poll]] -> [[:poll {0 [[0 1] [1 2]]}]]";
        shows("G0-realtime", "1 send [[:send 0 2]] -> [[:send 0 [1 2]]]", "0 send [[:send 0 1]] -> [[:send 0 [0 1]]]",
                read);
        valid("0 invoke send [[:send 0 1]]", "1 send [[:send 0 2]] -> [[:send 0 [1 2]]]", "0 ok send [[:send 0 [0 1]]]",
                read);
        shows("G0-realtime", "1 invoke send [[:send 0 2]]", "3 poll [[:poll]] -> [[:poll {0 [[1 2]]}]]",
                "0 invoke send [[:send 0 1]]", "4 poll [[:poll]] -> [[:poll {0 [[0 1]]}]]",
                "0 info send [[:send 0 1]]", "1 info send [[:send 0 2]]");
    }

    @Test
    void withoutAcknowledgementAWriteTakesEffectWhenItIsRead() {
        String late = "1 send [[:send 0 2]] -> [[:send 0 [0 2]]] | :producer 5";
        String acked = "0 send [[:send 0 1]] -> [[:send 0 [nil 1]]] | :producer 4";
        valid(PLAIN, profile(4, 0, false), profile(5, -1, true), acked, late, last("[0 2] [1 1]", 0, 2));
        shows("G0-realtime", PLAIN, profile(4, 0, false), profile(5, -1, true), acked, poll(3, "[1 1]", 1, 2), late,
                last("[0 2] [1 1]", 0, 2));
    }

    @Test
    void theReportedLogEndDoesNotDecrease() {
        String end = "3 list-offsets {:key 0} -> {:key 0, :end 1}";
        shows("nonmonotonic-latest", PLAIN, SENT_1, SENT_2, end, last("[0 1] [1 2]", 0, 2));
        valid(PLAIN, SENT_1, end, SENT_2, last("[0 1] [1 2]", 0, 2));
        valid(PLAIN, SENT_1, "3 invoke list-offsets {:key 0}", SENT_2, "3 ok list-offsets {:key 0, :end 1}",
                last("[0 1] [1 2]", 0, 2));
        valid(PLAIN, SENT_1, SENT_2, BEYOND, end, last("[0 1]", 0, 1));
        shows("nonmonotonic-latest", PLAIN, SENT_1, poll(1, "[0 1]", 0, 1),
                "3 list-offsets {:key 0} -> {:key 0, :end 0}", last("[0 1]", 0, 1));
        valid(THREE_REPLICAS, SENT_1, SENT_2, end, last("[0 1] [1 2]", 0, 2));
    }

    @Test
    void aPositionWithinTheLogIsNotOutOfRange() {
        String told = "1 fail poll [[:poll]] | :error :offset-out-of-range, :positions {0 [1 nil]}";
        String read = poll(1, "[0 1]", 0, 1);
        shows("offset-out-of-range", PLAIN, SENT_1, read, "1 invoke poll [[:poll]]", told, last("[0 1]", 0, 1));
        valid(PLAIN, SENT_1, SENT_2, read, "3 delete-records {:key 0, :start 2} -> {:key 0, :start 2}",
                "1 invoke poll [[:poll]]", told, last("", 2, 2));
        valid(PLAIN, SENT_1, read, BEYOND, "1 invoke poll [[:poll]]", told, last("", 0, 0));
    }

    @Test
    void operationsAreNamedInTheirOrder() {
        HistoryViolation lost = violations(PLAIN, SENT_1, SENT_2, last("[0 1]", 0, 1)).get(0);
        assertEquals(List.of(3L, 4L, 6L), lost.operations());
        assertEquals(0, lost.key());
    }

    @Test
    void aValueThatIsSentTwiceCannotBeChecked() {
        assertThrows(UncheckableHistoryException.class, () -> violations(SENT_1, SENT_1));
    }

    private static String[] with(String[] first, String... more) {
        String[] all = Arrays.copyOf(first, first.length + more.length);
        System.arraycopy(more, 0, all, first.length, more.length);
        return all;
    }
}
