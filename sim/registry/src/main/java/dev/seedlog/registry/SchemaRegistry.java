package dev.seedlog.registry;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.seedlog.registry.RegistryException.Code;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * An in-memory schema registry with Confluent's REST API, for tests and local development. It stores Avro, JSON Schema
 * and Protobuf schemas, and accepts any credentials. A registration that specifies an {@code id} <em>preloads</em> its
 * schema: it skips the compatibility check, and survives a {@link #reset}. Thread-safe.
 */
public final class SchemaRegistry implements AutoCloseable {

    private static final int MAX_BODY_BYTES = 2 << 20;
    /** A delayed or held request keeps its thread. */
    private static final int MAX_THREADS = 256;
    private static final int BACKLOG = 200;

    private final RegistryApi api;
    private final BrowserGuard guard;
    private final HttpServer server;
    private final ExecutorService threads = new ThreadPoolExecutor(0, MAX_THREADS, 10, TimeUnit.SECONDS,
            new SynchronousQueue<>(), task -> {
                Thread thread = new Thread(task, "schema registry");
                thread.setDaemon(true);
                return thread;
            });
    private volatile Interceptor interceptor = request -> 0;

    /** Injects faults into requests. */
    @FunctionalInterface
    public interface Interceptor {
        /**
         * Called before a request is served. It may block.
         *
         * @param request the method and path
         * @return the HTTP status with which the request fails, or 0 to serve it
         * @throws IOException to close the connection
         */
        int apply(String request) throws IOException;
    }

    /**
     * Starts serving. Port 0 selects a free port.
     *
     * @param notes receives a sentence for each registration that was rejected as incompatible, or whose compatibility
     *     could not be checked
     * @throws IllegalArgumentException if the address cannot be bound
     */
    public SchemaRegistry(InetSocketAddress address, BrowserGuard guard, Consumer<String> notes) {
        this.api = new RegistryApi(notes);
        this.guard = guard;
        try {
            server = HttpServer.create(address, BACKLOG);
        } catch (IOException e) {
            throw new IllegalArgumentException("the schema registry failed to listen on " + address.getHostString()
                    + ":" + address.getPort() + ": " + e.getMessage(), e);
        }
        server.createContext("/", this::handle);
        server.setExecutor(threads);
        server.start();
    }

    /** Applies an interceptor to all later HTTP requests. */
    public void intercept(Interceptor newInterceptor) {
        interceptor = newInterceptor;
    }

    /** Returns a new codec for records with this registry's schemas. */
    public FramedCodec codec() {
        return new FramedCodec(api);
    }

    /** The port that the registry listens on. */
    public int port() {
        return server.getAddress().getPort();
    }

    /**
     * Preloads a schema without references as the next version of a subject.
     *
     * @param type AVRO, JSON or PROTOBUF
     * @throws IllegalArgumentException if the schema is invalid, or the id belongs to a different schema
     */
    public void preload(String subject, int id, String type, String schema) {
        if (id < 1 || subject.isEmpty()) {
            throw new IllegalArgumentException("a preloaded schema needs a subject and a positive id");
        }
        String body = Json.object().put("id", id).put("schemaType", type).put("schema", schema).toString();
        try {
            api.handle(new RegistryRequest("POST", List.of("subjects", subject, "versions"), Map.of(), body));
        } catch (RegistryException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** Removes all subjects and configuration, except for preloaded schemas. All ids stay resolvable. */
    public void reset() {
        api.reset();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            try {
                serve(exchange, read(exchange));
            } catch (RegistryException e) {
                fail(exchange, e);
            } catch (StackOverflowError | OutOfMemoryError e) {
                fail(exchange, new RegistryException(Code.INVALID_SCHEMA, "The schema is too complex: " + e));
            } catch (RuntimeException e) {
                fail(exchange, new RegistryException(Code.INTERNAL_ERROR, "The registry has failed: " + e));
            }
        }
    }

    private void serve(HttpExchange exchange, RegistryRequest request) throws IOException {
        int status = interceptor.apply(request.method() + " " + exchange.getRequestURI().getRawPath());
        if (status == 0) {
            respond(exchange, 200, api.handle(request));
        } else {
            respond(exchange, status, errorOf(status, "A fault rule of the test has injected this error"));
        }
    }

    private RegistryRequest read(HttpExchange exchange) throws IOException {
        Headers headers = exchange.getRequestHeaders();
        String objection = guard.objection(headers.getFirst("Origin"), headers.getFirst("Host"));
        if (objection != null) {
            throw new RegistryException(Code.FORBIDDEN, objection);
        }
        byte[] body = exchange.getRequestBody().readNBytes(MAX_BODY_BYTES + 1);
        if (body.length > MAX_BODY_BYTES) {
            // Many clients only read the response after they have sent the entire request.
            exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
            throw new RegistryException(Code.TOO_LARGE, "The request exceeds 2 MiB");
        }
        return RegistryRequest.of(exchange.getRequestMethod(), exchange.getRequestURI(),
                new String(body, StandardCharsets.UTF_8));
    }

    private static void fail(HttpExchange exchange, RegistryException error) throws IOException {
        respond(exchange, error.code.httpStatus(), errorOf(error.code.number, String.valueOf(error.getMessage())));
    }

    private static String errorOf(int code, String message) {
        return Json.object().put("error_code", code).put("message", message).toString();
    }

    private static void respond(HttpExchange exchange, int status, String body) throws IOException {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "application/vnd.schemaregistry.v1+json");
        exchange.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
        exchange.sendResponseHeaders(status, bytes.length);
        exchange.getResponseBody().write(bytes);
    }

    /** Stops serving, and frees the port. */
    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
