package dev.seedlog.sim.testcluster;

import dev.seedlog.base.json.JsonObject;
import dev.seedlog.sim.report.Timeline;
import dev.seedlog.sim.rule.JsonFields;
import dev.seedlog.sim.rule.RequestRule;
import java.util.List;
import java.util.function.Consumer;

/** The operations on fault rules. */
record RuleRoutes(ControlledCluster cluster) {

    List<Route> routes() {
        return List.of(new Route("/rules/add", RequestRule.FIELDS, this::add),
                Route.returning("/rules/wait", "id times timeout_ms", this::await),
                Route.running("/rules/release", "id", request -> end(request, "releases", RequestRule::release)),
                Route.running("/rules/discard", "id", request -> end(request, "discards", RequestRule::discard)),
                Route.running("/rules/verify", "", request -> verify()));
    }

    private void verify() {
        cluster.driver().checkExits();
        cluster.rules().verifyFired();
    }

    private JsonObject add(JsonFields request) {
        if (request.has("broker")) {
            // Rejects an unknown id.
            cluster.driver().node(request.integer("broker", 1));
        }
        return new JsonObject().put("id", cluster.rules().add(request).id());
    }

    private JsonObject await(JsonFields request) {
        RequestRule rule = cluster.rules().get(request.integer("id", 1));
        cluster.await(request, () -> rule.shortfall(request.integer("times", 0, 1)));
        return new JsonObject().put("fired", rule.fired());
    }

    private void end(JsonFields request, String verb, Consumer<RequestRule> action) {
        RequestRule rule = cluster.rules().get(request.integer("id", 1));
        cluster.history().addFault(Timeline.TEST, verb + " the rule [" + rule + "]");
        action.accept(rule);
    }
}
