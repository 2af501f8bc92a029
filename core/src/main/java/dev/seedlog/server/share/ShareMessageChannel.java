package dev.seedlog.server.share;

import dev.seedlog.env.Timer;
import dev.seedlog.env.Timers;
import dev.seedlog.server.shard.ShardMailbox;
import java.util.ArrayDeque;

/**
 * Delivers {@link ShareMessage}s between shards or within a shard. A message for the local shard is queued until the
 * sending code has returned, so that one request is never completed in the middle of processing another request
 * (KAFKA-20505).
 */
final class ShareMessageChannel {

    private final ShardMailbox shards;
    private final Receiver receiver;
    private final ArrayDeque<ShareMessage> local = new ArrayDeque<>();
    private final Timer delivery;
    private boolean isDelivering;

    /** Handles the messages. */
    @FunctionalInterface
    interface Receiver {
        void onMessage(int fromShard, ShareMessage message);
    }

    ShareMessageChannel(ShardMailbox shards, Timers timers, Receiver receiver) {
        this.shards = shards;
        this.receiver = receiver;
        this.delivery = timers.create("share messages", this::deliver);
    }

    int self() {
        return shards.self();
    }

    int count() {
        return shards.count();
    }

    void send(int shard, ShareMessage message) {
        if (shard != shards.self()) {
            shards.send(shard, message);
            return;
        }
        local.add(message);
        if (!isDelivering && !delivery.armed()) {
            delivery.startIn(0);
        }
    }

    void sendToOthers(ShareMessage message) {
        shards.sendToOthers(message);
    }

    /**
     * Delivers the queued messages now instead of in the next event loop iteration. The caller must not be in the
     * middle of a state change.
     */
    void deliver() {
        if (isDelivering) {
            return;
        }
        isDelivering = true;
        delivery.stop();
        try {
            while (!local.isEmpty()) {
                receiver.onMessage(shards.self(), local.remove());
            }
        } finally {
            isDelivering = false;
        }
    }
}
