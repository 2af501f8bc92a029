package dev.seedlog.server.shard;

import java.util.List;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/**
 * Holds responses that may reveal new metadata until every shard has applied that metadata. Otherwise, a client could
 * send a request for a recreated topic to a shard that still has the old topic of the same name.
 */
public final class MetadataGate {

    private final long[] seen;
    /** The waiting actions, by their position in the queue. */
    private final TreeMap<Long, Held> held = new TreeMap<>();
    private long lastPosition;
    private IntPredicate isHealthy = shard -> true;
    private long shown;
    /** The latest change that removed a topic. */
    private long lastRemoval;
    private boolean open;

    /** An action that waits until all shards have applied a change. */
    private record Held(long change, Runnable then) {
    }

    /** Creates the gate on the control loop. */
    public MetadataGate(int shards) {
        this.seen = new long[shards];
    }

    /**
     * Starts a metadata change.
     *
     * @return its number, which the other shards confirm
     */
    public long changed(boolean removesTopic) {
        shown++;
        lastRemoval = removesTopic ? shown : lastRemoval;
        return shown;
    }

    /** Stops waiting for the other shards, which are stalled, unless they have missed the removal of a topic. */
    public void waitOnlyFor(List<Integer> healthyShards) {
        isHealthy = healthyShards::contains;
        passHeld();
    }

    /** Another shard has applied this change and all earlier ones. */
    public void seen(int shard, long change) {
        seen[shard] = change;
        passHeld();
    }

    /**
     * Runs an action when all shards have applied the current metadata, which may be immediately.
     *
     * @return cancels the action
     */
    public Runnable pass(Runnable then) {
        long position = ++lastPosition;
        held.put(position, new Held(shown, then));
        passHeld();
        return () -> held.remove(position);
    }

    /** Runs all waiting actions and opens the gate for good, because the node stops. */
    public void open() {
        open = true;
        passHeld();
    }

    private long seenByAll() {
        long all = shown;
        for (int shard = 0; shard < seen.length; shard++) {
            if (isHealthy.test(shard) || seen[shard] < lastRemoval) {
                all = Math.min(all, seen[shard]);
            }
        }
        return all;
    }

    private void passHeld() {
        long all = seenByAll();
        while (!held.isEmpty() && (open || held.firstEntry().getValue().change <= all)) {
            held.pollFirstEntry().getValue().then.run();
        }
    }
}
