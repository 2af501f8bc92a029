package dev.seedlog.histories.lists;

import dev.seedlog.histories.Mop;
import dev.seedlog.histories.OpType;
import java.util.List;
import java.util.stream.Stream;

/**
 * A completed transaction.
 *
 * @param number this transaction's number among the transactions that may have taken effect, or -1 if it failed
 * @param outcome {@link OpType#OK}, {@link OpType#INFO} or {@link OpType#FAIL}
 * @param invokedAt the history index at which the transaction was invoked
 * @param returnedAt the history index at which the transaction completed
 * @param steps the transaction's appends and reads, including the read results
 */
record ListTxn(int number, OpType outcome, long invokedAt, long returnedAt, List<Mop> steps) {

    boolean certain() {
        return outcome == OpType.OK;
    }

    /** The values that a step read. A missing list is empty. */
    static List<Long> values(Mop.ReadList read) {
        return read.values() == null ? List.of() : read.values();
    }

    Stream<Object> appendedKeys() {
        return steps.stream().filter(Mop.Append.class::isInstance).map(step -> ((Mop.Append) step).key());
    }

    boolean hasReadAndAppendOfDifferentLists() {
        return steps.stream().anyMatch(
                step -> step instanceof Mop.ReadList read && appendedKeys().anyMatch(key -> !key.equals(read.key())));
    }
}
