package dev.seedlog.request;

import dev.seedlog.wire.message.ApiVersionsResponse;
import dev.seedlog.wire.message.SaslAuthenticateRequest;
import dev.seedlog.wire.message.SaslHandshakeRequest;

/** Handles the SASL authentication exchange on one connection. */
public interface SaslAuthenticator {

    /** The client chooses a mechanism. */
    void handshake(RequestContext context, SaslHandshakeRequest request);

    /** The client sends a message of the mechanism. */
    void authenticate(RequestContext context, SaslAuthenticateRequest request);

    /** Sends the response to an ApiVersions request, or closes the connection if the request is out of sequence. */
    void apiVersions(RequestContext context, ApiVersionsResponse response);
}
