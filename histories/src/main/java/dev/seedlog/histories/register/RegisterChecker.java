package dev.seedlog.histories.register;

import dev.seedlog.histories.Extras;
import dev.seedlog.histories.F;
import dev.seedlog.histories.Finding;
import dev.seedlog.histories.HistorySituation;
import dev.seedlog.histories.HistoryViolation;
import dev.seedlog.histories.Op;
import dev.seedlog.histories.OpSink;
import dev.seedlog.histories.OpType;
import dev.seedlog.histories.OpValue;
import dev.seedlog.histories.Violations;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks that registers with reads, writes and compare-and-sets are linearizable: there must be an order of the
 * operations that explains all reads, in which each operation takes effect between its invocation and its completion. A
 * register is empty at first. If a history has several registers, {@link Extras#KEY} names them, and each is checked
 * independently.
 *
 * <p>If all values written to a register differ, the check takes O(n log n). Otherwise it needs a search, which may be
 * inconclusive. A violation names the first impossible operation, and includes the longest valid order before it.
 */
public final class RegisterChecker implements OpSink {

    /** The only anomaly. */
    public static final String NONLINEARIZABLE = "nonlinearizable";
    /** The default number of states after which a search ends without a result. */
    public static final long DEFAULT_BUDGET = 20_000_000;

    /**
     * The result.
     *
     * @param violations the registers that are not linearizable
     * @param undecided the registers whose search ended without a result
     */
    public record Result(List<HistoryViolation> violations, List<String> undecided) {

        /** Copies the lists. */
        public Result {
            violations = List.copyOf(violations);
            undecided = List.copyOf(undecided);
        }
    }

    private final long budget;
    private final Violations violations = new Violations();
    private final Map<String, List<Access>> registers = new TreeMap<>();
    private final Map<Integer, Op> open = new HashMap<>();

    /** Creates a checker with the default budget. */
    public RegisterChecker() {
        this(DEFAULT_BUDGET);
    }

    /**
     * @param budget the number of states after which a search ends without a result
     */
    public RegisterChecker(long budget) {
        this.budget = budget;
    }

    @Override
    public void accept(Op op) {
        if (op.isNemesis()) {
            return;
        }
        if (op.type() == OpType.INVOKE) {
            open.put(op.process(), op);
        } else {
            Op invoked = open.remove(op.process());
            if (invoked != null && op.type() != OpType.FAIL) {
                complete(invoked, op);
            }
        }
    }

    private void complete(Op invoked, Op op) {
        boolean certain = op.type() == OpType.OK;
        Access access = access(certain ? op : invoked, invoked.index(), certain ? op.index() : Access.NEVER);
        // A read without a result is irrelevant.
        if (access != null && (certain || access.writes())) {
            Object key = invoked.extras().get(Extras.KEY);
            registers.computeIfAbsent(key == null ? "" : key.toString(), unseen -> new ArrayList<>()).add(access);
        }
    }

    private static @Nullable Access access(Op op, long invokedAt, long returnedAt) {
        if (op.f().equals(F.READ)) {
            return op.value() instanceof OpValue.Num num
                    ? new Access(op.client(), Access.Kind.READ, num.value(), num.value(), invokedAt, returnedAt)
                    : new Access(op.client(), Access.Kind.READ_NOTHING, 0, 0, invokedAt, returnedAt);
        }
        if (op.f().equals(F.WRITE) && op.value() instanceof OpValue.Num num) {
            return new Access(op.client(), Access.Kind.WRITE, 0, num.value(), invokedAt, returnedAt);
        }
        if (op.f().equals(F.CAS) && op.value() instanceof OpValue.Cas cas) {
            return new Access(op.client(), Access.Kind.CAS, cas.expected(), cas.next(), invokedAt, returnedAt);
        }
        return null;
    }

    /** Ends the history and returns the result. Open operations may have taken effect. */
    public Result finish() {
        for (Op invoked : open.values()) {
            complete(invoked, new Op(invoked.index(), invoked.timeNanos(), invoked.process(), OpType.INFO, invoked.f(),
                    invoked.value(), invoked.extras()));
        }
        open.clear();
        List<String> undecided = new ArrayList<>();
        registers.forEach((key, accesses) -> {
            violations.reachedIf(HistorySituation.OVERWRITTEN_REGISTER_READ, isReadAfterOverwrite(accesses));
            Counterexample found = null;
            if (UniqueValues.appliesTo(accesses)) {
                found = UniqueValues.counterexample(accesses);
            } else {
                LinearizationSearch search = new LinearizationSearch(accesses, budget);
                LinearizationSearch.Result result = search.evaluate();
                if (result == LinearizationSearch.Result.NONE) {
                    found = search.counterexample();
                } else if (result == LinearizationSearch.Result.DISCARDED) {
                    undecided.add(key);
                }
            }
            if (found != null) {
                violations.add(found.violation(key), Finding.NO_OFFSET);
            }
        });
        return new Result(violations.kept(), undecided);
    }

    /** Ends the history and returns the violations. */
    public Violations summary() {
        return violations;
    }

    private static boolean isReadAfterOverwrite(List<Access> accesses) {
        long overwrittenAt = accesses.stream().filter(Access::writes).mapToLong(Access::returnedAt).sorted().skip(1)
                .findFirst().orElse(Access.NEVER);
        return accesses.stream().anyMatch(access -> !access.writes() && access.invokedAt() > overwrittenAt);
    }
}
