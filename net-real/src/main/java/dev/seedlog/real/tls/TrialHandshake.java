package dev.seedlog.real.tls;

import java.nio.ByteBuffer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;

/**
 * Performs an in-memory TLS handshake to check whether two nodes with different keys and certificates could connect to
 * each other.
 */
final class TrialHandshake {

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final SSLEngine client;
    private final SSLEngine server;
    private final ByteBuffer toClient;
    private final ByteBuffer toServer;
    private final ByteBuffer decrypted;

    private TrialHandshake(LoadedTls client, LoadedTls server) {
        this.client = client.engine(client.context().createSSLEngine(), true);
        this.server = server.engine(server.context().createSSLEngine(), false);
        // There is no host whose name could be verified. The JDK ignores null here.
        SSLParameters parameters = this.client.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("");
        this.client.setSSLParameters(parameters);
        // An engine writes only if the buffer can hold the largest TLS record.
        int headroomBytes = 2 * this.client.getSession().getPacketBufferSize();
        this.toClient = ByteBuffer.allocate(headroomBytes);
        this.toServer = ByteBuffer.allocate(headroomBytes);
        this.decrypted = ByteBuffer.allocate(this.client.getSession().getApplicationBufferSize());
    }

    /**
     * Connects a client to a server.
     *
     * @throws SSLException if one does not trust the other, or they have no algorithm in common
     */
    static void run(LoadedTls client, LoadedTls server) throws SSLException {
        new TrialHandshake(client, server).run();
    }

    private void run() throws SSLException {
        client.beginHandshake();
        server.beginHandshake();
        while (isHandshaking(client) || isHandshaking(server)) {
            advance(client, toClient, toServer);
            advance(server, toServer, toClient);
        }
    }

    private static boolean isHandshaking(SSLEngine engine) {
        return engine.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING;
    }

    private void advance(SSLEngine engine, ByteBuffer in, ByteBuffer out) throws SSLException {
        switch (engine.getHandshakeStatus()) {
            case NEED_TASK -> engine.getDelegatedTask().run();
            case NEED_WRAP -> engine.wrap(NOTHING, out);
            case NEED_UNWRAP -> {
                engine.unwrap(in.flip(), decrypted);
                in.compact();
            }
            default -> {
                // It has finished, and the other one continues.
            }
        }
    }
}
