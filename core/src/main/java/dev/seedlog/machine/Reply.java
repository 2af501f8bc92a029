package dev.seedlog.machine;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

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

    /** The request that pays for the result; null for the node's own commands. A wrapper must pass this on. */
    default @Nullable Requester requester() {
        return null;
    }

    /**
     * The reply for an earlier step of the same request. A rejection goes to this reply. The step's result is delivered
     * even if the client has disconnected.
     */
    default <B> Reply<B> forStep(Consumer<B> onResponse) {
        return new Reply<>() {
            @Override
            public void respond(B response) {
                onResponse.accept(response);
            }

            @Override
            public void reject(Rejection rejection) {
                Reply.this.reject(rejection);
            }

            @Override
            public @Nullable Requester requester() {
                return Reply.this.requester();
            }
        };
    }
}
