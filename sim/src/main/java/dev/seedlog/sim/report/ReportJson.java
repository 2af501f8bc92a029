package dev.seedlog.sim.report;

import dev.seedlog.base.json.JsonObject;
import java.util.List;

/** Writes the content of a {@link Report} as one JSON object per line. Times are in nanoseconds. */
public final class ReportJson {

    private ReportJson() {
    }

    /**
     * The result of a seed.
     *
     * @param settings the most important settings generated from the seed
     */
    public static String of(SeedResult result, String settings) {
        JsonObject object = new JsonObject().put("seed", result.seed()).put("verdict", result.verdict().word())
                .put("nanos", result.virtualNanos()).put("events", result.events()).put("hash", result.trace().hex())
                .put("settings", settings).put(
                        "missedFaults", result
                                .missedFaults().stream().map(missed -> new JsonObject()
                                        .put("fault", missed.fault().toString()).put("reason", missed.reason()))
                                .toList());
        return line(object, result.violations(), result.timelines());
    }

    /**
     * Appends violations and timelines to an object.
     *
     * @param object the other members
     */
    public static String line(JsonObject object, List<Violation> violations, List<Excerpt> timelines) {
        return object.put("violations", violations.stream().map(ReportJson::of).toList())
                .put("timelines", timelines.stream().map(ReportJson::of).toList()).toString();
    }

    private static JsonObject of(Violation violation) {
        return new JsonObject().put("kind", violation.kind()).put("subjects", subjects(violation))
                .put("what", violation.what()).put("nanos", violation.nanos())
                .put("operations", violation.operations());
    }

    private static JsonObject of(Excerpt timeline) {
        List<JsonObject> events = timeline.events().stream().map(event -> new JsonObject().put("nanos", event.nanos())
                .put("node", event.node()).put("text", event.text()).put("times", event.times())).toList();
        return new JsonObject().put("subject", timeline.subject()).put("omitted", timeline.omitted())
                .put("events", events);
    }

    /** The names of a violation's subjects by their kinds, such as {@code {"partition": "orders-0"}}. */
    public static JsonObject subjects(Violation violation) {
        JsonObject names = new JsonObject();
        violation.scope().names().forEach(names::put);
        return names;
    }
}
