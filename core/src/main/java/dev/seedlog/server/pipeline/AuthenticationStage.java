package dev.seedlog.server.pipeline;

import dev.seedlog.request.RequestOrigin;
import dev.seedlog.wire.Api;

/**
 * Allows only ApiVersions and SASL requests on a connection that has not authenticated or whose session has expired.
 */
final class AuthenticationStage {

    private AuthenticationStage() {
    }

    /** Whether the API is allowed in the current state of the connection. */
    static boolean allows(RequestOrigin connection, Api api) {
        return connection.isAuthenticated() || switch (api) {
            case API_VERSIONS, SASL_HANDSHAKE, SASL_AUTHENTICATE -> true;
            default -> false;
        };
    }
}
