package dev.seedlog.env;

import dev.seedlog.base.HostPort;
import java.util.List;

/** A listening socket. */
public interface Listener {

    /** The bound address, with the actual port if port 0 was requested. */
    HostPort boundTo();

    /** Stops accepting. Accepted connections stay open. */
    void close();

    /** Leaves new connections in the backlog until {@link #distributeTo}. Not supported by a {@link Network#share}. */
    default void hold() {
        throw new UnsupportedOperationException("only the owner of a listener can hold connections");
    }

    /** Gives new connections only to these shards' {@link Network#share}s, or closes them if there is none. */
    default void distributeTo(List<Integer> shards) {
        throw new UnsupportedOperationException("only the owner of a listener can distribute connections");
    }

    /** Ends all accepted connections. Their peers notice even if the shard that has the connection is blocked. */
    default void disconnectAll() {
        throw new UnsupportedOperationException("only the owner of a listener can end its connections");
    }
}
