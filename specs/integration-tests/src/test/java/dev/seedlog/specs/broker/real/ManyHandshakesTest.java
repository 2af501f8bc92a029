package dev.seedlog.specs.broker.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.seedlog.real.TestCertificates;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.specs.wire.Corruption;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.ApiVersionsRequest;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/**
 * Complete, corrupt and interrupted TLS handshakes over sockets. {@code -Dseedlog.test.handshakes} sets their number.
 */
@Tag("slow")
class ManyHandshakesTest extends RealSingleNodeTest {

    private static final int HANDSHAKES = Integer.getInteger("seedlog.test.handshakes", 100);
    private static final long MAX_GROWTH_BYTES = 4L * 1024 * 1024;
    private static final int KINDS = 6;

    private final TestCertificates certificates = TestCertificates.get();
    private final Random random = new Random(21);

    @Override
    protected Map<String, String> config() {
        try {
            Map<String, String> config = new TreeMap<>(certificates.settings(certificates.node()));
            config.putAll(Map.of("listeners", "SSL://localhost:0,CONTROLLER://localhost:0",
                    "listener.security.protocol.map", "SSL:SSL,CONTROLLER:PLAINTEXT"));
            return config;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "counts file descriptors")
    void handshakesLeakNoFilesOrMemory() throws Exception {
        SSLContext context = trustingContext();
        // The first ones load classes and fill caches.
        shakeHands(context, HANDSHAKES / 4);
        long files = openFiles();
        long memory = usedBytes();
        shakeHands(context, HANDSHAKES);
        cluster.awaitUntil("the node has closed all connections", () -> openFiles() <= files);
        long growth = usedBytes() - memory;
        assertTrue(growth < MAX_GROWTH_BYTES, "memory has grown by " + growth + " bytes");
        shakeHands(context, KINDS);
    }

    private SSLContext trustingContext() throws IOException, GeneralSecurityException {
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry("authority", certificates.node().chain().get(1));
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, factory.getTrustManagers(), null);
        return context;
    }

    private void shakeHands(SSLContext context, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            if (i % KINDS < 2) {
                complete(context, i % KINDS == 0 ? "TLSv1.3" : "TLSv1.2");
            } else {
                breakOff(clientHello(context), i % KINDS);
            }
        }
    }

    /** Completes a handshake and a request. */
    private void complete(SSLContext context, String protocol) throws IOException {
        try (SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket("localhost",
                node.address().port())) {
            // Otherwise the request waits up to 40 ms for an acknowledgement of the handshake.
            socket.setTcpNoDelay(true);
            socket.setEnabledProtocols(new String[] {protocol});
            socket.getOutputStream()
                    .write(WireClient.frame(Api.API_VERSIONS, 0, 7, ApiVersionsRequest.builder().build()));
            DataInputStream response = new DataInputStream(socket.getInputStream());
            assertTrue(response.readInt() > 0);
            assertEquals(7, response.readInt());
            // The next client cannot resume this session.
            socket.getSession().invalidate();
        }
    }

    private static byte[] clientHello(SSLContext context) throws SSLException {
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(true);
        ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        engine.wrap(ByteBuffer.allocate(0), hello);
        byte[] bytes = new byte[hello.flip().remaining()];
        hello.get(bytes);
        return bytes;
    }

    private void breakOff(byte[] hello, int kind) throws IOException {
        try (Socket socket = new Socket("localhost", node.address().port())) {
            OutputStream out = socket.getOutputStream();
            switch (kind) {
                case 2 -> out.write(hello, 0, 1 + random.nextInt(hello.length - 1));
                case 3 -> out.write(Corruption.corrupted(hello, random));
                case 4 -> {
                    out.write(hello);
                    // The server has sent its certificate, and waits for the client.
                    assertEquals(22, socket.getInputStream().read());
                }
                default -> out.write(WireClient.frame(Api.API_VERSIONS, 0, 7, ApiVersionsRequest.builder().build()));
            }
        }
    }

    private static long openFiles() {
        return ((UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getOpenFileDescriptorCount();
    }

    /** The used memory of the heap and of direct buffers. */
    private static long usedBytes() {
        System.gc();
        long direct = ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                .filter(pool -> pool.getName().equals("direct")).mapToLong(BufferPoolMXBean::getMemoryUsed).sum();
        return direct + Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
