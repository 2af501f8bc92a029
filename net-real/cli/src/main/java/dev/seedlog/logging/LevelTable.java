package dev.seedlog.logging;

import static java.util.Objects.requireNonNull;

import dev.seedlog.env.LogLevels;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * The log levels configured for packages and loggers. A logger without an explicit level inherits the level of the
 * closest enclosing package, or else the root level.
 */
final class LevelTable {

    /** Above all levels, for {@code off}. */
    private static final int OFF = Integer.MAX_VALUE;

    private final Map<String, Integer> set;
    /** The levels that were looked up. */
    private final ConcurrentMap<String, Integer> effective = new ConcurrentHashMap<>();
    private final int root;

    /**
     * Only the root has a level.
     *
     * @param root the lowest printed level; null for none
     */
    LevelTable(@Nullable Level root) {
        this(Map.of(LogLevels.ROOT, root == null ? OFF : root.toInt()));
    }

    private LevelTable(Map<String, Integer> set) {
        this.set = set;
        this.root = requireNonNull(set.get(LogLevels.ROOT));
    }

    /** This table with another level for a logger or package; null removes it. */
    LevelTable with(String name, @Nullable Level level) {
        Map<String, Integer> changed = new TreeMap<>(set);
        if (level == null) {
            changed.remove(name);
        } else {
            changed.put(name, level.toInt());
        }
        return new LevelTable(changed);
    }

    boolean prints(Level wanted, String logger) {
        int lowest = set.size() == 1 ? root : cachedLevel(logger);
        return wanted.toInt() >= lowest;
    }

    /** A cache hit allocates nothing, because the produce and fetch paths check the authorizer's log level. */
    private int cachedLevel(String logger) {
        Integer cached = effective.get(logger);
        return cached != null ? cached : effective.computeIfAbsent(logger, this::find);
    }

    /** The names with a level of their own. */
    Iterable<String> names() {
        return set.keySet();
    }

    /** The level of a logger or package, in upper case. */
    String levelOf(String name) {
        int lowest = find(name);
        return lowest == OFF ? "OFF" : Level.intToLevel(lowest).name();
    }

    private int find(String logger) {
        for (String name = logger; !name.isEmpty(); name = name.substring(0, Math.max(0, name.lastIndexOf('.')))) {
            Integer own = set.get(name);
            if (own != null) {
                return own;
            }
        }
        return root;
    }
}
