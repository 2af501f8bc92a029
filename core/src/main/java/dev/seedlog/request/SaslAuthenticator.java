package dev.seedlog.request;

import dev.seedlog.wire.message.SaslAuthenticateRequest;
import dev.seedlog.wire.message.SaslHandshakeRequest;

/** Handles the SASL authentication exchange on one connection. */
public interface SaslAuthenticator {

    /** The client chooses a mechanism. */
    void handshake(RequestContext context, SaslHandshakeRequest request);

    /** The client sends a message of the mechanism. */
    void authenticate(RequestContext context, SaslAuthenticateRequest request);

    /**
     * Fails authentication if the client sends ApiVersions in the middle of the exchange; otherwise runs {@code serve}.
     */
    void apiVersions(RequestContext context, Runnable serve);
}
