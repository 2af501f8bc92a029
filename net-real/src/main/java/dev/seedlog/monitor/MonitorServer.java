package dev.seedlog.monitor;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.metric.PrometheusText;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The HTTP server of a node: {@code /metrics} for Prometheus, {@code /healthz} and {@code /readyz} for probes.
 * Neither scrapes nor slow clients delay a probe.
 */
public final class MonitorServer implements AutoCloseable {

    private static final int OK = 200;
    private static final int NOT_FOUND = 404;
    private static final int METHOD_NOT_ALLOWED = 405;
    private static final int UNAVAILABLE = 503;
    /** A turn takes milliseconds. One of this length never ends, or the machine cannot be used. */
    private static final long LONGEST_TURN_MS = 30_000;
    private static final long PROBE_TIMEOUT_MS = 800;
    private static final long SCRAPE_TIMEOUT_MS = 8_000;
    private static final int MAX_EXCHANGES = 32;
    private static final int MAX_SCRAPES = 4;

    /** The seconds that a client may take to send its request, and to read the response. */
    private static final List<String> TIME_LIMITS =
            List.of("sun.net.httpserver.maxReqTime", "sun.net.httpserver.maxRspTime");
    private static final String LONGEST_SECONDS = "30";

    private final HttpServer server;
    private final MonitorThreads threads = new MonitorThreads(MAX_EXCHANGES, MAX_SCRAPES);
    private final MonitoredNode node;

    private MonitorServer(HttpServer server, MonitoredNode node) {
        this.server = server;
        this.node = node;
        server.setExecutor(threads);
        server.createContext("/", this::handle);
    }

    /**
     * Starts to listen.
     *
     * @param host the address, or an empty string for all
     * @throws IOException if the address cannot be bound
     */
    public static MonitorServer start(String host, int port, MonitoredNode node) throws IOException {
        for (String limit : TIME_LIMITS) {
            // By default there is none, so that slow clients would stop the scrapes.
            if (System.getProperty(limit) == null) {
                System.setProperty(limit, LONGEST_SECONDS);
            }
        }
        InetSocketAddress address = host.isEmpty() ? new InetSocketAddress(port) : new InetSocketAddress(host, port);
        MonitorServer started = new MonitorServer(HttpServer.create(address, 0), node);
        started.server.start();
        return started;
    }

    /** The port that it listens to. */
    public int port() {
        return server.getAddress().getPort();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            if (!exchange.getRequestMethod().equals("GET")) {
                respond(exchange, METHOD_NOT_ALLOWED, "only GET is supported\n");
                return;
            }
            switch (exchange.getRequestURI().getPath()) {
                case "/metrics" -> scrape(exchange);
                case "/healthz" -> respond(exchange, node.isAlive(LONGEST_TURN_MS),
                        "an event loop is blocked");
                case "/readyz" -> respond(exchange, node.isReady(PROBE_TIMEOUT_MS),
                        "the broker is not unfenced, or the controller does not follow the metadata log");
                default -> respond(exchange, NOT_FOUND, "there are /metrics, /healthz and /readyz\n");
            }
        }
    }

    private void scrape(HttpExchange exchange) throws IOException {
        if (!threads.beginScrape()) {
            respond(exchange, UNAVAILABLE, MAX_SCRAPES + " scrapes are running, which is the limit\n");
            return;
        }
        try {
            writeMetrics(exchange);
        } finally {
            threads.endScrape();
        }
    }

    private void writeMetrics(HttpExchange exchange) throws IOException {
        MetricReport report = node.report(SCRAPE_TIMEOUT_MS);
        if (report == null) {
            respond(exchange, UNAVAILABLE, "the node does not react\n");
            return;
        }
        JvmMetrics.addTo(report);
        exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4; charset=utf-8");
        exchange.sendResponseHeaders(OK, 0);
        try (OutputStream out = new BufferedOutputStream(exchange.getResponseBody())) {
            PrometheusText.write(report, out);
        }
    }

    private static void respond(HttpExchange exchange, boolean holds, String otherwise) throws IOException {
        respond(exchange, holds ? OK : UNAVAILABLE, holds ? "ok\n" : otherwise + "\n");
    }

    private static void respond(HttpExchange exchange, int status, String text) throws IOException {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
    }

    @Override
    public void close() {
        server.stop(0);
        threads.close();
    }
}
