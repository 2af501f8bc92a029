package dev.seedlog.histories.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.histories.Finding;
import dev.seedlog.histories.HistoryViolation;
import dev.seedlog.histories.Lines;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each operation is checked by the checkers that support it. Without one, the result is unknown, not valid. */
class HistoryCheckerTest {

    private static CheckResult evaluate(String... lines) {
        HistoryChecker checker = new HistoryChecker();
        Lines.feed(checker, lines);
        return checker.finish();
    }

    private static void evaluated(CheckResult.Outcome outcome, List<String> what, String... lines) {
        CheckResult result = evaluate(lines);
        assertEquals(outcome, result.outcome(), result.toString());
        assertEquals(what, result.evaluated());
    }

    @Test
    void partitionsRegistersAndGroupsAreCheckedInOneHistory() {
        String[] all = {"0 send [[:send 0 1]] -> [[:send 0 [0 1]]]", "1 poll [[:poll]] -> [[:poll {0 [[0 1]]}]]",
            "2 write 3 -> 3", "2 read nil -> 3", "4 delete-group {:group \"g\"} -> {:group \"g\", :keys []}"};
        evaluated(CheckResult.Outcome.VALID, List.of("groups", "partitions", "registers"), all);
        all[3] = "2 read nil -> 4";
        evaluated(CheckResult.Outcome.INVALID, List.of("groups", "partitions", "registers"), all);
        all[3] = "2 read nil -> 3";
        all[1] = "1 poll [[:poll]] -> [[:poll {0 [[0 2]]}]]";
        evaluated(CheckResult.Outcome.INVALID, List.of("groups", "partitions", "registers"), all);
    }

    @Test
    void setsQueuesAndListsAreCheckedInOneHistory() {
        String[] all = {"0 add 1 -> 1", "0 read nil -> #{1}", "1 enqueue 2 -> 2", "1 dequeue nil -> 2",
            "2 txn [[:append :x 1]] -> [[:append :x 1]]", "2 txn [[:r :x nil]] -> [[:r :x [1]]]"};
        evaluated(CheckResult.Outcome.VALID, List.of("lists", "queues", "sets"), all);
        String[] wrong = {null, "0 read nil -> #{}", null, "1 dequeue nil -> 3", null, all[5].replace("[1]", "[]")};
        for (int i = 1; i < all.length; i += 2) {
            String[] one = all.clone();
            one[i] = wrong[i];
            evaluated(CheckResult.Outcome.INVALID, List.of("lists", "queues", "sets"), one);
        }
        evaluated(CheckResult.Outcome.VALID, List.of("lists"), "2 invoke txn [[:append :x 1]]", "2 fail txn nil");
    }

    @Test
    void aHistoryWithoutASuitableCheckerIsUnknown() {
        evaluated(CheckResult.Outcome.UNKNOWN, List.of("queues"), "0 enqueue 1 -> 1");
        evaluated(CheckResult.Outcome.UNKNOWN, List.of(), "n info kill nil");
        evaluated(CheckResult.Outcome.UNKNOWN, List.of("registers", "sets"), "0 write 1 -> 1", "1 add 1 -> 1");
    }

    @Test
    void recordedViolationsMakeAHistoryInvalid() {
        CheckResult result = evaluate("0 write 1 -> 1", "n info violation {:anomaly :corrupt, :what \"wrong bytes\"}");
        assertEquals(CheckResult.Outcome.INVALID, result.outcome());
        assertEquals(
                List.of(new Finding("",
                        new HistoryViolation("corrupt", HistoryViolation.NO_KEY, "wrong bytes", List.of(2L), null), 1,
                        Finding.NO_OFFSET, Finding.NO_OFFSET)),
                result.findings());
    }

    @Test
    void reportsOneCauseOfManyViolationsOnce() {
        String[] lines = new String[100];
        for (int i = 0; i < 100; i++) {
            lines[i] = "1 poll [[:poll]] -> [[:poll {0 [[" + i + " " + i + "]]}]]";
        }
        CheckResult result = evaluate(lines);
        assertEquals(List.of("key 0: value 0 was read, but never sent (the first of 100)"),
                result.findings().stream().map(Finding::text).toList());
        assertEquals(100, result.total());
    }

    @Test
    void reportsLostRecordsWithCountAndOffsets() {
        String[] lines = {"n info key-profile {:key 2, :topic-id \"a\", :topic-partition \"orders-1\", :replicas 3,"
                + " :cleanup \"none\", :unclean-election? false, :read-committed? false, :transactional? false}",
            "0 send [[:send 2 5]] -> [[:send 2 [0 5]]]", "0 send [[:send 2 6]] -> [[:send 2 [1 6]]]",
            "0 send [[:send 2 7]] -> [[:send 2 [2 7]]]", "0 send [[:send 2 8]] -> [[:send 2 [3 8]]]",
            "1 poll [[:poll]] -> [[:poll {2 [[3 8]]}]]"};
        List<String> texts = evaluate(lines).findings().stream().map(Finding::text).toList();
        assertEquals(List.of("orders-1 lost 3 acknowledged records, offsets 0 to 2; the first: value 5 at offset 0 "
                + "was acknowledged and never read, though offset 3 was"), texts);
    }

    private static void finds(String anomaly, String... lines) {
        List<String> names = evaluate(lines).findings().stream().map(Finding::anomaly).toList();
        assertTrue(names.contains(anomaly), names.toString());
    }

    @Test
    void mutualReadsOfTransactionsAreInvalid() {
        String assigned = "9 assign [0 1] -> [0 1]";
        finds("G1c", assigned, "0 invoke txn [[:send 0 1] [:poll]]", "1 invoke txn [[:send 1 1] [:poll]]",
                "0 ok txn [[:send 0 [0 1]] [:poll {1 [[0 1]]}]]", "1 ok txn [[:send 1 [0 1]] [:poll {0 [[0 1]]}]]",
                "9 poll [[:poll]] -> [[:poll {0 [[0 1]], 1 [[0 1]]}]]");
        finds("G1c-realtime", assigned, "1 invoke txn [[:send 1 1] [:poll]]", "0 invoke txn [[:send 0 1] [:poll]]",
                "0 ok txn [[:send 0 [0 1]] [:poll {1 [[0 1]]}]]", "2 send [[:send 0 3]] -> [[:send 0 [2 3]]]",
                "1 ok txn [[:send 1 [0 1]] [:poll {0 [[2 3]]}]]",
                "9 poll [[:poll]] -> [[:poll {0 [[0 1] [2 3]], 1 [[0 1]]}]]");
    }

    @Test
    void aTransactionThatIsVisibleInPartIsInvalid() {
        finds("torn", "9 assign [0 1] -> [0 1]", "0 invoke txn [[:send 0 1] [:send 1 1]]",
                "0 info txn [[:send 0 [0 1]] [:send 1 [0 1]]]", "1 send [[:send 1 2]] -> [[:send 1 [2 2]]]",
                "1 send [[:send 0 2]] -> [[:send 0 [2 2]]]",
                "9 poll [[:poll]] -> [[:poll {0 [[0 1] [2 2]], 1 [[2 2]]}]]");
    }
}
