package dev.seedlog.server.share;

import dev.seedlog.env.Timer;
import dev.seedlog.env.Timers;
import dev.seedlog.server.shard.ShardMailbox;
import java.util.ArrayDeque;

/**
 * Delivers {@link ShareMessage}s. One for this shard waits in a queue until its sender has returned. So completing one
 * request never runs inside the work of another (KAFKA-20505).
 */
final class ShareMailbox {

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

    ShareMailbox(ShardMailbox shards, Timers timers, Receiver receiver) {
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

    /** Delivers the queued messages now, which saves a turn. The caller is not in the middle of a change. */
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
