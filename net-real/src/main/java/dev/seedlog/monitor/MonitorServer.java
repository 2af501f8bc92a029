package dev.seedlog.monitor;

import dev.seedlog.metric.MetricsPort;
import dev.seedlog.monitor.HttpConnection.Status;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;

/**
 * The HTTP server of a node: {@code /metrics} for Prometheus, {@code /healthz} and {@code /readyz} for probes.
 * Neither scrapes nor slow clients delay a probe.
 *
 * <p>The JDK's HTTP server is unsuitable. Without a connection limit, it can use up the file descriptors that partition
 * logs need. With a limit, idle connections can cause it to reject probes.
 */
public final class MonitorServer implements AutoCloseable {

    /** An event loop iteration takes milliseconds. After this long, the loop is stuck or the host is unusable. */
    private static final long LONGEST_TURN_MS = 30_000;
    private static final long PROBE_TIMEOUT_MS = 800;
    private static final int READ_TIMEOUT_MS = 30_000;
    private static final long ACCEPT_RETRY_NANOS = 100_000_000;

    private final ServerSocket listener;
    private final MonitoredNode node;
    private final MonitorConnections connections = new MonitorConnections(MetricsPort.MAX_CONNECTIONS);
    private final SharedScrapes scrapes;
    /** The thread of a closed connection can still wait for the node, so threads have a limit of their own. */
    private final Semaphore freeThreads = new Semaphore(2 * MetricsPort.MAX_CONNECTIONS);
    private final ExecutorService threads = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "monitor");
        thread.setDaemon(true);
        return thread;
    });

    private MonitorServer(ServerSocket listener, MonitoredNode node) {
        this.listener = listener;
        this.node = node;
        this.scrapes = new SharedScrapes(node, connections::close);
    }

    /**
     * Starts to listen.
     *
     * @param host the address, or an empty string for all
     * @throws IOException if the address cannot be bound
     */
    public static MonitorServer start(String host, int port, MonitoredNode node) throws IOException {
        ServerSocket listener = new ServerSocket();
        try {
            listener.bind(host.isEmpty() ? new InetSocketAddress(port) : new InetSocketAddress(host, port));
        } catch (IOException e) {
            listener.close();
            throw e;
        }
        MonitorServer started = new MonitorServer(listener, node);
        started.threads.execute(started::acceptAll);
        return started;
    }

    /** The port that it listens to. */
    public int port() {
        return listener.getLocalPort();
    }

    private void acceptAll() {
        while (!listener.isClosed()) {
            try {
                Socket socket = listener.accept();
                connections.add(socket);
                freeThreads.acquire();
                threads.execute(() -> serve(socket));
            } catch (IOException e) {
                // The server is closed, or the process has no descriptor at the moment.
                LockSupport.parkNanos(ACCEPT_RETRY_NANOS);
            } catch (InterruptedException | RejectedExecutionException e) {
                break;
            }
        }
        connections.closeAll();
    }

    private void serve(Socket socket) {
        try {
            socket.setSoTimeout(READ_TIMEOUT_MS);
            HttpConnection http = new HttpConnection(socket);
            connections.received(socket);
            handle(socket, http);
        } catch (IOException e) {
            // The client has gone, sent no HTTP, or given way to another one.
        } finally {
            connections.close(socket);
            freeThreads.release();
        }
    }

    private void handle(Socket socket, HttpConnection http) throws IOException {
        if (!http.method().equals("GET")) {
            http.respond(Status.METHOD_NOT_ALLOWED, "only GET is supported");
            return;
        }
        switch (http.path()) {
            case "/metrics" -> scrape(socket, http);
            case "/healthz" -> respond(http, node.isAlive(LONGEST_TURN_MS), "an event loop is blocked");
            case "/readyz" -> {
                Optional<String> reason = node.whyNotReady(PROBE_TIMEOUT_MS);
                respond(http, reason.isEmpty(), reason.orElse(""));
            }
            default -> http.respond(Status.NOT_FOUND, "the available paths are /metrics, /healthz and /readyz");
        }
    }

    private void scrape(Socket socket, HttpConnection http) throws IOException {
        SharedScrapes.Scrape scrape = scrapes.join(socket);
        try {
            ResponseBody text = scrape.text();
            if (text == null) {
                http.respond(Status.UNAVAILABLE, "the node is not responding");
            } else {
                http.respond(Status.OK, "text/plain; version=0.0.4; charset=utf-8", text);
            }
        } finally {
            scrapes.leave(scrape, socket);
        }
    }

    private static void respond(HttpConnection http, boolean holds, String otherwise) throws IOException {
        http.respond(holds ? Status.OK : Status.UNAVAILABLE, holds ? "ok" : otherwise);
    }

    @Override
    public void close() {
        try {
            listener.close();
        } catch (IOException e) {
            // The descriptor is released all the same.
        }
        threads.shutdownNow();
        connections.closeAll();
    }
}
