package dev.seedlog.replica.follower;

import dev.seedlog.log.PartitionLog;
import dev.seedlog.replica.served.ServedPartition;
import dev.seedlog.replica.served.WaitList;
import dev.seedlog.replica.served.Waiter;
import dev.seedlog.wire.ErrorCode;
import java.util.function.Consumer;

/**
 * Serves consumer fetches from a follower replica, for one leader epoch (KIP-392).
 *
 * <p>Consumers read up to the high watermark from the leader's last response, or from the checkpoint after a restart.
 * The records below that offset are only known to be committed if the follower is in the ISR, which
 * {@code ReplicaSelector} checks.
 */
public final class FollowerReadView extends ServedPartition {

    private final Consumer<FollowerReadView> onAwaited;
    private final WaitList waiters = new WaitList();
    private long shownHighWatermark;
    private long shownStartOffset;
    private boolean prefetched;

    /**
     * @param onAwaited called when a fetch starts to wait, so that the partition is checked at the end of each event
     *     loop iteration
     */
    public FollowerReadView(PartitionLog log, int leaderEpoch, Consumer<FollowerReadView> onAwaited) {
        super(log, leaderEpoch);
        this.onAwaited = onAwaited;
    }

    @Override
    public void await(Waiter waiter) {
        if (waiters.isEmpty()) {
            shownHighWatermark = highWatermark();
            shownStartOffset = log().logStartOffset();
            onAwaited.accept(this);
        }
        waiters.add(waiter);
    }

    /**
     * Wakes the waiting fetches if an offset has changed or cold records were loaded.
     *
     * @return whether fetches still wait
     */
    boolean wakeIfMoved() {
        if (prefetched || highWatermark() != shownHighWatermark || log().logStartOffset() != shownStartOffset) {
            prefetched = false;
            shownHighWatermark = highWatermark();
            shownStartOffset = log().logStartOffset();
            waiters.wake(this);
        }
        return !waiters.isEmpty();
    }

    /** Called when a prefetch has loaded records into the page cache. */
    public void onPrefetched() {
        prefetched = true;
    }

    /** Ends the leader epoch. Waiting fetches get the error. */
    public void end(ErrorCode why) {
        waiters.abort(this, why);
    }
}
