package dev.seedlog.replica.served;

import dev.seedlog.wire.ErrorCode;
import java.util.ArrayList;
import java.util.List;

/** The delayed requests, such as fetches, that are waiting for a partition to change, in order of arrival. */
public final class WaitList {

    private final List<Waiter> waiters = new ArrayList<>(0);
    private int doneEstimate;
    private boolean waking;

    /** Adds a request. It is removed when it is done. */
    public void add(Waiter waiter) {
        waiters.add(waiter);
        // Requests that have timed out are removed now and then; otherwise they would collect in a partition without
        // writes. The order must not change during {@link #wake}, where requests may be added.
        if (++doneEstimate > waiters.size() / 2 && !waking) {
            waiters.removeIf(Waiter::done);
            doneEstimate = 0;
        }
    }

    /** Whether no request waits. */
    public boolean isEmpty() {
        return waiters.isEmpty();
    }

    /** Notifies all requests and removes those that are done. */
    public void wake(ServedPartition partition) {
        waking = true;
        int count = waiters.size();
        // A notified request may end the epoch, which clears the list.
        for (int i = 0; i < Math.min(count, waiters.size()); i++) {
            Waiter waiter = waiters.get(i);
            if (!waiter.done()) {
                waiter.moved(partition);
            }
        }
        waking = false;
        waiters.removeIf(Waiter::done);
    }

    /** Notifies all requests of the end of the leader epoch, and removes them. */
    public void abort(ServedPartition partition, ErrorCode why) {
        List<Waiter> aborted = new ArrayList<>(waiters);
        waiters.clear();
        for (Waiter waiter : aborted) {
            if (!waiter.done()) {
                waiter.aborted(partition, why);
            }
        }
    }
}
