package dev.seedlog.server.shard;

import dev.seedlog.env.ShardMessage;
import dev.seedlog.server.connection.ConnectionManager;

/** The messages of a shard about requests. */
public final class ShardWork {

    private final ShardMailbox mailbox;
    private final ShardRequests requests;
    private final ConnectionManager clients;

    public ShardWork(ShardMailbox mailbox, ShardRequests requests, ConnectionManager clients) {
        this.mailbox = mailbox;
        this.requests = requests;
        this.clients = clients;
        requests.lendFrom(clients.loans());
    }

    /**
     * Handles a message.
     *
     * @return false if it is about something else
     */
    public boolean onMessage(int from, ShardMessage message) {
        if (message instanceof RequestMessage mail) {
            requests.onMail(from, mail);
            return true;
        }
        return false;
    }

    /** Returns loans, after the writes of the turn have returned. */
    public void endTurn() {
        requests.endTurn();
    }

    /**
     * Pauses the clients while another shard is congested. Called after the messages of the turn were sent or queued.
     */
    public void mailLeft() {
        clients.holdBack(mailbox.congested());
    }

    /** Stops handling requests of other shards, because the logs are closed next. */
    public void close() {
        requests.close();
    }
}
