package dev.seedlog.sim.plan;

import dev.seedlog.env.RandomSource;
import dev.seedlog.env.SeededRandom;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * The area that a seed concentrates on. A focused seed leaves out the nodes, clients and faults that its area does not
 * need, so it reaches the area's rare states in a fraction of the CPU time. The table in {@code focuses.txt} defines
 * every focus.
 */
public enum Focus {
    /** Any combination of features and faults, to find the bugs between areas. */
    EVERYTHING,
    /** Five to nine brokers in three racks. */
    LARGE,
    /** Partition leader elections, the ISR and log truncation. */
    REPLICATION,
    /** The metadata quorum. */
    RAFT,
    /** Log recovery, retention, compaction and disk faults. */
    LOG,
    /** Classic, consumer and streams groups. */
    GROUPS,
    /** Transactions and exactly-once processing. */
    TRANSACTIONS,
    /** Share groups. */
    SHARE_GROUPS,
    /** Tiered storage. */
    TIERING,
    /** Hostile clients, quotas and memory limits. */
    OVERLOAD;

    private static final FocusTable TABLE = FocusTable.ofThisBuild();

    /** The focus that a seed has unless the user selects another focus. */
    public static Focus of(long seed) {
        RandomSource random = new SeededRandom(seed).fork("focus");
        List<Focus> weighted = Stream.of(values())
                .flatMap(focus -> Collections.nCopies(focus.pick(Choice.WEIGHT, random), focus).stream()).toList();
        return weighted.get(random.nextInt(weighted.size()));
    }

    /** The name on the command line and in the table, such as {@code share-groups}. */
    @Override
    public String toString() {
        return FocusTable.idOf(this);
    }

    /** Decides a choice whose cell is a probability. Consumes one random number. */
    boolean includes(Choice choice, RandomSource random) {
        return pick(choice, random) != 0;
    }

    /** Decides a choice whose cell lists numbers. Consumes one random number. */
    int pick(Choice choice, RandomSource random) {
        List<Integer> values = TABLE.valuesOf(this, choice);
        return values.get(random.nextInt(values.size()));
    }
}
