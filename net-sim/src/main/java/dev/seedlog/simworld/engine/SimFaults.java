package dev.seedlog.simworld.engine;

import dev.seedlog.env.Faults;
import dev.seedlog.env.RandomSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Makes production code take legal but rarely used code paths, like FoundationDB's "buggify". For each path, the seed
 * determines whether the path is forced in this simulation, and how often. Only a subset is forced, because some paths
 * would prevent others from being reached.
 */
public final class SimFaults implements Faults {

    private static final int MAX_OFTEN_PERMILLE = 200;

    private final RandomSource random;
    private final int existsPermille;
    private final Map<String, Path> paths = new LinkedHashMap<>();
    private boolean active = true;

    private static final class Path {
        private final RandomSource random;
        private int permille;
        private long taken;

        private Path(RandomSource random) {
            this.random = random;
        }
    }

    SimFaults(RandomSource random, int existsPermille) {
        this.random = random;
        this.existsPermille = existsPermille;
    }

    @Override
    public boolean at(String id) {
        Path path = path(id);
        boolean take = active && RandomValues.chance(path.random, path.permille);
        if (take) {
            path.taken++;
        }
        return take;
    }

    /**
     * Randomly chooses how often a path is forced, in thousandths. The result is nonzero with probability
     * {@code permille}.
     */
    public static int generatePermille(RandomSource random, int permille) {
        return RandomValues.chance(random, permille) ? (int) RandomValues.between(random, 1, MAX_OFTEN_PERMILLE) : 0;
    }

    /** Forces a path with this probability, in thousandths, whatever the seed has decided. */
    public void force(String id, int permille) {
        path(id).permille = permille;
    }

    /** Disables or enables all forced paths. They are disabled while the cluster has to recover. */
    public void setActive(boolean active) {
        this.active = active;
    }

    /** The number of times that each path was taken, by id; 0 for those that were only asked for. */
    public Map<String, Long> taken() {
        Map<String, Long> counts = new TreeMap<>();
        paths.forEach((id, path) -> counts.put(id, path.taken));
        return counts;
    }

    private Path path(String id) {
        Path path = paths.get(id);
        if (path == null) {
            path = new Path(random.fork(id));
            path.permille = generatePermille(path.random, existsPermille);
            paths.put(id, path);
        }
        return path;
    }
}
