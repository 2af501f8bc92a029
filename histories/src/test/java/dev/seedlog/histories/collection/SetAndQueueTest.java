package dev.seedlog.histories.collection;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.histories.HistoryViolation;
import dev.seedlog.histories.Lines;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Sets keep their elements, and queues return each element once. */
class SetAndQueueTest {

    private static void set(String anomalies, String... lines) {
        SetChecker checker = new SetChecker();
        Lines.feed(checker, lines);
        compare(anomalies, checker.summary().kept());
    }

    private static void queue(String anomalies, int missing, String... lines) {
        QueueChecker checker = new QueueChecker();
        Lines.feed(checker, lines);
        compare(anomalies, checker.summary().kept());
        assertEquals(missing, checker.missing());
    }

    private static void compare(String anomalies, List<HistoryViolation> found) {
        assertEquals(anomalies.isEmpty() ? new TreeSet<>() : new TreeSet<>(Arrays.asList(anomalies.split(" "))),
                new TreeSet<>(found.stream().map(HistoryViolation::anomaly).toList()), found.toString());
    }

    @Test
    void laterReadsContainAcknowledgedAdds() {
        set("", "0 add 1 -> 1", "1 read nil -> #{1}");
        set("lost", "0 add 1 -> 1", "1 read nil -> #{}");
        set("stale", "0 add 1 -> 1", "1 read nil -> #{}", "1 read nil -> #{1}");
        set("", "0 invoke add 1", "1 read nil -> #{}", "0 ok add 1", "1 read nil -> #{1}");
        set("", "1 invoke read nil", "0 add 1 -> 1", "1 ok read #{}", "1 read nil -> #{1}");
    }

    @Test
    void valuesThatWereReadStayInTheSet() {
        String[] unknown = {"0 invoke add 1", "0 info add 1", "1 read nil -> #{}", "1 read nil -> #{1}", ""};
        unknown[4] = "1 read nil -> #{1}";
        set("", unknown);
        unknown[4] = "1 read nil -> #{}";
        set("lost", unknown);
    }

    @Test
    void aSetContainsOnlyAddedValues() {
        set("unexpected", "0 add 1 -> 1", "1 read nil -> #{1 2}");
        set("unexpected", "0 invoke add 1", "0 fail add 1", "1 read nil -> #{1}");
        set("", "0 invoke add 1", "0 fail add 1", "1 read nil -> #{}");
        set("unexpected", "1 read nil -> #{1}", "0 add 1 -> 1", "1 read nil -> #{1}");
        set("", "1 invoke read nil", "0 invoke add 1", "1 ok read #{1}", "0 ok add 1", "1 read nil -> #{1}");
    }

    @Test
    void aValueMayComeFromEachAddThatBeganBeforeItsFirstRead() {
        set("", "0 invoke add 5", "0 info add 5", "1 invoke add 5", "1 fail add 5", "2 read nil -> #{5}");
        set("", "0 invoke add 5", "2 read nil -> #{5}", "1 invoke add 5", "1 fail add 5", "0 ok add 5");
        set("unexpected", "0 invoke add 5", "0 fail add 5", "2 read nil -> #{5}", "1 add 5 -> 5", "2 read nil -> #{5}");
        set("unexpected", "0 invoke add 5", "2 read nil -> #{5}", "0 fail add 5");
    }

    @Test
    void anEmptyQueueHasLostNoEnqueuedValue() {
        String empty = "2 invoke dequeue nil";
        String rejected = "2 fail dequeue nil | :error :empty";
        queue("", 0, "0 enqueue 1 -> 1", "1 dequeue nil -> 1", empty, rejected);
        queue("lost", 0, "0 enqueue 1 -> 1", empty, rejected);
        queue("", 1, empty, rejected, "0 enqueue 1 -> 1");
        queue("", 1, "0 enqueue 1 -> 1", "1 invoke dequeue nil", "1 info dequeue nil", empty, rejected);
        queue("lost", 0, "0 enqueue 1 -> 1", "0 enqueue 2 -> 2", "1 invoke dequeue nil", "1 info dequeue nil", empty,
                rejected);
        queue("", 0, "0 invoke enqueue 1", "0 info enqueue 1", empty, rejected);
        queue("lost", 0, empty, "0 enqueue 1 -> 1", "3 invoke dequeue nil", "3 fail dequeue nil | :error :empty",
                rejected);
    }

    @Test
    void anIndeterminateDequeueExcusesOneValueThatIsMissingFromAnEmptyQueue() {
        String[] emptied = {"0 enqueue 1 -> 1", "1 invoke dequeue nil", "1 info dequeue nil", "2 invoke dequeue nil",
            "2 fail dequeue nil | :error :empty", "0 enqueue 2 -> 2"};
        queue("", 2, emptied);
        emptied[1] = "0 enqueue 3 -> 3";
        emptied[2] = "0 enqueue 4 -> 4";
        queue("lost", 1, emptied);
    }

    @Test
    void aValueIsDequeuedAsOftenAsItWasEnqueued() {
        queue("duplicated", 0, "0 enqueue 1 -> 1", "1 dequeue nil -> 1", "1 dequeue nil -> 1");
        queue("", 0, "0 enqueue 1 -> 1", "0 enqueue 1 -> 1", "1 dequeue nil -> 1", "1 dequeue nil -> 1");
        queue("unexpected", 0, "1 dequeue nil -> 1");
        queue("unexpected", 0, "0 invoke enqueue 1", "0 fail enqueue 1", "1 dequeue nil -> 1");
        queue("", 0, "0 invoke enqueue 1", "0 info enqueue 1", "1 dequeue nil -> 1");
    }

    @Test
    void aDrainEmptiesTheQueue() {
        queue("", 0, "0 enqueue 1 -> 1", "0 enqueue 2 -> 2", "1 drain nil -> [2 1]");
        queue("lost", 0, "0 enqueue 1 -> 1", "0 enqueue 2 -> 2", "1 drain nil -> [2]");
        queue("", 1, "0 enqueue 1 -> 1", "1 invoke drain nil", "1 fail drain nil");
        queue("", 2, "0 enqueue 1 -> 1", "0 enqueue 2 -> 2", "1 invoke drain nil", "1 info drain nil",
                "2 drain nil -> []");
    }

    @Test
    void aValueIsDequeuedAfterItsEnqueue() {
        queue("unexpected", 0, "1 dequeue nil -> 1", "0 enqueue 1 -> 1");
        queue("", 0, "1 invoke dequeue nil", "0 invoke enqueue 1", "1 ok dequeue 1", "0 ok enqueue 1");
        queue("unexpected", 0, "0 enqueue 1 -> 1", "1 dequeue nil -> 1", "1 dequeue nil -> 1", "0 enqueue 1 -> 1");
    }
}
