package dev.seedlog.sim.testcluster;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.seedlog.base.json.JsonException;
import dev.seedlog.base.json.JsonObject;
import dev.seedlog.registry.BrowserGuard;
import dev.seedlog.sim.rule.JsonFields;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves the HTTP API. Each call has its own thread, because many calls wait.
 *
 * <p>A web page that the developer visits can send requests to loopback addresses. Browsers add an Origin header to
 * every POST request, also after DNS rebinding, so the server accepts only POST requests without that header. The
 * exception is the read-only page, which has an unguessable path instead of the token.
 */
final class ControlServer implements AutoCloseable {

    private static final int MAX_CALLS = 200;
    /** The additional threads reject calls, and serve a reset. */
    private static final int MAX_THREADS = 256;
    private static final int MAX_BODY_BYTES = 16 << 20;

    private record Reply(int status, byte[] body) {
        Reply(int status, JsonObject json) {
            this(status, (json + "\n").getBytes(StandardCharsets.UTF_8));
        }

        Reply(int status, @Nullable String error) {
            this(status, new JsonObject().put("error", error));
        }
    }

    private final HttpServer server;
    private final String token;
    private final BrowserGuard guard;
    /** A random UUID has 122 bits from a secure generator. */
    private final String pagePath = "/page/" + UUID.randomUUID();
    private Supplier<String> page = () -> "";
    private final Map<String, Route> routes = new TreeMap<>();
    private final ThreadPoolExecutor threads =
            new ThreadPoolExecutor(0, MAX_THREADS, 10, TimeUnit.SECONDS, new SynchronousQueue<>());

    /**
     * Binds the port, but serves nothing until {@link #start}.
     *
     * @param token the bearer token that calls need, or empty
     * @throws IllegalArgumentException if the address cannot be bound, or needs a token
     */
    ControlServer(InetSocketAddress address, String token, BrowserGuard guard) {
        this.token = token;
        this.guard = guard;
        if (address.isUnresolved()) {
            throw new IllegalArgumentException("--host: failed to resolve " + address.getHostString());
        }
        if (token.isEmpty() && !address.getAddress().isLoopbackAddress()) {
            throw new IllegalArgumentException("other hosts could control the cluster at " + address.getHostString()
                    + ": set " + TestClusterCommand.TOKEN_VARIABLE + " to a secret");
        }
        // Nagle's algorithm would add 40 ms to each call, and an incomplete request would keep its thread forever.
        System.setProperty("sun.net.httpserver.nodelay", "true");
        System.setProperty("sun.net.httpserver.maxReqTime", "30");
        try {
            server = HttpServer.create(address, MAX_CALLS);
        } catch (IOException e) {
            throw new IllegalArgumentException("failed to listen for HTTP on " + address.getHostString() + ":"
                    + address.getPort() + ": " + e.getMessage(), e);
        }
    }

    /** {@code snapshot} builds the HTML for {@link #pagePath}. */
    void start(List<Route> all, Supplier<String> snapshot) {
        page = snapshot;
        all.forEach(route -> routes.put(route.path(), route));
        server.createContext("/", this::handle);
        server.setExecutor(threads);
        server.start();
    }

    int port() {
        return server.getAddress().getPort();
    }

    String pagePath() {
        return pagePath;
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            Reply reply = replyTo(exchange);
            exchange.sendResponseHeaders(reply.status, reply.body.length);
            exchange.getResponseBody().write(reply.body);
        }
    }

    private Reply replyTo(HttpExchange exchange) throws IOException {
        Headers headers = exchange.getRequestHeaders();
        String objection = guard.objection(headers.getFirst("Origin"), headers.getFirst("Host"));
        if (objection != null) {
            return new Reply(403, objection);
        }
        if (exchange.getRequestMethod().equals("GET") && isSecret(pagePath, exchange.getRequestURI().getPath())) {
            return page(exchange.getResponseHeaders());
        }
        if (!token.isEmpty() && !isSecret("Bearer " + token, headers.getFirst("Authorization"))) {
            exchange.getResponseHeaders().set("WWW-Authenticate", "Bearer");
            return new Reply(401, "send " + TestClusterCommand.TOKEN_VARIABLE + " as a bearer token");
        }
        if (!exchange.getRequestMethod().equals("POST")) {
            exchange.getResponseHeaders().set("Allow", "POST");
            return new Reply(405, "all operations use POST");
        }
        String path = exchange.getRequestURI().getPath();
        Route route = routes.get(path);
        if (route == null) {
            return new Reply(404, JsonFields.unknown("operation", path, routes.keySet()).getMessage());
        }
        if (threads.getActiveCount() > MAX_CALLS && !path.equals("/reset")) {
            return new Reply(503, "too many calls are waiting; a reset ends them");
        }
        byte[] body = exchange.getRequestBody().readNBytes(MAX_BODY_BYTES + 1);
        if (body.length > MAX_BODY_BYTES) {
            // Many clients only read the response after they have sent the entire request.
            exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
            return new Reply(413, "the request exceeds 16 MiB; divide it into several requests");
        }
        return call(route, body.length == 0 ? "{}" : new String(body, StandardCharsets.UTF_8));
    }

    private static boolean isSecret(String secret, @Nullable String given) {
        return MessageDigest.isEqual(secret.getBytes(StandardCharsets.UTF_8),
                String.valueOf(given).getBytes(StandardCharsets.UTF_8));
    }

    /** Builds one page at a time, because each needs a copy of the history. */
    private synchronized Reply page(Headers headers) {
        headers.set("Content-Type", "text/html; charset=utf-8");
        headers.set("Cache-Control", "no-store");
        headers.set("Referrer-Policy", "no-referrer");
        headers.set("X-Frame-Options", "DENY");
        return new Reply(200, page.get().getBytes(StandardCharsets.UTF_8));
    }

    private static Reply call(Route route, String body) {
        try {
            return new Reply(200, route.handler().apply(new JsonFields(JsonObject.parse(body), route.fields())));
        } catch (IllegalArgumentException | JsonException e) {
            return new Reply(400, e.getMessage());
        } catch (WaitTimeout e) {
            return new Reply(504, e.getMessage());
        } catch (AssertionError e) {
            return new Reply(409, e.getMessage());
        } catch (OutOfMemoryError e) {
            return new Reply(409, "The result does not fit in the heap; set a larger -Xmx in SEEDLOG_OPTS.");
        } catch (RuntimeException e) {
            e.printStackTrace();
            return new Reply(500, "Seedlog itself has failed; please report it: " + e);
        }
    }

    /** Ends the calls that are waiting, and rejects new calls. */
    void interruptCalls() {
        threads.shutdownNow();
    }

    @Override
    public void close() {
        interruptCalls();
        server.stop(0);
    }
}
