package dev.seedlog.sim.plan;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;

/**
 * The rates at which {@link FaultGenerator} generates faults. A fault kind that is in neither map never happens.
 *
 * @param meanNanos the mean time between two faults of a kind
 * @param lastingPermille for each fault kind that lasts the entire run, its probability in thousandths; for rare code
 *     paths, the fraction of paths that the simulator forces
 * @param inTurnPermille the fraction of kills and power cuts that are delayed until the node writes or reaches a rare
 *     code path, in thousandths
 * @param maxDownNanos the longest downtime of a node
 */
public record FaultMix(
        Map<FaultKind, Long> meanNanos, Map<FaultKind, Integer> lastingPermille, int inTurnPermille,
        long maxDownNanos) {
    /** Copies the maps. */
    public FaultMix {
        meanNanos = Collections.unmodifiableMap(copy(meanNanos));
        lastingPermille = Collections.unmodifiableMap(copy(lastingPermille));
    }

    /** The mean time between two faults of a kind, in nanoseconds; 0 if it never happens. */
    long mean(FaultKind kind) {
        return meanNanos.getOrDefault(kind, 0L);
    }

    int permille(FaultKind kind) {
        return lastingPermille.getOrDefault(kind, 0);
    }

    /** This mix with another mean time between the faults of a kind. */
    FaultMix with(FaultKind kind, long nanos) {
        Map<FaultKind, Long> more = copy(meanNanos);
        more.put(kind, nanos);
        return new FaultMix(more, lastingPermille, inTurnPermille, maxDownNanos);
    }

    private static <V> Map<FaultKind, V> copy(Map<FaultKind, V> values) {
        Map<FaultKind, V> copy = new EnumMap<>(FaultKind.class);
        copy.putAll(values);
        return copy;
    }
}
