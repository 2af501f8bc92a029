package dev.seedlog.env.plugin;

import org.jspecify.annotations.Nullable;

/** A custom {@code principal.builder.class} (KIP-189), which derives the principal of a listener's clients. */
public interface PrincipalPlugin extends Plugin {

    /**
     * A completed SASL authentication.
     *
     * @param mechanism the name of the mechanism
     * @param authorizationId the user name, or the full Kerberos principal name
     * @param session the exchange, if a plugin ran it
     * @param token the OAuth token, if core verified it
     */
    record SaslResult(String mechanism, String authorizationId, SaslPlugin.@Nullable Session session,
            @Nullable VerifiedToken token) {
    }

    /**
     * Returns the client's principal in the form {@code TYPE:NAME}.
     *
     * @param clientAddress the client's IP address
     * @param tlsSession the connection's TLS session, or null without TLS
     * @param sasl null on a listener without SASL
     */
    String build(String clientAddress, @Nullable Object tlsSession, @Nullable SaslResult sasl) throws PluginException;
}
