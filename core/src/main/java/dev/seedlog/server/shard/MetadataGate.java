package dev.seedlog.server.shard;

import java.util.ArrayDeque;

/**
 * Holds responses that may reveal new metadata until every shard has applied that metadata. Otherwise, a client could
 * send a request for a recreated topic to a shard that still has the old topic of the same name.
 */
public final class MetadataGate {

    private final long[] seen;
    private final ArrayDeque<Held> held = new ArrayDeque<>();
    private long shown;
    private boolean open;

    /** An action that waits until all shards have applied a change. */
    private record Held(long change, Runnable then) {
    }

    /** Creates the gate on the first shard. */
    public MetadataGate(int shards) {
        this.seen = new long[shards - 1];
    }

    /**
     * Starts a metadata change.
     *
     * @return its number, which the other shards confirm
     */
    public long changed() {
        return ++shown;
    }

    /** Another shard has applied this change and all earlier ones. */
    public void seen(int shard, long change) {
        seen[shard - 1] = change;
        passHeld();
    }

    /** Whether an action would have to wait. */
    public boolean isClosed() {
        return !open && seenByAll() < shown;
    }

    /** Whether an action waits. */
    public boolean isHolding() {
        return !held.isEmpty();
    }

    /** Runs an action when all shards have applied the current metadata, which may be immediately. */
    public void pass(Runnable then) {
        held.add(new Held(shown, then));
        passHeld();
    }

    /** Runs all waiting actions and opens the gate for good, because the node stops. */
    public void open() {
        open = true;
        passHeld();
    }

    private long seenByAll() {
        long all = shown;
        for (long each : seen) {
            all = Math.min(all, each);
        }
        return all;
    }

    private void passHeld() {
        long all = seenByAll();
        while (!held.isEmpty() && (open || held.peek().change <= all)) {
            held.poll().then.run();
        }
    }
}
