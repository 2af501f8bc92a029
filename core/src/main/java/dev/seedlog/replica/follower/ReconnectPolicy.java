package dev.seedlog.replica.follower;

import dev.seedlog.env.ShardEnv;
import dev.seedlog.wire.extension.OtherShardField;
import dev.seedlog.wire.message.FetchResponse;

/**
 * Decides when a fetcher should reconnect, in order to reach the shard on the leader that owns its partitions.
 *
 * <p>Brokers with the same number of shards map partitions to shards identically, but the leader assigns connections to
 * shards round-robin. On the wrong shard, every fetch costs cross-shard messages and wake-ups. Reconnecting costs an
 * authentication and a full fetch, so a fetcher reconnects only after hundreds of such fetches. Busy fetchers reach the
 * right shard within seconds, and failovers are not delayed.
 */
final class ReconnectPolicy {
    private static final int MIN_FETCHES = 256;

    private final ShardEnv env;
    /** The number of consecutive fetches that arrived on the wrong shard. */
    private int fetches;

    ReconnectPolicy(ShardEnv env) {
        this.env = env;
    }

    void onResponse(FetchResponse response) {
        fetches = OtherShardField.isIn(response) ? fetches + 1 : 0;
    }

    /**
     * Whether to reconnect before the next fetch. Randomized, so that fetchers do not keep reconnecting in the same
     * order and reaching the same wrong shards.
     */
    boolean tryBegin() {
        boolean isDue = fetches >= MIN_FETCHES ? env.random().nextInt(MIN_FETCHES) == 0
                : fetches > 0 && env.faults().at("replica.redial.early");
        if (isDue) {
            env.probes().hit("replica.redial");
            fetches = 0;
        }
        return isDue;
    }
}
