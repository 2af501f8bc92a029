package dev.seedlog.server.quota;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.TokenBucket;
import dev.seedlog.env.Clock;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.metadata.security.ClientQuota;
import dev.seedlog.metadata.security.QuotaEntity;
import dev.seedlog.metadata.security.QuotaKey;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.metric.RecentRate;
import dev.seedlog.request.ClientInfo;
import dev.seedlog.request.QuotaLookup;
import dev.seedlog.request.RequestContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * Tracks client quotas and their usage on a shard (KIP-13, KIP-124, KIP-219). Each connection caches its quota lookup
 * until the quotas change. Shards report their clients' quota usage to each other several times per second.
 */
public final class ShardQuotas implements ClientQuotas {

    private static final long REPORT_NANOS = Nanos.ofMillis(50);

    private static final double PERCENT_PER_NANO = 100 / 1e9;

    /** The heap that the usage of a quota takes, with the longest client id. */
    private static final int USAGE_BYTES = 1_024;

    private static final long NOT_THROTTLED = Long.MAX_VALUE;

    private final long maxUsages;
    private final Clock clock;
    private final MetadataView metadata;
    private final QuotaWindows windows;
    private final Consumer<UsageReport> otherShards;
    private final Timer report;
    private final Timer expiry;
    private final Map<UsageId, QuotaUsage> usages = new LinkedHashMap<>();
    private final List<QuotaUsage> unreported = new ArrayList<>();
    private TreePMap<QuotaEntity, TreePMap<String, Double>> quotas = TreePMap.empty();
    /** Lookups of an older generation are void. */
    private long generation;

    /**
     * Starts without usage.
     *
     * @param maxBytes the memory for usage; above it, new client ids of a user share one quota
     * @param otherShards sends reports to the other shards
     */
    public ShardQuotas(ShardEnv env, MetadataView metadata, QuotaWindows windows, long maxBytes,
            Consumer<UsageReport> otherShards) {
        this.maxUsages = maxBytes / USAGE_BYTES;
        this.clock = env.clock();
        this.metadata = metadata;
        this.windows = windows;
        this.otherShards = otherShards;
        this.report = env.timers().create("quota usage", this::report);
        this.expiry = env.timers().create("idle quotas", this::removeIdle);
    }

    @Override
    public @Nullable LimitedClient find(RequestContext context) {
        TreePMap<QuotaEntity, TreePMap<String, Double>> current = metadata.image().security().quotas();
        if (current != quotas) {
            quotas = current;
            generation++;
        }
        if (current.isEmpty() || context.client().principal() == null) {
            return null;
        }
        String clientId = context.clientId() == null ? "" : context.clientId();
        Lookup found = (Lookup) context.connection().quotas();
        if (found == null || !found.isCurrent(context.client(), clientId)) {
            found = new Lookup(context.client(), clientId, found);
            context.connection().quotas(found);
        }
        return found.isLimited() ? found : null;
    }

    @Override
    public @Nullable DeferredQuota findDeferred(String principalName, String clientId) {
        Limit produced = findLimit(QuotaKey.PRODUCER_BYTE_RATE, principalName, clientId);
        Limit requests = findLimit(QuotaKey.REQUEST_PERCENTAGE, principalName, clientId);
        return produced == null && requests == null ? null : new DeferredLimits(produced, requests);
    }

    private @Nullable Limit findLimit(QuotaKey key, String principalName, String clientId) {
        ClientQuota quota = ClientQuota.find(metadata.image().security().quotas(), key, principalName, clientId);
        return quota == null ? null : new Limit(usage(idOf(quota)), quota.limit());
    }

    /** Adds the usage of another shard. */
    public void onReport(UsageReport other) {
        long now = clock.nanoTime();
        for (UsageReport.Item item : other.items()) {
            TokenBucket bucket = usage(item.id()).bucket();
            bucket.limit(now, item.perSecond());
            bucket.take(now, item.amount());
        }
    }

    /** Reports the clients that have a quota and have used it recently. */
    public void report(MetricReport report) {
        long now = clock.nanoTime();
        usages.values().forEach(usage -> usage.report(report, now));
    }

    /** Stops the timers. */
    public void close() {
        report.stop();
        expiry.stop();
    }

    private UsageId idOf(ClientQuota quota) {
        UsageId own = new UsageId(quota.key(), quota.user(), quota.clientId());
        return usages.size() < maxUsages || usages.containsKey(own) ? own
                : new UsageId(quota.key(), quota.user(), quota.ofOtherClientIds().clientId());
    }

    private QuotaUsage usage(UsageId id) {
        if (!expiry.armed()) {
            expiry.startIn(windows.savingNanos());
        }
        return usages.computeIfAbsent(id, created -> {
            long now = clock.nanoTime();
            // A burst may use the quota of quota.window.num times quota.window.size.seconds.
            return new QuotaUsage(created, new TokenBucket(windows.savingNanos(), now),
                    new RecentRate(windows.savingNanos(), now));
        });
    }

    private void add(QuotaUsage usage, long now, double amount) {
        if (usage.add(now, amount)) {
            unreported.add(usage);
            if (!report.armed()) {
                report.startIn(REPORT_NANOS);
            }
        }
    }

    private void report() {
        List<UsageReport.Item> items = new ArrayList<>(unreported.size());
        unreported.forEach(usage -> items.add(new UsageReport.Item(usage.id(), usage.takeUnreported(),
                usage.bucket().perSecond())));
        unreported.clear();
        otherShards.accept(new UsageReport(items));
    }

    private void removeIdle() {
        long now = clock.nanoTime();
        if (usages.values().removeIf(usage -> usage.isIdle(now))) {
            generation++;
        }
        if (!usages.isEmpty()) {
            expiry.startIn(windows.savingNanos());
        }
    }

    /** The cached quotas for one connection. */
    private final class Lookup implements LimitedClient, QuotaLookup {
        private final long madeIn = generation;
        private final ClientInfo client;
        private final String clientId;
        private final @Nullable Limit produced;
        private final @Nullable Limit fetched;
        private final @Nullable Limit requests;
        /** The end of the last wait for the produce quota. A connection that has waited is not delayed again. */
        private long throttledUntilNanos = NOT_THROTTLED;

        private Lookup(ClientInfo client, String clientId, @Nullable Lookup earlier) {
            if (earlier != null && earlier.client.equals(client) && earlier.clientId.equals(clientId)) {
                throttledUntilNanos = earlier.throttledUntilNanos;
            }
            this.client = client;
            this.clientId = clientId;
            this.produced = find(QuotaKey.PRODUCER_BYTE_RATE);
            this.fetched = find(QuotaKey.CONSUMER_BYTE_RATE);
            this.requests = find(QuotaKey.REQUEST_PERCENTAGE);
        }

        private @Nullable Limit find(QuotaKey key) {
            return findLimit(key, client.requirePrincipal().name(), clientId);
        }

        private boolean isCurrent(ClientInfo ofRequest, String clientIdOfRequest) {
            return madeIn == generation && client == ofRequest && clientId.equals(clientIdOfRequest);
        }

        private boolean isLimited() {
            return produced != null || fetched != null || requests != null;
        }

        @Override
        public int admitProduce(int requestBytes) {
            if (produced == null) {
                return 0;
            }
            if (clock.nanoTime() < throttledUntilNanos && produced.isExhausted()) {
                return throttleProduce(produced);
            }
            throttledUntilNanos = NOT_THROTTLED;
            produced.charge(requestBytes);
            return 0;
        }

        private int throttleProduce(Limit limit) {
            int timeMs = limit.charge(0);
            throttledUntilNanos = timeMs == 0 ? NOT_THROTTLED : clock.nanoTime() + Nanos.ofMillis(timeMs);
            return timeMs;
        }

        @Override
        public boolean isFetchExhausted() {
            return fetched != null && fetched.isExhausted();
        }

        @Override
        public int charge(RequestContext context, QuotaClass quota, long workNanos) {
            int timeMs = requests == null ? 0 : (int) Math.min(requests.charge(workNanos * PERCENT_PER_NANO),
                    Nanos.toMillis(windows.lengthNanos()));
            if (quota == QuotaClass.PRODUCE && produced != null) {
                timeMs = Math.max(timeMs, throttleProduce(produced));
            } else if (quota == QuotaClass.FETCH && fetched != null) {
                timeMs = Math.max(timeMs,
                        fetched.charge(requireNonNull(context.response()).sizeBytes(context.version())));
            }
            return timeMs;
        }

        @Override
        public int maxFetchBytes() {
            return fetched == null ? Integer.MAX_VALUE
                    : (int) (fetched.perSecond * Nanos.toMillis(windows.savingNanos()) / 1_000);
        }
    }

    /** The two quotas that apply to deferred writes. */
    private record DeferredLimits(@Nullable Limit produced, @Nullable Limit requests) implements DeferredQuota {
        @Override
        public long delayNanos() {
            return Math.max(produced == null ? 0 : produced.deferredDelayNanos(),
                    requests == null ? 0 : requests.deferredDelayNanos());
        }

        @Override
        public void charge(long bytes, long workNanos) {
            if (produced != null && bytes > 0) {
                produced.chargeDeferred(bytes);
            }
            if (requests != null && workNanos > 0) {
                requests.chargeDeferred(workNanos * PERCENT_PER_NANO);
            }
        }
    }

    /** A quota and its usage. */
    private final class Limit {
        private final QuotaUsage usage;
        private final double perSecond;

        private Limit(QuotaUsage usage, double perSecond) {
            this.usage = usage;
            this.perSecond = perSecond;
        }

        /** Whether the debt exceeds a burst, which one request of one connection can cause. */
        private boolean isExhausted() {
            long now = clock.nanoTime();
            usage.bucket().limit(now, perSecond);
            return usage.bucket().nanosOwed(now) > windows.savingNanos();
        }

        private long deferredDelayNanos() {
            long now = clock.nanoTime();
            usage.bucket().limit(now, perSecond);
            return usage.deferredDelayNanos(now);
        }

        private void chargeDeferred(double amount) {
            charge(amount);
            usage.onDeferredWrite(amount);
        }

        /** Returns the throttle time in milliseconds. */
        private int charge(double amount) {
            long now = clock.nanoTime();
            usage.bucket().limit(now, perSecond);
            if (amount > 0) {
                add(usage, now, amount);
            }
            int timeMs = TokenBucket.toMillis(usage.bucket().nanosOwed(now));
            usage.throttled(timeMs);
            return timeMs;
        }
    }
}
