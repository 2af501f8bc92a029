package dev.seedlog.request;

import dev.seedlog.base.HostPort;

/**
 * The client of a request. It is sent with the request to other shards.
 *
 * @param principal the authenticated identity
 * @param address the address of the client
 * @param listenerName the listener that the client is connected to
 * @param tokenId the delegation token with which the client has logged in to this node, or null
 */
public record ClientInfo(Principal principal, HostPort address, String listenerName, String tokenId) {

    /** A client that has not logged in to this node with a delegation token. */
    public ClientInfo(Principal principal, HostPort address, String listenerName) {
        this(principal, address, listenerName, null);
    }

    /** The name under which the client's use of the node is added up: its principal, or else its address. */
    public String user() {
        return principal.equals(Principal.ANONYMOUS) ? address.host() : principal.inAcls();
    }
}
