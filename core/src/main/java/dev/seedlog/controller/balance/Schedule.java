package dev.seedlog.controller.balance;

import dev.seedlog.controller.plan.Move;
import dev.seedlog.controller.plan.MovePlan;
import dev.seedlog.controller.plan.Obstacle;
import java.util.List;

/**
 * The part of a plan that has not begun. It is not in the log.
 *
 * @param waiting the moves that have not begun, the most urgent first
 * @param isComplete whether the plan had no replica to move and none was moving, so that a balance can end
 * @param hasBegun whether any of its moves has begun
 */
record Schedule(ClusterSurvey.Basis basis, long plannedNanos, List<Move> waiting, List<Obstacle> obstacles,
        boolean isComplete, boolean hasBegun) {
    /** @param survey the input of the plan */
    static Schedule of(MovePlan plan, ClusterSurvey survey) {
        boolean isComplete = survey.state().moves().isEmpty()
                && plan.moves().stream().allMatch(move -> move.from().equals(move.to()));
        return new Schedule(survey.basis(), survey.nowNanos(), plan.moves(), plan.obstacles(), isComplete, false);
    }

    Schedule with(List<Move> stillWaiting, boolean hasStartedOne) {
        return new Schedule(basis, plannedNanos, stillWaiting, obstacles, isComplete, hasBegun || hasStartedOne);
    }
}
