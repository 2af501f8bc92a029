package dev.seedlog.real.s3;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seedlog.base.config.node.ObjectStoreConfig;
import dev.seedlog.env.store.PutCondition;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.real.store.BlockingStore;
import dev.seedlog.real.store.StoreException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests writes to a server that closes each connection after one request, without a {@code Connection} header. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ClosedConnectionsTest {
    private static final ByteBuffer CONTENT = ByteBuffer.wrap("one line\n".getBytes(US_ASCII));
    private static final int NO_RESPONSE = 0;

    private final SdkS3Provider provider = new SdkS3Provider();
    private final AtomicInteger receivedPuts = new AtomicInteger();
    private volatile int putStatus = 200;
    private ServerSocket listener;
    private BlockingStore store;

    @BeforeEach
    void start() throws IOException {
        listener = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        new Thread(this::serve).start();
        store = provider.open(new ObjectStoreConfig("s3://bucket/p", "http://localhost:" + listener.getLocalPort(), "",
                "id", "secret", 30_000));
    }

    @AfterEach
    void stop() throws IOException {
        provider.close();
        listener.close();
    }

    private void serve() {
        while (!listener.isClosed()) {
            try (Socket socket = listener.accept()) {
                var request = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
                int status = 200;
                if (request.lines().takeWhile(line -> !line.isEmpty()).toList().get(0).startsWith("PUT")) {
                    request.readLine();
                    receivedPuts.incrementAndGet();
                    status = putStatus;
                }
                if (status != NO_RESPONSE) {
                    socket.getOutputStream()
                            .write(("HTTP/1.1 " + status + " \r\nContent-Length: 0\r\n\r\n").getBytes(US_ASCII));
                }
            } catch (IOException e) {
                // The test has closed the listener.
            }
        }
    }

    private void assertPutFails(StoreError.Kind kind, PutCondition condition) {
        assertEquals(kind, assertThrows(StoreException.class, () -> store.put("a", CONTENT, condition)).kind());
    }

    @Test
    void eachRejectedConditionIsReported() {
        putStatus = 412;
        assertPutFails(StoreError.Kind.CONDITION_FAILED, PutCondition.ifVersion("1"));
        assertPutFails(StoreError.Kind.CONDITION_FAILED, PutCondition.IF_ABSENT);
        assertPutFails(StoreError.Kind.CONDITION_FAILED, PutCondition.IF_ABSENT);
    }

    @Test
    void eachWriteArrivesOnce() {
        store.put("a", CONTENT, PutCondition.NONE);
        store.put("a", CONTENT, PutCondition.NONE);
        store.put("a", CONTENT, PutCondition.IF_ABSENT);
        store.put("a", CONTENT, PutCondition.ifVersion("1"));
        assertEquals(4, receivedPuts.get());
    }

    @Test
    void aConditionalWriteIsNeverRepeated() {
        putStatus = NO_RESPONSE;
        assertPutFails(StoreError.Kind.UNAVAILABLE, PutCondition.IF_ABSENT);
        assertPutFails(StoreError.Kind.UNAVAILABLE, PutCondition.ifVersion("1"));
        assertEquals(2, receivedPuts.get());
    }

    @Test
    void anUnconditionalWriteIsRepeatedOnlyOnce() {
        putStatus = NO_RESPONSE;
        assertPutFails(StoreError.Kind.UNAVAILABLE, PutCondition.NONE);
        assertEquals(2, receivedPuts.get());
    }
}
