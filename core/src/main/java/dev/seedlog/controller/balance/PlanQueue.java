package dev.seedlog.controller.balance;

import dev.seedlog.base.Nanos;
import dev.seedlog.controller.call.ControllerState;
import dev.seedlog.controller.plan.Planner;
import dev.seedlog.controller.plan.ReassignmentPlan;
import dev.seedlog.controller.session.BrokerSessions;
import dev.seedlog.machine.DecisionBuilder;
import dev.seedlog.machine.DecisionPoint;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.machine.ReplicatedStateMachine;
import dev.seedlog.metadata.BalancerImage;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.wire.ErrorCode;
import java.util.ArrayDeque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Queues the jobs that compute partition reassignment plans, both for operator requests and for the balancer itself. A
 * job first waits for the brokers to report their log sizes. The plan is then computed incrementally, so that the
 * controller keeps serving heartbeats. Jobs run one at a time, so each request is validated against the effects of the
 * previous requests.
 */
final class PlanQueue {
    private static final int MAX_REQUESTS = 16;
    /** The planning work per step, measured in brokers and partitions visited. It takes about five milliseconds. */
    private static final long SLICE_WORK = 100_000;
    private static final long SLICE_PAUSE_NANOS = Nanos.ofMillis(1);
    private static final long SIZES_POLL_NANOS = Nanos.ofMillis(50);
    /** Limits the wait for log size reports, so that a broker that has just died does not cause a client timeout. */
    private static final long MAX_SIZES_WAIT_NANOS = Nanos.ofSeconds(5);

    private final ControllerState controller;
    private final Consumer<Schedule> onSchedule;
    private final ArrayDeque<Job> jobs = new ArrayDeque<>();
    private @Nullable Computation computation;
    private long nextNanos;

    /**
     * @param request the operator's request, or null if the balancer itself needs the plan
     * @param sizesRound the round of log size reports that the job waits for, until {@code sizesDeadlineNanos}
     */
    private record Job(@Nullable GoalRequest request, long requestId, long sizesRound, long sizesDeadlineNanos) {
    }

    /** The planner for the first job. It is scratch state, so a decision may modify it directly. */
    private record Computation(ClusterSurvey survey, Planner planner) {
    }

    /** @param onSchedule receives each plan that is to be carried out */
    PlanQueue(ControllerState controller, Consumer<Schedule> onSchedule) {
        this.controller = controller;
        this.onSchedule = onSchedule;
    }

    boolean isEmpty() {
        return jobs.isEmpty();
    }

    boolean hasOwnPlan() {
        return jobs.stream().anyMatch(job -> job.request() == null);
    }

    /**
     * Whether the balancer's own plan is being computed. It would not account for reassignments started in the
     * meantime.
     */
    boolean isComputingOwnPlan() {
        return computation != null && jobs.element().request() == null;
    }

    /**
     * Queues a planning job.
     *
     * @param request the operator's request, whose response the caller must defer; null for the balancer's own plan
     */
    void add(@Nullable GoalRequest request, DecisionBuilder<MetadataRecord> decision) {
        if (request != null && jobs.size() >= MAX_REQUESTS) {
            throw new RejectedException(ErrorCode.INVALID_REQUEST,
                    "The controller already has " + MAX_REQUESTS + " pending plan requests; try again later.");
        }
        DecisionPoint at = decision.at();
        decision.change(() -> {
            nextNanos = jobs.isEmpty() ? at.nowNanos() : nextNanos;
            jobs.add(new Job(request, at.request(), controller.sessions().storage().requestSizes(),
                    at.nowNanos() + Math.min(MAX_SIZES_WAIT_NANOS, controller.settings().sessionTimeoutNanos() / 2)));
        });
    }

    void clear() {
        jobs.clear();
        computation = null;
    }

    long nextDeadlineNanos() {
        return jobs.isEmpty() ? ReplicatedStateMachine.NEVER : nextNanos;
    }

    /** Advances the first job by one step. */
    void advance(DecisionBuilder<MetadataRecord> decision) {
        Job job = jobs.element();
        long nowNanos = decision.at().nowNanos();
        if (computation == null && nowNanos < job.sizesDeadlineNanos() && awaitsSizes(job)) {
            decision.change(() -> nextNanos = nowNanos + SIZES_POLL_NANOS);
            return;
        }
        decision.change(() -> nextNanos = nowNanos + SLICE_PAUSE_NANOS);
        try {
            Computation current = computation != null ? computation : begin(job, nowNanos);
            ReassignmentPlan plan = current.planner().advance(SLICE_WORK);
            if (plan == null) {
                decision.change(() -> computation = current);
                return;
            }
            finish(job, current.survey(), plan, decision);
        } catch (RejectedException e) {
            decision.reject(job.requestId(), e.rejection());
        }
        decision.change(() -> {
            jobs.remove();
            computation = null;
        });
    }

    /** Whether any active broker has yet to report its log sizes, or to send this controller its first heartbeat. */
    private boolean awaitsSizes(Job job) {
        BrokerSessions sessions = controller.sessions();
        return controller.image().cluster().brokers().values().stream().filter(BrokerImage::isActive)
                .anyMatch(broker -> sessions.heard(broker.id()) == null
                        || sessions.storage().owesSizes(broker.id(), job.sizesRound()));
    }

    private Computation begin(Job job, long nowNanos) {
        BalancerImage state =
                job.request() == null ? BalancerImage.of(controller.image()) : job.request().applyTo(controller);
        ClusterSurvey survey = new ClusterSurvey(controller, state, nowNanos);
        return new Computation(survey, survey.planner());
    }

    private void finish(Job job, ClusterSurvey survey, ReassignmentPlan plan,
            DecisionBuilder<MetadataRecord> decision) {
        GoalRequest request = job.request();
        if (request != null) {
            BalancerImage next = request.applyTo(controller);
            request.requireReached(plan, next);
            decision.respond(job.requestId(), BalancerReports.plan(survey, plan, request.notes(survey, plan)));
            if (!request.isExecuted()) {
                return;
            }
            BalancerImage.of(controller.image()).recordsTo(next).forEach(decision::append);
        }
        Schedule schedule = Schedule.of(plan, survey);
        decision.change(() -> onSchedule.accept(schedule));
    }
}
