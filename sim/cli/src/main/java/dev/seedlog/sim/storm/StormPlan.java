package dev.seedlog.sim.storm;

import dev.seedlog.env.RandomSource;
import dev.seedlog.env.SeededRandom;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The faults and node settings for a {@code storm} run, which injects faults into a real cluster. The plan is
 * determined by the seed, but the outcome is not, because processes, disks and sockets are real.
 *
 * @param faults the faults in chronological order
 * @param settings the configurations of all nodes
 */
public record StormPlan(List<PlannedFault> faults, Map<String, String> settings) {

    private static final long MILLI = 1_000_000;
    private static final long FIRST_NANOS = 3_000 * MILLI;
    private static final int QUIET_PERCENT = 15;
    private static final int LARGEST_CUT_BYTES = 20_000;

    /** Copies the collections. */
    public StormPlan {
        faults = List.copyOf(faults);
        settings = new TreeMap<>(settings);
    }

    /**
     * Generates a plan.
     *
     * @param nanos the duration of the workload; no fault starts later
     * @param kinds the kinds of faults; may be empty
     * @param tmpfsNode the node with a small disk
     */
    public static StormPlan generate(long seed, int nodes, long nanos, Collection<StormFault> kinds, int tmpfsNode) {
        RandomSource random = new SeededRandom(seed).fork("storm");
        List<StormFault> bag = new ArrayList<>();
        kinds.forEach(kind -> {
            for (int i = 0; i < kind.weight(); i++) {
                bag.add(kind);
            }
        });
        List<PlannedFault> faults = new ArrayList<>();
        RandomSource times = random.fork("strikes");
        long at = FIRST_NANOS;
        while (at < nanos && !bag.isEmpty()) {
            faults.add(plannedFault(times, at, bag, nodes, tmpfsNode));
            // Mostly one fault at a time, sometimes two or three, and some phases without.
            at += MILLI * (times.nextInt(100) < QUIET_PERCENT ? 8_000 + times.nextInt(8_000)
                    : 100 + times.nextInt(4_000));
        }
        return new StormPlan(faults, settings(random.fork("settings")));
    }

    private static PlannedFault plannedFault(RandomSource random, long at, List<StormFault> bag, int nodes,
            int tmpfsNode) {
        StormFault fault = bag.get(random.nextInt(bag.size()));
        Parties parties = new Parties(nodes);
        int node = fault == StormFault.FULL_DISK ? tmpfsNode : 1 + random.nextInt(nodes);
        long length = MILLI * pick(random, 100, 700, 2_000, 5_000, 12_000);
        int peer = switch (fault) {
            case PARTITION, ONE_WAY_PARTITION -> nodes == 1 || random.nextInt(2) == 0 ? Parties.ALL
                    : 1 + (node + random.nextInt(nodes - 1)) % nodes;
            case CLIENT_PARTITION -> random.nextInt(2) == 0 ? Parties.SOME_CLIENTS : parties.otherClients();
            case RESET, CUT, HALF_OPEN, SLOW_LINK -> random.nextInt(2) == 0 ? Parties.ALL
                    : random.nextInt(parties.count());
            default -> Parties.ALL;
        };
        int amount = fault == StormFault.CUT ? random.nextInt(LARGEST_CUT_BYTES) : pick(random, 3, 20, 100, 400);
        return new PlannedFault(at, fault, node, peer, length, amount);
    }

    private static Map<String, String> settings(RandomSource random) {
        Map<String, String> settings = new TreeMap<>();
        settings.put("offsets.topic.num.partitions", "5");
        settings.put("group.initial.rebalance.delay.ms", "0");
        // Retention must take effect within the run.
        settings.put("log.retention.check.interval.ms", "1000");
        settings.put("broker.session.timeout.ms", String.valueOf(pick(random, 6_000, 9_000)));
        settings.put("replica.lag.time.max.ms", String.valueOf(pick(random, 2_000, 10_000, 30_000)));
        settings.put("metadata.log.max.record.bytes.between.snapshots",
                String.valueOf(pick(random, 20_000, 20_971_520)));
        settings.put("seedlog.shards", String.valueOf(pick(random, 1, 2, 3)));
        settings.put("seedlog.fsync.acks", String.valueOf(random.nextInt(3) == 0));
        return settings;
    }

    private static int pick(RandomSource random, int... values) {
        return values[random.nextInt(values.length)];
    }
}
