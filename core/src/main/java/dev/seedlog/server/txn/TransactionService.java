package dev.seedlog.server.txn;

import dev.seedlog.base.HeapBudget;
import dev.seedlog.base.Nanos;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.coordinator.CoordinatorLogSettings;
import dev.seedlog.coordinator.CoordinatorRuntime;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.machine.GroupStateMachine;
import dev.seedlog.machine.EntrySizes;
import dev.seedlog.machine.Reply;
import dev.seedlog.machine.UserBudget;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.InternalTopics;
import dev.seedlog.metadata.MetadataDelta;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.record.Compression;
import dev.seedlog.server.pipeline.ApiTable;
import dev.seedlog.server.service.BrokerService;
import dev.seedlog.server.service.BrokerShard;
import dev.seedlog.server.service.CoordinatorTopic;
import dev.seedlog.server.service.NewTopicSettings;
import dev.seedlog.txn.Transaction;
import dev.seedlog.txn.TransactionConfig;
import dev.seedlog.txn.TransactionRecord;
import dev.seedlog.txn.TransactionRecordCodec;
import dev.seedlog.txn.TransactionStateMachine;
import dev.seedlog.wire.message.AllocateProducerIdsRequest;
import dev.seedlog.wire.message.AllocateProducerIdsResponse;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Runs the transaction coordinators for the {@code __transaction_state} partitions that a shard leads, and allocates
 * producer ids.
 */
public final class TransactionService implements BrokerService {

    private static final String TOPIC = InternalTopics.TRANSACTION_STATE;
    private static final byte KEY_TYPE = 1;
    private static final long NO_EPOCH = -1;
    /** The default timeout of clients, after which they ignore the response. */
    private static final long COMMIT_TIMEOUT_MS = 30_000;

    private final BrokerShard shard;
    private final Config config;
    private final CoordinatorRuntime<GroupRecord, GroupStateMachine> groups;
    private final UserBudget budget;
    private final ProducerIdBlocks producerIds;
    private final MarkerDelivery markers;
    private final CoordinatorRuntime<TransactionRecord, TransactionStateMachine> coordinators;

    /**
     * @param groups the group coordinators, which get the markers of transactions with offsets
     * @param controller requests a block of producer ids from the active controller
     */
    public TransactionService(BrokerShard shard, CoordinatorRuntime<GroupRecord, GroupStateMachine> groups,
            BiConsumer<AllocateProducerIdsRequest, Reply<AllocateProducerIdsResponse>> controller) {
        this.shard = shard;
        this.groups = groups;
        config = shard.node().config();
        // The partitions of the topic divide seedlog.transaction.state.max.bytes.
        budget = shard.stateBudget(TOPIC, "transaction-bytes", BrokerConfigKeys.SEEDLOG_TRANSACTION_STATE_MAX_BYTES,
                HeapBudget.TRANSACTIONS);
        producerIds = new ProducerIdBlocks(reply -> controller.accept(producerIdsRequest(), reply));
        markers = new MarkerDelivery(shard.env(), shard.brokers(), shard.metadata(), this::complete);
        TransactionConfig transactionConfig = transactionConfig(config);
        coordinators = shard.startCoordinators(TOPIC, budget, () -> new TransactionStateMachine(transactionConfig,
                producerIds, markers.newSender(), shard.env().probes(), new EntrySizes(budget),
                shard.turnBudget().forScans()),
                new TransactionRecordCodec(), logSettings(config));
    }

    @Override
    public void register(ApiTable apis) {
        TransactionApis.register(apis, shard, coordinators, groups, producerIds);
    }

    public static CoordinatorTopic internalTopic(Config config) {
        Map<String, String> configs = new LinkedHashMap<>();
        configs.put("cleanup.policy", "compact");
        configs.put("compression.type", "uncompressed");
        configs.put("segment.bytes",
                String.valueOf(config.getInt(BrokerConfigKeys.TRANSACTION_STATE_LOG_SEGMENT_BYTES)));
        configs.put("unclean.leader.election.enable", "false");
        // transaction.state.log.num.partitions, transaction.state.log.replication.factor, transaction.state.log.min.isr
        // and transaction.state.log.segment.bytes apply only when the topic is created.
        ConfigKey minIsr = BrokerConfigKeys.TRANSACTION_STATE_LOG_MIN_ISR;
        NewTopicSettings settings = NewTopicSettings.of(config, BrokerConfigKeys.TRANSACTION_STATE_LOG_NUM_PARTITIONS,
                BrokerConfigKeys.TRANSACTION_STATE_LOG_REPLICATION_FACTOR, configs)
                .withMinIsr(config, minIsr, config.getInt(minIsr));
        // A producer can add a group's partition to a transaction before it looks for the group's coordinator.
        return new CoordinatorTopic(TOPIC, KEY_TYPE, settings, List.of(InternalTopics.CONSUMER_OFFSETS));
    }

    @Override
    public void onMetadata(MetadataDelta delta) {
        coordinators.onMetadata(delta);
    }

    @Override
    public void report(MetricReport report) {
        coordinators.report(report, "transaction-coordinator-metrics");
        markers.report(report);
        budget.report(report);
    }

    private void complete(Transaction transaction, Reply<Void> reply) {
        coordinators.submit(transaction.transactionalId(), machine -> machine.complete(transaction), reply);
    }

    private AllocateProducerIdsRequest producerIdsRequest() {
        int brokerId = shard.node().nodeId();
        BrokerImage self = shard.metadata().image().cluster().broker(brokerId);
        return AllocateProducerIdsRequest.builder().brokerId(brokerId)
                .brokerEpoch(self == null ? NO_EPOCH : self.epoch()).build();
    }

    private static TransactionConfig transactionConfig(Config config) {
        return new TransactionConfig(config.getInt(BrokerConfigKeys.TRANSACTION_MAX_TIMEOUT_MS),
                config.getInt(BrokerConfigKeys.TRANSACTION_ABORT_TIMED_OUT_TRANSACTION_CLEANUP_INTERVAL_MS),
                config.getInt(BrokerConfigKeys.TRANSACTIONAL_ID_EXPIRATION_MS),
                config.getInt(BrokerConfigKeys.TRANSACTION_REMOVE_EXPIRED_TRANSACTION_CLEANUP_INTERVAL_MS));
    }

    private static CoordinatorLogSettings logSettings(Config config) {
        return new CoordinatorLogSettings(Compression.NONE,
                config.getInt(BrokerConfigKeys.TRANSACTION_STATE_LOG_LOAD_BUFFER_SIZE),
                Nanos.ofMillis(COMMIT_TIMEOUT_MS));
    }
}
