package dev.seedlog.controller.balance;

import dev.seedlog.base.Uuid;
import dev.seedlog.controller.plan.Goals;
import dev.seedlog.controller.plan.LogSizes;
import dev.seedlog.controller.plan.Move;
import dev.seedlog.controller.plan.ReassignmentPlan;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.extension.BalancerAction;
import dev.seedlog.wire.extension.BalancerPlanField;
import dev.seedlog.wire.extension.BalancerState;
import dev.seedlog.wire.extension.BalancerStatusField;
import dev.seedlog.wire.extension.Extension;
import dev.seedlog.wire.message.AlterPartitionReassignmentsResponse;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the partition balancer's reassignment plans and status for clients. Long lists are truncated, but their
 * totals stay accurate.
 */
final class BalancerReports {
    private static final int MAX_PLANNED_MOVES = 10_000;
    private static final int MAX_STALLS = 100;
    private static final int NONE = -1;

    private BalancerReports() {
    }

    static AlterPartitionReassignmentsResponse plan(ClusterSurvey survey, ReassignmentPlan plan, List<String> notes) {
        List<BalancerPlanField.BrokerEntry> brokers = plan.brokers().stream()
                .map(each -> new BalancerPlanField.BrokerEntry(each.broker().id(), each.broker().rack(),
                        stateOf(survey, each.broker().id()),
                        each.before().replicas(), each.after().replicas(), each.before().leaders(),
                        each.after().leaders(), each.before().sizeBytes(), each.after().sizeBytes()))
                .toList();
        List<BalancerPlanField.MoveEntry> moves = plan.moves().stream().limit(MAX_PLANNED_MOVES)
                .map(move -> new BalancerPlanField.MoveEntry(move.partition().topic(), move.partition().partition(),
                        move.from(), move.to(), move.from().equals(move.to()) ? "election" : move.reason().label(),
                        move.copiedBytes()))
                .toList();
        return response(new BalancerPlanField(plan.moves().size(), plan.copiedBytes(),
                survey.settings().throttleBytesPerSecond(), notes, brokers, moves));
    }

    private static String stateOf(ClusterSurvey survey, int brokerId) {
        BrokerCondition condition = survey.condition(brokerId);
        boolean hidesDown = (condition == BrokerCondition.DECOMMISSIONING || condition == BrokerCondition.MAINTENANCE)
                && !survey.image().cluster().isActive(brokerId);
        return condition.label() + (hidesDown ? ", down" : "");
    }

    /** The response to a request that reassigns no replica. Leader elections are counted in place of reassignments. */
    static AlterPartitionReassignmentsResponse withoutMoves(Maintenance maintenance, List<String> otherNotes) {
        List<String> notes = new ArrayList<>(maintenance.notes());
        notes.addAll(otherNotes);
        return response(
                new BalancerPlanField(maintenance.elections().size(), 0, 0, notes, List.of(), List.of()));
    }

    private static AlterPartitionReassignmentsResponse response(BalancerPlanField plan) {
        return AlterPartitionReassignmentsResponse.builder().errorMessage(null)
                .unknownTaggedFields(Extension.fields(plan)).build();
    }

    static BalancerStatusField status(ClusterSurvey survey, @Nullable Schedule schedule,
            ReassignmentProgress progress) {
        Stalls stalls = new Stalls(survey, schedule, progress);
        List<Move> waiting = schedule == null ? List.of() : schedule.waiting();
        List<BalancerStatusField.MoveEntry> moves = moves(survey);
        boolean isMissingPlan = schedule == null && survey.needsPlan();
        BalancerState state;
        if (moves.size() > stalls.stalledMoves()) {
            state = BalancerState.MOVING;
        } else if (!stalls.all().isEmpty() && !isMissingPlan) {
            state = BalancerState.STALLED;
        } else {
            state = survey.needsPlan() || !survey.state().decommissioning().isEmpty()
                    || !survey.state().moves().isEmpty() ? BalancerState.PLANNING : BalancerState.IDLE;
        }
        return new BalancerStatusField(state.name(), survey.settings().isAutomatic(),
                IntList.copyOf(survey.state().inMaintenance()), isMissingPlan ? NONE : waiting.size(),
                waiting.stream().mapToLong(Move::copiedBytes).sum(), stalls.all().size(), goals(survey),
                stalls.all().stream().limit(MAX_STALLS).toList(), moves);
    }

    private static List<BalancerStatusField.GoalEntry> goals(ClusterSurvey survey) {
        List<BalancerStatusField.GoalEntry> goals = new ArrayList<>();
        if (survey.goals().scope() == Goals.Scope.EVERYTHING) {
            goals.add(new BalancerStatusField.GoalEntry(BalancerAction.BALANCE.name(), NONE, "", NONE));
        }
        survey.state().decommissioning().forEach(
                id -> goals.add(new BalancerStatusField.GoalEntry(BalancerAction.DECOMMISSION.name(), id, "", NONE)));
        survey.goals().replicationFactors().keySet().forEach(id -> goals.add(new BalancerStatusField.GoalEntry(
                BalancerAction.CHANGE_REPLICATION_FACTOR.name(), NONE, topicName(survey, id), NONE)));
        survey.goals().assignments().keySet().forEach(id -> goals.add(new BalancerStatusField.GoalEntry(
                BalancerAction.MOVE_PARTITION.name(), NONE, topicName(survey, id.topicId()), id.partitionId())));
        return goals;
    }

    private static List<BalancerStatusField.MoveEntry> moves(ClusterSurvey survey) {
        LogSizes sizes = survey.sizes();
        List<BalancerStatusField.MoveEntry> moves = new ArrayList<>();
        survey.state().moves().forEach((id, move) -> moves.add(new BalancerStatusField.MoveEntry(
                topicName(survey, id.topicId()), id.partitionId(), move.from(), move.to(), move.reason().label(),
                ReassignmentProgress.totalBytes(id, move, sizes), ReassignmentProgress.copiedBytes(id, move, sizes))));
        return moves;
    }

    /** Returns the topic's name, or its id if the topic was deleted since the balancer's last step. */
    private static String topicName(ClusterSurvey survey, Uuid id) {
        TopicImage topic = survey.image().topics().topic(id);
        return topic == null ? id.toString() : topic.name();
    }

    static void report(BalancerStatusField status, MetricReport report) {
        long missingBytes = status.moves().stream().mapToLong(move -> move.sizeBytes() - move.copiedBytes()).sum();
        report.gauge(metric("RunningReassignments"), status.moves().size());
        report.gauge(metric("WaitingReassignments"), Math.max(0, status.waitingMoves()));
        report.gauge(metric("RemainingBytes"), status.waitingBytes() + missingBytes);
        report.gauge(metric("Stalls"), status.stallCount());
    }

    private static MetricName metric(String name) {
        return MetricName.of("kafka.controller", "Balancer", name);
    }
}
