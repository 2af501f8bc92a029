package dev.seedlog.env;

/**
 * Why a connection was closed. The first five reasons are external; the rest mean that this node chose to close the
 * connection.
 */
public enum CloseReason {
    /** The peer closed the connection. */
    PEER_CLOSED,
    /** The connection was reset: the peer's process died or the network dropped it. */
    RESET,
    /** No process listens at the address. */
    REFUSED,
    /** The address could not be resolved or reached. */
    UNREACHABLE,
    /** The TLS handshake failed, or the peer does not use TLS. */
    TLS_FAILED,
    /** No request arrived within {@code connections.max.idle.ms}. */
    IDLE,
    /** Authentication, a request or a response made no progress in time. */
    STALLED,
    /** The peer violated the protocol. */
    PROTOCOL_ERROR,
    /** The peer could not prove its identity. */
    AUTHENTICATION_FAILED,
    /** The address leads to a node other than the expected one. */
    WRONG_NODE,
    /** The address leads to a controller of another cluster. */
    WRONG_CLUSTER,
    /** A limit for connections, queued bytes or memory was reached. */
    OVER_LIMIT,
    /** A file region was truncated while its response was being sent. */
    REGION_TRUNCATED,
    /** A file region could not be read. */
    DISK_ERROR,
    /** This node no longer needs the connection. */
    DONE,
    /** The node is stopping. */
    SHUTDOWN;

    /** Whether the connection reached the wrong peer, so that its address should not be trusted. */
    public boolean isWrongPeer() {
        return this == WRONG_NODE || this == WRONG_CLUSTER;
    }
}
