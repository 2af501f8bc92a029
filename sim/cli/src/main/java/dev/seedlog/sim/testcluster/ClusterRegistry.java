package dev.seedlog.sim.testcluster;

import dev.seedlog.base.HostPort;
import dev.seedlog.registry.BrowserGuard;
import dev.seedlog.registry.SchemaRegistry;
import dev.seedlog.sim.journal.Journal;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/** The test cluster's optional schema registry, and its operation in the HTTP API. */
final class ClusterRegistry implements AutoCloseable {

    private @Nullable SchemaRegistry registry;
    private @Nullable String url;

    /** Starts the registry. Its notes go to the current test's report. */
    void start(InetSocketAddress address, String advertisedHost, BrowserGuard guard, ControlledCluster cluster) {
        registry = new SchemaRegistry(address, guard,
                note -> cluster.history().add("registry", Journal.Kind.TURNING_POINT, note, null));
        url = "http://" + new HostPort(advertisedHost, registry.port());
    }

    /** Null if the registry was not started. */
    @Nullable String url() {
        return url;
    }

    void reset() {
        if (registry != null) {
            registry.reset();
        }
    }

    Route preloadRoute() {
        return Route.running("/schemas/preload", "subject id type schema", request -> {
            if (registry == null) {
                throw new IllegalArgumentException("the cluster was started without a schema registry");
            }
            registry.preload(request.text("subject"), request.integer("id", 0, 0), request.text("type", "AVRO"),
                    request.text("schema"));
        });
    }

    @Override
    public void close() {
        if (registry != null) {
            registry.close();
        }
    }
}
