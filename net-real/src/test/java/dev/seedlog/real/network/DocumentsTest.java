package dev.seedlog.real.network;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.node.StandaloneDefaults;
import dev.seedlog.base.config.security.DocumentAddress;
import dev.seedlog.env.DocumentHandler;
import dev.seedlog.real.base.Inbox;
import dev.seedlog.real.base.Parking;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Documents of identity providers that do not respond. */
class DocumentsTest {

    private static final int TIMEOUT_MS = 200;
    /** Shorter than the timeout that is not configured. */
    private static final long PATIENCE_SECONDS = 5;

    private final Documents documents = new Documents("test");

    @AfterEach
    void stop() {
        documents.stop();
    }

    private static DocumentAddress keys(ServerSocket provider, String timeoutKey) {
        List<ConfigEntry> entries = new ArrayList<>(StandaloneDefaults.entries());
        List.of("listener.security.protocol.map=PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
                "sasl.enabled.mechanisms=OAUTHBEARER", "sasl.mechanism.inter.broker.protocol=OAUTHBEARER",
                "sasl.oauthbearer.token.endpoint.url=file:/token",
                "sasl.oauthbearer.jwks.endpoint.url=http://127.0.0.1:" + provider.getLocalPort() + "/keys",
                "sasl.oauthbearer.expected.issuer=us",
                timeoutKey + "=" + TIMEOUT_MS).forEach(
                        line -> entries.add(new ConfigEntry(
                                line.substring(0, line.indexOf('=')), line.substring(line.indexOf('=') + 1), "test")));
        return NodeConfig.of(Config.of(entries)).sasl().listener("PLAINTEXT").tokens().keys();
    }

    private String failure(DocumentAddress address) throws InterruptedException {
        Inbox inbox = new Inbox(new Parking(null));
        String[] failure = new String[1];
        documents.read(address, inbox, new DocumentHandler() {
            @Override
            public void onDocument(byte[] content) {
                throw new AssertionError("there is no document");
            }

            @Override
            public void onFailure(String reason) {
                failure[0] = reason;
            }
        });
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
        while (failure[0] == null && System.nanoTime() < deadline) {
            TimeUnit.MILLISECONDS.sleep(TIMEOUT_MS / 10);
            inbox.run();
        }
        return String.valueOf(failure[0]);
    }

    @Test
    void anIdentityProviderThatDoesNotRespondTimesOut() throws Exception {
        try (ServerSocket provider = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            String reason = failure(keys(provider, "sasl.login.read.timeout.ms"));
            assertTrue(reason.contains("SocketTimeoutException: Read timed out"), reason);
        }
    }

    @Test
    void anIdentityProviderThatAcceptsNoConnectionTimesOut() throws Exception {
        List<Socket> waiting = new ArrayList<>();
        try (ServerSocket provider = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            fillBacklog(provider, waiting);
            String reason = failure(keys(provider, "sasl.login.connect.timeout.ms"));
            assertTrue(reason.matches("(?i).*SocketTimeoutException: connect timed out"), reason);
        } finally {
            for (Socket each : waiting) {
                each.close();
            }
        }
    }

    /** Connects until the kernel accepts no more connections. */
    private static void fillBacklog(ServerSocket provider, List<Socket> waiting) throws IOException {
        try {
            while (true) {
                waiting.add(new Socket());
                waiting.getLast().connect(provider.getLocalSocketAddress(), TIMEOUT_MS);
            }
        } catch (SocketTimeoutException e) {
            // The backlog is full.
        }
    }
}
