package dev.seedlog.replica.follower;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Tracks the follower replicas that have waiting consumers, so that only these replicas are checked for changes at the
 * end of each event loop iteration.
 */
public final class FollowerReads {

    private final Set<FollowerReadView> awaited = new LinkedHashSet<>();

    /** Adds a partition, because a consumer waits for it. */
    public void awaited(FollowerReadView partition) {
        awaited.add(partition);
    }

    /** Wakes the fetches whose partition has changed. */
    public void endTurn() {
        if (!awaited.isEmpty()) {
            List<FollowerReadView> looked = new ArrayList<>(awaited);
            for (FollowerReadView partition : looked) {
                if (!partition.wakeIfMoved()) {
                    awaited.remove(partition);
                }
            }
        }
    }
}
