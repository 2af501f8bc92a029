package dev.seedlog.env;

import dev.seedlog.base.HostPort;

/** A shard's registration for new connections on a listening socket; see {@link Network#share}. */
public interface ListenerShare {

    /** The bound address, with the actual port if port 0 was requested. */
    HostPort boundTo();

    /** Stops accepting. Accepted connections stay open. */
    void close();
}
