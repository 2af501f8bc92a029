package dev.seedlog.simworld.engine;

/** Signals that a simulation run failed because a simulated program threw an exception. */
public final class SimFailure extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String node;
    private final int shard;
    private final long timeNanos;

    public SimFailure(String node, int shard, long timeNanos, Throwable cause) {
        super("node " + node + ", shard " + shard + ", at " + timeNanos + " ns: " + cause, cause);
        this.node = node;
        this.shard = shard;
        this.timeNanos = timeNanos;
    }

    public String node() {
        return node;
    }

    public int shard() {
        return shard;
    }

    /** The virtual time. */
    public long timeNanos() {
        return timeNanos;
    }
}
