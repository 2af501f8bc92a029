package dev.seedlog.histories.collection;

import dev.seedlog.histories.F;
import dev.seedlog.histories.HistoryViolation;
import dev.seedlog.histories.Op;
import dev.seedlog.histories.OpSink;
import dev.seedlog.histories.OpType;
import dev.seedlog.histories.OpValue;
import dev.seedlog.histories.Violations;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Checks an unordered queue. Every dequeued value must have been enqueued and, if the queue was drained at the end,
 * every enqueued value must have been dequeued. A dequeue with an unknown outcome may have removed any one value, and a
 * drain with an unknown outcome may have removed all values. Anomaly names follow Jepsen's total-queue checker.
 */
public final class QueueChecker implements OpSink {

    /** A value was enqueued but never dequeued. */
    public static final String LOST = "lost";
    /** A value was dequeued that was never enqueued, whose enqueue failed, or whose enqueue started later. */
    public static final String UNEXPECTED = "unexpected";
    /** A value was dequeued more often than it was enqueued. */
    public static final String DUPLICATED = "duplicated";

    /** The operations on a value. */
    private static final class Element {
        private int asked;
        private int rejected;
        private int acknowledged;
        private int taken;
        private long askedAt = -1;
        private long acknowledgedAt = -1;
        private long takenAt = -1;
        /** The first dequeue that returned the value before enough enqueues of it had started, or -1. */
        private long takenEarlyAt = -1;
    }

    private final Map<Long, Element> elements = new LinkedHashMap<>();
    private final Map<Integer, Op> open = new HashMap<>();
    private long lastFoundEmpty = -1;
    private int indeterminate;
    private boolean hasUnknownDrain;
    private int missing;

    @Override
    public void accept(Op op) {
        if (op.isNemesis()) {
            return;
        }
        boolean puts = op.f().equals(F.ENQUEUE);
        if (op.type() == OpType.INVOKE) {
            open.put(op.process(), op);
            if (puts && op.value() instanceof OpValue.Num num) {
                Element element = element(num.value());
                element.asked++;
                element.askedAt = op.index();
            }
            return;
        }
        Op invoked = open.remove(op.process());
        if (invoked != null && puts && invoked.value() instanceof OpValue.Num num) {
            enqueued(element(num.value()), op);
        } else if (invoked != null && !puts) {
            dequeued(invoked, op);
        }
    }

    private Element element(long value) {
        return elements.computeIfAbsent(value, unseen -> new Element());
    }

    private static void enqueued(Element element, Op op) {
        if (op.type() == OpType.OK) {
            element.acknowledged++;
            element.acknowledgedAt = op.index();
        } else if (op.type() == OpType.FAIL) {
            element.rejected++;
        }
    }

    private void dequeued(Op invoked, Op op) {
        if (op.type() == OpType.OK && op.value() instanceof OpValue.Num num) {
            taken(element(num.value()), op);
        } else if (op.type() == OpType.OK && op.value() instanceof OpValue.Numbers drained) {
            drained.values().forEach(value -> taken(element(value), op));
            lastFoundEmpty = Math.max(lastFoundEmpty, invoked.index());
        } else if (op.f().equals(F.DRAIN)) {
            hasUnknownDrain |= op.type() == OpType.INFO;
        } else if (op.type() == OpType.FAIL) {
            lastFoundEmpty = Math.max(lastFoundEmpty, invoked.index());
        } else if (op.type() == OpType.INFO) {
            indeterminate++;
        }
    }

    private static void taken(Element element, Op op) {
        element.taken++;
        element.takenAt = op.index();
        if (element.taken > element.asked && element.takenEarlyAt < 0) {
            element.takenEarlyAt = op.index();
        }
    }

    /** Ends the history and returns the violations. */
    public Violations summary() {
        Violations violations = new Violations();
        elements.forEach((value, element) -> cameOut(value, element, violations));
        long gone = elements.values().stream().filter(this::isGone).count();
        boolean surely = !hasUnknownDrain && gone > indeterminate + open.size();
        elements.forEach((value, element) -> {
            if (!isMissing(element)) {
                return;
            }
            if (surely && isGone(element)) {
                violations.add(LOST, HistoryViolation.NO_KEY,
                        "value " + value + " was enqueued and never dequeued, and the "
                                + "queue was found empty later",
                        element.askedAt, element.acknowledgedAt, lastFoundEmpty);
            } else {
                missing++;
            }
        });
        return violations;
    }

    /**
     * The number of enqueued values that were not dequeued, if {@link #summary} cannot decide whether they are lost.
     */
    public int missing() {
        return missing;
    }

    private static boolean isMissing(Element element) {
        return element.acknowledged > element.taken;
    }

    /** Whether a missing value was in the queue before it was found empty. Later ones may still be there. */
    private boolean isGone(Element element) {
        return isMissing(element) && element.acknowledgedAt < lastFoundEmpty;
    }

    private static void cameOut(long value, Element element, Violations violations) {
        int possible = element.asked - element.rejected;
        if (element.taken > possible) {
            violations.add(possible == 0 ? UNEXPECTED : DUPLICATED, HistoryViolation.NO_KEY,
                    "value " + value + " was dequeued "
                            + element.taken + " times, but enqueued at most " + possible + " times",
                    element.askedAt,
                    element.acknowledgedAt, element.takenAt);
        } else if (element.takenEarlyAt >= 0) {
            violations.add(UNEXPECTED, HistoryViolation.NO_KEY,
                    "value " + value + " was dequeued before it was enqueued",
                    element.takenEarlyAt, element.askedAt);
        }
    }
}
