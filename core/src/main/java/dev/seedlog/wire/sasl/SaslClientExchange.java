package dev.seedlog.wire.sasl;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireFormatException;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.WireWriter;
import dev.seedlog.wire.message.RequestHeader;
import dev.seedlog.wire.message.ResponseHeader;
import dev.seedlog.wire.message.SaslAuthenticateRequest;
import dev.seedlog.wire.message.SaslAuthenticateResponse;
import dev.seedlog.wire.message.SaslHandshakeRequest;
import dev.seedlog.wire.message.SaslHandshakeResponse;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the requests and decodes the responses for the client side of SASL authentication: one SaslHandshake,
 * followed by SaslAuthenticate requests.
 */
final class SaslClientExchange {

    private static final short HANDSHAKE_VERSION = 1;
    private static final short AUTHENTICATE_VERSION = 2;
    private static final int MAX_BYTES = 64 * 1024;

    private final SaslCredentials credentials;
    private final SaslClient client;
    private final ByteArrayOutputStream received = new ByteArrayOutputStream();
    private boolean mechanismAccepted;
    private int sent;

    SaslClientExchange(SaslCredentials credentials, String serverHost, SaslClient.Progress progress) {
        this.credentials = credentials;
        this.client = credentials.start();
        client.attach(serverHost, progress);
    }

    void close() {
        client.close();
    }

    /** Computes for about a millisecond; returns true if the next request is ready. */
    boolean compute() {
        return !mechanismAccepted || client.compute();
    }

    /** The delay before {@link #compute()} is called again. */
    long pauseNanos() {
        return client.pauseNanos();
    }

    /** The next request as a frame; null if authentication is complete. */
    byte @Nullable [] next() {
        if (!mechanismAccepted) {
            return frame(Api.SASL_HANDSHAKE, HANDSHAKE_VERSION, SaslHandshakeRequest.builder()
                    .mechanism(credentials.mechanismName()).build());
        }
        byte[] message = client.next();
        return message == null ? null : frame(Api.SASL_AUTHENTICATE, AUTHENTICATE_VERSION,
                SaslAuthenticateRequest.builder().authBytes(BufferSlice.of(message)).build());
    }

    private byte[] frame(Api api, short version, WireMessage request) {
        ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        WireWriter writer = new WireWriter().wrap(buffer, 0);
        int frame = writer.beginFrame();
        RequestHeader.builder().requestApiKey(api.id()).requestApiVersion(version).correlationId(++sent)
                .clientId("login").build().write(writer, api.requestHeaderVersion(version));
        request.write(writer, version);
        writer.endFrame(frame);
        byte[] bytes = new byte[writer.bufferedBytes()];
        buffer.getBytes(0, bytes);
        return bytes;
    }

    /**
     * Handles received bytes.
     *
     * @return true if they complete a response
     * @throws SaslException if the server rejects the authentication attempt or does not follow the protocol
     */
    boolean onBytes(DirectBuffer buffer, int offset, int length) throws SaslException {
        byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        received.write(bytes, 0, length);
        byte[] all = received.toByteArray();
        int size = all.length < Integer.BYTES ? 0 : ByteBuffer.wrap(all).getInt();
        if (size < 0 || size > MAX_BYTES || all.length > Integer.BYTES + Math.max(size, 0)) {
            throw new SaslException("the server does not follow the protocol");
        }
        if (all.length < Integer.BYTES + Math.max(size, 1)) {
            return false;
        }
        received.reset();
        try {
            onResponse(new WireReader().wrap(BufferSlice.of(all).slice(Integer.BYTES, size)));
        } catch (WireFormatException e) {
            throw new SaslException("the server does not follow the protocol: " + e.getMessage());
        }
        return true;
    }

    private void onResponse(WireReader in) throws SaslException {
        if (!mechanismAccepted) {
            ResponseHeader.read(in, Api.SASL_HANDSHAKE.responseHeaderVersion(HANDSHAKE_VERSION));
            SaslHandshakeResponse response = SaslHandshakeResponse.read(in, HANDSHAKE_VERSION);
            if (response.errorCode() != 0) {
                throw new SaslException(ErrorCode.forCode(response.errorCode()) + "; the server offers "
                        + response.mechanisms() + ", not " + credentials.mechanismName());
            }
            mechanismAccepted = true;
            return;
        }
        ResponseHeader.read(in, Api.SASL_AUTHENTICATE.responseHeaderVersion(AUTHENTICATE_VERSION));
        SaslAuthenticateResponse response = SaslAuthenticateResponse.read(in, AUTHENTICATE_VERSION);
        if (response.errorCode() != 0) {
            throw new SaslException(ErrorCode.forCode(response.errorCode()) + ": " + response.errorMessage());
        }
        client.receive(response.authBytes().toByteArray());
    }
}
