package dev.seedlog.sim.plan;

import dev.seedlog.simworld.engine.Hits;
import org.jspecify.annotations.Nullable;

/**
 * The kinds of faults that the simulator can inject. The seed determines which kinds occur in a run and how often, and
 * {@code --without} disables selected kinds. See specs/testing/fault-injection.md.
 */
public enum FaultKind {
    /** A node is killed with SIGKILL: between event loop iterations, during an iteration, or after a rare path. */
    KILL("kill", null, Scope.NODE, 3_000),
    /** A host loses power, at the same points as for {@link #KILL}. */
    POWER_CUT("power-cut", null, Scope.NODE, 3_000),
    /** A node is shut down and started again. */
    CLEAN_RESTART("clean-restart", null, Scope.NODE, 3_000),
    /** A node is paused, as in a garbage collection pause. */
    PAUSE("pause", Hits.Kind.LATE_AFTER_PAUSE, Scope.NODE, 15_000),
    /** A client is paused. */
    CLIENT_PAUSE("client-pause", Hits.Kind.LATE_AFTER_PAUSE, Scope.CLIENT, 15_000),
    /** Clocks run up to 20% too fast or too slow. */
    CLOCK_DRIFT("clock-drift", Hits.Kind.DRIFTED, Scope.MACHINE, 0),
    /**
     * A wall clock jumps forward by up to 2 hours. A node's clock may instead be 30 days ahead for up to 20 s, also
     * when the node restarts and takes over a partition. That error must not cause any deletion.
     */
    CLOCK_FORWARD("clock-forward", Hits.Kind.WALL_FORWARD, Scope.MACHINE, 0),
    /** A wall clock jumps back by up to 2 hours, or a node restarts with a clock that is briefly 30 days behind. */
    CLOCK_BACK("clock-back", Hits.Kind.WALL_BACK, Scope.MACHINE, 0),
    /** Traffic between two hosts is blocked briefly in one direction. */
    CLOG("clog", Hits.Kind.CLOGGED, Scope.NODE, 4_000),
    /**
     * A node is partitioned from some or all other nodes and clients. Without a variant, it is isolated from all other
     * nodes, but not from clients. After a third of the partitions, connections wait for TCP's retransmission backoff.
     */
    PARTITION("partition", Hits.Kind.PARTITIONED, Scope.NODE, 20_000),
    /** The same in one direction. */
    ONE_WAY_PARTITION("one-way-partition", Hits.Kind.ONE_WAY, Scope.NODE, 20_000),
    /** Connections are reset. */
    RESET("reset", Hits.Kind.RESET, Scope.NODE, 0),
    /** Connections silently drop all data. */
    HALF_OPEN("half-open", Hits.Kind.HALF_OPEN, Scope.NODE, 0),
    /** A host refuses new connections for a while. */
    REFUSE("refuse", Hits.Kind.REFUSED, Scope.NODE, 5_000),
    /** Links have up to 100 times the normal latency, and as little as 1/50 of the normal bandwidth. */
    SLOW_LINK("slow-link", Hits.Kind.DEGRADED, Scope.NODE, 10_000),
    /** Links have random slow periods during the whole run. */
    SLOW_PERIODS("slow-periods", Hits.Kind.SLOW_PERIOD, Scope.WHOLE_RUN, 0),
    /** Some connections deliver bytes in small pieces. */
    CHUNKS("chunks", Hits.Kind.CHUNKED, Scope.WHOLE_RUN, 0),
    /**
     * Flushes and prefetches are slow, and the page cache is emptied. A shard blocks for up to 20 ms whenever it
     * creates, renames or deletes a file, or reads an uncached page.
     */
    SLOW_DISK("slow-disk", Hits.Kind.SLOW_FLUSH, Scope.NODE, 5_000),
    /** Flushes and prefetches hang for a while. */
    STUCK_DISK("stuck-disk", Hits.Kind.STUCK_FLUSH, Scope.NODE, 8_000),
    /** Up to three reads in a log directory fail, or all reads do. */
    READ_ERROR("read-error", Hits.Kind.FAILED_READ, Scope.NODE, 15_000),
    /** Up to three writes in a log directory fail. Creating, renaming, truncating or deleting a file can fail too. */
    WRITE_ERROR("write-error", Hits.Kind.FAILED_WRITE, Scope.NODE, 15_000),
    /** Flushes of a log directory fail. */
    FLUSH_ERROR("flush-error", Hits.Kind.FAILED_FLUSH, Scope.NODE, 15_000),
    /** Another program fills the disk. It leaves at most 40 kB free, plus none, half or all of the node's reserve. */
    FULL_DISK("full-disk", Hits.Kind.DISK_FULL, Scope.NODE, 15_000),
    /** Production code takes rare paths ({@code Faults.at}). */
    RARE_PATHS("rare-paths", null, Scope.WHOLE_RUN, 0),
    /** A client is killed and started again without its state. */
    CLIENT_KILL("client-kill", null, Scope.KILLABLE_CLIENT, 12_000),
    /** A log file gets a flipped bit or an unreadable sector. Files other than segments may also be zeroed. */
    BIT_ROT("bit-rot", Hits.Kind.BIT_ROT, Scope.NODE, 12_000),
    /** A part of a log was written to another place, until both places are repaired. */
    MISDIRECTED_WRITE("misdirected-write", Hits.Kind.MISDIRECTED, Scope.NODE, 12_000),
    /** A node loses one or all of its log directories. */
    LOST_DISK("lost-disk", null, Scope.NODE, 3_000),
    /**
     * A partition leader fails, and then its successor fails, up to four times. If the fault budget allows, the leader
     * and a follower lose power together instead, and the other follower is killed.
     */
    FAILOVER_CHAIN("failover-chain", null, Scope.PARTITION_LEADER, 0),
    /**
     * A leader is cut off from its followers, but not from clients. Depending on the variant, it is also killed or
     * loses contact with the controller. After the election, the links are restored but slow, and the next leader fails
     * too.
     */
    ISOLATED_LEADER("isolated-leader", null, Scope.PARTITION_LEADER, 0),
    /** The active controller fails, then the next one or a node that has elected it. */
    CONTROLLER_CHAIN("controller-chain", null, Scope.ACTIVE_CONTROLLER, 0),
    /** All controllers lose their power during a commit. */
    BLACKOUT("blackout", null, Scope.ALL_CONTROLLERS, 0),
    /** A node is killed, and its host loses power soon after the restart. */
    POWER_CUT_AFTER_RESTART("power-cut-after-restart", null, Scope.NODE, 0),
    /** After a kill, half of the checkpoint and index files are deleted, emptied or truncated. */
    LOST_CHECKPOINTS("lost-checkpoints", null, Scope.NODE, 0),
    /** An operator empties, deletes or restores a log, a segment or a log directory of a stopped broker. */
    CARELESS_OPERATOR("careless-operator", null, Scope.BROKER, 3_000),
    /** The object store is down or full, throttles, or rejects requests. */
    STORE_OUTAGE("store-outage", Hits.Kind.STORE_FAILED, Scope.BROKER, 20_000),
    /** The object store is slow, loses responses, or applies writes after their timeout. */
    SLOW_STORE("slow-store", Hits.Kind.STORE_DELAYED, Scope.BROKER, 15_000),
    /** Object store responses have a flipped bit or are truncated. */
    BAD_STORE_READ("bad-store-read", Hits.Kind.STORE_MISREAD, Scope.BROKER, 10_000),
    /** Deletes or corrupts either a manifest or an object whose records the leader still has locally. */
    CORRUPT_OBJECT("corrupt-object", null, Scope.BROKER, 12_000),
    /** One or all brokers restart with an empty object store or an outdated copy of it. */
    WRONG_STORE("wrong-store", Hits.Kind.STORE_MISTAKEN, Scope.BROKER, 20_000),
    /** All operations in one log directory block for a while, which stalls the shards that use the directory. */
    FROZEN_DISK("frozen-disk", Hits.Kind.FROZEN, Scope.NODE, 15_000),
    /**
     * A node's DNS lookups take up to 10 s and may fail, and some of its connections are reset. Kerberos and plugin
     * calls take twice as long, and fail too.
     */
    DNS_OUTAGE("dns-outage", Hits.Kind.DNS_OUTAGE, Scope.NODE, 20_000),
    /**
     * A host gets a new address, and its connections go silent. It may instead swap addresses with another node, or
     * with a node of another cluster that has the same node id. DNS returns the old address for a while.
     */
    ADDRESS_CHANGE("address-change", Hits.Kind.HALF_OPEN, Scope.NODE, 20_000),
    /**
     * A leader's request to add a follower to the ISR is delayed. Meanwhile, the follower either loses its unflushed
     * records, or is fenced while a retry overtakes the request. The leader then fails.
     */
    LATE_ISR_EXPANSION("late-isr-expansion", null, Scope.PARTITION_LEADER, 0),
    /** A majority of the controllers lose their metadata, and an operator runs {@code seedlog recover}. */
    LOST_QUORUM("lost-quorum", null, Scope.ALL_CONTROLLERS, 0),
    /** A batch is corrupted in every replica, and an operator runs {@code seedlog discard-corrupt}. */
    CORRUPT_PARTITION("corrupt-partition", null, Scope.PARTITION_LEADER, 0);

    /** The set of targets from which the generator chooses for a fault kind. */
    enum Scope {
        NODE, BROKER, PARTITION_LEADER, ACTIVE_CONTROLLER, ALL_CONTROLLERS, CLIENT, KILLABLE_CLIENT, MACHINE, WHOLE_RUN
    }

    private final String id;
    private final Hits.@Nullable Kind hit;
    private final Scope scope;
    private final int maxDurationMs;

    FaultKind(String id, Hits.@Nullable Kind hit, Scope scope, int maxDurationMs) {
        this.id = id;
        this.hit = hit;
        this.scope = scope;
        this.maxDurationMs = maxDurationMs;
    }

    /** The name on the command line. */
    public String id() {
        return id;
    }

    /** The effect that the simulated world counts; null if the fault always has one. */
    public Hits.@Nullable Kind hit() {
        return hit;
    }

    /** Whether faults of this kind apply to the entire run. */
    public boolean lasting() {
        return scope == Scope.WHOLE_RUN;
    }

    Scope scope() {
        return scope;
    }

    /** The longest duration that is generated. */
    int maxDurationMs() {
        return maxDurationMs;
    }

    boolean hasDuration() {
        return maxDurationMs > 0;
    }

    /** Whether it may wait for a write or a rare path. */
    boolean hasTiming() {
        return this == KILL || this == POWER_CUT;
    }

    /** Whether it has random details besides its target, time and duration. */
    boolean hasVariants() {
        return switch (this) {
            case KILL, POWER_CUT, CLEAN_RESTART, PAUSE, CLIENT_PAUSE, CLIENT_KILL, STUCK_DISK, FROZEN_DISK -> false;
            default -> true;
        };
    }

    /** Whether a fault of this kind can have a target. */
    boolean accepts(Target target) {
        if (target instanceof Window) {
            return this == KILL || this == POWER_CUT || this == PARTITION || this == RESET;
        }
        boolean isNode = target instanceof Target.Node || target instanceof Target.Leader
                || target instanceof Target.ActiveController;
        return switch (scope) {
            case NODE, BROKER -> isNode || (this == BIT_ROT && target instanceof Target.MetadataLog);
            case PARTITION_LEADER -> target instanceof Target.Leader;
            case ACTIVE_CONTROLLER -> target instanceof Target.ActiveController;
            case ALL_CONTROLLERS -> target instanceof Target.AllControllers;
            case CLIENT, KILLABLE_CLIENT -> target instanceof Target.Client;
            case MACHINE -> isNode || target instanceof Target.Client;
            case WHOLE_RUN -> false;
        };
    }

    /** The mean interval between generated faults of this kind, as a percentage of the usual interval. */
    int gapPercent() {
        return switch (this) {
            // The fault budget often forbids the first two at their moment, and rotten bytes often stay unread.
            case LOST_DISK, CARELESS_OPERATOR, BIT_ROT -> 50;
            // It lasts until two elections are over, and the next one would be skipped meanwhile.
            case ISOLATED_LEADER -> 150;
            // Every client of the node waits for a request timeout.
            case ADDRESS_CHANGE -> 200;
            default -> 100;
        };
    }

    /** Whether it is a compound fault of clusters. */
    public boolean isOfClusters() {
        return this == FAILOVER_CHAIN || this == ISOLATED_LEADER || this == CONTROLLER_CHAIN || this == BLACKOUT
                || this == LATE_ISR_EXPANSION;
    }

    /** Whether the cluster recovers only if an operator follows a disaster recovery procedure. */
    public boolean isDisaster() {
        return this == LOST_QUORUM || this == CORRUPT_PARTITION;
    }

    /** Whether it needs tiered storage. */
    public boolean isOfStore() {
        return this == STORE_OUTAGE || this == SLOW_STORE || this == BAD_STORE_READ || this == CORRUPT_OBJECT
                || this == WRONG_STORE;
    }

    /** The kind with this name. */
    public static @Nullable FaultKind of(String id) {
        for (FaultKind kind : values()) {
            if (kind.id.equals(id)) {
                return kind;
            }
        }
        return null;
    }
}
