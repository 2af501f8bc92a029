package dev.seedlog.machine;

/** Receives the response to a command, once. */
public interface Reply<A> {

    /** The decision is committed. */
    void respond(A response);

    /** The command failed, or its result is unknown; see the error code. */
    void reject(Rejection rejection);

    /** Adds an action to run if the client disconnects, after which the response is not needed. */
    default void whenAbandoned(Runnable action) {
        // The node's own commands have no client.
    }
}
