package dev.seedlog.machine;

import java.util.function.Consumer;

/** A callback that receives the outcome of a controller or coordinator command. It is completed only once. */
public interface Reply<A> {
    /** A reply that calls one of two functions. */
    static <A> Reply<A> of(Consumer<A> onResponse, Consumer<Rejection> onRejection) {
        return new Reply<>() {
            @Override
            public void respond(A response) {
                onResponse.accept(response);
            }

            @Override
            public void reject(Rejection rejection) {
                onRejection.accept(rejection);
            }
        };
    }

    /** The decision is committed. */
    void respond(A response);

    /** The command failed, or its result is unknown; see the error code. */
    void reject(Rejection rejection);

    /** Adds an action to run if the client disconnects, after which the response is not needed. */
    default void whenAbandoned(Runnable action) {
        // The node's own commands have no client.
    }
}
