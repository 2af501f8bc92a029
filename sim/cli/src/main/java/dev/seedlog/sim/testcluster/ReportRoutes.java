package dev.seedlog.sim.testcluster;

import dev.seedlog.base.json.JsonObject;
import dev.seedlog.sim.journal.Journal;
import dev.seedlog.sim.report.Line;
import dev.seedlog.sim.rule.JsonFields;
import java.util.List;

/** The operations that add the application's events to the test's history, and explain a failure. */
record ReportRoutes(ControlledCluster cluster) {

    List<Route> routes() {
        return List.of(Route.running("/report/add", "source lines important", this::add),
                Route.returning("/report", "failure full", this::report));
    }

    private void add(JsonFields request) {
        Journal.Kind kind = request.flag("important") ? Journal.Kind.TURNING_POINT : Journal.Kind.STEP;
        String source = request.text("source");
        request.list("lines", String.class).forEach(line -> cluster.history().add(source, kind, line, null));
    }

    private JsonObject report(JsonFields request) {
        TestHistory history = cluster.history();
        List<Line> lines = request.flag("full") ? history.allLines() : history.highlights(request.text("failure", ""));
        return new JsonObject().put("text", String.join("\n", Line.aligned(lines)));
    }
}
