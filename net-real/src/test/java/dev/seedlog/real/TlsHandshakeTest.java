package dev.seedlog.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.config.security.TlsConfig;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.NetworkException;
import dev.seedlog.env.contract.ContractNode;
import dev.seedlog.env.contract.Peer;
import dev.seedlog.env.contract.Script;
import dev.seedlog.env.contract.TestWorld;
import dev.seedlog.env.contract.WorldTest;
import dev.seedlog.real.network.SocketSettings;
import dev.seedlog.real.tls.TlsContext;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The peers that a connection with TLS accepts, and the information that it gets about them. */
class TlsHandshakeTest extends WorldTest {

    private static final String TLS = "L";
    private static final int BROKEN_OFF = Integer.getInteger("seedlog.test.handshakes", 200);
    /** Several times as long as a handshake. */
    private static final long PAUSE_NANOS = 200_000_000;
    /** The first bytes of a ClientHello that announces 512 bytes. */
    private static final byte[] HALF = {22, 3, 1, 2, 0, 1, 0, 1, (byte) 252, 3, 3};

    private final TestCertificates certificates = TestCertificates.get();
    private ContractNode node;
    private Script server;
    private Script client;
    private final Peer serverEnd = new Peer();
    private final Peer clientEnd = new Peer();

    @Override
    protected TestWorld newWorld() {
        return new RealTestWorld();
    }

    @BeforeEach
    void startNodes() {
        node = world().node();
        server = startScript(node);
        client = startScript(world().node());
    }

    private HostPort listen(TlsConfig config) {
        return on(server, env -> {
            env.network().useTls(TLS, config);
            return env.network().listen(new HostPort(node.host(), 0), TLS, serverEnd::accepted).boundTo();
        });
    }

    /**
     * Connects and sends a byte. Returns whether the server received it. If not, the connection failed at both ends.
     */
    private boolean connects(TlsConfig ofServer, TlsConfig ofClient) {
        HostPort at = listen(ofServer);
        run(client, env -> {
            env.network().useTls(TLS, ofClient);
            clientEnd.opened(env.network().connect(at, TLS, clientEnd)).trySend(message(new byte[] {7}));
        });
        world().runUntil("it is connected or refused", () -> serverEnd.receivedBytes() == 1
                || clientEnd.closed() && serverEnd.closed());
        assertTrue(serverEnd.receivedBytes() == 1 || clientEnd.closings().contains(CloseReason.TLS_FAILED)
                || serverEnd.closings().contains(CloseReason.TLS_FAILED));
        return serverEnd.receivedBytes() == 1;
    }

    @Test
    void theServerLearnsTheNameInTheClientsCertificate() {
        assertTrue(connects(certificates.config(certificates.node(), "ssl.client.auth", "requested"),
                certificates.config(certificates.client())));
        assertEquals("CN=client,O=Test", serverEnd.connection().peerName());
        assertEquals("CN=node,O=Test", clientEnd.connection().peerName());
    }

    @Test
    void aClientMayBeAnonymousUnlessACertificateIsRequired() {
        assertTrue(connects(certificates.config(certificates.node(), "ssl.client.auth", "requested"),
                certificates.config(null)));
        assertEquals(null, serverEnd.connection().peerName());
    }

    @Test
    void aClientWithoutARequiredCertificateIsRejected() {
        assertEquals(false, connects(certificates.config(certificates.node(), "ssl.client.auth", "required"),
                certificates.config(null)));
    }

    @Test
    void anExpiredCertificateIsRejected() {
        assertEquals(false, connects(certificates.config(certificates.expired()), certificates.config(null)));
    }

    @Test
    void aSelfSignedCertificateIsRejected() {
        assertEquals(false, connects(certificates.config(certificates.selfSigned(),
                "ssl.endpoint.identification.algorithm", ""), certificates.config(null)));
    }

    @ParameterizedTest
    @CsvSource({"https, false", "'', true"})
    void aCertificateOfAnotherHostIsRejectedIfHostsAreVerified(String verify, boolean accepted) {
        assertEquals(accepted, connects(certificates.config(certificates.elsewhere()),
                certificates.config(null, "ssl.endpoint.identification.algorithm", verify)));
    }

    @ParameterizedTest
    @CsvSource({
        "ssl.enabled.protocols, TLSv1.2, TLSv1.3, false",
        "ssl.enabled.protocols, TLSv1.2, 'TLSv1.3,TLSv1.2', true",
        "ssl.cipher.suites, TLS_AES_256_GCM_SHA384, TLS_AES_128_GCM_SHA256, false",
        "ssl.cipher.suites, TLS_AES_128_GCM_SHA256, TLS_AES_128_GCM_SHA256, true",
    })
    void bothSidesMustAgree(String key, String ofServer, String ofClient, boolean agree) {
        assertEquals(agree, connects(certificates.config(certificates.node(), key, ofServer),
                certificates.config(null, key, ofClient)));
    }

    @ParameterizedTest
    @CsvSource({"ssl.protocol", "ssl.provider", "ssl.keymanager.algorithm", "ssl.trustmanager.algorithm",
        "ssl.secure.random.implementation", "ssl.enabled.protocols", "ssl.cipher.suites"})
    void anUnknownAlgorithmIsRejectedAtTheStart(String key) {
        NetworkException rejected = assertThrows(NetworkException.class,
                () -> listen(certificates.config(certificates.node(), key, "Unheard-of")));
        assertTrue(rejected.getMessage().contains("Unheard-of"), rejected.getMessage());
    }

    /** Connects to a server that accepts the connection, but reads nothing. */
    private void connectToPausedServer() {
        TlsConfig config = certificates.config(certificates.node());
        HostPort at = on(server, env -> {
            env.network().useTls(TLS, config);
            return env.network().listen(new HostPort(node.host(), 0), TLS, accepted -> {
                accepted.pauseReads();
                return serverEnd.accepted(accepted);
            }).boundTo();
        });
        run(client, env -> {
            env.network().useTls(TLS, config);
            clientEnd.opened(env.network().connect(at, TLS, clientEnd));
        });
        world().runUntil("it is accepted", () -> serverEnd.connection() != null);
    }

    @Test
    void noHandshakeBeginsWhileReadsArePaused() {
        connectToPausedServer();
        world().runFor(PAUSE_NANOS);
        assertFalse(clientEnd.connected());
        run(server, env -> serverEnd.connection().resumeReads());
        world().runUntil("the handshake is complete", clientEnd::connected);
    }

    @Test
    void aServerCanSendWhileItsReadsArePaused() {
        connectToPausedServer();
        run(server, env -> serverEnd.connection().trySend(message(new byte[] {7})));
        world().runUntil("the message arrived", () -> clientEnd.receivedBytes() == 1);
    }

    /** The request and the end of the input usually arrive while the client's certificate is being verified. */
    @RepeatedTest(5)
    void aClientThatEndsItsOutputRightAfterTheHandshakeGetsAResponse() throws Exception {
        HostPort at = listen(certificates.config(certificates.node(), "ssl.client.auth", "required"));
        serverEnd.outliveInput();
        try (Socket socket = TlsContext.socketFactory(certificates.config(certificates.client()))
                .createSocket(at.host(), at.port())) {
            socket.getOutputStream().write(1);
            socket.shutdownOutput();
            world().runUntil("the input has ended", () -> serverEnd.inputEnds() > 0 || serverEnd.closed());
            assertEquals(1, serverEnd.receivedBytes());
            run(server, env -> serverEnd.connection().trySend(message(new byte[] {7})));
            assertEquals(7, socket.getInputStream().read());
        }
    }

    @Test
    void plainTextEndsItsConnection() throws IOException {
        HostPort at = listen(certificates.config(certificates.node()));
        try (Socket socket = new Socket(at.host(), at.port())) {
            socket.getOutputStream().write(new byte[] {0, 0, 0, 20, 0, 18, 0, 0, 0, 0, 0, 1, 0, 0, 0, 0});
            assertTrue(endOf(socket.getInputStream()) < 100, "an alert at most");
        }
        assertEquals(List.of(CloseReason.TLS_FAILED), serverEnd.closings());
    }

    private static int endOf(InputStream input) throws IOException {
        return input.readAllBytes().length;
    }

    @Test
    void renegotiationIsRejected() throws Exception {
        HostPort at = listen(certificates.config(certificates.node(), "ssl.enabled.protocols", "TLSv1.2"));
        SSLContext trusting = SSLContext.getInstance("TLS");
        trusting.init(null, new TrustManager[] {new TrustsAll()}, null);
        try (SSLSocket socket = (SSLSocket) trusting.getSocketFactory().createSocket(at.host(), at.port())) {
            socket.getOutputStream().write(1);
            world().runUntil("it is connected", () -> serverEnd.receivedBytes() == 1);
            socket.startHandshake();
            assertThrows(IOException.class, () -> {
                socket.getOutputStream().write(1);
                socket.getInputStream().read();
            });
        }
        world().runUntil("it was rejected", serverEnd::closed);
        assertEquals(List.of(CloseReason.TLS_FAILED), serverEnd.closings());
    }

    @Test
    void aPeerThatRequestsNewKeysWithoutReadingThemIsRejected() throws Exception {
        RealTestNode small = (RealTestNode) world().node();
        small.start(RealNodeOptions.named("small").withSockets(new SocketSettings(4096, -1, 50)), (env, control) -> {
            env.network().useTls(TLS, certificates.config(certificates.node()));
            control.ready(env.network().listen(new HostPort("127.0.0.1", 0), TLS, serverEnd::accepted).boundTo());
            return new QuietProgram(env, control);
        });
        world().runUntil("it is ready", () -> small.bootstrap() != null);
        SSLContext trusting = SSLContext.getInstance("TLS");
        trusting.init(null, new TrustManager[] {new TrustsAll()}, null);
        try (Socket plain = new Socket()) {
            plain.setReceiveBufferSize(4096);
            plain.connect(new InetSocketAddress("127.0.0.1", small.bootstrap().port()));
            SSLSocket socket = (SSLSocket) trusting.getSocketFactory()
                    .createSocket(plain, "127.0.0.1", plain.getPort(), false);
            // With TLS 1.3, each call after the first sends a KeyUpdate that asks for one of the peer.
            for (int i = 0; i < 10_000 && !serverEnd.closed(); i++) {
                socket.startHandshake();
            }
            world().runUntil("it was rejected", serverEnd::closed);
        }
        assertEquals(List.of(CloseReason.TLS_FAILED), serverEnd.closings());
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void aRecordThatIsTooLongEndsItsConnection(boolean afterHandshake) throws Exception {
        HostPort at = listen(certificates.config(certificates.node()));
        try (Socket socket = new Socket(at.host(), at.port())) {
            // An encrypted socket that is no longer referenced is closed, and closes this one.
            Socket client = socket;
            if (afterHandshake) {
                SSLContext trusting = SSLContext.getInstance("TLS");
                trusting.init(null, new TrustManager[] {new TrustsAll()}, null);
                client = trusting.getSocketFactory().createSocket(socket, at.host(), at.port(), true);
                client.getOutputStream().write(1);
                world().runUntil("it is connected", () -> serverEnd.receivedBytes() == 1);
            }
            byte[] record = new byte[18 * 1024];
            // The header announces 30,000 bytes, which the JDK's engine would wait for.
            byte[] header = {(byte) (afterHandshake ? 23 : 22), 3, 3, 0x75, 0x30, 1, 0, 0x75, 0x2C, 3, 3};
            System.arraycopy(header, 0, record, 0, header.length);
            socket.getOutputStream().write(record);
            world().runUntil("it was rejected", serverEnd::closed);
            client.close();
        }
        assertEquals(List.of(CloseReason.TLS_FAILED), serverEnd.closings());
    }

    @Test
    void abortedHandshakesLeakNothing() throws IOException {
        HostPort at = listen(certificates.config(certificates.node()));
        for (int i = 0; i < BROKEN_OFF; i++) {
            try (Socket socket = new Socket(at.host(), at.port())) {
                socket.getOutputStream().write(HALF);
            }
        }
        world().runUntil("all were closed", () -> serverEnd.closings().size() == BROKEN_OFF);
        assertTrue(connects(certificates.config(certificates.node()), certificates.config(null)));
    }

    @Test
    void aHandshakeThatStopsIsEnded() throws IOException {
        RealTestNode strict = (RealTestNode) world().node();
        HostPort[] address = new HostPort[1];
        strict.start(RealNodeOptions.named("strict").withSockets(new SocketSettings(-1, -1, 50, 1)), (env, control) -> {
            env.network().useTls(TLS, certificates.config(certificates.node()));
            address[0] = env.network().listen(new HostPort("127.0.0.1", 0), TLS, serverEnd::accepted).boundTo();
            control.ready(address[0]);
            return new QuietProgram(env, control);
        });
        world().runUntil("it is ready", () -> strict.bootstrap() != null);
        List<Socket> sockets = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            sockets.add(new Socket("127.0.0.1", strict.bootstrap().port()));
            sockets.get(i).getOutputStream().write(HALF);
        }
        for (Socket socket : sockets) {
            assertEquals(0, endOf(socket.getInputStream()));
            socket.close();
        }
        world().runUntil("all were closed", () -> serverEnd.closings().size() == sockets.size());
        assertEquals(CloseReason.TLS_FAILED, serverEnd.closings().get(0));
    }

    /** A client that accepts all certificates. */
    private static final class TrustsAll implements X509TrustManager {
        @Override
        public void checkClientTrusted(java.security.cert.X509Certificate[] chain, String type) {
            throw new UnsupportedOperationException("only for clients");
        }

        @Override
        public void checkServerTrusted(java.security.cert.X509Certificate[] chain, String type) {
            // All certificates are valid.
        }

        @Override
        public java.security.cert.X509Certificate[] getAcceptedIssuers() {
            return new java.security.cert.X509Certificate[0];
        }
    }
}
