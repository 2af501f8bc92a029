package dev.seedlog.histories.lists;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seedlog.histories.HistoryViolation;
import dev.seedlog.histories.Lines;
import dev.seedlog.histories.OpType;
import dev.seedlog.histories.UncheckableHistoryException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

/** The smallest history of each anomaly, next to a valid one that is nearly the same. Elle gives the same results. */
class ListAppendCheckerTest {

    private static List<HistoryViolation> violations(String... lines) {
        ListAppendChecker checker = new ListAppendChecker();
        Lines.feed(checker, lines);
        return checker.summary().kept();
    }

    private static void valid(String... lines) {
        assertEquals(List.of(), violations(lines));
    }

    private static void shows(String anomalies, String... lines) {
        List<HistoryViolation> found = violations(lines);
        assertEquals(new TreeSet<>(Arrays.asList(anomalies.split(" "))),
                new TreeSet<>(found.stream().map(HistoryViolation::anomaly).toList()), found.toString());
    }

    private static String txn(int process, String asked, String responded) {
        return process + " txn [" + asked + "] -> [" + responded + "]";
    }

    private static String begin(int process, String asked) {
        return process + " invoke txn [" + asked + "]";
    }

    private static String end(int process, String responded) {
        return process + " ok txn [" + responded + "]";
    }

    private static String append(int process, String appends) {
        return txn(process, appends, appends);
    }

    private static String read(int process, String key, String values) {
        return txn(process, "[:r " + key + " nil]", "[:r " + key + " [" + values + "]]");
    }

    @Test
    void readsContainAppendedValues() {
        valid(read(0, ":x", ""), append(0, "[:append :x 1] [:append :y 1]"), read(1, ":x", "1"),
                append(1, "[:append :x 2]"), read(0, ":x", "1 2"), txn(0, "[:r :z nil]", "[:r :z nil]"));
    }

    @Test
    void aTransactionReadsItsOwnAppends() {
        valid(append(0, "[:append 1 1]"), txn(0, "[:append 1 2] [:r 1 nil]", "[:append 1 2] [:r 1 [1 2]]"));
        shows("internal", append(0, "[:append 1 1]"), txn(0, "[:append 1 2] [:r 1 nil]", "[:append 1 2] [:r 1 [1]]"),
                read(0, "1", "1 2"));
        valid(append(0, "[:append 1 1]"), txn(0, "[:r 1 nil] [:r 1 nil]", "[:r 1 [1]] [:r 1 [1]]"));
        shows("internal G-single-item", begin(1, "[:append 1 1]"),
                txn(0, "[:r 1 nil] [:r 1 nil]", "[:r 1 [1]] [:r 1 []]"), end(1, "[:append 1 1]"));
    }

    @Test
    void aTransactionDoesNotReadItsLaterAppends() {
        shows("future-read", txn(0, "[:r 1 nil] [:append 1 1]", "[:r 1 [1]] [:append 1 1]"));
        valid(txn(0, "[:append 1 1] [:r 1 nil] [:append 1 2]", "[:append 1 1] [:r 1 [1]] [:append 1 2]"));
    }

    @Test
    void failedOperationsAreNotRead() {
        String begun = begin(0, "[:append 1 1]");
        shows("G1a", begun, "0 fail txn [[:append 1 1]]", read(1, "1", "1"));
        valid(begun, "0 info txn [[:append 1 1]]", read(1, "1", "1"));
        valid(begun, "0 fail txn [[:append 1 1]]", read(1, "1", ""));
    }

    @Test
    void intermediateStatesOfATransactionAreNotRead() {
        String both = "[:append 1 1] [:append 1 2]";
        shows("G1b G-single-item", begin(0, both), read(1, "1", "1"), end(0, both), read(1, "1", "1 2"));
        valid(begin(0, both), read(1, "1", "1 2"), end(0, both));
    }

    @Test
    void aValueIsInAListOnce() {
        shows("duplicate-elements", append(0, "[:append 1 1]"), read(1, "1", "1 1"));
    }

    @Test
    void onlyAppendedValuesAreRead() {
        shows("unwritten", append(0, "[:append 1 1]"), read(1, "1", "1 7"));
    }

    @Test
    void aListHasOneOrder() {
        String[] appends = {begin(0, "[:append 1 1]"), begin(1, "[:append 1 2]"), end(0, "[:append 1 1]"),
            end(1, "[:append 1 2]"), read(2, "1", "1 2"), ""};
        appends[5] = read(2, "1", "1 2");
        valid(appends);
        appends[5] = read(2, "1", "2 1");
        shows("G-single-item-realtime incompatible-order", appends);
    }

    @Test
    void appendsOfTwoTransactionsAreInOneOrderInAllLists() {
        String one = "[:append 1 1] [:append 2 1]";
        String other = "[:append 1 2] [:append 2 2]";
        String[] lines = {begin(0, one), begin(1, other), end(0, one), end(1, other), read(2, "1", "1 2"), ""};
        lines[5] = read(2, "2", "1 2");
        valid(lines);
        lines[5] = read(2, "2", "2 1");
        shows("G0", lines);
    }

    @Test
    void aReaderFollowsTheTransactionItRead() {
        String[] lines = {begin(0, "[:append 1 1] [:r 2 nil]"), begin(1, "[:append 2 1] [:r 1 nil]"),
            end(0, "[:append 1 1] [:r 2 [1]]"), ""};
        lines[3] = end(1, "[:append 2 1] [:r 1 []]");
        valid(lines);
        lines[3] = end(1, "[:append 2 1] [:r 1 [1]]");
        shows("G1c", lines);
    }

    @Test
    void aReaderPrecedesTheTransactionItMissed() {
        String both = "[:append 1 1] [:append 2 1]";
        String asked = "[:r 1 nil] [:r 2 nil]";
        shows("G-single-item", begin(0, both), begin(1, asked), end(0, both), end(1, "[:r 1 [1]] [:r 2 []]"));
        valid(begin(0, both), begin(1, asked), end(0, both), end(1, "[:r 1 [1]] [:r 2 [1]]"));
        valid(begin(0, both), begin(1, asked), end(0, both), end(1, "[:r 1 []] [:r 2 []]"));
    }

    @Test
    void twoTransactionsCannotMissEachOther() {
        String[] lines = {begin(0, "[:r 1 nil] [:append 2 1]"), begin(1, "[:r 2 nil] [:append 1 1]"),
            end(0, "[:r 1 []] [:append 2 1]"), ""};
        lines[3] = end(1, "[:r 2 [1]] [:append 1 1]");
        valid(lines);
        lines[3] = end(1, "[:r 2 []] [:append 1 1]");
        shows("G2-item", lines);
    }

    @Test
    void readersAgreeOnTheOrderOfWriters() {
        String[] lines = {begin(0, "[:append 1 1]"), begin(1, "[:append 2 1]"), begin(2, "[:r 1 nil] [:r 2 nil]"),
            begin(3, "[:r 1 nil] [:r 2 nil]"), end(2, "[:r 1 [1]] [:r 2 []]"), "", end(0, "[:append 1 1]"),
            end(1, "[:append 2 1]")};
        lines[5] = end(3, "[:r 1 [1]] [:r 2 [1]]");
        valid(lines);
        lines[5] = end(3, "[:r 1 []] [:r 2 [1]]");
        shows("G-nonadjacent-item", lines);
    }

    @Test
    void aCompletedTransactionPrecedesLaterOnes() {
        shows("G-single-item-realtime", append(0, "[:append 1 1]"), read(1, "1", ""));
        valid(begin(0, "[:append 1 1]"), read(1, "1", ""), end(0, "[:append 1 1]"));
        shows("G0-realtime", append(0, "[:append 1 1]"), append(0, "[:append 1 2]"), read(1, "1", "2 1"));
        shows("G1c-realtime", read(1, "1", "1"), append(0, "[:append 1 1]"));
        valid(begin(0, "[:append 1 1]"), "0 info txn [[:append 1 1]]", read(1, "1", ""), read(1, "1", "1"));
        shows("G-single-item-realtime", begin(0, "[:append 1 1]"), "0 info txn [[:append 1 1]]", read(1, "1", "1"),
                read(1, "1", ""));
    }

    @Test
    void aCompletedTransactionPrecedesMuchLaterOnes() {
        String[] lines = new String[102];
        lines[0] = append(0, "[:append 1 1]");
        for (int i = 1; i <= 100; i++) {
            lines[i] = append(i % 7, "[:append 2 " + i + "]");
        }
        lines[101] = read(1, "1", "");
        shows("G-single-item-realtime", lines);
        lines[101] = read(1, "1", "1");
        valid(lines);
    }

    @Test
    void anOpenTransactionMayHaveSucceeded() {
        ListAppendChecker checker = new ListAppendChecker();
        Lines.feed(op -> {
            if (op.type() != OpType.INFO) {
                checker.accept(op);
            }
        }, begin(0, "[:append 1 1]"), read(1, "1", "1"), "0 info txn [[:append 1 1]]");
        assertEquals(List.of(), checker.summary().kept());
    }

    @Test
    void theTransactionsOnACycleAreNamed() {
        assertEquals(List.of(0L, 1L, 2L, 3L), violations(append(0, "[:append 1 1]"), read(1, "1", ""),
                append(0, "[:append 2 1]")).get(0).operations());
    }

    @Test
    void aValueThatIsAppendedTwiceCannotBeChecked() {
        String twice = append(0, "[:append 1 1]");
        assertThrows(UncheckableHistoryException.class, () -> violations(twice, twice));
        valid(twice, append(0, "[:append 2 1]"));
    }

    /** Atomic transactions have an order. A list that is read as empty after an append has none. */
    @Property(tries = 300)
    void concurrentTransactionsAreValid(@ForAll long seed) {
        String[] lines = new ListModel(new Random(seed)).run(40);
        valid(lines);
        for (int i = 0; i < lines.length; i++) {
            String key = lines[i].startsWith("9 txn [[:r ") ? lines[i].split(" ")[3] : "none";
            if (Arrays.stream(lines).anyMatch(line -> line.matches("\\d+ ok txn .*:append " + key + " .*"))) {
                String[] wrong = lines.clone();
                wrong[i] = read(9, key, "");
                assertFalse(violations(wrong).isEmpty(), String.join("\n", wrong));
            }
        }
    }
}
