package dev.seedlog.sim.plan;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.metadata.feature.ClusterFeatures;
import dev.seedlog.simworld.engine.SimOptions;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The settings of a {@link Plan}.
 *
 * @param node additional settings for all nodes
 * @param features the initial features of the cluster
 * @param world the speeds of network links, disks and event loop iterations; excludes slow network periods, message
 *     fragmentation and forced rare code paths, because the plan lists those as faults
 * @param durationNanos the time until the workload and the faults end
 * @param beyondBudget whether faults may destroy records that were acknowledged with acks=all
 * @param absentClients the optional clients that do not run, although the nodes are configured for them
 */
public record RunSettings(
        Map<String, String> node, ClusterFeatures features, SimOptions world, long durationNanos,
        boolean beyondBudget, List<OptionalClient> absentClients) {
    /** The configuration for flushed acknowledgements. */
    public static final String FLUSHED_ACKS = "seedlog.fsync.acks";
    static final String LOG_COMPARISON_TIMEOUT = "seedlog.log.comparison.timeout.ms";
    /** The configuration for authorization by ACLs. */
    public static final String AUTHORIZER = "authorizer.class.name";
    /** The configuration for the time over which clients accumulate unused quota. */
    public static final String QUOTA_WINDOWS = "quota.window.num";
    /** The configuration for tiered storage. */
    public static final String STORE_URL = "seedlog.remote.storage.url";
    /** The configuration for the number of shards. */
    public static final String SHARDS = "seedlog.shards";
    /** The first log directory of each node; most have no other. */
    public static final String FIRST_LOG_DIR = "/data";
    /** A log directory with its own file system. */
    public static final String MOUNTED_LOG_DIR = "/mounted";
    /** The configuration for the log directories. */
    public static final String LOG_DIRS = "log.dirs";

    static final Map<String, String> SHORT_TIMEOUTS = Map.of("broker.session.timeout.ms", "3000",
            "broker.heartbeat.interval.ms", "700", "replica.socket.timeout.ms", "3000");

    /** Copies the configurations, and sorts the absent clients. */
    public RunSettings {
        node = Collections.unmodifiableMap(new TreeMap<>(node));
        world = world.withLinkConditions(0, 0).withBuggify(0);
        absentClients = absentClients.stream().distinct().sorted().toList();
    }

    /** Settings with the latest features, a calm world and no duration, within the fault budget. */
    public static RunSettings of(Map<String, String> node) {
        return new RunSettings(node, ClusterFeatures.LATEST, SimOptions.calm(), 0, false, List.of());
    }

    /** Returns a copy with additional settings for all nodes. */
    public RunSettings with(Map<String, String> configs) {
        Map<String, String> more = new TreeMap<>(node);
        more.putAll(configs);
        return new RunSettings(more, features, world, durationNanos, beyondBudget, absentClients);
    }

    /** These settings with the default of a configuration. */
    RunSettings without(String key) {
        Map<String, String> fewer = new TreeMap<>(node);
        fewer.remove(key);
        return new RunSettings(fewer, features, world, durationNanos, beyondBudget, absentClients);
    }

    /** These settings with other speeds. */
    public RunSettings withWorld(SimOptions other) {
        return new RunSettings(node, features, other, durationNanos, beyondBudget, absentClients);
    }

    RunSettings withDurationNanos(long nanos) {
        return new RunSettings(node, features, world, nanos, beyondBudget, absentClients);
    }

    /** These settings with other initial features. */
    public RunSettings withFeatures(ClusterFeatures others) {
        return new RunSettings(node, others, world, durationNanos, beyondBudget, absentClients);
    }

    /** These settings, within or beyond the fault budget. */
    public RunSettings withBeyondBudget(boolean beyond) {
        return new RunSettings(node, features, world, durationNanos, beyond, absentClients);
    }

    /** Returns a copy in which the given optional clients are also disabled. */
    RunSettings withoutClients(List<OptionalClient> clients) {
        return new RunSettings(node, features, world, durationNanos, beyondBudget,
                Stream.concat(absentClients.stream(), clients.stream()).toList());
    }

    /** The log directories of each node. */
    public List<String> logDirs() {
        return List.of(node.getOrDefault(LOG_DIRS, FIRST_LOG_DIR).split(","));
    }

    /** Whether acknowledgements wait for a flush. */
    public boolean flushedAcks() {
        return Boolean.parseBoolean(node.get(FLUSHED_ACKS));
    }

    /** The time without heartbeats after which the controller fences a broker. */
    public long sessionTimeoutNanos() {
        ConfigKey key = BrokerConfigKeys.BROKER_SESSION_TIMEOUT_MS;
        return Nanos.ofMillis(Long.parseLong(node.getOrDefault(key.name(), key.defaultText())));
    }

    /** Whether nodes detect both failed brokers and dead replication connections within three seconds. */
    public boolean hasShortTimeouts() {
        return node.entrySet().containsAll(SHORT_TIMEOUTS.entrySet());
    }

    /** Whether the controller waits for log end reports much longer than any fault lasts. */
    public boolean awaitsAllLogEnds() {
        return Long.parseLong(node.getOrDefault(LOG_COMPARISON_TIMEOUT, "0")) >= Duration.ofHours(1).toMillis();
    }
}
