package dev.seedlog.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.metric.MetricsPort;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;

class MonitorServerTest {

    private final FixedNode node = new FixedNode();
    private MonitorServer server;

    @BeforeEach
    void start() throws IOException {
        server = MonitorServer.start("127.0.0.1", 0, node);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private HttpResponse<String> ask(String method, String path) throws IOException, InterruptedException {
        return HttpClient.newHttpClient().send(HttpRequest.newBuilder(uri(path))
                .method(method, HttpRequest.BodyPublishers.noBody()).build(), HttpResponse.BodyHandlers.ofString());
    }

    private URI uri(String path) {
        return URI.create("http://127.0.0.1:" + server.port() + path);
    }

    private int statusOf(String path) throws IOException, InterruptedException {
        return ask("GET", path).statusCode();
    }

    @Test
    void prometheusGetsTheMetricsOfNodeAndJvm() throws Exception {
        node.topics = List.of("orders");
        HttpResponse<String> response = ask("GET", "/metrics");
        assertEquals(200, response.statusCode());
        assertEquals("text/plain; version=0.0.4; charset=utf-8",
                response.headers().firstValue("Content-Type").orElseThrow());
        List<String> lines = response.body().lines().toList();
        assertTrue(lines.contains("kafka_server_replicamanager_leadercount 1"), response.body());
        assertTrue(lines.contains("kafka_log_log_size{topic=\"orders\"} 1"), response.body());
        for (String name : List.of("jvm_memory_used_bytes{area=\"heap\"} ", "jvm_gc_collection_seconds_count{",
                "jvm_threads_current ", "process_cpu_seconds_total ")) {
            assertTrue(lines.stream().anyMatch(line -> line.startsWith(name)), name);
        }
        assertEquals(!OS.WINDOWS.isCurrentOs(), response.body().contains("\nprocess_open_fds "));
    }

    @Test
    void probesReportWhetherTheNodeIsAliveAndReady() throws Exception {
        assertEquals(200, statusOf("/healthz"));
        assertEquals(200, statusOf("/readyz"));
        node.ready = false;
        assertEquals(200, statusOf("/healthz"));
        assertEquals(503, statusOf("/readyz"));
        assertEquals("the broker is fenced", ask("GET", "/readyz").body().strip());
        node.alive = false;
        assertEquals(503, statusOf("/healthz"));
    }

    /** Prometheus would take totals without a shard for those of a restarted node. */
    @Test
    void metricsOfAPartOfTheNodeAreNotShown() throws Exception {
        node.reacts = false;
        assertEquals(503, statusOf("/metrics"));
    }

    @Test
    void otherRequestsAreRejected() throws Exception {
        assertEquals(404, statusOf("/"));
        assertEquals(404, statusOf("/metrics/"));
        assertEquals(405, ask("POST", "/metrics").statusCode());
    }

    @Test
    void manyConcurrentScrapesAreAllServedAndDelayNoProbe() throws Exception {
        node.reportable = new CountDownLatch(1);
        HttpClient client = HttpClient.newHttpClient();
        List<CompletableFuture<HttpResponse<String>>> scrapes = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            scrapes.add(client.sendAsync(HttpRequest.newBuilder(uri("/metrics")).build(),
                    HttpResponse.BodyHandlers.ofString()));
        }
        assertEquals(200, statusOf("/healthz"));
        assertEquals(200, statusOf("/readyz"));
        node.reportable.countDown();
        scrapes.forEach(scrape -> assertEquals(200, scrape.join().statusCode()));
    }

    @Test
    void clientsThatSendHalfARequestDoNotStopProbes() throws Exception {
        List<Socket> slow = new ArrayList<>();
        try {
            for (int i = 0; i < 100; i++) {
                Socket socket = new Socket("127.0.0.1", server.port());
                slow.add(socket);
                socket.getOutputStream().write("GET /healthz".getBytes(StandardCharsets.US_ASCII));
            }
            assertTimeoutPreemptively(Duration.ofSeconds(10), () -> assertEquals(200, statusOf("/healthz")));
            assertEquals(200, statusOf("/metrics"));
        } finally {
            for (Socket socket : slow) {
                socket.close();
            }
        }
    }

    @Test
    void idleConnectionsGiveWay() throws Exception {
        List<Socket> idle = new ArrayList<>();
        try {
            for (int i = 0; i <= MetricsPort.MAX_CONNECTIONS; i++) {
                idle.add(new Socket("127.0.0.1", server.port()));
            }
            assertEquals(-1, idle.get(0).getInputStream().read());
            assertEquals(200, statusOf("/readyz"));
        } finally {
            for (Socket socket : idle) {
                socket.close();
            }
        }
    }

    @Test
    void scrapesThatAreNeverReadGiveWay() throws Exception {
        node.topics = IntStream.range(0, 2_000).mapToObj(number -> "t".repeat(5_000) + number).toList();
        List<Socket> stalled = new ArrayList<>();
        try {
            for (int i = 0; i < 4; i++) {
                Socket socket = new Socket("127.0.0.1", server.port());
                stalled.add(socket);
                socket.getOutputStream().write("GET /metrics HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                assertEquals('H', socket.getInputStream().read());
            }
            assertEquals(200, statusOf("/metrics"));
        } finally {
            for (Socket socket : stalled) {
                socket.close();
            }
        }
    }
}
