package dev.seedlog.server.partition;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.ShardMessage;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.replica.fetch.FetchSessions;
import dev.seedlog.replica.fetch.PartitionReader;
import dev.seedlog.replica.fetch.ReplicaSelector;
import dev.seedlog.server.pipeline.ApiTable;
import dev.seedlog.server.service.BrokerService;
import dev.seedlog.server.service.BrokerShard;
import dev.seedlog.server.shard.PartitionOwnership;
import dev.seedlog.server.shard.ShardFetches;

/** Serves the partition-level APIs on a shard, and holds the shard's fetch session cache. */
public final class PartitionService implements BrokerService {

    private final BrokerShard shard;
    private final FetchSessions sessions;
    private final PartitionReader reader;
    private final ShardFetches fetches;
    private final ListOffsetsHandler listOffsets;

    public PartitionService(BrokerShard shard) {
        ShardEnv env = shard.env();
        this.shard = shard;
        sessions = new FetchSessions(sessionSlots(shard),
                shard.node().config().getLong(BrokerConfigKeys.CONNECTIONS_MAX_IDLE_MS), shard.owners(), env,
                shard.memory());
        reader = new PartitionReader(shard.partitions(),
                new ReplicaSelector(shard.node(), shard.metadata(), env.probes()), shard.env().probes().fetches());
        fetches = new ShardFetches(shard.mailbox(), new PartitionOwnership(shard.owners(), shard.metadata()), reader,
                sessions, env, shard.failures());
        listOffsets = new ListOffsetsHandler(shard);
    }

    /** This shard's part of {@code max.incremental.fetch.session.cache.slots}. */
    private static int sessionSlots(BrokerShard shard) {
        int all = shard.node().config().getInt(BrokerConfigKeys.MAX_INCREMENTAL_FETCH_SESSION_CACHE_SLOTS);
        return all == 0 ? 0 : Math.max(1, all / shard.owners().count());
    }

    /** The reader of this shard's partitions. */
    public PartitionReader reader() {
        return reader;
    }

    @Override
    public void register(ApiTable apis) {
        PartitionApis.register(apis, shard, new FetchHandler(shard.partitions(), reader, sessions, fetches,
                shard.env().timers(), shard.quotas(), shard.node().config().getInt(BrokerConfigKeys.FETCH_MAX_BYTES),
                shard.authorizer()), listOffsets);
    }

    @Override
    public boolean onMessage(int from, ShardMessage message) {
        return fetches.onMessage(from, message);
    }

    @Override
    public void report(MetricReport report) {
        sessions.report(report);
        reader.report(report);
        listOffsets.report(report);
    }

    @Override
    public void stop() {
        fetches.close();
    }
}
