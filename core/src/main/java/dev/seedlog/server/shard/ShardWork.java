package dev.seedlog.server.shard;

import dev.seedlog.env.ShardMessage;
import dev.seedlog.server.connection.ConnectionManager;

/**
 * Connects cross-shard request handling to a shard's event loop, and pauses client reads while the message queue to
 * another shard is full.
 */
public final class ShardWork {

    private final ShardMailbox mailbox;
    private final CrossShardRequests requests;
    private final IncomingRequests incoming;
    private final ConnectionManager clients;

    public ShardWork(ShardMailbox mailbox, CrossShardRequests requests, IncomingRequests incoming,
            ConnectionManager clients) {
        this.mailbox = mailbox;
        this.requests = requests;
        this.incoming = incoming;
        this.clients = clients;
        requests.setRetainedFrames(clients.retainedFrames());
    }

    /**
     * Handles a message.
     *
     * @return false if it is about something else
     */
    public boolean onMessage(int from, ShardMessage message) {
        return requests.onMessage(from, message) || incoming.onMessage(from, message);
    }

    /** Releases other shards' receive buffers, once this event loop iteration's writes have completed. */
    public void endTurn() {
        requests.endTurn();
        incoming.endTurn();
    }

    /**
     * Pauses the clients while another shard is congested. Called after this event loop iteration's messages have been
     * sent or queued.
     */
    public void mailLeft() {
        clients.holdBack(mailbox.congested());
        clients.holdBackSessions(mailbox.hasTooManyUnchargedBytes());
    }

    /** Stops handling requests of other shards, because the logs are closed next. */
    public void close() {
        incoming.close();
    }
}
