package dev.seedlog.server.admission;

import java.util.function.Consumer;

/** Decides whether the node accepts another connection. */
public interface ConnectionAdmission {

    /** The result. */
    enum Decision {
        /** Accepted. */
        TAKEN,
        /** Accepted above {@code max.connections}: a connection of another listener must be closed for it. */
        TAKEN_FOR_ANOTHER,
        /** Rejected, because a limit is reached. */
        REJECTED,
        /** The decision follows. */
        LATER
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
