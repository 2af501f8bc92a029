package dev.seedlog.sim.draw;

import dev.seedlog.simworld.Hits;

/**
 * The kinds of faults. Each seed draws which of them it has, and how often; {@code --without} disables some. See
 * specs/FAULTS.md.
 */
public enum FaultKind {
    /** A node is killed, between turns or within one. */
    KILL("kill", null),
    /** A machine loses its power, between turns or within one. */
    POWER_CUT("power-cut", null),
    /** A node is shut down and started again. */
    CLEAN_RESTART("clean-restart", null),
    /** A node is paused. */
    PAUSE("pause", Hits.Kind.LATE_AFTER_PAUSE),
    /** A client is paused. */
    CLIENT_PAUSE("client-pause", Hits.Kind.LATE_AFTER_PAUSE),
    /** Clocks run fast or slow. */
    CLOCK_DRIFT("clock-drift", Hits.Kind.DRIFTED),
    /** A wall clock is set forward, by up to some hours. */
    CLOCK_FORTH("clock-forth", Hits.Kind.WALL_FORTH),
    /** A wall clock is set back, by up to some hours. */
    CLOCK_BACK("clock-back", Hits.Kind.WALL_BACK),
    /** One direction between a node and a client is blocked briefly. */
    CLOG("clog", Hits.Kind.CLOGGED),
    /** A node is partitioned from one client, some or all. */
    PARTITION("partition", Hits.Kind.PARTITIONED),
    /** The same in one direction. */
    ONE_WAY_PARTITION("one-way-partition", Hits.Kind.ONE_WAY),
    /** Connections are reset. */
    RESET("reset", Hits.Kind.RESET),
    /** Connections become half-open. */
    HALF_OPEN("half-open", Hits.Kind.HALF_OPEN),
    /** A machine refuses new connections for a while. */
    REFUSE("refuse", Hits.Kind.REFUSED),
    /** Links are slow for a while. */
    SLOW_LINK("slow-link", Hits.Kind.DEGRADED),
    /** Links have random slow periods during the whole run. */
    SLOW_PERIODS("slow-periods", Hits.Kind.SLOW_PERIOD),
    /** Some connections deliver bytes in small pieces. */
    CHUNKS("chunks", Hits.Kind.CHUNKED),
    /** Flushes are slow for a while. */
    SLOW_DISK("slow-disk", Hits.Kind.SLOW_FLUSH),
    /** Flushes are blocked for a while. */
    STUCK_DISK("stuck-disk", Hits.Kind.STUCK_FLUSH),
    /** Reads of a log directory fail. */
    READ_ERROR("read-error", Hits.Kind.FAILED_READ),
    /** Writes to a log directory fail. */
    WRITE_ERROR("write-error", Hits.Kind.FAILED_WRITE),
    /** Flushes of a log directory fail. */
    FLUSH_ERROR("flush-error", Hits.Kind.FAILED_FLUSH),
    /** The disk is full for a while. */
    FULL_DISK("full-disk", Hits.Kind.DISK_FULL),
    /** Production code takes rare paths ({@code Faults.at}). */
    RARE_PATHS("rare-paths", null),
    /** A client is killed and started again without its state. */
    CLIENT_KILL("client-kill", null),
    /** A bit of a log flips, until it is repaired. */
    BIT_ROT("bit-rot", Hits.Kind.BIT_ROT),
    /** A part of a log was written to another place, until both places are repaired. */
    MISDIRECTED_WRITE("misdirected-write", Hits.Kind.MISDIRECTED),
    /** A node loses one or all of its log directories. */
    LOST_DISK("lost-disk", null),
    /** The leader of a partition fails, then the next one. */
    FAILOVER_CHAIN("failover-chain", null),
    /** A leader is partitioned from other nodes but not from clients. Another one is elected, and fails later. */
    ISOLATED_LEADER("isolated-leader", null),
    /** The active controller fails, then the next one or a node that has elected it. */
    CONTROLLER_CHAIN("controller-chain", null),
    /** All controllers lose their power during a commit. */
    BLACKOUT("blackout", null),
    /** A node is killed, and its machine loses its power soon after the restart. */
    RELAPSE("relapse", null),
    /** A node is killed, and checkpoints, indexes and leader epochs are deleted before the restart. */
    LOST_CHECKPOINTS("lost-checkpoints", null),
    /** An operator empties, deletes or restores a log, a segment or a log directory of a stopped broker. */
    CARELESS_OPERATOR("careless-operator", null);

    private final String id;
    private final Hits.Kind hit;

    FaultKind(String id, Hits.Kind hit) {
        this.id = id;
        this.hit = hit;
    }

    /** The name on the command line. */
    public String id() {
        return id;
    }

    /** The effect that the simulated world counts; null if the fault always has one. */
    public Hits.Kind hit() {
        return hit;
    }

    /** Whether it is a property of the whole run. */
    public boolean lasting() {
        return this == SLOW_PERIODS || this == CHUNKS || this == RARE_PATHS;
    }

    /** Whether it often has no effect, because no client reads the damage or the fault budget forbids it. */
    boolean hitsRarely() {
        return this == BIT_ROT || this == MISDIRECTED_WRITE || this == LOST_DISK || this == CARELESS_OPERATOR;
    }

    /** Whether it is a compound fault of clusters. */
    public boolean isOfClusters() {
        return this == FAILOVER_CHAIN || this == ISOLATED_LEADER || this == CONTROLLER_CHAIN || this == BLACKOUT;
    }

    /** The kind with this name, or null. */
    public static FaultKind of(String id) {
        for (FaultKind kind : values()) {
            if (kind.id.equals(id)) {
                return kind;
            }
        }
        return null;
    }
}
