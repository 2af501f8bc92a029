package dev.seedlog.env;

import org.jspecify.annotations.Nullable;

/** Accepts or rejects connections. */
@FunctionalInterface
public interface Acceptor {

    /** Returns the handler of a new connection, or null to close it immediately. */
    @Nullable ConnectionHandler accept(Connection connection);
}
