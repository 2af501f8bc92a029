package dev.seedlog.server.share;

import dev.seedlog.base.HeapBudget;
import dev.seedlog.base.Nanos;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.coordinator.CoordinatorLogSettings;
import dev.seedlog.coordinator.CoordinatorRuntime;
import dev.seedlog.env.Timer;
import dev.seedlog.machine.EntrySizes;
import dev.seedlog.machine.UserBudget;
import dev.seedlog.metadata.InternalTopics;
import dev.seedlog.metadata.MetadataDelta;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.record.Compression;
import dev.seedlog.server.pipeline.ApiTable;
import dev.seedlog.server.service.BrokerService;
import dev.seedlog.server.service.BrokerShard;
import dev.seedlog.server.service.CoordinatorTopic;
import dev.seedlog.server.service.NewTopicSettings;
import dev.seedlog.server.service.ShareStateClient;
import dev.seedlog.share.ShareRecord;
import dev.seedlog.share.ShareRecordCodec;
import dev.seedlog.share.ShareStateMachine;
import dev.seedlog.share.StateApis;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Runs the share coordinators on the partitions of {@code __share_group_state} that a shard leads. */
public final class ShareCoordinators implements BrokerService {

    private static final String TOPIC = InternalTopics.SHARE_GROUP_STATE;
    private static final String METRICS = "share-coordinator-metrics";

    private final BrokerShard shard;
    private final Config config;
    private final UserBudget budget;
    private final CoordinatorRuntime<ShareRecord, ShareStateMachine> coordinators;
    private final Timer pruning;
    private final StateWriteMetrics writes;

    public ShareCoordinators(BrokerShard shard) {
        this.shard = shard;
        config = shard.node().config();
        writes = new StateWriteMetrics(shard.env().clock());
        pruning = shard.env().timers().create("share state pruning", this::prune);
        // The partitions of the topic divide seedlog.share.state.max.bytes.
        budget = shard.stateBudget(TOPIC, "share-bytes", BrokerConfigKeys.SEEDLOG_SHARE_STATE_MAX_BYTES,
                HeapBudget.SHARE_STATES);
        coordinators = shard.startCoordinators(TOPIC, budget, this::newMachine, new ShareRecordCodec(), logSettings());
    }

    /**
     * {@code share.coordinator.state.topic.compression.codec}, {@code share.coordinator.load.buffer.size} and {@code
     * share.coordinator.write.timeout.ms}.
     */
    private CoordinatorLogSettings logSettings() {
        return new CoordinatorLogSettings(
                Compression.forId(config.getInt(BrokerConfigKeys.SHARE_COORDINATOR_STATE_TOPIC_COMPRESSION_CODEC)),
                config.getInt(BrokerConfigKeys.SHARE_COORDINATOR_LOAD_BUFFER_SIZE),
                Nanos.ofMillis(config.getInt(BrokerConfigKeys.SHARE_COORDINATOR_WRITE_TIMEOUT_MS)));
    }

    private ShareStateMachine newMachine() {
        if (!pruning.armed()) {
            schedulePruning();
        }
        return new ShareStateMachine(
                config.getInt(BrokerConfigKeys.SHARE_COORDINATOR_SNAPSHOT_UPDATE_RECORDS_PER_SNAPSHOT),
                config.getInt(BrokerConfigKeys.SHARE_COORDINATOR_COLD_PARTITION_SNAPSHOT_INTERVAL_MS),
                () -> shard.metadata().image().topics(), new EntrySizes(budget), shard.turnBudget().forScans());
    }

    /** Runs after each {@code share.coordinator.state.topic.prune.interval.ms}. */
    private void prune() {
        coordinators.prune(ShareStateMachine::firstNeededOffset);
        schedulePruning();
    }

    private void schedulePruning() {
        pruning.startIn(
                Nanos.ofMillis(config.getInt(BrokerConfigKeys.SHARE_COORDINATOR_STATE_TOPIC_PRUNE_INTERVAL_MS)));
    }

    @Override
    public void register(ApiTable apis) {
        StateApis.ALL.forEach(api -> new StateHandler<>(api, coordinators, writes).register(apis));
    }

    /**
     * Unless it is set, {@code share.coordinator.state.topic.replication.factor} is at most that of the offsets. So a
     * single node needs no setting. {@code share.coordinator.state.topic.min.isr}, {@code
     * share.coordinator.state.topic.num.partitions} and {@code share.coordinator.state.topic.segment.bytes} apply only
     * when the topic is created.
     */
    public static CoordinatorTopic internalTopic(Config config) {
        ConfigKey own = BrokerConfigKeys.SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR;
        ConfigKey ofOffsets = BrokerConfigKeys.OFFSETS_TOPIC_REPLICATION_FACTOR;
        ConfigKey replicas = config.isSet(own) || config.getInt(own) <= config.getInt(ofOffsets) ? own : ofOffsets;
        Map<String, String> configs = new LinkedHashMap<>();
        configs.put("cleanup.policy", "delete");
        configs.put("compression.type", "producer");
        configs.put("segment.bytes",
                String.valueOf(config.getInt(BrokerConfigKeys.SHARE_COORDINATOR_STATE_TOPIC_SEGMENT_BYTES)));
        configs.put("retention.ms", "-1");
        // A broker's log.retention.bytes would delete the snapshots of idle share partitions.
        configs.put("retention.bytes", "-1");
        NewTopicSettings settings = NewTopicSettings.of(config,
                BrokerConfigKeys.SHARE_COORDINATOR_STATE_TOPIC_NUM_PARTITIONS, replicas, configs);
        ConfigKey minIsr = BrokerConfigKeys.SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR;
        int cap = settings.replicas() > 0 ? settings.replicas() : Integer.MAX_VALUE;
        return new CoordinatorTopic(TOPIC, ShareStateClient.KEY_TYPE,
                settings.withMinIsr(config, minIsr, Math.min(cap, config.getInt(minIsr))), List.of());
    }

    @Override
    public void onMetadata(MetadataDelta delta) {
        coordinators.onMetadata(delta);
    }

    @Override
    public void report(MetricReport report) {
        MetricName bean = MetricName.attribute("kafka.server", METRICS, "");
        coordinators.report(report, METRICS);
        writes.report(report, bean);
        coordinators.forEachLogStart((partition, offset) -> {
            if (offset > 0) {
                report.gauge(
                        bean.named("last-pruned-offset").with("topic", TOPIC).with("partition", partition.toString()),
                        offset);
            }
        });
        budget.report(report);
    }

    @Override
    public void stop() {
        pruning.stop();
    }
}
