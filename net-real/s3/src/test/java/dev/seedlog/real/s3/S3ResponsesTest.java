package dev.seedlog.real.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import dev.seedlog.base.config.node.ObjectStoreConfig;
import dev.seedlog.env.store.PutCondition;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.real.store.BlockingStore;
import dev.seedlog.real.store.StoreException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the S3 store sends, and how it takes responses that MinIO and SeaweedFS do not give. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class S3ResponsesTest {

    private static final ByteBuffer CONTENT = ByteBuffer.wrap("123456789".getBytes(StandardCharsets.US_ASCII));

    private final SdkS3Provider provider = new SdkS3Provider();
    private final List<Headers> requests = new CopyOnWriteArrayList<>();
    private final Set<InetSocketAddress> connections = ConcurrentHashMap.newKeySet();
    private HttpServer server;
    private BlockingStore store;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.start();
        store = storeAt(server.getAddress().getPort(), 30_000);
    }

    @AfterEach
    void stop() {
        provider.close();
        server.stop(0);
    }

    private BlockingStore storeAt(int port, int timeoutMs) {
        return provider.open(new ObjectStoreConfig("s3://bucket/p", "http://localhost:" + port, "", "id", "secret",
                timeoutMs));
    }

    private void respond(int status, String body, int missingBytes) {
        server.createContext("/", exchange -> {
            requests.add(exchange.getRequestHeaders());
            connections.add(exchange.getRemoteAddress());
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(status, body.isEmpty() ? -1 : body.length() + missingBytes);
            exchange.getResponseBody().write(body.getBytes(StandardCharsets.US_ASCII));
            exchange.getResponseBody().flush();
            exchange.getResponseBody().close();
        });
    }

    private static void assertFails(StoreError.Kind kind, String reason, Executable call) {
        StoreException failure = assertThrows(StoreException.class, call);
        assertEquals(kind, failure.kind(), failure.getMessage());
        assertTrue(failure.getMessage().contains(reason), failure.getMessage());
        assertEquals(1, failure.getMessage().lines().count());
    }

    @Test
    void aPutHasASignedCrc32cAndNoSha256() {
        respond(200, "", 0);
        store.put("a", CONTENT, PutCondition.NONE);
        // The check value of CRC-32C is 0xE3069283.
        assertEquals("4waSgw==", requests.get(0).getFirst("x-amz-checksum-crc32c"));
        assertEquals("UNSIGNED-PAYLOAD", requests.get(0).getFirst("x-amz-content-sha256"));
        assertTrue(requests.get(0).getFirst("Authorization").contains("x-amz-checksum-crc32c"));
    }

    @Test
    void requestsShareAConnection() {
        ByteBuffer part = ByteBuffer.allocate(2 << 20);
        for (int i = 0; i < 5; i++) {
            respond(200, "abc", 0);
            store.get("a", 0, 100, byte[]::new);
            server.removeContext("/");
            respond(200, "", 0);
            store.put("a", CONTENT, PutCondition.NONE);
            store.put("a", part, PutCondition.NONE);
            server.removeContext("/");
        }
        // The JDK closes a connection that is idle for five seconds.
        assertTrue(connections.size() < 5, connections.toString());
    }

    @ParameterizedTest
    @CsvSource({"404, NoSuchKey, CONDITION_FAILED, expected state",
        "409, ConditionalRequestConflict, CONDITION_FAILED, expected state",
        "503, SlowDown, THROTTLED, throttled the request", "429, '', THROTTLED, HTTP 429",
        "503, '', UNAVAILABLE, HTTP 503", "500, InternalError, UNAVAILABLE, two lines",
        "400, BadDigest, UNAVAILABLE, corrupted", "301, PermanentRedirect, REJECTED, region",
        "404, '', REJECTED, HTTP 404", "501, NotImplemented, REJECTED, does not support conditional writes",
        "507, XMinioStorageFull, REJECTED, full"})
    void anErrorHasItsKindAndIsNotRetried(int status, String code, StoreError.Kind kind, String reason) {
        respond(status, code.isEmpty() ? "" : "<Error><Code>" + code + "</Code><Message>two\nlines</Message></Error>",
                0);
        assertFails(kind, reason, () -> store.put("a", CONTENT, PutCondition.IF_ABSENT));
        assertEquals(1, requests.size());
    }

    @Test
    void ifMatchIsNotSentForAMissingObject() {
        respond(404, "<Error><Code>NoSuchKey</Code></Error>", 0);
        assertFails(StoreError.Kind.CONDITION_FAILED, "expected state",
                () -> store.put("a", CONTENT, PutCondition.ifVersion("1")));
        assertTrue(requests.stream().noneMatch(headers -> headers.containsKey("If-Match")));
    }

    @Test
    void aResponseThatBreaksOffIsNotTheEndOfTheObject() {
        respond(200, "abc", 5);
        assertFails(StoreError.Kind.UNAVAILABLE, "cannot be reached", () -> store.get("a", 0, 100, byte[]::new));
    }

    @Test
    void aStoreThatIgnoresRangesIsRejected() {
        respond(200, "abc", 0);
        assertFails(StoreError.Kind.REJECTED, "requested range", () -> store.get("a", 1, 100, byte[]::new));
        assertFails(StoreError.Kind.REJECTED, "requested range", () -> store.get("a", 0, 2, byte[]::new));
    }

    @Test
    void aRefusedConnectionIsNamed() {
        server.stop(0);
        assertFails(StoreError.Kind.UNAVAILABLE, "Connection refused", () -> store.get("a", 0, 1, byte[]::new));
    }

    @Test
    void aStoreThatStopsReadingHoldsNoThread() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            BlockingStore stuck = storeAt(silent.getLocalPort(), 1_000);
            CompletableFuture<Socket> accepted = CompletableFuture.supplyAsync(() -> acceptAndAskForBody(silent));
            assertFails(StoreError.Kind.UNAVAILABLE, "cannot be reached",
                    () -> stuck.put("a", ByteBuffer.allocate(32 << 20), PutCondition.NONE));
            accepted.thenAccept(CloseHelper::quietClose);
        }
    }

    private static Socket acceptAndAskForBody(ServerSocket listener) {
        try {
            Socket socket = listener.accept();
            socket.getOutputStream().write("HTTP/1.1 100 Continue\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            return socket;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
