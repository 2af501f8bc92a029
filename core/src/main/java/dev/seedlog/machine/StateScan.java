package dev.seedlog.machine;

import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Visits all entries of a coordinator, such as its groups, without pausing the shard. Expiring 100,000 groups takes
 * seconds, so a scan is a series of timer decisions. Each decision visits entries until the {@link ScanBudget} is
 * spent, and requests are served between the decisions.
 *
 * <p>A scan remembers only the keys that existed when it began. The visitor must look up each key and check its
 * condition, because the entry may have been changed, removed or created again since then. A scan advances only when
 * its records have been appended. It is volatile state, so a new coordinator starts from the beginning.
 *
 * @param <T> the state machine's record type
 * @param <K> the type of the keys
 */
public final class StateScan<T, K> {

    /** The usual delay before a slice is repeated after a failed append. */
    public static final long RETRY_NANOS = 100_000_000;

    /** The estimated work to look up and check an entry, or an item within an entry. */
    private static final long WORK_PER_ITEM = 300;

    private final StateMachineTimers<T> timers;
    private final ScanBudget budget;
    private final long retryNanos;
    private final Function<DecisionPoint, Collection<K>> keys;
    private final Visitor<T, K> visitor;
    private final Consumer<DecisionBuilder<T>> onFinished;

    /** Decides on one entry. An entry is never divided between event loop iterations. */
    @FunctionalInterface
    public interface Visitor<T, K> {

        /** Returns the number of items that were checked within the entry, such as the offsets of a group. */
        int visit(K key, DecisionBuilder<T> decision);
    }

    /**
     * @param retryNanos the delay before a slice is repeated after a failed append
     * @param keys returns the keys to visit; the scan copies them
     * @param onFinished adds to the scan's last decision, and may start the scan again
     */
    public StateScan(StateMachineTimers<T> timers, ScanBudget budget, long retryNanos,
            Function<DecisionPoint, Collection<K>> keys, Visitor<T, K> visitor,
            Consumer<DecisionBuilder<T>> onFinished) {
        this.timers = timers;
        this.budget = budget;
        this.retryNanos = retryNanos;
        this.keys = keys;
        this.visitor = visitor;
        this.onFinished = onFinished;
    }

    /** Starts from the beginning at a time on the monotonic clock. This replaces a scan that is in progress. */
    public void startAt(long deadlineNanos) {
        schedule(deadlineNanos, decision -> visitFrom(List.copyOf(keys.apply(decision.at())), 0, decision));
    }

    /** Like {@link #startAt}, after a delay and only if a decision takes effect. */
    public void startAfter(long delayNanos, DecisionBuilder<T> decision) {
        long deadlineNanos = decision.at().nowNanos() + delayNanos;
        decision.change(() -> startAt(deadlineNanos));
    }

    /** Whether the scan is scheduled or in progress. */
    public boolean isStarted() {
        return timers.isRunning(this);
    }

    private void visitFrom(List<K> all, int first, DecisionBuilder<T> decision) {
        int next = first;
        while (next < all.size() && !budget.isSpent()) {
            long startOffset = decision.endOffset();
            int items = visitor.visit(all.get(next++), decision);
            budget.spend(WORK_PER_ITEM * (1 + items) + Decision.WORK_PER_RECORD * (decision.endOffset() - startOffset));
        }
        if (next == all.size()) {
            onFinished.accept(decision);
        } else {
            continueLater(all, next, decision);
        }
    }

    private void continueLater(List<K> all, int next, DecisionBuilder<T> decision) {
        long deadlineNanos = decision.at().nowNanos() + budget.pauseNanos();
        decision.change(() -> schedule(deadlineNanos, later -> visitFrom(all, next, later)));
    }

    private void schedule(long deadlineNanos, Consumer<DecisionBuilder<T>> slice) {
        timers.startWithBackoff(this, deadlineNanos, retryNanos, slice);
    }
}
