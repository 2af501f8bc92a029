package dev.seedlog.server.group;

import dev.seedlog.base.HeapBudget;
import dev.seedlog.base.Nanos;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.coordinator.CoordinatorLogSettings;
import dev.seedlog.coordinator.CoordinatorRuntime;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.group.DynamicGroupConfig;
import dev.seedlog.group.GroupConfig;
import dev.seedlog.group.GroupCoordinatorMetrics;
import dev.seedlog.group.GroupEnv;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.TopicTracker;
import dev.seedlog.group.machine.GroupRecordCodec;
import dev.seedlog.group.machine.GroupStateMachine;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.machine.EntrySizes;
import dev.seedlog.machine.Reply;
import dev.seedlog.machine.StateReclaimer;
import dev.seedlog.machine.UserBudget;
import dev.seedlog.metadata.InternalTopics;
import dev.seedlog.metadata.MetadataDelta;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.record.Compression;
import dev.seedlog.server.config.EffectiveBrokerConfigs;
import dev.seedlog.server.config.ImageTopicConfigs;
import dev.seedlog.server.pipeline.ApiTable;
import dev.seedlog.server.service.BrokerService;
import dev.seedlog.server.service.BrokerShard;
import dev.seedlog.server.service.CoordinatorTopic;
import dev.seedlog.server.service.NestedRequests;
import dev.seedlog.server.service.NewTopicSettings;
import dev.seedlog.server.service.ShareStateClient;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** Runs the group coordinators for the {@code __consumer_offsets} partitions that a shard leads. */
public final class GroupService implements BrokerService {

    private static final String TOPIC = InternalTopics.CONSUMER_OFFSETS;
    private static final byte KEY_TYPE = 0;
    private static final long MS_PER_MINUTE = 60_000;

    private final BrokerShard shard;
    private final NestedRequests nested;
    private final ShareStateClient shareStates;
    private final Config config;
    private final GroupCoordinatorMetrics coordinatorMetrics;
    private final UserBudget budget;
    private final CoordinatorRuntime<GroupRecord, GroupStateMachine> coordinators;
    private final GroupMetrics groupMetrics;
    private final GroupEnv groupEnv;

    /** {@code nested} creates the internal topics of streams groups. */
    public GroupService(BrokerShard shard, NestedRequests nested, ShareStateClient shareStates) {
        this.shareStates = shareStates;
        this.nested = nested;
        ShardEnv env = shard.env();
        this.shard = shard;
        config = shard.node().config();
        coordinatorMetrics = new GroupCoordinatorMetrics(env.clock()::nanoTime, GroupMetrics.modernTypes());
        // The partitions of the topic divide seedlog.group.state.max.bytes.
        budget = shard.stateBudget(TOPIC, "group-bytes", BrokerConfigKeys.SEEDLOG_GROUP_STATE_MAX_BYTES,
                HeapBudget.GROUPS);
        GroupConfig groupConfig = groupConfig(config);
        ImageTopicConfigs topicConfigs = new ImageTopicConfigs(shard.node(), shard.metadata());
        groupEnv = new GroupEnv(env.random().fork("groups"), env.probes(), new TopicTracker(shard.metadata().image()),
                new DynamicGroupConfig(shard.metadata(), new EffectiveBrokerConfigs(shard.node())::of),
                topic -> retentionMs(topicConfigs.log(topic)));
        coordinators = shard.startCoordinators(TOPIC, budget,
                () -> new GroupStateMachine(groupConfig, groupEnv, coordinatorMetrics, new EntrySizes(budget),
                        shard.turnBudget().forScans()),
                new GroupRecordCodec(), logSettings(config));
        // The reclaimer tries again after a rejection.
        StateReclaimer.start(budget, env.timers(), shard.turnBudget().forScans(),
                id -> coordinators.submit(id, groups -> groups.reclaim(id), Reply.of(_ -> {}, _ -> {})));
        groupMetrics = new GroupMetrics(coordinators,
                new EndOffsets(shard.replicas(), shard.metadata(), shard.brokers(), env.timers()),
                config.getBoolean(BrokerConfigKeys.SEEDLOG_METRICS_PARTITIONS));
    }

    /** The group coordinators of this shard. */
    public CoordinatorRuntime<GroupRecord, GroupStateMachine> coordinators() {
        return coordinators;
    }

    @Override
    public void register(ApiTable apis) {
        ShareStateChanges changes = new ShareStateChanges(coordinators, shareStates, shard.env().clock());
        GroupApis.register(apis, shard, coordinators, changes);
        new ShareGroupHandlers(coordinators, changes, shard.metadata()).register(apis);
        new ShareOffsetsHandlers(coordinators, changes, shard).register(apis);
        new DescribeShareGroupOffsetsHandler(coordinators, shareStates, shard).register(apis);
        new ConsumerGroupHandlers(coordinators, groupEnv.settings(), shard.partitions().grants()).register(apis);
        new StreamsGroupHandlers(coordinators, groupEnv.settings(), nested).register(apis);
    }

    public static CoordinatorTopic internalTopic(Config config) {
        Map<String, String> configs = new LinkedHashMap<>();
        configs.put("cleanup.policy", "compact");
        configs.put("compression.type", "producer");
        // offsets.topic.segment.bytes, offsets.topic.num.partitions and offsets.topic.replication.factor apply only
        // when the topic is created.
        configs.put("segment.bytes", String.valueOf(config.getInt(BrokerConfigKeys.OFFSETS_TOPIC_SEGMENT_BYTES)));
        NewTopicSettings settings = NewTopicSettings.of(config, BrokerConfigKeys.OFFSETS_TOPIC_NUM_PARTITIONS,
                BrokerConfigKeys.OFFSETS_TOPIC_REPLICATION_FACTOR, configs);
        return new CoordinatorTopic(TOPIC, KEY_TYPE, settings, List.of());
    }

    @Override
    public void onMetadata(MetadataDelta delta) {
        groupEnv.topics().onMetadata(delta);
        coordinators.onMetadata(delta);
    }

    @Override
    public void report(MetricReport report) {
        groupMetrics.report(report);
        coordinators.report(report, "group-coordinator-metrics");
        coordinatorMetrics.report(report);
        budget.report(report);
    }

    private static GroupConfig groupConfig(Config config) {
        return new GroupConfig(config.getInt(BrokerConfigKeys.GROUP_MIN_SESSION_TIMEOUT_MS),
                config.getInt(BrokerConfigKeys.GROUP_MAX_SESSION_TIMEOUT_MS),
                config.getInt(BrokerConfigKeys.GROUP_INITIAL_REBALANCE_DELAY_MS),
                config.getInt(BrokerConfigKeys.GROUP_MAX_SIZE),
                config.getInt(BrokerConfigKeys.OFFSET_METADATA_MAX_BYTES),
                MS_PER_MINUTE * config.getInt(BrokerConfigKeys.OFFSETS_RETENTION_MINUTES),
                !config.isSet(BrokerConfigKeys.OFFSETS_RETENTION_MINUTES),
                config.getLong(BrokerConfigKeys.OFFSETS_RETENTION_CHECK_INTERVAL_MS));
    }

    private static OptionalLong retentionMs(LogConfig log) {
        return log.deletes() && log.retentionMs() >= 0 ? OptionalLong.of(log.retentionMs()) : OptionalLong.empty();
    }

    private static CoordinatorLogSettings logSettings(Config config) {
        return new CoordinatorLogSettings(
                Compression.forId(config.getInt(BrokerConfigKeys.OFFSETS_TOPIC_COMPRESSION_CODEC)),
                config.getInt(BrokerConfigKeys.OFFSETS_LOAD_BUFFER_SIZE),
                Nanos.ofMillis(config.getLong(BrokerConfigKeys.OFFSETS_COMMIT_TIMEOUT_MS)));
    }
}
