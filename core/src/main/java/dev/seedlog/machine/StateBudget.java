package dev.seedlog.machine;

import dev.seedlog.base.RepeatedEvents;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.env.Clock;
import dev.seedlog.metric.BudgetMetrics;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.wire.ErrorCode;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits how much persistent state clients can make a node keep in memory and reload. The component that holds the
 * state tracks its size while applying records, and checks this budget before admitting a request that would add more.
 * Log replay and replication bypass the check, so a node can still start when its state exceeds the limit.
 */
public final class StateBudget {
    private static final Logger LOG = LoggerFactory.getLogger(StateBudget.class);
    private static final int STRING_OVERHEAD_BYTES = 48;

    private final String resource;
    private final ConfigKey key;
    private final Clock clock;
    private final RepeatedEvents warnings = new RepeatedEvents(LOG::warn);
    private long rejections;

    /**
     * @param resource the name in metrics and errors
     * @param key the setting from which the limit is derived
     */
    public StateBudget(String resource, ConfigKey key, Clock clock) {
        this.resource = resource;
        this.key = key;
        this.clock = clock;
    }

    /** An upper bound for the heap that a string takes; 0 for null. */
    public static long sizeBytes(@Nullable String text) {
        return text == null ? 0 : STRING_OVERHEAD_BYTES + (long) Character.BYTES * text.length();
    }

    /**
     * Admits growth of an account. No growth is always admitted, also above the limit.
     *
     * @param reason empty, or a space and sentences that explain the account's limit
     * @throws RejectedException with POLICY_VIOLATION if it would exceed the limit
     */
    public void admit(long used, long limit, long growth, String reason) {
        if (growth > 0 && used + growth > limit) {
            throw rejection(used, limit, growth, reason);
        }
    }

    /** Counts and logs a rejection, and returns it. {@code reason} is empty, or a space and a sentence. */
    RejectedException rejection(long used, long limit, long growth, String reason) {
        rejections++;
        String details = ": " + used + " of " + limit + " are used, and the request needs " + growth + " more." + reason
                + " Delete what is no longer needed, or raise " + key + " as far as the heap size allows.";
        warnings.add(clock.nanoTime(), "Rejected a request that exceeds the budget " + resource, details);
        return new RejectedException(ErrorCode.POLICY_VIOLATION,
                "The request exceeds the budget " + resource + details);
    }

    /** Reports the budget with the size and the limit of its fullest account. */
    public void report(MetricReport report, long used, long limit) {
        BudgetMetrics.report(report, resource, used, limit, rejections);
    }

    /** See {@link BudgetMetrics#warning}. */
    public Optional<String> warning(long used, long limit) {
        return BudgetMetrics.warning(resource, key.name(), used, limit);
    }

    /** The warning for state of this size that a node is about to load; empty if it is within the limit. */
    public Optional<String> excess(long used, long limit) {
        return used <= limit ? Optional.empty()
                : Optional.of("The budget " + resource + " is exceeded: " + used + " of " + limit + " are used. The"
                        + " node starts, but rejects requests that add state. Give it more heap, or raise " + key);
    }
}
