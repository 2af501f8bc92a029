package dev.seedlog.replica.follower;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.node.NodeConfig;

/**
 * The replica fetcher settings.
 *
 * @param brokerId this broker
 * @param waitMs {@code replica.fetch.wait.max.ms}
 * @param minBytes {@code replica.fetch.min.bytes}
 * @param partitionMaxBytes {@code replica.fetch.max.bytes}
 * @param responseMaxBytes {@code replica.fetch.response.max.bytes}
 * @param backoffNanos {@code replica.fetch.backoff.ms}
 * @param timeoutNanos {@code replica.socket.timeout.ms}, which is added to the fetch's maximum wait time
 * @param fetchers {@code num.replica.fetchers}, for all shards together
 */
public record FollowerSettings(int brokerId, int waitMs, int minBytes, int partitionMaxBytes, int responseMaxBytes,
        long backoffNanos, long timeoutNanos, int fetchers) {

    /** The settings of a node. */
    public static FollowerSettings of(NodeConfig node) {
        Config config = node.config();
        return new FollowerSettings(node.nodeId(), config.getInt(BrokerConfigKeys.REPLICA_FETCH_WAIT_MAX_MS),
                config.getInt(BrokerConfigKeys.REPLICA_FETCH_MIN_BYTES),
                config.getInt(BrokerConfigKeys.REPLICA_FETCH_MAX_BYTES),
                config.getInt(BrokerConfigKeys.REPLICA_FETCH_RESPONSE_MAX_BYTES),
                Nanos.ofMillis(config.getInt(BrokerConfigKeys.REPLICA_FETCH_BACKOFF_MS)),
                Nanos.ofMillis(config.getInt(BrokerConfigKeys.REPLICA_SOCKET_TIMEOUT_MS)),
                config.getInt(BrokerConfigKeys.NUM_REPLICA_FETCHERS));
    }
}
