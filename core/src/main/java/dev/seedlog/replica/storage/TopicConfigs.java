package dev.seedlog.replica.storage;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.replica.leader.TopicSettings;

/** Provides topic configurations from the latest cluster metadata. */
public interface TopicConfigs {

    /** The log settings of a topic. */
    LogConfig log(String topic);

    /** The partition settings of a topic. */
    TopicSettings settings(String topic);

    /** Whether a partition is known to have several replicas. */
    boolean isReplicated(TopicPartition partition);
}
