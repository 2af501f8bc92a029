package dev.seedlog.sim.testcluster;

import dev.seedlog.base.json.JsonObject;
import dev.seedlog.sim.rule.JsonFields;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * An operation of the HTTP API, which {@code specs/reference/test-cluster-api.yaml} describes. Every operation is a
 * POST request with a JSON object, and returns a JSON object.
 *
 * @param fields the fields that a request may have
 */
record Route(String path, List<String> fields, Function<JsonFields, JsonObject> handler) {

    /** An operation with a result. {@code fields} are separated by spaces. */
    static Route returning(String path, String fields, Function<JsonFields, JsonObject> handler) {
        return new Route(path, fields.isEmpty() ? List.of() : List.of(fields.split(" ")), handler);
    }

    /** An operation that returns an empty object. */
    static Route running(String path, String fields, Consumer<JsonFields> handler) {
        return returning(path, fields, request -> {
            handler.accept(request);
            return new JsonObject();
        });
    }

    static List<Route> allOf(ControlledCluster cluster) {
        return Stream.of(
                List.of(returning("/cluster", "", request -> cluster.describe()),
                        running("/reset", "", request -> cluster.reset()), cluster.registry().preloadRoute()),
                new RuleRoutes(cluster).routes(), new BrokerRoutes(cluster).routes(), new GroupRoutes(cluster).routes(),
                new RecordRoutes(cluster).routes(), new ReportRoutes(cluster).routes())
                .flatMap(List::stream).toList();
    }
}
