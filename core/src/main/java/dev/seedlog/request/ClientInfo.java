package dev.seedlog.request;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.HostPort;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the client that sent a request. It accompanies the request when the request is routed to another shard.
 *
 * @param principal the authenticated identity
 * @param address the address of the client
 * @param listenerName the listener that the client is connected to
 * @param tokenId the id of the delegation token that the client used to authenticate to this node, if any
 * @param forwarder the authenticated principal that sent the request in an Envelope, or null for a direct request
 * @param isPlaintext whether the client is connected to this node with neither TLS nor SASL
 */
public record ClientInfo(@Nullable Principal principal, HostPort address, String listenerName,
        @Nullable String tokenId, @Nullable Principal forwarder, boolean isPlaintext) {

    /** A directly connected client that did not authenticate with a delegation token. */
    public ClientInfo(@Nullable Principal principal, HostPort address, String listenerName) {
        this(principal, address, listenerName, null, null, false);
    }

    /** The name under which the client's use of the node is added up: its principal, or else its address. */
    public String user() {
        return requirePrincipal().equals(Principal.ANONYMOUS) ? address.host() : requirePrincipal().inAcls();
    }

    /** The principal of an authenticated client. Until then, only the requests needed to authenticate are served. */
    public Principal requirePrincipal() {
        return requireNonNull(principal());
    }

    /** As in Kafka, a PLAINTEXT client gets no delegation tokens, even if a principal builder gives it a name. */
    public boolean mayHaveDelegationTokens() {
        return !isPlaintext && requirePrincipal().mayHaveDelegationTokens();
    }
}
