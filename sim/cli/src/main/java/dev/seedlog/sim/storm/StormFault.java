package dev.seedlog.sim.storm;

/** The kinds of faults that can be injected into a real cluster. The names match the simulator's where possible. */
public enum StormFault {
    /** A node is killed and started again later. */
    KILL("kill", 5),
    /** All nodes are killed simultaneously and started again later. */
    KILL_ALL("kill-all", 1),
    /** A node is shut down and started again later. */
    CLEAN_RESTART("clean-restart", 2),
    /** A node is paused. */
    PAUSE("pause", 3),
    /** A node is partitioned from another one or from all. */
    PARTITION("partition", 3),
    /** The same in one direction. */
    ONE_WAY_PARTITION("one-way-partition", 2),
    /** Half of the clients are partitioned from a node. */
    CLIENT_PARTITION("client-partition", 2),
    /** Connections to a node are reset. */
    RESET("reset", 2),
    /** Connections to a node break after some bytes. */
    CUT("cut", 2),
    /** Connections to a node are half-open for a while. */
    HALF_OPEN("half-open", 2),
    /** A node refuses new connections for a while. */
    REFUSE("refuse", 2),
    /** Connections to a node are slow for a while. */
    SLOW_LINK("slow-link", 3),
    /** The disk of a node is full for a while. */
    FULL_DISK("full-disk", 2);

    private final String id;
    private final int weight;

    StormFault(String id, int weight) {
        this.id = id;
        this.weight = weight;
    }

    /** The name on the command line and in histories. */
    public String id() {
        return id;
    }

    /** The relative frequency. */
    int weight() {
        return weight;
    }

    /** Whether it has no duration. */
    boolean isMoment() {
        return this == RESET || this == CUT;
    }

    /** Whether it needs a running process. */
    boolean hitsProcess() {
        return this == KILL || this == CLEAN_RESTART || this == PAUSE || this == FULL_DISK;
    }
}
