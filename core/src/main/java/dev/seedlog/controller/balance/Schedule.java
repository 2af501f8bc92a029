package dev.seedlog.controller.balance;

import dev.seedlog.controller.plan.Move;
import dev.seedlog.controller.plan.Obstacle;
import dev.seedlog.controller.plan.ReassignmentPlan;
import java.util.List;

/**
 * The part of the balancer's reassignment plan that has not started yet. It is kept only in memory.
 *
 * @param waiting the reassignments that have not started, most urgent first
 * @param isComplete whether no reassignment was planned or running, which means that balancing is finished
 * @param hasBegun whether any of the plan's reassignments has started
 */
record Schedule(ClusterSurvey.Basis basis, long plannedNanos, List<Move> waiting, List<Obstacle> obstacles,
        boolean isComplete, boolean hasBegun) {
    /** @param survey the input of the plan */
    static Schedule of(ReassignmentPlan plan, ClusterSurvey survey) {
        boolean isComplete = survey.state().moves().isEmpty()
                && plan.moves().stream().allMatch(move -> move.from().equals(move.to()));
        return new Schedule(survey.basis(), survey.nowNanos(), plan.moves(), plan.obstacles(), isComplete, false);
    }

    Schedule with(List<Move> stillWaiting, boolean hasStartedOne) {
        return new Schedule(basis, plannedNanos, stillWaiting, obstacles, isComplete, hasBegun || hasStartedOne);
    }
}
