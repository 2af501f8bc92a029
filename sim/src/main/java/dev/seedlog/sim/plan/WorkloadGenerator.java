package dev.seedlog.sim.plan;

import static java.util.Objects.requireNonNull;

import dev.seedlog.client.ClientSettings;
import dev.seedlog.client.fetch.FetcherSettings;
import dev.seedlog.client.group.GroupProtocol;
import dev.seedlog.client.group.GroupSettings;
import dev.seedlog.client.produce.ProducerSettings;
import dev.seedlog.env.RandomSource;
import dev.seedlog.record.Compression;
import dev.seedlog.sim.workload.history.RegisterOp;
import dev.seedlog.sim.workload.plan.AdminAction;
import dev.seedlog.sim.workload.plan.AdminPlan;
import dev.seedlog.sim.workload.plan.ClientPlan;
import dev.seedlog.sim.workload.plan.ConsumerPlan;
import dev.seedlog.sim.workload.plan.MemberBehavior;
import dev.seedlog.sim.workload.plan.MemberPlan;
import dev.seedlog.sim.workload.plan.ProducerPlan;
import dev.seedlog.sim.workload.plan.TopicPlan;
import dev.seedlog.sim.workload.plan.WorkloadPlan;
import dev.seedlog.wire.Api;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Generates the client workload for a seed. */
public final class WorkloadGenerator {

    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1_000_000_000;
    private static final short FIRST_BY_ID = 13;
    private static final short[] PRODUCE_VERSIONS = {13, 13, 12, 9, 7, 3};
    private static final short[] FETCH_VERSIONS = {18, 17, 16, 13, 12, 11, 7, 4};

    private final Focus focus;
    private final RandomSource random;
    private final String prefix;
    private final long nanos;
    private final int sends;
    private final int minBackoffMs;
    /** Old versions of Produce and Fetch do not support zstd, so a run has either those versions or zstd. */
    private final boolean zstd;
    private final List<TopicPlan> topics = new ArrayList<>();

    /**
     * @param nanos the duration of the workload
     * @param sends the approximate number of batches
     * @param prefix the prefix of topics and groups
     */
    public WorkloadGenerator(RandomSource random, long nanos, int sends, String prefix) {
        this(Focus.EVERYTHING, random, nanos, sends, prefix);
    }

    WorkloadGenerator(Focus focus, RandomSource random, long nanos, int sends, String prefix) {
        this.focus = focus;
        this.minBackoffMs = focus.pick(Choice.MIN_BACKOFF_MS, random.fork("backoff"));
        this.prefix = prefix;
        this.random = random;
        this.nanos = nanos;
        this.sends = sends;
        this.zstd = chance(50);
    }

    /** Generates the workload plan. */
    public WorkloadPlan generate() {
        int topicCount = focus.pick(Choice.TOPICS, random);
        for (int i = 0; i < topicCount; i++) {
            topics.add(topic(prefix + "topic-" + i, i == 0 ? TopicPlan.Kind.KEPT : kind()));
        }
        List<ClientPlan> clients = new ArrayList<>();
        int producerCount = focus.pick(Choice.PRODUCERS, random);
        for (int i = 0; i < producerCount; i++) {
            clients.add(producer("producer-" + i, nanos * producerCount / sends));
        }
        int consumerCount = focus.pick(Choice.CONSUMERS, random);
        for (int i = 0; i < consumerCount; i++) {
            clients.add(consumer("consumer-" + i));
        }
        int groupCount = focus.includes(Choice.CONSUMER_GROUPS, random) ? between(1, 2) : 0;
        for (int i = 0; i < groupCount; i++) {
            clients.addAll(group(prefix + "group-" + i));
        }
        int adminCount = focus.includes(Choice.ADMINS, random) ? between(1, 2) : 0;
        for (int i = 0; i < adminCount; i++) {
            clients.add(admin("admin-" + i));
        }
        return new WorkloadPlan(topics, clients);
    }

    private TopicPlan.Kind kind() {
        return TopicPlan.Kind.values()[generate(TopicPlan.Kind.TRANSACTIONAL.ordinal())];
    }

    private TopicPlan topic(String name, TopicPlan.Kind kind) {
        Map<String, String> configs = new TreeMap<>();
        if (kind == TopicPlan.Kind.KEPT) {
            configs.put("retention.ms", "-1");
            configs.put(RegisterOp.CONFIG, String.valueOf(RegisterOp.value(0)));
        } else if (kind == TopicPlan.Kind.COMPACTED) {
            configs.put("cleanup.policy", "compact");
            configs.put("min.cleanable.dirty.ratio", List.of("0.01", "0.3", "0.5").get(generate(3)));
            configs.put("max.compaction.lag.ms", String.valueOf(pick(1_000, 30_000)));
            generateCompactionVariants(random.fork("compaction of " + name), configs);
        } else {
            int retentionMs = pick(-1, 5_000, 20_000);
            // The default also outlasts a run, although the records of such a topic are old (TopicPlan.isBackfilled).
            if (retentionMs >= 0 || random.fork("retention of " + name).nextInt(4) == 0) {
                configs.put("retention.ms", String.valueOf(retentionMs));
            }
            configs.put("retention.bytes", String.valueOf(pick(-1, 2_000, 20_000)));
        }
        if (chance(70) || kind != TopicPlan.Kind.KEPT) {
            configs.put("internal.segment.bytes", String.valueOf(pick(1_024, 4_096, 16_384, 65_536)));
        }
        if (chance(30)) {
            configs.put("segment.ms", String.valueOf(pick(1_000, 10_000)));
        }
        if (chance(60)) {
            configs.put("index.interval.bytes", String.valueOf(pick(0, 100, 1_000)));
        }
        if (chance(30)) {
            configs.put("flush.messages", String.valueOf(pick(1, 3, 20)));
        }
        if (chance(30)) {
            configs.put("flush.ms", String.valueOf(pick(50, 500, 5_000)));
        }
        if (chance(20)) {
            configs.put("compression.type",
                    List.of("gzip", "snappy", "lz4", "uncompressed", "zstd").get(generate(zstd ? 5 : 4)));
        }
        if (chance(20)) {
            configs.put("message.timestamp.type", "LogAppendTime");
        }
        return new TopicPlan(name, focus.pick(Choice.PARTITIONS, random), configs, kind);
    }

    /** Kafka Streams uses the first two variants for the changelog topics of windowed stores. */
    private static void generateCompactionVariants(RandomSource random, Map<String, String> configs) {
        if (random.nextInt(3) == 0) {
            configs.put("cleanup.policy", "compact,delete");
            configs.put("retention.ms", random.nextInt(2) == 0 ? "5000" : "20000");
        }
        if (random.nextInt(4) == 0) {
            configs.put("min.compaction.lag.ms", "1000");
        }
        if (random.nextInt(4) == 0) {
            // The topic is compacted only after an administrator has changed the policy.
            configs.put("cleanup.policy", "delete");
            configs.put("retention.ms", "20000");
        }
    }

    private ProducerPlan producer(String name, long meanPauseNanos) {
        boolean idempotent = chance(55);
        short acks = idempotent ? -1 : (short) pick(-1, 1, 1, 0);
        int inFlight;
        if (idempotent) {
            inFlight = between(1, 5);
        } else {
            inFlight = chance(80) ? 1 : between(2, 5);
        }
        ProducerSettings settings = new ProducerSettings(acks, idempotent, inFlight, 1_000 * between(1, 30),
                MILLI * pick(10, 50, 200), SECOND * pick(10, 30, 120));
        List<Compression> compressions = new ArrayList<>();
        compressions.add(Compression.NONE);
        if (chance(40)) {
            compressions.add(Compression.values()[generate(zstd ? 5 : 4)]);
        }
        Map<Api, Short> versions = new EnumMap<>(Api.class);
        short version = PRODUCE_VERSIONS[generate(PRODUCE_VERSIONS.length - (zstd ? 1 : 0))];
        versions.put(Api.PRODUCE, version);
        // Records stay well below the smallest segment.
        int records = pick(1, 5, 20);
        return new ProducerPlan(client(name, versions), settings, topicsFor(version >= FIRST_BY_ID), compressions,
                new ProducerPlan.Sizes(records, pick(10, 24, 700 / records), chance(40)), meanPauseNanos,
                between(2, 12));
    }

    private ConsumerPlan consumer(String name) {
        Map<Api, Short> versions = new EnumMap<>(Api.class);
        FetcherSettings settings = fetching(versions);
        return new ConsumerPlan(client(name, versions), settings,
                topicsFor(requireNonNull(versions.get(Api.FETCH)) >= FIRST_BY_ID),
                pick(300, 700, 1_000), chance(70), chance(40) ? SECOND * between(3, 20) : 0);
    }

    private FetcherSettings fetching(Map<Api, Short> versions) {
        short fetch = FETCH_VERSIONS[generate(FETCH_VERSIONS.length - (zstd ? 2 : 0))];
        versions.put(Api.FETCH, fetch);
        // If min_bytes exceeded max_bytes, every fetch would wait until its timeout.
        int minBytes = pick(1, 1, 500);
        int min = minBytes == 1 ? 300 : 600;
        return new FetcherSettings(pick(300, 500, 2_000, 10_000), minBytes, pick(2 * min, 10_000, 1 << 22),
                pick(min, 5_000, 1 << 20), chance(60) && fetch >= 7, MILLI * pick(20, 100, 500));
    }

    private List<MemberPlan> group(String name) {
        GroupProtocol protocol = GroupProtocol.values()[generate(2)];
        int sessionMs = pick(6_000, 10_000);
        // Members learn of a rebalance from a heartbeat, so a timeout below two heartbeat intervals would exclude them.
        int rebalanceMs = pick(8_000, 20_000, 60_000);
        int autoCommitMs = pick(0, 1_000, 5_000);
        boolean fromEarliest = chance(80);
        boolean ids = chance(50);
        List<String> read = topicsFor(ids);
        List<MemberPlan> members = new ArrayList<>();
        int count = between(1, 4);
        for (int i = 0; i < count; i++) {
            Map<Api, Short> versions = new EnumMap<>(Api.class);
            FetcherSettings fetching = fetching(versions);
            if (ids) {
                versions.put(Api.FETCH, (short) pick(18, 17, 13));
            } else {
                // Earlier API versions have no leader epochs, so a former leader could make a consumer restart from the
                // beginning.
                versions.put(Api.OFFSET_COMMIT, (short) pick(9, 8, 7, 6));
                versions.put(Api.OFFSET_FETCH, (short) pick(9, 8, 7, 6, 5));
                versions.put(Api.JOIN_GROUP, (short) pick(9, 7, 5, 4, 2));
                versions.put(Api.SYNC_GROUP, (short) pick(5, 4, 3, 1));
            }
            GroupSettings settings = new GroupSettings(name, null, sessionMs, rebalanceMs, sessionMs / 3, protocol,
                    fromEarliest, autoCommitMs);
            members.add(new MemberPlan(client(name + "-member-" + i, versions), fetching, settings, read,
                    chance(60) ? SECOND * between(8, 40) : 0, autoCommitMs == 0 || chance(30)
                            ? MILLI * pick(300, 2_000, 6_000) : 0,
                    MemberBehavior.STEADY));
        }
        return members;
    }

    private AdminPlan admin(String name) {
        Collection<AdminAction> actions = EnumSet.copyOf(AdminAction.usual());
        actions.removeIf(action -> chance(40));
        List<AdminAction> generated = new ArrayList<>(actions);
        generated.add(AdminAction.READ_REGISTER);
        return new AdminPlan(client(name, new EnumMap<>(Api.class)), MILLI * focus.pick(Choice.ADMIN_PAUSE_MS, random),
                generated);
    }

    /** Only clients that use topic ids get topics that may be deleted and created again. */
    private List<String> topicsFor(boolean ids) {
        List<String> names = new ArrayList<>();
        for (TopicPlan topic : topics) {
            if ((ids || !topic.churned()) && (names.isEmpty() || chance(80))) {
                names.add(topic.name());
            }
        }
        return names;
    }

    private ClientSettings client(String name, Map<Api, Short> versions) {
        return new ClientSettings(name, MILLI * pick(1_000, 3_000, 10_000),
                MILLI * Math.max(minBackoffMs, pick(5, 20, 100)),
                MILLI * pick(500, 1_000), versions);
    }

    private int between(int lowest, int highest) {
        return lowest + random.nextInt(highest - lowest + 1);
    }

    private boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    private int generate(int bound) {
        return random.nextInt(bound);
    }

    private int pick(int... values) {
        return values[random.nextInt(values.length)];
    }
}
