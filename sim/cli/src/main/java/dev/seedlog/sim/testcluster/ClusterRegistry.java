package dev.seedlog.sim.testcluster;

import dev.seedlog.base.HostPort;
import dev.seedlog.registry.BrowserGuard;
import dev.seedlog.registry.FramedCodec;
import dev.seedlog.registry.SchemaRegistry;
import dev.seedlog.sim.rule.RegistryRules;
import java.net.InetSocketAddress;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The test cluster's optional schema registry, and its operation in the HTTP API. */
final class ClusterRegistry implements AutoCloseable {

    private @Nullable SchemaRegistry registry;
    private @Nullable String url;

    /** Starts the registry. Its notes go to the current test's report. */
    void start(InetSocketAddress address, String advertisedHost, BrowserGuard guard, ControlledCluster cluster) {
        Consumer<String> report = line -> cluster.history().addFault("registry", line);
        registry = new SchemaRegistry(address, guard, report);
        registry.intercept(new RegistryRules(cluster.rules(), report)::apply);
        url = "http://" + new HostPort(advertisedHost, registry.port());
    }

    /** Null if the registry was not started. */
    @Nullable String url() {
        return url;
    }

    /** Returns a codec for one request, or null if the registry was not started. */
    @Nullable FramedCodec codec() {
        return registry == null ? null : registry.codec();
    }

    SchemaRegistry require() {
        if (registry == null) {
            throw new IllegalArgumentException("the cluster was started without a schema registry");
        }
        return registry;
    }

    void reset() {
        if (registry != null) {
            registry.reset();
        }
    }

    Route preloadRoute() {
        return Route.running("/schemas/preload", "subject id type schema", request -> require().preload(
                request.text("subject"), request.integer("id", 0, 0), request.text("type", "AVRO"),
                request.text("schema")));
    }

    @Override
    public void close() {
        if (registry != null) {
            registry.close();
        }
    }
}
