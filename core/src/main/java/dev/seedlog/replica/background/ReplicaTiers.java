package dev.seedlog.replica.background;

import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.metadata.storage.StoreIdentity;
import dev.seedlog.replica.LeadershipListener;
import dev.seedlog.replica.Replica;
import dev.seedlog.replica.ReplicaListener;
import dev.seedlog.replica.ReplicaManager;
import dev.seedlog.replica.leader.PartitionLeader;
import dev.seedlog.replica.report.ReplicaRequests;
import dev.seedlog.tier.TieredStorage;
import dev.seedlog.wire.message.AssignReplicasToDirsRequest;
import dev.seedlog.wire.message.AssignReplicasToDirsResponse;
import java.util.function.Consumer;

/** Passes the configuration and the role of each replica on to the shard's {@link TieredStorage}. */
public final class ReplicaTiers implements LeadershipListener, ReplicaListener {
    private final ReplicaManager replicas;
    private final TieredStorage storage;

    private ReplicaTiers(ReplicaManager replicas, TieredStorage storage) {
        this.replicas = replicas;
        this.storage = storage;
    }

    /** Creates the tiered storage of these replicas. */
    public static TieredStorage connect(ReplicaManager replicas, ShardEnv env, NodeConfig node, MetadataView metadata,
            ReplicaRequests controller) {
        Consumer<StoreIdentity> propose = next -> controller.assignDirectories(AssignReplicasToDirsRequest.builder()
                .brokerId(node.nodeId()).brokerEpoch(replicas.epoch(node.nodeId()))
                .unknownTaggedFields(next.toFields()).build(), new UnreadReply());
        ReplicaTiers tiers =
                new ReplicaTiers(replicas, new TieredStorage(env, node, metadata, replicas::onStartMoved, propose));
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
    public boolean prepareToLead(Replica replica) {
        return storage.prepareToLead(replica.requireLog(), replica.metadata(),
                () -> replicas.roles().onAppendable(replica));
    }

    @Override
    public void onLeading(Replica replica) {
        storage.forEachLostMarker(replica.requireLog(), replica.requireLeader()::restoreMarker);
        onConfigured(replica);
    }

    @Override
    public void onNewEpoch(Replica replica) {
        onConfigured(replica);
    }

    @Override
    public void onHighWatermark(Replica replica) {
        // Uploads are started periodically, not by high watermark changes.
    }

    @Override
    public void onEnded(Replica replica) {
        onConfigured(replica);
    }

    /** Ignores the response to an object store identity proposal, because the result arrives through the metadata. */
    private static final class UnreadReply implements Reply<AssignReplicasToDirsResponse> {
        @Override
        public void respond(AssignReplicasToDirsResponse response) {
            // The response does not show whether the controller understood the tagged field.
        }

        @Override
        public void reject(Rejection rejection) {
            // The proposal is retried periodically.
        }
    }
}
