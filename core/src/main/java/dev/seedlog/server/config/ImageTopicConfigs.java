package dev.seedlog.server.config;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.LocalRetentionLimits;
import dev.seedlog.base.config.TopicConfig;
import dev.seedlog.base.config.TopicConfigKeys;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.log.config.AgeBasis;
import dev.seedlog.log.config.CompactionConfig;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.log.config.TieringConfig;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.ConfigsImage;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.record.CompressionLevels;
import dev.seedlog.record.CompressionPolicy;
import dev.seedlog.record.RecordReader;
import dev.seedlog.record.TimestampType;
import dev.seedlog.record.ValidationRules;
import dev.seedlog.replica.leader.TopicSettings;
import dev.seedlog.replica.storage.TopicConfigs;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts the topic configs in the latest metadata image into the settings used by logs and partitions. */
public final class ImageTopicConfigs implements TopicConfigs {

    private final NodeConfig node;
    private final MetadataView metadata;
    private final EffectiveTopicConfigs effective;
    private final EffectiveBrokerConfigs broker;
    /** The topic of the last call. Its partitions usually follow, and share the result. */
    private @Nullable ConfigsImage askedOf;
    private @Nullable String askedTopic;
    private @Nullable LogConfig lastLog;
    private @Nullable TopicSettings lastSettings;

    /** Uses the node's properties as defaults. */
    public ImageTopicConfigs(NodeConfig node, MetadataView metadata) {
        this.node = node;
        this.metadata = metadata;
        this.effective = new EffectiveTopicConfigs(node);
        this.broker = new EffectiveBrokerConfigs(node);
    }

    @Override
    public LogConfig log(String topic) {
        ask(topic);
        if (lastLog == null) {
            lastLog = logOf(topic, of(topic));
        }
        return lastLog;
    }

    @Override
    public TopicSettings settings(String topic) {
        ask(topic);
        if (lastSettings == null) {
            lastSettings = settingsOf(topic, of(topic));
        }
        return lastSettings;
    }

    @Override
    public boolean isReplicated(TopicPartition partition) {
        TopicImage topic = metadata.image().topics().topic(partition.topic());
        PartitionImage found = topic == null ? null : topic.partition(partition.partition());
        return found != null && found.replicas().size() > 1;
    }

    private void ask(String topic) {
        ConfigsImage configs = metadata.image().configs();
        if (configs != askedOf || !topic.equals(askedTopic)) {
            askedOf = configs;
            askedTopic = topic;
            lastLog = null;
            lastSettings = null;
        }
    }

    private LogConfig logOf(String topic, TopicConfig config) {
        List<String> cleanup = config.getList(TopicConfigKeys.CLEANUP_POLICY);
        AgeBasis ageBasis =
                config.isSet(TopicConfigKeys.RETENTION_MS) ? AgeBasis.TIMESTAMP : AgeBasis.TIMESTAMP_AND_WRITE;
        return LogConfig.DEFAULT
                .withSegmentBytes(segmentBytes(config))
                .withSegmentMs(config.getLong(TopicConfigKeys.SEGMENT_MS))
                .withSegmentJitterMs(config.getLong(TopicConfigKeys.SEGMENT_JITTER_MS))
                .withSegmentIndexBytes(config.getInt(TopicConfigKeys.SEGMENT_INDEX_BYTES))
                .withIndexIntervalBytes(config.getInt(TopicConfigKeys.INDEX_INTERVAL_BYTES))
                .withRetention(config.getLong(TopicConfigKeys.RETENTION_MS),
                        config.getLong(TopicConfigKeys.RETENTION_BYTES))
                .withAgeBasis(ageBasis, LocalRetentionLimits.TIME.isInherited(config) ? ageBasis : AgeBasis.TIMESTAMP)
                .withFileDeleteDelayMs(config.getLong(TopicConfigKeys.FILE_DELETE_DELAY_MS))
                .withFlush(config.getLong(TopicConfigKeys.FLUSH_MESSAGES), config.getLong(TopicConfigKeys.FLUSH_MS))
                .withCleanupPolicy(cleanup.contains("delete"), cleanup.contains("compact"))
                .withCompaction(new CompactionConfig(config.getDouble(TopicConfigKeys.MIN_CLEANABLE_DIRTY_RATIO),
                        config.getLong(TopicConfigKeys.MIN_COMPACTION_LAG_MS),
                        config.getLong(TopicConfigKeys.MAX_COMPACTION_LAG_MS),
                        config.getLong(TopicConfigKeys.DELETE_RETENTION_MS)))
                .withTiering(tieringOf(topic, config, cleanup))
                .withFlushesAcknowledged(node.config().getBoolean(BrokerConfigKeys.SEEDLOG_FSYNC_ACKS))
                .withProducerIdExpirationMs(broker.of(metadata.image().configs()).getLong(
                        BrokerConfigKeys.PRODUCER_ID_EXPIRATION_MS));
    }

    private TieringConfig tieringOf(String topic, TopicConfig config, List<String> cleanup) {
        if (!config.getBoolean(TopicConfigKeys.REMOTE_STORAGE_ENABLE)) {
            return TieringConfig.OFF;
        }
        // A broker's own default can compact a tiered topic, although the controller rejects that.
        boolean copies = !config.getBoolean(TopicConfigKeys.REMOTE_LOG_COPY_DISABLE)
                && !cleanup.contains("compact");
        return new TieringConfig(true, copies,
                LocalRetentionLimits.TIME.limit(config), LocalRetentionLimits.SIZE.limit(config),
                LocalRetentionLimits.TIME.copyLag(config), LocalRetentionLimits.SIZE.copyLag(config),
                restoredOffsets(topic, config));
    }

    /** Returns the metadata image's own string if it is valid, because the parsed value can be a trimmed copy. */
    private String restoredOffsets(String topic, TopicConfig config) {
        ConfigKey key = TopicConfigKeys.SEEDLOG_REMOTE_RESTORED_OFFSETS;
        return config.getString(key).isEmpty() ? ""
                : requireNonNull(metadata.image().configs().value(ConfigResource.topic(topic), key.name()));
    }

    private TopicSettings settingsOf(String topic, TopicConfig config) {
        boolean appendTime = config.getString(TopicConfigKeys.MESSAGE_TIMESTAMP_TYPE).equals("LogAppendTime");
        ValidationRules rules = new ValidationRules(
                config.getList(TopicConfigKeys.CLEANUP_POLICY).contains("compact"),
                config.getInt(TopicConfigKeys.MAX_MESSAGE_BYTES),
                appendTime ? TimestampType.LOG_APPEND_TIME : TimestampType.CREATE_TIME,
                config.getLong(TopicConfigKeys.MESSAGE_TIMESTAMP_BEFORE_MAX_MS),
                config.getLong(TopicConfigKeys.MESSAGE_TIMESTAMP_AFTER_MAX_MS),
                CompressionPolicy.forConfigName(config.getString(TopicConfigKeys.COMPRESSION_TYPE)),
                RecordReader.DEFAULT_MAX_DECOMPRESSED_BYTES,
                config.getInt(TopicConfigKeys.MAX_DECOMPRESSED_MESSAGE_BYTES));
        CompressionLevels levels = new CompressionLevels(config.getInt(TopicConfigKeys.COMPRESSION_GZIP_LEVEL),
                config.getInt(TopicConfigKeys.COMPRESSION_LZ4_LEVEL),
                config.getInt(TopicConfigKeys.COMPRESSION_ZSTD_LEVEL));
        ConfigsImage configs = metadata.image().configs();
        return new TopicSettings(rules, levels,
                effective.minIsr(configs, configs.of(ConfigResource.topic(topic)), config));
    }

    /** {@code internal.segment.bytes} has precedence. It allows smaller segments than the public configuration. */
    private static int segmentBytes(TopicConfig config) {
        Object internal = config.value(TopicConfigKeys.INTERNAL_SEGMENT_BYTES);
        return internal == null ? config.getInt(TopicConfigKeys.SEGMENT_BYTES) : (int) internal;
    }

    private TopicConfig of(String topic) {
        return effective.of(metadata.image().configs(), topic);
    }
}
