package dev.seedlog.machine;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Holds a controller's or coordinator's timers, identified by key. Timers fire in deadline order, with ties broken by
 * start order. Each expired timer is handled separately and may produce records, just as a request does. The timer is
 * removed only after those records have been appended to the state machine's log.
 */
public final class StateMachineTimers<T> {

    private static final Comparator<Timer<?>> ORDER =
            Comparator.<Timer<?>>comparingLong(Timer::deadlineNanos).thenComparingLong(Timer::sequence);

    private final TreeSet<Timer<T>> byDeadline = new TreeSet<>(ORDER);
    private final Map<Object, Timer<T>> byKey = new LinkedHashMap<>();
    private long sequence;

    private record Timer<T>(Object key, long deadlineNanos, long sequence, Consumer<DecisionBuilder<T>> onExpired) {
    }

    /** Starts a timer, replacing the one with the same key. A key that a client chooses must be comparable. */
    public void start(Object key, long deadlineNanos, Consumer<DecisionBuilder<T>> onExpired) {
        Timer<T> timer = new Timer<>(key, deadlineNanos, sequence++, onExpired);
        cancel(key);
        byKey.put(key, timer);
        byDeadline.add(timer);
    }

    /** Like {@link #start}, for optional work. If its append fails, the decision is repeated only after a backoff. */
    public void startWithBackoff(Object key, long deadlineNanos, long backoffNanos,
            Consumer<DecisionBuilder<T>> onExpired) {
        start(key, deadlineNanos, decision -> {
            startWithBackoff(key, decision.at().nowNanos() + backoffNanos, backoffNanos, onExpired);
            onExpired.accept(decision);
        });
    }

    public boolean isRunning(Object key) {
        return byKey.containsKey(key);
    }

    /** Cancels a timer, if it exists. */
    public void cancel(Object key) {
        Timer<T> timer = byKey.remove(key);
        if (timer != null) {
            byDeadline.remove(timer);
        }
    }

    /** The first deadline, or {@link ReplicatedStateMachine#NEVER}. */
    public long nextDeadlineNanos() {
        return byDeadline.isEmpty() ? ReplicatedStateMachine.NEVER : byDeadline.first().deadlineNanos();
    }

    /** Decides on the first expired timer. If the decision is rejected, the other expired timers go first. */
    public Decision<T, ?> onDeadline(DecisionPoint at) {
        Timer<T> due = byDeadline.first();
        start(due.key(), at.nowNanos(), due.onExpired());
        DecisionBuilder<T> decision = new DecisionBuilder<>(at);
        decision.change(() -> cancel(due.key()));
        due.onExpired().accept(decision);
        return decision.unasked();
    }

    /** Cancels all timers. */
    public void clear() {
        byKey.clear();
        byDeadline.clear();
    }
}
