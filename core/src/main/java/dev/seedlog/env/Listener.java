package dev.seedlog.env;

import java.util.List;

/** A listening socket. The event loop that opened the socket decides which shards receive its connections. */
public interface Listener extends ListenerShare {

    /** Leaves new connections in the backlog until {@link #distributeTo}. */
    void hold();

    /** Gives new connections only to these shards' {@link Network#share}s, or closes them if there is none. */
    void distributeTo(List<Integer> shards);

    /** Ends all accepted connections. Their peers notice even if the shard that has the connection is blocked. */
    void disconnectAll();
}
