package dev.seedlog.sim.testcluster;

import dev.seedlog.base.json.JsonObject;
import dev.seedlog.sim.journal.Journal;
import dev.seedlog.sim.report.Line;
import dev.seedlog.sim.rule.JsonFields;
import java.util.List;

/** The operations that add the application's events to the test's history, and explain a failure. */
record ReportRoutes(ControlledCluster cluster) {

    List<Route> routes() {
        return List.of(Route.running("/report/add", "source lines times_us important", this::add),
                Route.returning("/report", "failure full", this::report),
                Route.returning("/report/page", "failure title", this::page));
    }

    private void add(JsonFields request) {
        Journal.Kind kind = request.flag("important") ? Journal.Kind.TURNING_POINT : Journal.Kind.STEP;
        String source = request.text("source");
        List<String> lines = request.list("lines", String.class);
        TestHistory history = cluster.history();
        if (!request.has("times_us")) {
            lines.forEach(line -> history.add(source, kind, line, null));
            return;
        }
        List<Long> times = request.list("times_us", Long.class);
        if (times.size() != lines.size()) {
            throw new IllegalArgumentException("'times_us' must have one element for each line");
        }
        for (int i = 0; i < lines.size(); i++) {
            history.addPast(times.get(i), source, kind, lines.get(i));
        }
    }

    private JsonObject page(JsonFields request) {
        return new JsonObject().put("html",
                new ClusterSnapshot(cluster, request.text("title", "Test"), request.text("failure", "")).toHtml());
    }

    private JsonObject report(JsonFields request) {
        TestHistory history = cluster.history();
        List<Line> lines = request.flag("full") ? history.allLines() : history.highlights(request.text("failure", ""));
        return new JsonObject().put("text", String.join("\n", Line.aligned(lines)));
    }
}
