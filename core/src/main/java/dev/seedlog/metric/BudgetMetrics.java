package dev.seedlog.metric;

import java.util.Optional;

/** Reports the usage, limit and rejection count of a resource budget ({@code kafka.server:type=Budget}). */
public final class BudgetMetrics {
    /** One user's new entries are rejected at 80%. The alert SeedlogBudgetNearlyExhausted has the same threshold. */
    private static final int WARNING_PERCENT = 70;

    private BudgetMetrics() {
    }

    /**
     * Reports a budget. If it has several accounts with the same limit, a node reports the largest.
     *
     * @param resource the value of the tag {@code resource}
     * @param rejections the number of requests that the budget has rejected
     */
    public static void report(MetricReport report, String resource, long used, long max, long rejections) {
        report.gauge(name("Used", resource), used, MetricValue.Merge.MAX);
        report.gauge(name("Max", resource), max, MetricValue.Merge.MAX);
        report.gauge(name("Rejections", resource), rejections);
    }

    /** The sentence that {@code seedlog status} shows for a budget; empty unless the budget is nearly full. */
    public static Optional<String> warning(String resource, String setting, long used, long max) {
        return 100.0 * used / max <= WARNING_PERCENT ? Optional.empty()
                : Optional.of("The budget " + resource + " is more than " + WARNING_PERCENT + "% full. Delete what is"
                        + " no longer needed, or raise " + setting + " as far as the heap size allows.");
    }

    public static MetricName name(String metric, String resource) {
        return MetricName.of("kafka.server", "Budget", metric, "resource", resource);
    }
}
