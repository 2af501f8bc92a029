package dev.seedlog.controller.budget;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.env.Clock;
import dev.seedlog.machine.StateBudget;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.ConfigsImage;
import dev.seedlog.metadata.InternalTopics;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.wire.metadata.ConfigRecord;
import dev.seedlog.wire.metadata.TopicRecord;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * Limits the size of the cluster metadata, because every node keeps it in its heap. Each category of metadata
 * ({@link MetadataAccount}) has a separate size limit.
 */
public final class MetadataBudget {
    private static final int SHARES = 64;
    private static final int TOPIC_SHARES = 32;
    private static final int ADMIN_SHARES = 24;
    private static final int TOKEN_SHARES = 8;
    /** Reserves 1/16 of the topic metadata limit, and of each broker's replica limit, for administrators. */
    private static final int RESERVED_PART = 16;

    private final Map<MetadataAccount.Kind, StateBudget> budgets = new EnumMap<>(MetadataAccount.Kind.class);
    private final ToLongFunction<ConfigsImage> maxBytes;
    private final long maxReplicas;

    /**
     * @param maxBytes returns {@code seedlog.metadata.max.bytes}, which is divided among the accounts
     * @param maxReplicas {@code seedlog.broker.max.replicas}, for brokers that announce no limit
     */
    public MetadataBudget(ToLongFunction<ConfigsImage> maxBytes, long maxReplicas, Clock clock) {
        this.maxBytes = maxBytes;
        this.maxReplicas = maxReplicas;
        add(MetadataAccount.Kind.TOPICS, "topic-bytes", clock);
        add(MetadataAccount.Kind.ADMIN, "admin-bytes", clock);
        add(MetadataAccount.Kind.TOKENS, "token-bytes", clock);
        add(MetadataAccount.Kind.OWNER_TOKENS, "owner-token-bytes", clock);
        budgets.put(MetadataAccount.Kind.REPLICAS,
                new StateBudget("broker-replicas", BrokerConfigKeys.SEEDLOG_BROKER_MAX_REPLICAS, clock));
    }

    private void add(MetadataAccount.Kind kind, String resource, Clock clock) {
        budgets.put(kind, new StateBudget(resource, BrokerConfigKeys.SEEDLOG_METADATA_MAX_BYTES, clock));
    }

    /**
     * Checks a decision's records against the limits. Capacity freed by one record is not credited to the other
     * records.
     *
     * @param isOfUser whether the request comes from a non-administrator client
     * @throws dev.seedlog.machine.RejectedException if an account would grow beyond its limit
     */
    public void admit(MetadataImage image, MetadataUsage usage, List<MetadataRecord> records, boolean isOfUser) {
        if (createsOnlyInternalTopics(records) || records.stream().allMatch(MetadataBudget::setsThisBudget)) {
            return;
        }
        Map<MetadataAccount, Long> growth = new TreeMap<>();
        for (MetadataRecord record : records) {
            MetadataCharges.of(image, record)
                    .forEach((account, charge) -> growth.merge(account, Math.max(0, charge), Long::sum));
        }
        growth.forEach((account, added) -> {
            long limit = limitOf(account, image);
            String reason = account.kind() == MetadataAccount.Kind.REPLICAS
                    ? " This is the limit of broker " + account.name() + "." : "";
            if (isOfUser
                    && (account.equals(MetadataAccount.TOPICS) || account.kind() == MetadataAccount.Kind.REPLICAS)) {
                reason += " Another " + limit / RESERVED_PART + " are reserved for administrators.";
                limit = withoutReserve(limit);
            }
            requireNonNull(budgets.get(account.kind())).admit(usage.of(account), limit, added, reason);
        });
    }

    /** The part of a limit that is available to non-administrators. */
    public static long withoutReserve(long limit) {
        return limit - limit / RESERVED_PART;
    }

    /** The number of replicas that a broker can hold. */
    public long maxReplicas(int brokerId, MetadataImage image) {
        return limitOf(MetadataAccount.replicasOf(brokerId), image);
    }

    private long limitOf(MetadataAccount account, MetadataImage image) {
        long ofKind = limitOf(account.kind(), image);
        BrokerImage broker = account.kind() == MetadataAccount.Kind.REPLICAS
                ? image.cluster().broker(Integer.parseInt(account.name())) : null;
        return broker == null ? ofKind : broker.maxReplicas().orElse(ofKind);
    }

    private long limitOf(MetadataAccount.Kind kind, MetadataImage image) {
        long shareBytes = maxBytes.applyAsLong(image.configs()) / SHARES;
        return switch (kind) {
            case TOPICS -> TOPIC_SHARES * shareBytes;
            case ADMIN -> ADMIN_SHARES * shareBytes;
            case TOKENS -> TOKEN_SHARES * shareBytes;
            case OWNER_TOKENS -> shareBytes;
            case REPLICAS -> maxReplicas;
        };
    }

    /** An operator must be able to raise a budget that is already full. There is only one such cluster-wide value. */
    private static boolean setsThisBudget(MetadataRecord record) {
        return record.value() instanceof ConfigRecord config
                && new ConfigResource(config.resourceType(), config.resourceName()).equals(ConfigResource.ALL_BROKERS)
                && config.name().equals(BrokerConfigKeys.SEEDLOG_METADATA_MAX_BYTES.name());
    }

    /**
     * Whether the records create only internal topics. Brokers create these topics on first use, and they are exempt
     * from the limits so that groups and transactions work in a full cluster.
     */
    private static boolean createsOnlyInternalTopics(List<MetadataRecord> records) {
        List<String> created = records.stream().filter(record -> record.value() instanceof TopicRecord)
                .map(record -> ((TopicRecord) record.value()).name()).toList();
        return !created.isEmpty() && created.stream().allMatch(InternalTopics::contains);
    }

    /** Reports the fullest account of each kind. */
    public void report(MetricReport report, MetadataImage image, MetadataUsage usage) {
        budgets.forEach((kind, budget) -> usage.accounts().filter(account -> account.kind() == kind)
                .max(Comparator.comparingDouble(account -> (double) usage.of(account) / limitOf(account, image)))
                .ifPresentOrElse(account -> budget.report(report, usage.of(account), limitOf(account, image)),
                        () -> budget.report(report, 0, limitOf(kind, image))));
    }

    /** Returns a sentence for each kind of account that is nearly full. */
    public List<String> warnings(MetadataImage image, MetadataUsage usage) {
        return usage.accounts().flatMap(account -> requireNonNull(budgets.get(account.kind()))
                .warning(usage.of(account), limitOf(account, image)).stream()).distinct().toList();
    }

    /** Returns a warning for each limit that the image exceeds. Other brokers' replica limits are ignored. */
    public List<String> excesses(MetadataImage image, int brokerId) {
        MetadataUsage usage = MetadataUsage.ofImage(image);
        return usage.accounts()
                .filter(account -> account.kind() != MetadataAccount.Kind.REPLICAS
                        || account.equals(MetadataAccount.replicasOf(brokerId)))
                .flatMap(account -> requireNonNull(budgets.get(account.kind()))
                        .excess(usage.of(account), limitOf(account.kind(), image)).stream())
                .toList();
    }
}
