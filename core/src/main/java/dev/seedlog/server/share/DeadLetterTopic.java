package dev.seedlog.server.share;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.TopicConfig;
import dev.seedlog.base.config.TopicConfigKeys;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.server.config.EffectiveTopicConfigs;
import dev.seedlog.server.service.BrokerShard;
import dev.seedlog.wire.message.CreateTopicsRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The dead-letter topic that a share group has configured. The broker writes to the topic with its own permissions, not
 * a client's, so two safeguards apply: the topic name must start with the broker's
 * {@code errors.deadletterqueue.topic.name.prefix}, and the topic must opt in with
 * {@code errors.deadletterqueue.group.enable}.
 */
record DeadLetterTopic(String name, Config broker, BrokerShard shard) {

    private static final int REQUEST_OVERHEAD_BYTES = 512;

    /** The metadata of the topic; null if it does not exist. */
    @Nullable TopicImage image() {
        return shard.metadata().image().topics().topic(name);
    }

    /** The reason why it cannot be used or created; null if there is none. */
    @Nullable String obstacle() {
        String prefix = broker.getRequiredString(BrokerConfigKeys.ERRORS_DEADLETTERQUEUE_TOPIC_NAME_PREFIX);
        if (name.isEmpty() || name.startsWith("__") || !name.startsWith(prefix)) {
            return "its name does not begin with errors.deadletterqueue.topic.name.prefix=" + prefix;
        } else if (image() == null) {
            return broker.getBoolean(BrokerConfigKeys.ERRORS_DEADLETTERQUEUE_AUTO_CREATE_TOPICS_ENABLE) ? null
                    : "it does not exist, and errors.deadletterqueue.auto.create.topics.enable is false";
        }
        return config().getBoolean(TopicConfigKeys.ERRORS_DEADLETTERQUEUE_GROUP_ENABLE) ? null
                : "it does not have errors.deadletterqueue.group.enable=true";
    }

    /** A broker closes the connection if a request is too large, which would look like a transient error. */
    int maxBatchBytes() {
        return Math.min(config().getInt(TopicConfigKeys.MAX_MESSAGE_BYTES),
                broker.getInt(BrokerConfigKeys.SOCKET_REQUEST_MAX_BYTES) - REQUEST_OVERHEAD_BYTES);
    }

    private TopicConfig config() {
        return new EffectiveTopicConfigs(shard.node()).of(shard.metadata().image().configs(), name);
    }

    /** The request that creates it with the default numbers of partitions and replicas. */
    CreateTopicsRequest creation(int timeoutMs) {
        return CreateTopicsRequest.builder().timeoutMs(timeoutMs)
                .topics(List.of(CreateTopicsRequest.CreatableTopic.builder().name(name).numPartitions(-1)
                        .replicationFactor((short) -1)
                        .configs(List.of(setting(TopicConfigKeys.ERRORS_DEADLETTERQUEUE_GROUP_ENABLE, "true"),
                                setting(TopicConfigKeys.MESSAGE_TIMESTAMP_TYPE, "CreateTime")))
                        .build()))
                .build();
    }

    private static CreateTopicsRequest.CreatableTopicConfig setting(ConfigKey key, String value) {
        return CreateTopicsRequest.CreatableTopicConfig.builder().name(key.name()).value(value).build();
    }
}
