package dev.seedlog.sim.cluster;

import dev.seedlog.env.Faults;
import dev.seedlog.env.NodeProgram;
import dev.seedlog.env.Probes;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.quorum.storage.QuorumObserver;
import dev.seedlog.sim.plan.RunSettings;
import dev.seedlog.simworld.SimNode;
import dev.seedlog.simworld.SimWorld;
import java.util.Map;

/** A single-node cluster with its own cluster id, which can take over the address of a node under test. */
public final class ForeignNode {
    private ForeignNode() {
    }

    /** Starts the node on a new host. It reports no events, so the oracles cannot confuse it with its namesake. */
    public static SimNode start(SimWorld world, int nodeId) {
        SimNode node = world.node("foreign-" + nodeId);
        node.disk().provide(RunSettings.FIRST_LOG_DIR);
        NodeProgram program = new SeedlogNodes().create(Map.of(
                "node.id", String.valueOf(nodeId),
                "seedlog.cluster.id", "another-cluster",
                "seedlog.disk.reserve.bytes", ServerNode.RESERVE_BYTES,
                RunSettings.SHARDS, "1",
                RunSettings.LOG_DIRS, RunSettings.FIRST_LOG_DIR), QuorumObserver.NONE);
        node.start(1, program.wrappedBy((env, control) -> program.createShard(new ShardEnv(env.clock(), env.timers(),
                env.random(), env.network(), env.disk(), env.shards(), Faults.NONE, Probes.NONE), control)));
        return node;
    }
}
