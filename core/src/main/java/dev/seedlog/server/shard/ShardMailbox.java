package dev.seedlog.server.shard;

import dev.seedlog.env.ShardMessage;
import dev.seedlog.env.Shards;
import java.util.ArrayList;
import java.util.List;

/**
 * The messages between this shard and others. All messages to a shard in a turn are sent as one batch at its end. The
 * next batch in the other direction acknowledges it; if there is none for long, an acknowledgement is sent alone. So
 * waiting requests take no space in mailboxes, and no shard is woken only for an acknowledgement. If a mailbox is full,
 * messages wait in order, and {@link #congested()} makes the shard stop reading requests.
 */
public final class ShardMailbox {

    /** The limit of messages that wait for the next batch. */
    static final int MAX_WAITING = 16;

    /** Receives the messages. */
    @FunctionalInterface
    public interface Recipient {

        /** Handles a message of another shard. */
        void onMessage(int fromShard, ShardMessage message);
    }

    private final Shards shards;
    private final Recipient recipient;
    private final Route[] routes;
    /** The number of unacknowledged batches, half of the mailbox, at which an acknowledgement is sent alone. */
    private final int maxOwed;

    /**
     * @param recipient receives the messages
     */
    public ShardMailbox(Shards shards, Recipient recipient) {
        this.shards = shards;
        this.recipient = recipient;
        this.maxOwed = Math.max(1, shards.capacity() / 2);
        this.routes = new Route[shards.count()];
        for (int i = 0; i < routes.length; i++) {
            routes[i] = new Route();
        }
    }

    /** The number of this shard. */
    public int self() {
        return shards.self();
    }

    /** The number of shards. */
    public int count() {
        return routes.length;
    }

    /** Sends a message at the end of the turn, or later if the other shard is congested. */
    public void send(int shard, ShardMessage message) {
        routes[shard].outgoing.add(message);
        routes[shard].urgent = true;
    }

    /** Sends a message with the next batch, whenever that is. The order is kept. */
    public void sendWithNext(int shard, ShardMessage message) {
        routes[shard].outgoing.add(message);
    }

    /** Sends waiting messages at the end of the turn. */
    public void sendWaiting(int shard) {
        routes[shard].urgent |= !routes[shard].outgoing.isEmpty();
    }

    /** Sends a message to all other shards. */
    public void sendToOthers(ShardMessage message) {
        for (int shard = 0; shard < routes.length; shard++) {
            if (shard != shards.self()) {
                send(shard, message);
            }
        }
    }

    /** Handles a batch. */
    public void onMail(int fromShard, ShardMessage mail) {
        MessageBatch batch = (MessageBatch) mail;
        if (!batch.receipt()) {
            routes[fromShard].owedReceipts++;
        }
        for (int i = 0; i < batch.mails().size(); i++) {
            recipient.onMessage(fromShard, batch.mails().get(i));
        }
    }

    /** Sends the batches of the turn. */
    public void endTurn() {
        for (int shard = 0; shard < routes.length; shard++) {
            routes[shard].endTurn(shard);
        }
    }

    /** Whether a mailbox of another shard is full. */
    public boolean congested() {
        for (Route route : routes) {
            if (route.full) {
                return true;
            }
        }
        return false;
    }

    /** The state between this shard and another. */
    private final class Route {
        private List<ShardMessage> outgoing = new ArrayList<>();
        private int owedReceipts;
        private boolean urgent;
        private boolean full;

        private void endTurn(int shard) {
            if (!urgent && outgoing.size() < MAX_WAITING && owedReceipts < maxOwed) {
                return;
            }
            if (owedReceipts > 0) {
                shards.reply(shard, owedReceipts, new MessageBatch(true, outgoing));
                owedReceipts = 0;
            } else if (!shards.trySend(shard, new MessageBatch(false, outgoing))) {
                full = true;
                return;
            }
            full = false;
            urgent = false;
            outgoing = new ArrayList<>();
        }
    }
}
