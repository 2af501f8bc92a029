package dev.seedlog.replica.follower;

import dev.seedlog.env.ShardEnv;
import dev.seedlog.wire.extension.OtherShardField;
import dev.seedlog.wire.message.FetchResponse;

/**
 * Decides when a fetcher connects again, to reach the leader's shard that has its partitions.
 *
 * <p>Brokers with equally many shards divide partitions alike, but a leader deals out connections in turn. On the wrong
 * shard, each fetch costs messages and wake-ups. A new connection costs a login and a full fetch, so a fetcher tries
 * only after hundreds of such fetches. Busy fetchers thereby arrive within seconds, and no failover waits for them.
 */
final class Redials {
    private static final int MIN_FETCHES = 256;

    private final ShardEnv env;
    /** The misplaced fetches in a row. */
    private int fetches;

    Redials(ShardEnv env) {
        this.env = env;
    }

    void onResponse(FetchResponse response) {
        fetches = OtherShardField.isIn(response) ? fetches + 1 : 0;
    }

    /** Whether to connect again before the next fetch. Chance keeps fetchers from taking the same turns for ever. */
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
