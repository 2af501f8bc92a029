package dev.seedlog.sim.sweep;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.sim.driver.TopicSpec;
import java.util.Locale;
import java.util.Map;

/** The topics of each run of the operator error sweep. Each has one partition. */
enum OperatorErrorTopic {
    TIERED, TIERED_SINGLE, PLAIN, PLAIN_SINGLE, COMPACTED,
    /** A tiered topic that is deleted during the operator error. */
    DOOMED;

    String topic() {
        return name().toLowerCase(Locale.ROOT);
    }

    TopicPartition partition() {
        return new TopicPartition(topic(), 0);
    }

    boolean isTiered() {
        return this == TIERED || this == TIERED_SINGLE || this == DOOMED;
    }

    /** Whether it has only one replica. */
    boolean isSingle() {
        return this == TIERED_SINGLE || this == PLAIN_SINGLE;
    }

    TopicSpec spec(int... replicas) {
        return TopicSpec.named(topic()).replicas(replicas).minInsyncReplicas(isSingle() ? 1 : 2)
                .configs(Map.of("internal.segment.bytes", "1024", "retention.ms", "-1", "min.cleanable.dirty.ratio",
                        "0.01", "cleanup.policy", this == COMPACTED ? "compact" : "delete"));
    }
}
