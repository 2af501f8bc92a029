package dev.seedlog.sim.scenario;

import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.BalancerCalls;
import dev.seedlog.metadata.BalancerImage;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.extension.BalancerAction;
import dev.seedlog.wire.extension.BalancerPlanField;
import dev.seedlog.wire.extension.BalancerRequestField;
import dev.seedlog.wire.extension.BalancerState;
import dev.seedlog.wire.extension.BalancerStatusField;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Test scenario steps that send requests to the replica balancer and monitor its status. */
public final class ScenarioBalancer {
    private final ScenarioContext context;
    private final ScenarioAdmin admin;

    ScenarioBalancer(ScenarioContext context, ScenarioAdmin admin) {
        this.context = context;
        this.admin = admin;
    }

    /** Requests a balance, without waiting for the reassignments. */
    public ScenarioBalancer balance() {
        return execute(BalancerCalls.of(BalancerAction.BALANCE));
    }

    /** Requests the removal of a broker, without waiting for the reassignments. */
    public ScenarioBalancer decommission(SimulatedNode node) {
        return execute(BalancerAction.DECOMMISSION, node);
    }

    /** Sends a request about a broker that must be accepted. */
    public ScenarioBalancer execute(BalancerAction action, SimulatedNode node) {
        return execute(BalancerCalls.ofBroker(action, node.id()));
    }

    /** Sends a request that must be accepted. */
    public ScenarioBalancer execute(BalancerRequestField request) {
        admin.have("the balancer accepts " + request.action(), BalancerCalls.execute(request));
        return this;
    }

    /** Returns the plan of a request that must be accepted, and changes nothing. */
    public BalancerPlanField plan(BalancerRequestField request) {
        return result(BalancerCalls.plan(request));
    }

    /** Sends a request that must be rejected, and returns the reason. */
    public String rejection(BalancerRequestField request) {
        ScenarioAdmin.Outcome<BalancerPlanField> outcome = admin.call(BalancerCalls.execute(request));
        if (outcome.error() == ErrorCode.NONE) {
            throw context.cluster().failure("the balancer rejects " + request, "it has accepted it");
        }
        return outcome.message();
    }

    /** Returns the status of the active controller. */
    public BalancerStatusField status() {
        return result(BalancerCalls.status());
    }

    /** Expects a reassignment to be in progress, and returns the first reassignment. */
    public BalancerStatusField.MoveEntry expectMove() {
        return expect("a reassignment is in progress", status -> !status.moves().isEmpty()).moves().get(0);
    }

    /** Expects a stall whose subject and reason contain a text. */
    public ScenarioBalancer expectStall(String text) {
        expect("the balancer reports a stall that mentions '" + text + "'", status -> status.stalls().stream()
                .anyMatch(stall -> (stall.subject() + " " + stall.reason()).contains(text)));
        return this;
    }

    /** Expects the balancer to reach all goals and leave no reassignment or throttle behind. */
    public ScenarioBalancer expectRest() {
        expect("the balancer is idle", status -> status.state().equals(BalancerState.IDLE.name())
                && BalancerImage.of(context.cluster().metadata()).throttles().isEmpty());
        return this;
    }

    private BalancerStatusField expect(String expected, Predicate<BalancerStatusField> condition) {
        List<BalancerStatusField> last = new ArrayList<>(List.of(status()));
        context.cluster().awaitUntil(expected, () -> {
            if (!condition.test(last.get(0))) {
                context.cluster().runFor(Duration.ofMillis(100));
                last.set(0, status());
            }
            return condition.test(last.get(0));
        }, () -> last.get(0).toString());
        return last.get(0);
    }

    private <T> T result(AdminCall<T> call) {
        ScenarioAdmin.Outcome<T> outcome = admin.call(call);
        T result = outcome.result();
        if (result == null) {
            throw context.cluster().failure("the balancer responds", outcome.error() + ": " + outcome.message());
        }
        return result;
    }
}
