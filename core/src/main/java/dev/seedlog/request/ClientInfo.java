package dev.seedlog.request;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.HostPort;
import org.jspecify.annotations.Nullable;

/**
 * The client of a request. It is sent with the request to other shards.
 *
 * @param principal the authenticated identity
 * @param address the address of the client
 * @param listenerName the listener that the client is connected to
 * @param tokenId the delegation token with which the client has logged in to this node
 */
public record ClientInfo(@Nullable Principal principal, HostPort address, String listenerName,
        @Nullable String tokenId) {

    /** A client that has not logged in to this node with a delegation token. */
    public ClientInfo(@Nullable Principal principal, HostPort address, String listenerName) {
        this(principal, address, listenerName, null);
    }

    /** The name under which the client's use of the node is added up: its principal, or else its address. */
    public String user() {
        return requirePrincipal().equals(Principal.ANONYMOUS) ? address.host() : requirePrincipal().inAcls();
    }

    /** The principal of a client that has logged in. Only the requests of the login are served before that. */
    public Principal requirePrincipal() {
        return requireNonNull(principal());
    }
}
