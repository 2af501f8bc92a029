package dev.seedlog.testkit;

import dev.seedlog.registry.BrowserGuard;
import dev.seedlog.registry.SchemaRegistry;
import java.net.InetSocketAddress;
import java.util.List;
import org.slf4j.LoggerFactory;

/** The schema registry of an embedded cluster. Only this class uses the optional module seedlog-test-registry. */
record EmbeddedRegistry(String url, Runnable stop) {

    private static final String HOST = "127.0.0.1";

    /**
     * Starts a registry on a free port.
     *
     * @throws IllegalStateException if the module is missing
     */
    static EmbeddedRegistry start() {
        try {
            SchemaRegistry registry = new SchemaRegistry(new InetSocketAddress(HOST, 0), new BrowserGuard(List.of()),
                    LoggerFactory.getLogger(SchemaRegistry.class)::warn);
            return new EmbeddedRegistry("http://" + HOST + ":" + registry.port(), registry::close);
        } catch (NoClassDefFoundError e) {
            throw new IllegalStateException("a schema registry needs the dependency dev.seedlog:seedlog-test-registry",
                    e);
        }
    }
}
