package dev.seedlog.metadata;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigKey;

/**
 * A topic's {@code min.insync.replicas}: the value that the user has set, or the rule for an unset value.
 *
 * <p>If the value is unset, a partition with three or more replicas acknowledges a record only when it has two copies.
 * A smaller partition needs one copy, so that it still accepts writes while a broker restarts.
 *
 * <p>Apache Kafka and older Seedlog releases read an unset value as 1, and any replica's broker can be rolled back to
 * them. The controller therefore chooses eligible leader replicas by {@link #guaranteed}, which no leader undercuts.
 */
public sealed interface MinIsr {

    /** No topic, broker or cluster configuration has a value. */
    MinIsr UNSET = new Unset();

    /** A value that the user has set. */
    static MinIsr of(int value) {
        return new Configured(value);
    }

    /** The setting in a node's configuration. */
    static MinIsr of(Config node) {
        ConfigKey key = BrokerConfigKeys.MIN_INSYNC_REPLICAS;
        return node.isSet(key) ? of(node.getInt(key)) : UNSET;
    }

    /** The value for a partition with this many replicas. It can exceed the number of replicas. */
    int forReplicas(int replicas);

    /** The value for a partition. Replicas that a reassignment is still adding do not count. */
    default int forPartition(ReplicaAssignment assignment) {
        return forReplicas(assignment.replicationFactor());
    }

    /** The value that a leader of any software and release enforces. */
    int guaranteed();

    /** See {@link #of(int)}. */
    record Configured(int value) implements MinIsr {
        @Override
        public int forReplicas(int replicas) {
            return value;
        }

        @Override
        public int guaranteed() {
            return value;
        }
    }

    /** See {@link #UNSET}. */
    record Unset() implements MinIsr {
        @Override
        public int forReplicas(int replicas) {
            return replicas >= 3 ? 2 : 1;
        }

        @Override
        public int guaranteed() {
            return 1;
        }
    }
}
