package dev.seedlog.server.shard;

import dev.seedlog.env.ShardMessage;
import dev.seedlog.env.Shards;
import java.util.ArrayList;
import java.util.List;

/**
 * Exchanges messages between this shard and the other shards. Messages for a shard are collected during an event loop
 * iteration and sent as one batch when the iteration ends.
 *
 * <p>The receiving shard acknowledges message batches. Acknowledgements are piggybacked on the next batch in the
 * opposite direction, and are sent separately only when many batches are unacknowledged. As a result, long-running
 * requests do not occupy mailbox slots, and a shard is rarely woken just for an acknowledgement. If the destination
 * mailbox is full, messages are queued in order and {@link #congested()} tells this shard to stop reading requests.
 */
public final class ShardMailbox {

    /** The limit of messages that wait for the next batch. */
    static final int MAX_WAITING = 16;
    /** The fraction of the heap for uncharged bytes, which is divided among all pairs of shards. */
    private static final int UNCHARGED_PART = 32;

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
    private final long maxUnchargedBytes;

    /**
     * @param recipient receives the messages
     */
    public ShardMailbox(Shards shards, Recipient recipient) {
        this.shards = shards;
        this.recipient = recipient;
        this.maxOwed = Math.max(1, shards.capacity() / 2);
        this.maxUnchargedBytes = shards.memoryBytes() / UNCHARGED_PART / shards.count() / shards.count();
        this.routes = new Route[shards.controlLoop() + 1];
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
        return shards.count();
    }

    /** See {@link Shards#controlLoop}. */
    public int controlLoop() {
        return shards.controlLoop();
    }

    /** Sends a message at the end of the event loop iteration, or later if the other shard is congested. */
    public void send(int shard, ShardMessage message) {
        sendWithNext(shard, message);
        routes[shard].urgent = true;
    }

    /** Sends a message with the next batch, whenever that is. The order is kept. */
    public void sendWithNext(int shard, ShardMessage message) {
        routes[shard].outgoing.add(message);
        routes[shard].sentBytes += message.unchargedBytes();
    }

    /** Sends waiting messages at the end of the event loop iteration. */
    public void sendWaiting(int shard) {
        routes[shard].urgent |= !routes[shard].outgoing.isEmpty();
    }

    /** Sends a message to all other shards, but not to the control loop. */
    public void sendToOthers(ShardMessage message) {
        for (int shard = 0; shard < count(); shard++) {
            if (shard != shards.self()) {
                send(shard, message);
            }
        }
    }

    /** Handles a batch. */
    public void onMail(int fromShard, ShardMessage mail) {
        MessageBatch batch = (MessageBatch) mail;
        routes[fromShard].countBytes(batch);
        if (!batch.receipt()) {
            routes[fromShard].owedReceipts++;
        }
        for (int i = 0; i < batch.mails().size(); i++) {
            recipient.onMessage(fromShard, batch.mails().get(i));
        }
    }

    /** Sends the batches collected during this event loop iteration. */
    public void endTurn() {
        for (int shard = 0; shard < routes.length; shard++) {
            routes[shard].endTurn(shard);
        }
    }

    /** Whether too many {@linkplain ShardMessage#unchargedBytes uncharged bytes} are queued for any other shard. */
    public boolean hasTooManyUnchargedBytes() {
        for (Route route : routes) {
            if (route.sentBytes - route.consumedBytes > maxUnchargedBytes) {
                return true;
            }
        }
        return false;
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

    /** The outgoing messages and pending acknowledgements for one other shard. */
    private final class Route {
        private List<ShardMessage> outgoing = new ArrayList<>();
        private int owedReceipts;
        private boolean urgent;
        private boolean full;
        /** The uncharged bytes sent on this route so far, and the part that the other shard has consumed. */
        private long sentBytes;
        private long consumedBytes;
        /** The uncharged bytes consumed from the other shard so far, and the part that it has been told about. */
        private long receivedBytes;
        private long confirmedBytes;

        private void countBytes(MessageBatch received) {
            consumedBytes = received.consumedBytes();
            receivedBytes = received.sentBytes();
            urgent |= receivedBytes - confirmedBytes > maxUnchargedBytes / 2;
        }

        private void endTurn(int shard) {
            if (!urgent && outgoing.size() < MAX_WAITING && owedReceipts < maxOwed) {
                return;
            }
            if (owedReceipts > 0) {
                shards.reply(shard, owedReceipts, new MessageBatch(true, outgoing, sentBytes, receivedBytes));
                owedReceipts = 0;
            } else if (!shards.trySend(shard, new MessageBatch(false, outgoing, sentBytes, receivedBytes))) {
                full = true;
                return;
            }
            confirmedBytes = receivedBytes;
            full = false;
            urgent = false;
            outgoing = new ArrayList<>();
        }
    }
}
