package dev.seedlog.request;

import dev.seedlog.wire.message.SaslAuthenticateRequest;
import dev.seedlog.wire.message.SaslHandshakeRequest;

/** The login of a connection with SASL. */
public interface SaslLogin {

    /** The client chooses a mechanism. */
    void handshake(RequestContext context, SaslHandshakeRequest request);

    /** The client sends a message of the mechanism. */
    void authenticate(RequestContext context, SaslAuthenticateRequest request);

    /** Fails the login if the client sends ApiVersions in the middle of it; otherwise runs {@code serve}. */
    void apiVersions(RequestContext context, Runnable serve);
}
