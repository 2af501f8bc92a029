package dev.seedlog.histories.edn;

import dev.seedlog.histories.F;
import dev.seedlog.histories.KeyProfile;
import dev.seedlog.histories.Mop;
import dev.seedlog.histories.Op;
import dev.seedlog.histories.OpType;
import dev.seedlog.histories.OpValue;
import dev.seedlog.histories.ShareValue;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a history is well-formed. Indexes must increase and times must not decrease. A process runs one operation
 * at a time, and runs nothing after an unknown outcome. Each completion must match its invocation, and no operation may
 * be pending at the end.
 */
final class HistoryRules {

    /** The state of a client process. A null invocation means that no operation is pending. */
    private static final class Process {
        private @Nullable Op open;
        private long openLine;
        private long endedLine;
    }

    private final Map<Integer, Process> processes = new HashMap<>();
    private final Set<Integer> profiled = new HashSet<>();
    private long lastIndex = -1;
    private long lastNanos = Long.MIN_VALUE;
    private boolean started;
    private boolean ended;
    private long entries;

    /**
     * Validates the next entry.
     *
     * @throws BadShapeException if the entry is invalid here
     */
    void check(Op op, long line) {
        if (ended) {
            throw new BadShapeException("there is an operation after the end of the history");
        }
        if (op.index() <= lastIndex) {
            throw new BadShapeException("index " + op.index() + " comes after index " + lastIndex);
        }
        if (op.timeNanos() < lastNanos) {
            throw new BadShapeException("the time goes back from " + lastNanos + " to " + op.timeNanos());
        }
        lastIndex = op.index();
        lastNanos = op.timeNanos();
        if (op.isNemesis()) {
            nemesis(op);
        } else {
            checkKeys(op);
            if (op.type() == OpType.INVOKE) {
                invoke(op, line);
            } else {
                complete(op, line);
            }
        }
        entries++;
    }

    /**
     * Validates the end of the file.
     *
     * @throws BadShapeException if the history is incomplete
     */
    void finish() {
        if (started && !ended) {
            throw new BadShapeException("the history is truncated: its end is missing");
        }
        Iterator<Map.Entry<Integer, Process>> open = processes.entrySet().stream()
                .filter(entry -> entry.getValue().open != null).sorted(Map.Entry.comparingByKey()).iterator();
        if (open.hasNext()) {
            Map.Entry<Integer, Process> first = open.next();
            throw new BadShapeException("the history is truncated: process " + first.getKey()
                    + " has not completed its operation in line " + first.getValue().openLine);
        }
        if (entries == 0) {
            throw new BadShapeException("the history is empty");
        }
    }

    private void nemesis(Op op) {
        if (op.value() instanceof KeyProfile profile) {
            if (!profiled.add(profile.key())) {
                throw new BadShapeException("the key " + profile.key() + " has a second :key-profile");
            }
        } else if (op.f().equals(F.HISTORY_BEGIN)) {
            if (entries != 0) {
                throw new BadShapeException("the history begins a second time");
            }
            started = true;
        } else if (op.f().equals(F.HISTORY_END)) {
            ended = true;
            if (op.value() instanceof OpValue.Num count && count.value() != entries) {
                throw new BadShapeException("the history has " + entries + " operations, but its end declares "
                        + count.value());
            }
        }
    }

    /** If there are profiles, each partition has one before its first use. */
    private void checkKeys(Op op) {
        if (!profiled.isEmpty() && op.value() instanceof OpValue.Mops mops) {
            for (Mop mop : mops.steps()) {
                if (mop instanceof Mop.Send send) {
                    checkKey(send.key());
                } else if (mop instanceof Mop.Poll poll && poll.response() != null) {
                    poll.response().forEach(polled -> checkKey(polled.key()));
                }
            }
        }
    }

    private void checkKey(int key) {
        if (!profiled.contains(key)) {
            throw new BadShapeException("the key " + key + " is unknown: no :key-profile was given for it");
        }
    }

    private void invoke(Op op, long line) {
        Process process = processes.computeIfAbsent(op.process(), unseen -> new Process());
        if (process.open != null) {
            throw new BadShapeException("process " + op.process()
                    + " invokes a second operation before completing the operation in line " + process.openLine);
        }
        if (process.endedLine > 0) {
            throw new BadShapeException("process " + op.process() + " continues after its end in line "
                    + process.endedLine + ", where the result of its operation was unknown");
        }
        process.open = op;
        process.openLine = line;
    }

    private void complete(Op op, long line) {
        Process process = processes.get(op.process());
        if (process == null || process.open == null) {
            throw new BadShapeException("process " + op.process() + " completes an operation that it has not invoked");
        }
        Op invoked = process.open;
        process.open = null;
        if (!invoked.f().equals(op.f())) {
            throw new BadShapeException("process " + op.process() + " completes :" + op.f() + ", but invoked :"
                    + invoked.f() + " in line " + process.openLine);
        }
        if (!responses(op.type(), invoked.value(), op.value())) {
            throw new BadShapeException(
                    "process " + op.process() + " completes with a value that does not match its invocation in line "
                            + process.openLine);
        }
        if (op.type() == OpType.INFO) {
            process.endedLine = line;
        }
    }

    private static boolean responses(OpType type, OpValue invoked, OpValue completed) {
        if (completed instanceof OpValue.Nil) {
            return type != OpType.OK || invoked instanceof OpValue.Nil;
        }
        if (invoked instanceof OpValue.Mops question && completed instanceof OpValue.Mops response) {
            return responses(question.steps(), response.steps());
        }
        if (invoked instanceof OpValue.Num || invoked instanceof OpValue.Cas || invoked instanceof ShareValue.Acks) {
            return invoked.equals(completed);
        }
        if (invoked instanceof OpValue.Nil || type == OpType.OK) {
            return true;
        }
        return invoked.equals(completed) || type == OpType.INFO;
    }

    private static boolean responses(List<Mop> question, List<Mop> response) {
        if (question.size() != response.size()) {
            return false;
        }
        for (int i = 0; i < question.size(); i++) {
            if (!responses(question.get(i), response.get(i))) {
                return false;
            }
        }
        return true;
    }

    private static boolean responses(Mop question, Mop response) {
        if (question instanceof Mop.Send asked) {
            return response instanceof Mop.Send sent && sent.key() == asked.key() && sent.value() == asked.value();
        }
        if (question instanceof Mop.ReadList asked) {
            return response instanceof Mop.ReadList read && Objects.equals(read.key(), asked.key());
        }
        return question instanceof Mop.Poll ? response instanceof Mop.Poll : question.equals(response);
    }
}
