package dev.seedlog.server.admission;

import java.util.function.Consumer;

/** Decides whether the node accepts another connection. */
public interface ConnectionAdmission {

    /** The outcome of admission control for a new connection. */
    enum Decision {
        /** Accepted. */
        TAKEN,
        /** Accepted above {@code max.connections}: a connection of another listener must be closed for it. */
        TAKEN_FOR_ANOTHER,
        /** Rejected, because of a rate or of the limit of its address. */
        REJECTED,
        /** Rejected, unless another connection of its listener is closed. */
        LISTENER_FULL,
        /** Rejected, unless any other connection is closed. */
        NODE_FULL,
        /** Like {@link #NODE_FULL}, but because of the open file limit. */
        OUT_OF_DESCRIPTORS,
        /** The decision follows. */
        LATER;

        /** Whether the connection is not counted, and must be closed or ask again. */
        public boolean isRejection() {
            return this == REJECTED || this == LISTENER_FULL || this == NODE_FULL || this == OUT_OF_DESCRIPTORS;
        }
    }

    /**
     * Asks for a connection.
     *
     * @param listener the name of the listener
     * @param later receives the result after {@link Decision#LATER}
     */
    Decision ask(String listener, String address, Consumer<Decision> later);

    /** An accepted connection was closed. */
    void left(String listener, String address);
}
