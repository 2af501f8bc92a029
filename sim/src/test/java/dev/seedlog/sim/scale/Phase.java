package dev.seedlog.sim.scale;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.sim.cluster.ChangedPartition;
import dev.seedlog.sim.driver.SimulatedNode;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** One change of a {@link LargeCluster}: the replicas that the balancer copies, beside the fewest that must move. */
final class Phase {

    static final String HEAD = "| phase | brokers | replicas moved | minimum | kB moved | kB for equal shares"
            + " | replicas of a broker | virtual s |\n|---|--:|--:|--:|--:|--:|--:|--:|";

    /** The balancer may copy a quarter more than it must, and one in a hundred replicas for evenness. */
    private static final double MAX_EXCESS = 1.25;
    private static final double FREE_PART = 0.01;

    private final LargeCluster large;
    private long replicas;
    private long bytes;

    private Phase(LargeCluster large) {
        this.large = large;
    }

    /** Makes a change, waits until only the {@code holders} have replicas, and prints a row. */
    static void run(String name, LargeCluster large, List<SimulatedNode> holders, Runnable change) {
        Phase phase = new Phase(large);
        Map<Integer, Long> counts = large.loads(partition -> 1);
        long minReplicas = minimum(counts, holders);
        long minBytes = minimum(large.loads(large::sizeBytes), holders);
        long startNanos = large.cluster().nowNanos();
        large.cluster().servers().metadata()
                .whenNewer((before, after) -> ChangedPartition.forEach(before, after, phase::count));
        change.run();
        large.awaitRest(holders);
        Collection<Long> reached = large.loads(partition -> 1).values();
        System.out.println(String.format(Locale.ROOT, "| %s | %d | %,d | %,d | %,d | %,d | %d–%d | %d |", name,
                holders.size(), phase.replicas,
                minReplicas, phase.bytes / 1_000, minBytes / 1_000, Collections.min(reached), Collections.max(reached),
                Duration.ofNanos(large.cluster().nowNanos() - startNanos).toSeconds()));
        assertTrue(phase.replicas <= MAX_EXCESS * minReplicas + FREE_PART * sum(counts.values()),
                "too many replicas have moved");
    }

    private void count(ChangedPartition change) {
        long added = change.is().replicas().stream().filter(id -> !change.was().replicas().contains(id)).count();
        replicas += added;
        bytes += added * large.sizeBytes(change.partition());
    }

    /**
     * The load that the holders still need for an equal share among their peers, or that the others have if that is
     * more.
     */
    private static long minimum(Map<Integer, Long> loads, List<SimulatedNode> holders) {
        Collection<List<SimulatedNode>> groups = LargeCluster.peersAmong(holders);
        long total = sum(loads.values());
        long lacking = 0;
        long leaving = total;
        for (List<SimulatedNode> peers : groups) {
            for (SimulatedNode holder : peers) {
                long load = loads.getOrDefault(holder.id(), 0L);
                lacking += Math.max(0, total / groups.size() / peers.size() - load);
                leaving -= load;
            }
        }
        return Math.max(lacking, leaving);
    }

    private static long sum(Collection<Long> loads) {
        return loads.stream().mapToLong(Long::longValue).sum();
    }
}
