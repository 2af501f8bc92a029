package dev.seedlog.metric;

/** Reports the usage, limit and rejection count of a resource budget ({@code kafka.server:type=Budget}). */
public final class BudgetMetrics {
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

    public static MetricName name(String metric, String resource) {
        return MetricName.of("kafka.server", "Budget", metric, "resource", resource);
    }
}
