package dev.seedlog.histories.register;

import dev.seedlog.histories.HistoryViolation;
import dev.seedlog.histories.ValidOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Explains why a register is not linearizable. Later operations are never blamed, because they may only show the
 * consequences.
 *
 * @param accesses all operations on the register
 * @param impossible the operation whose completion ends the shortest prefix without a linearization; never a write
 * @param order a linearization of the history before that completion
 */
record Counterexample(List<Access> accesses, Access impossible, List<Access> order) {

    private static final int MAX_STEPS = 10;

    /**
     * The violation, whose last entry is the completion of the impossible operation.
     *
     * @param register its name, or an empty string
     */
    HistoryViolation violation(String register) {
        List<Access> evidence = new ArrayList<>(List.of(impossible));
        String what = (register.isEmpty() ? "" : "register " + register + ": ") + impossible.client()
                + " " + action(impossible) + explain(evidence);
        List<Long> entries = evidence.stream().flatMap(access -> Stream.of(access.invokedAt(), access.returnedAt()))
                .filter(index -> index <= impossible.returnedAt()).toList();
        List<ValidOrder.Step> steps = order.stream().skip(Math.max(0, order.size() - MAX_STEPS))
                .map(access -> new ValidOrder.Step(access.invokedAt(), stateAfter(access))).toList();
        return new HistoryViolation(RegisterChecker.NONLINEARIZABLE, HistoryViolation.NO_KEY, what, entries,
                new ValidOrder(order.size(), steps, impossible.invokedAt()));
    }

    /** Returns the end of the sentence, and adds the operations that show it. */
    private String explain(List<Access> evidence) {
        Optional<Access> source = source();
        if (source.isEmpty() && impossible.valueBefore() != null) {
            return ", but no operation had written " + impossible.read();
        }
        source.ifPresent(evidence::add);
        if (order.isEmpty()) {
            return ", but the register was empty";
        }
        Access last = order.getLast();
        // The impossible operation must follow each one that had completed when it was invoked.
        int predecessor = lastIndex(order.size(), access -> access.returnedAt() < impossible.invokedAt());
        boolean isStale = predecessor >= 0 && !leavesExpected(order.get(predecessor));
        int writer = lastIndex(isStale ? predecessor + 1 : order.size(), Access::writes);
        evidence.add(last);
        if (writer >= 0) {
            evidence.add(order.get(writer));
        }
        if (!isStale) {
            return ", but the longest valid order leaves " + stateAfter(last) + " in the register";
        }
        Access witness = order.get(predecessor);
        evidence.add(witness);
        return " after " + witness.client() + " had " + action(witness);
    }

    /** The first completion that shows the expected value since its last write; else a write outside of the order. */
    private Optional<Access> source() {
        Predicate<Access> writesExpected = access -> access.writes() && leavesExpected(access);
        int writer = lastIndex(order.size(), writesExpected);
        Stream<Access> candidates = writer >= 0 ? order.stream().skip(writer).takeWhile(this::leavesExpected)
                : accesses.stream().filter(writesExpected)
                        .filter(access -> access.invokedAt() < impossible.returnedAt() && !access.equals(impossible));
        return candidates.min(Comparator.comparingLong(Access::returnedAt));
    }

    /** The last position in the order before {@code end} whose operation passes a test, or -1. */
    private int lastIndex(int end, Predicate<Access> test) {
        int index = end - 1;
        while (index >= 0 && !test.test(order.get(index))) {
            index--;
        }
        return index;
    }

    private boolean leavesExpected(Access access) {
        return Objects.equals(access.valueAfter(), impossible.valueBefore());
    }

    private static String stateAfter(Access access) {
        return Objects.toString(access.valueAfter(), "nil");
    }

    /** The operation as a past participle with its values. */
    private static String action(Access access) {
        return switch (access.kind()) {
            case READ, READ_NOTHING -> "read " + stateAfter(access);
            case WRITE -> "written " + access.written();
            case CAS -> "replaced " + access.read() + " by " + access.written();
        };
    }
}
