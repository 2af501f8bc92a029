package dev.seedlog.controller.budget;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.TokenBucket;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.security.ClientQuota;
import dev.seedlog.metadata.security.QuotaKey;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.metric.MetricValue;
import dev.seedlog.metric.RecentRate;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tracks each client's usage of {@code controller_mutation_rate}. The usage is not carried over in a controller
 * failover.
 */
public final class MutationQuotas {

    private static final long DEFAULT_SAVING_NANOS = Nanos.ofSeconds(11);
    /**
     * Limits the number of tracked quotas, because each request scans all of them. Beyond this limit, a user's new
     * client ids share one quota.
     */
    private static final int MAX_USAGES = 1_000;

    /** The usage of a quota by the clients that share it. */
    private record Usage(String user, String clientId, TokenBucket bucket, RecentRate rate) {
    }

    private final Map<String, Usage> usages = new TreeMap<>();
    private long savingNanos = DEFAULT_SAVING_NANOS;

    /** Sets the time over which clients accumulate unused quota. */
    public void saveFor(long nanos) {
        savingNanos = nanos;
    }

    /**
     * The quota of a client.
     *
     * @param strict whether the client's version of the API knows THROTTLING_QUOTA_EXCEEDED
     */
    public MutationQuota of(String user, String clientId, boolean strict, MetadataImage image, long nowNanos) {
        ClientQuota own = image.security().quotas().isEmpty() ? null
                : ClientQuota.find(image.security().quotas(), QuotaKey.CONTROLLER_MUTATION_RATE, user, clientId);
        if (own == null) {
            return MutationQuota.NONE;
        }
        removeIdle(nowNanos);
        ClientQuota quota = usages.size() < MAX_USAGES || usages.containsKey(idOf(own)) ? own : own.ofOtherClientIds();
        // A burst may use the quota of controller.quota.window.num times controller.quota.window.size.seconds.
        Usage usage = usages.computeIfAbsent(idOf(quota),
                first -> new Usage(quota.user(), quota.clientId(), new TokenBucket(savingNanos, nowNanos),
                        new RecentRate(savingNanos, nowNanos)));
        usage.bucket.limit(nowNanos, quota.limit());
        return new MutationQuota(usage.bucket, usage.rate, nowNanos, strict);
    }

    private static String idOf(ClientQuota quota) {
        return quota.user() + "\n" + quota.clientId();
    }

    private void removeIdle(long nowNanos) {
        usages.values().removeIf(each -> each.bucket.isFull(nowNanos) && each.rate.perSecond(nowNanos) == 0);
    }

    /** Reports the clients that have used their quota recently. */
    public void report(MetricReport report, long nowNanos) {
        removeIdle(nowNanos);
        for (Usage usage : usages.values()) {
            MetricName name = MetricName.attribute("kafka.server", "ControllerMutation", "mutation-rate")
                    .ofClients(usage.user, usage.clientId);
            report.gauge(name, usage.rate.perSecond(nowNanos), MetricValue.Merge.SUM);
            report.gauge(name.named("tokens"), usage.bucket.left(nowNanos), MetricValue.Merge.SUM);
            report.gauge(name.named("throttle-time"), TokenBucket.toMillis(usage.bucket.nanosOwed(nowNanos)),
                    MetricValue.Merge.MAX);
        }
    }
}
