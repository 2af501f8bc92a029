package dev.seedlog.node.shard;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.forwarding.BrokerConnections;
import dev.seedlog.forwarding.BrokerRequests;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.directory.LogStore;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.MetadataDelta;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.node.reclaim.LogReclaimer;
import dev.seedlog.node.startup.NodeLimits;
import dev.seedlog.node.startup.StateLimit;
import dev.seedlog.record.Codecs;
import dev.seedlog.replica.DirectoryMoves;
import dev.seedlog.replica.Replica;
import dev.seedlog.replica.ReplicaManager;
import dev.seedlog.replica.Replication;
import dev.seedlog.replica.ReplicationThrottles;
import dev.seedlog.replica.background.ReplicaMetrics;
import dev.seedlog.replica.background.ReplicaTiers;
import dev.seedlog.replica.leader.LeaderAppender;
import dev.seedlog.replica.leader.ProducerBudget;
import dev.seedlog.replica.repair.BrokerSideRecovery;
import dev.seedlog.replica.repair.LogEndChecks;
import dev.seedlog.replica.repair.PeerLogs;
import dev.seedlog.replica.storage.LogDirectories;
import dev.seedlog.replica.storage.PartitionOwners;
import dev.seedlog.replica.storage.StartupLogLoader;
import dev.seedlog.request.TurnBudget;
import dev.seedlog.server.config.EffectiveBrokerConfigs;
import dev.seedlog.server.config.ImageTopicConfigs;
import dev.seedlog.server.service.TransactionVerifier;
import dev.seedlog.tier.TieredStorage;
import dev.seedlog.wire.extension.BrokerStatusField;
import dev.seedlog.wire.extension.StoreStatus;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Assembles the storage and replication components for the partitions on one shard: log directories, log recovery,
 * replicas, tiered storage and background maintenance. Each broker shard has its own instance. Client requests are
 * handled separately, by {@link ShardServing}.
 */
public final class DataPlane {

    private final Codecs codecs;
    private final TurnBudget turns;
    private final PartitionOwners owners;
    private final ShardControllerRequests controller;
    private final ReplicaManager replicas;
    private final TieredStorage tiers;
    private final ReplicaMetrics metrics;
    private final StartupLogLoader recovery;
    private final BackgroundTasks tasks;
    private final ShardConditions conditions;
    private final EffectiveBrokerConfigs brokerConfigs;
    private final StateLimit producerLimit;
    private final ProducerBudget producers;
    private final BrokerAuthentication authentications;
    private final ReplicationThrottles throttles;
    private final DirectoryMoves moves;
    private final BrokerConnections brokers;
    private final TransactionVerifier verifier;
    private final LogReclaimer reclaimer;
    private final KafkaLogEnds kafkaLogEnds;
    private final BrokerSideRecovery brokerSideRecovery;
    private final LogEndChecks logEndChecks;
    /** Null until {@link #start}. */
    private @Nullable String clusterId;

    public DataPlane(ShardEnv env, NodeConfig config, List<? extends LogStore> directories, MetadataView metadata,
            Codecs codecs, ShardControllerRequests controller, AuthenticationFailures authenticationFailures,
            Runnable onRecovered) {
        this.controller = controller;
        this.codecs = codecs;
        brokerConfigs = new EffectiveBrokerConfigs(config);
        LogDirectories all = new LogDirectories(directories, env.shards().self());
        ImageTopicConfigs configs = new ImageTopicConfigs(config, metadata);
        owners = new PartitionOwners(env.shards().self(), env.shards().count());
        authentications = new BrokerAuthentication(env, config, metadata, authenticationFailures);
        ShardEnv toBrokers = authentications.toBrokers();
        throttles = ReplicationThrottles.of(env, config, owners);
        producerLimit = NodeLimits.of(env, config).producerLimit(env.shards().self() == 0);
        producers =
                new ProducerBudget(() -> producerLimit.bytes(metadata.image().configs()) / owners.count(), env.clock());
        turns = new TurnBudget(config.config().getLong(BrokerConfigKeys.SEEDLOG_EVENT_LOOP_MAX_WORK),
                env.timers(), env.faults(), env.probes());
        LeaderAppender appender = new LeaderAppender(env.clock(), env.probes(), codecs, turns, producers);
        Replication replication = Replication.of(toBrokers, config, metadata, controller, throttles,
                appender.topicMetrics(), () -> clusterId);
        moves = new DirectoryMoves(all, replication.directories(), config.config(), env.clock(), env.timers());
        replicas = new ReplicaManager(config.nodeId(), all, configs, env.clock(), appender, owners, replication, moves);
        tiers = ReplicaTiers.connect(replicas, env, config, metadata, controller);
        producers.countIn(this::logs);
        metrics = new ReplicaMetrics(replicas, config.config().getBoolean(BrokerConfigKeys.SEEDLOG_METRICS_PARTITIONS),
                config.config().getInt(BrokerConfigKeys.TRANSACTION_MAX_TIMEOUT_MS));
        recovery = new StartupLogLoader(all, configs, replicas, env.timers(), () -> {
            replicas.recovered(this.recovery());
            onRecovered.run();
        });
        tasks = new BackgroundTasks(env, config, replicas, replication, codecs, turns.sliceWork(), controller);
        conditions = new ShardConditions(env, config.nodeId(), replicas, tasks);
        brokers = new BrokerConnections(toBrokers, config.nodeId(), () -> clusterId,
                config.interBrokerListenerName().orElseThrow(), metadata);
        verifier = new TransactionVerifier(env, brokers, metadata, config.config());
        reclaimer = new LogReclaimer(env, metadata, configs, all, brokers, codecs, turns.sliceWork());
        PeerLogs peers = LogEndQuery.through(brokers);
        kafkaLogEnds = new KafkaLogEnds(env, config.nodeId(), metadata, peers, controller);
        brokerSideRecovery =
                new BrokerSideRecovery(env, config.nodeId(), metadata, replicas, replication.directories(), peers);
        logEndChecks =
                new LogEndChecks(env, config.nodeId(), metadata, replicas, LogEndQuery.endOffsetsThrough(brokers),
                        config.config().getLong(BrokerConfigKeys.SEEDLOG_LOG_COMPARISON_TIMEOUT_MS));
    }

    StateLimit producerLimit() {
        return producerLimit;
    }

    /** A warning if this shard's producer state budget is nearly full. */
    Optional<String> producerWarning() {
        return producers.warning();
    }

    /** An estimate of the memory that the replicas and their producer ids take. */
    long stateBytes() {
        return replicas.directories().all().stream().filter(directory -> directory.health().isOnline())
                .map(LogStore::activity).mapToLong(activity -> (long) NodeLimits.REPLICA_BYTES * activity.logs()
                        + ProducerBudget.PRODUCER_BYTES * activity.producers())
                .sum();
    }

    /** This shard's contribution to the total size of the broker's quarantined files, in bytes. */
    long quarantinedBytes() {
        return tasks.quarantinedBytes();
    }

    List<BrokerStatusField.QuarantinedLogEntry> quarantinedLogs() {
        return reclaimer.keptLogs();
    }

    ShardConditions conditions() {
        return conditions;
    }

    StoreStatus storeStatus() {
        return tiers.status();
    }

    BrokerAuthentication authentications() {
        return authentications;
    }

    Codecs codecs() {
        return codecs;
    }

    public TurnBudget turnBudget() {
        return turns;
    }

    private List<PartitionLog> logs() {
        return replicas.all().stream().map(Replica::log).filter(log -> log != null).toList();
    }

    /** Applies the first complete metadata image. */
    public void start(MetadataImage image, String clusterId) {
        this.clusterId = clusterId;
        configure(image);
        tiers.start(clusterId);
        throttles.start(image);
        replicas.start(image);
        tasks.start(reclaimer);
        logEndChecks.schedule();
        brokerSideRecovery.schedule();
        kafkaLogEnds.schedule();
    }

    /** Applies a metadata change. */
    public void onMetadata(MetadataImage image, MetadataDelta delta) {
        if (delta.configs().stream().anyMatch(changed -> changed.type() == ConfigResource.BROKER)) {
            configure(image);
        }
        throttles.apply(image, delta);
        replicas.apply(image, delta);
        tiers.onMetadata(delta);
        if (!delta.partitions().isEmpty() || delta.before().cluster() != image.cluster()) {
            kafkaLogEnds.schedule();
            brokerSideRecovery.schedule();
            logEndChecks.schedule();
        }
    }

    /** Applies dynamic configurations. */
    private void configure(MetadataImage image) {
        Config config = brokerConfigs.of(image.configs());
        tasks.configure(config);
        reclaimer.configure(config);
        authentications.configure(config);
        verifier.configure(config);
        throttles.configure(config);
        tiers.configure(config);
        moves.configure(config, owners.count());
        replicas.directories().configure(config);
    }

    /** Sends requests from this shard to the active controller. */
    ShardControllerRequests controller() {
        return controller;
    }

    /** Sends requests from this shard to other brokers. */
    BrokerRequests brokers() {
        return brokers;
    }

    /** Verifies transactions for the partitions of this shard. */
    TransactionVerifier verifier() {
        return verifier;
    }

    public ReplicaManager replicas() {
        return replicas;
    }

    public StartupLogLoader recovery() {
        return recovery;
    }

    /** Reports the metrics of the shard's partitions. */
    public void report(MetricReport report) {
        metrics.report(report);
        throttles.report(report);
        tiers.report(report);
        tasks.report(report);
        verifier.report(report);
    }

    /** The mapping of partitions to shards. */
    public PartitionOwners owners() {
        return owners;
    }

    /** Stops the replicas, including leaders, and all background work. The caller closes the logs afterwards. */
    public void stop() {
        recovery.stop();
        tasks.stop();
        reclaimer.stop();
        turns.stop();
        tiers.stop();
        replicas.stop();
        kafkaLogEnds.stop();
        brokerSideRecovery.stop();
        logEndChecks.stop();
        brokers.close();
    }

    /** Writes the records appended in this event loop iteration, then completes the requests waiting for them. */
    public void endTurn() {
        replicas.endTurn();
        turns.endTurn();
        brokers.endTurn();
    }
}
