package dev.seedlog.node.shard;

import dev.seedlog.metadata.MetadataDelta;
import dev.seedlog.node.shard.ShardControlMessage.Changed;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends metadata changes to one shard, with backpressure. Every queued change retains a metadata image, so the queue of
 * a shard that stalls for days would otherwise exhaust the heap. A shard that has fallen behind gets the changes that
 * it missed as a single delta, as if the node had loaded a snapshot.
 */
final class ShardMetadataFeed {

    static final int MAX_UNCONFIRMED = 16;

    private final Consumer<Changed> shard;
    private int unconfirmed;
    /** The first and last change that were held back; both are null if every change was sent. */
    private @Nullable Changed firstHeld;
    private @Nullable Changed lastHeld;

    ShardMetadataFeed(Consumer<Changed> shard) {
        this.shard = shard;
    }

    void offer(Changed change) {
        firstHeld = firstHeld == null ? change : firstHeld;
        lastHeld = change;
        if (unconfirmed < MAX_UNCONFIRMED) {
            flush();
        }
    }

    void onApplied() {
        unconfirmed--;
        flush();
    }

    /** Sends the changes that were held back, so that they precede the next message to the shard. */
    void flush() {
        if (firstHeld != null && lastHeld != null) {
            MetadataDelta delta = firstHeld.number() == lastHeld.number() ? lastHeld.delta()
                    : firstHeld.delta().extendedTo(lastHeld.image());
            shard.accept(new Changed(lastHeld.image(), delta, lastHeld.offset(), lastHeld.number()));
            unconfirmed++;
            firstHeld = null;
            lastHeld = null;
        }
    }
}
