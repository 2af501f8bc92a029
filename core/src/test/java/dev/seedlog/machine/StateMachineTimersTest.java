package dev.seedlog.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class StateMachineTimersTest {

    private final StateMachineTimers<String> timers = new StateMachineTimers<>();

    @Test
    void timersFireInTheOrderOfTheirDeadlinesAndTheLastStartOfAKeyCounts() {
        start("a", 30);
        start("b", 20);
        start("c", 10);
        start("c", 40);
        start("d", 5);
        timers.cancel("d");

        assertEquals(20, timers.nextDeadlineNanos());
        assertEquals(List.of("b"), fire(50, true));
        assertEquals(List.of("a"), fire(50, true));
        assertEquals(List.of("c"), fire(50, true));
        assertEquals(ReplicatedStateMachine.NEVER, timers.nextDeadlineNanos());
    }

    @Test
    void aTimerWhoseDecisionIsRejectedStaysDueButDoesNotBlockTheOthers() {
        start("a", 10);
        start("b", 20);

        assertEquals(List.of("a"), fire(50, false));
        assertEquals(List.of("b"), fire(50, true));
        assertEquals(List.of("a"), fire(50, true));
    }

    private void start(String key, long deadlineNanos) {
        timers.start(key, deadlineNanos, decision -> decision.append(key));
    }

    private List<String> fire(long nowNanos, boolean accepted) {
        Decision<String, ?> decision =
                timers.onDeadline(new DecisionPoint(1, 0, 0, nowNanos, 0, 0, DecisionPoint.NO_REQUEST));
        if (accepted) {
            decision.changes().forEach(Runnable::run);
        }
        return decision.records();
    }
}
