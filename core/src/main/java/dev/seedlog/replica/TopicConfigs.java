package dev.seedlog.replica;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.replica.leader.TopicSettings;

/** The configurations of topics in the latest metadata. */
public interface TopicConfigs {

    /** The log settings of a topic. */
    LogConfig log(String topic);

    /** The partition settings of a topic. */
    TopicSettings settings(String topic);

    /** Whether a partition is known to have several replicas. */
    boolean isReplicated(TopicPartition partition);
}
