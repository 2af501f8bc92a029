package dev.seedlog.node;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.NodeConfig;
import dev.seedlog.coordinator.CoordinatorLogSettings;
import dev.seedlog.coordinator.CoordinatorRuntime;
import dev.seedlog.coordinator.CoordinatorTools;
import dev.seedlog.coordinator.InternalTopics;
import dev.seedlog.env.RandomSource;
import dev.seedlog.env.RequestFailures;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.forwarding.BrokerRequests;
import dev.seedlog.group.GroupConfig;
import dev.seedlog.group.GroupCoordinatorMetrics;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.GroupRecordCodec;
import dev.seedlog.group.machine.GroupMachine;
import dev.seedlog.machine.StateBudget;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.MetadataDelta;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.Compression;
import dev.seedlog.replica.Replicas;
import dev.seedlog.server.txn.ProducerIdBlocks;
import dev.seedlog.server.txn.TransactionCoordinator;
import dev.seedlog.txn.TransactionConfig;
import dev.seedlog.txn.TransactionMachine;
import dev.seedlog.txn.TransactionRecord;
import dev.seedlog.wire.message.AllocateProducerIdsRequest;
import java.util.function.LongSupplier;

/** The group and transaction coordinators of a shard, and its producer ids. */
final class Coordinators {

    private static final long MS_PER_MINUTE = 60_000;
    private static final long NO_EPOCH = -1;
    /** The default timeout of clients, after which they ignore the response. */
    private static final long TRANSACTION_COMMIT_TIMEOUT_MS = 30_000;

    private final CoordinatorRuntime<GroupRecord, GroupMachine> groups;
    private final GroupCoordinatorMetrics groupMetrics;
    private final TransactionCoordinator transactions;
    private final ProducerIdBlocks producerIds;
    private final StateBudget groupBudget;
    private final StateBudget transactionBudget;

    /** Creates the coordinators without partitions. */
    Coordinators(ShardEnv env, NodeConfig config, MetadataView metadata, Codecs codecs, BrokerRequests brokers,
                 ShardControllerRequests controller) {
        groupMetrics = new GroupCoordinatorMetrics(env.clock()::nanoTime);
        NodeLimits limits = NodeLimits.of(env, config);
        groupBudget = new StateBudget("group-bytes", BrokerConfigKeys.SEEDLOG_GROUP_STATE_MAX_BYTES,
                perPartition(limits.groupBytes(), InternalTopics.CONSUMER_OFFSETS, metadata), env.clock());
        transactionBudget = new StateBudget("transaction-bytes", BrokerConfigKeys.SEEDLOG_TRANSACTION_STATE_MAX_BYTES,
                perPartition(limits.transactionBytes(), InternalTopics.TRANSACTION_STATE, metadata), env.clock());
        groups = groups(env, config.config(), metadata, codecs);
        producerIds = new ProducerIdBlocks(reply -> controller.allocateProducerIds(
                AllocateProducerIdsRequest.builder().brokerId(config.nodeId())
                        .brokerEpoch(brokerEpoch(config.nodeId(), metadata)).build(), reply));
        transactions = new TransactionCoordinator(InternalTopics.TRANSACTION_STATE, env, metadata, producerIds, brokers,
                transactionConfig(config.config()), tools(env, codecs, transactionLogs(config.config())),
                transactionBudget);
    }

    /** The partitions of an internal topic get equal shares, because failovers can make one broker lead all. */
    private static LongSupplier perPartition(long maxBytes, String topic, MetadataView metadata) {
        return () -> {
            TopicImage found = metadata.image().topics().topic(topic);
            return found == null ? maxBytes : maxBytes / Math.max(1, found.partitionCount());
        };
    }

    private static long brokerEpoch(int brokerId, MetadataView metadata) {
        BrokerImage self = metadata.image().cluster().broker(brokerId);
        return self == null ? NO_EPOCH : self.epoch();
    }

    CoordinatorRuntime<GroupRecord, GroupMachine> groups() {
        return groups;
    }

    CoordinatorRuntime<TransactionRecord, TransactionMachine> transactions() {
        return transactions.machines();
    }

    /** Producer ids for producers without transactions. */
    ProducerIdBlocks producerIds() {
        return producerIds;
    }

    /** Reports the coordinators. */
    void report(MetricReport report) {
        groups.report(report, "group-coordinator-metrics");
        groupMetrics.report(report);
        transactions.report(report);
        groupBudget.report(report, groups.maxSizeBytes());
        transactionBudget.report(report, transactions.machines().maxSizeBytes());
    }

    /** Starts to coordinate on the partitions that this shard leads. */
    void follow(Replicas replicas) {
        replicas.listen(groups);
        replicas.listen(transactions.machines());
    }

    /** Applies committed metadata. */
    void onMetadata(MetadataDelta delta) {
        groups.onMetadata(delta);
        transactions.machines().onMetadata(delta);
    }

    private CoordinatorRuntime<GroupRecord, GroupMachine> groups(ShardEnv env, Config config, MetadataView metadata,
                                                                 Codecs codecs) {
        GroupConfig groupConfig = groupConfig(config);
        RandomSource random = env.random().fork("groups");
        return new CoordinatorRuntime<>(InternalTopics.CONSUMER_OFFSETS, metadata::image,
                () -> new GroupMachine(groupConfig, random, groupMetrics, groupBudget), new GroupRecordCodec(),
                tools(env, codecs, offsetLogs(config)));
    }

    private static CoordinatorTools tools(ShardEnv env, Codecs codecs, CoordinatorLogSettings logs) {
        return new CoordinatorTools(env.clock(), env.timers(), env.faults(),
                new RequestFailures(env.clock(), env.probes()), codecs, logs);
    }

    private static CoordinatorLogSettings offsetLogs(Config config) {
        return new CoordinatorLogSettings(
                Compression.forId(config.getInt(BrokerConfigKeys.OFFSETS_TOPIC_COMPRESSION_CODEC)),
                config.getInt(BrokerConfigKeys.OFFSETS_LOAD_BUFFER_SIZE),
                Nanos.ofMillis(config.getLong(BrokerConfigKeys.OFFSETS_COMMIT_TIMEOUT_MS)));
    }

    private static GroupConfig groupConfig(Config config) {
        return new GroupConfig(config.getInt(BrokerConfigKeys.GROUP_MIN_SESSION_TIMEOUT_MS),
                config.getInt(BrokerConfigKeys.GROUP_MAX_SESSION_TIMEOUT_MS),
                config.getInt(BrokerConfigKeys.GROUP_INITIAL_REBALANCE_DELAY_MS),
                config.getInt(BrokerConfigKeys.GROUP_MAX_SIZE),
                config.getInt(BrokerConfigKeys.OFFSET_METADATA_MAX_BYTES),
                MS_PER_MINUTE * config.getInt(BrokerConfigKeys.OFFSETS_RETENTION_MINUTES),
                config.getLong(BrokerConfigKeys.OFFSETS_RETENTION_CHECK_INTERVAL_MS));
    }

    private static CoordinatorLogSettings transactionLogs(Config config) {
        return new CoordinatorLogSettings(Compression.NONE,
                config.getInt(BrokerConfigKeys.TRANSACTION_STATE_LOG_LOAD_BUFFER_SIZE),
                Nanos.ofMillis(TRANSACTION_COMMIT_TIMEOUT_MS));
    }

    private static TransactionConfig transactionConfig(Config config) {
        return new TransactionConfig(config.getInt(BrokerConfigKeys.TRANSACTION_MAX_TIMEOUT_MS),
                config.getInt(BrokerConfigKeys.TRANSACTION_ABORT_TIMED_OUT_TRANSACTION_CLEANUP_INTERVAL_MS),
                config.getInt(BrokerConfigKeys.TRANSACTIONAL_ID_EXPIRATION_MS),
                config.getInt(BrokerConfigKeys.TRANSACTION_REMOVE_EXPIRED_TRANSACTION_CLEANUP_INTERVAL_MS));
    }
}
