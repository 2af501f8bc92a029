package dev.seedlog.replica;

import dev.seedlog.base.config.NodeConfig;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.replica.leader.PartitionLeader;
import dev.seedlog.tier.TieredStorage;

/** Passes the configuration and the role of each replica on to the shard's {@link TieredStorage}. */
public final class ReplicaTiers implements LeadershipListener, ReplicaListener {
    private final TieredStorage storage;

    private ReplicaTiers(TieredStorage storage) {
        this.storage = storage;
    }

    /** Creates the tiered storage of these replicas. */
    public static TieredStorage connect(Replicas replicas, ShardEnv env, NodeConfig node, MetadataView metadata) {
        ReplicaTiers tiers = new ReplicaTiers(new TieredStorage(env, node, metadata, replicas::onStartMoved));
        replicas.listen(tiers);
        replicas.tierWith(tiers);
        return tiers.storage;
    }

    @Override
    public void onConfigured(Replica replica) {
        PartitionLeader leader = replica.leader();
        storage.update(replica.requireLog(), leader == null ? -1 : leader.leaderEpoch());
    }

    @Override
    public void onDeleted(PartitionLog log) {
        storage.remove(log);
    }

    @Override
    public void onLeading(Replica replica) {
        onConfigured(replica);
    }

    @Override
    public void onNewEpoch(Replica replica) {
        onConfigured(replica);
    }

    @Override
    public void onHighWatermark(Replica replica) {
        // Uploads begin at intervals.
    }

    @Override
    public void onEnded(Replica replica) {
        onConfigured(replica);
    }
}
