package dev.seedlog.node.shard;

import dev.seedlog.base.HeapBudget;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.node.ProcessRole;
import dev.seedlog.env.HeapReservation;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.request.memory.MemoryBudget;
import dev.seedlog.server.connection.ConnectionManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the memory budgets that limit the heap used for connections and requests, sized by {@link HeapBudget}. Each
 * shard gets its own budget of equal size, so memory accounting needs no locks. The controller listeners have a
 * separate budget, which the broker's clients cannot exhaust.
 */
public final class MemoryBudgets {

    private static final Logger LOG = LoggerFactory.getLogger(MemoryBudgets.class);

    /** The control loop gets as much memory as a shard, but at most this fraction of the client memory. */
    private static final int CONTROL_LOOP_PART = 4;

    private MemoryBudgets() {
    }

    private static long bytesOfShard(ShardEnv env, NodeConfig node) {
        int shards = env.shards().count();
        long limitBytes = HeapBudget.maxClientBytes(env.shards().memoryBytes()) / shards;
        // queued.max.request.bytes is divided evenly among the shards.
        long configuredBytes = node.config().getLong(BrokerConfigKeys.QUEUED_MAX_REQUEST_BYTES);
        int frameBytes = node.config().getInt(BrokerConfigKeys.SOCKET_REQUEST_MAX_BYTES);
        if (configuredBytes > 0) {
            limitBytes = Math.min(limitBytes,
                    Math.max(configuredBytes / shards, ConnectionManager.minBudgetBytes(frameBytes)));
        }
        return limitBytes;
    }

    /** The budget for the clients of one shard of a broker. */
    static MemoryBudget ofBrokerShard(ShardEnv env, NodeConfig node) {
        long limitBytes = bytesOfShard(env, node);
        if (env.shards().self() == 0) {
            LOG.info("Memory budget for clients: {} bytes on each of {} shard(s); requests of up to {} bytes",
                    limitBytes, env.shards().count(),
                    Math.min(node.config().getInt(BrokerConfigKeys.SOCKET_REQUEST_MAX_BYTES),
                            ConnectionManager.maxFrameBytes(new HeapReservation(env.shards()).maxBytes())));
        }
        return new MemoryBudget(limitBytes, env.timers(), env.probes());
    }

    /** The budget for requests that shards have forwarded to the control loop. The shards also charge for them. */
    static MemoryBudget ofControlLoop(ShardEnv env, NodeConfig node) {
        long limitBytes = Math.min(bytesOfShard(env, node),
                HeapBudget.maxClientBytes(env.shards().memoryBytes()) / CONTROL_LOOP_PART);
        MemoryBudget budget = new MemoryBudget(limitBytes, env.timers(), env.probes());
        new UnusedHeap(budget, env.shards(), env.timers());
        return budget;
    }

    /** The budget for the controller listeners. */
    public static MemoryBudget ofController(ShardEnv env, NodeConfig node) {
        long heapBytes = env.shards().memoryBytes();
        return new MemoryBudget(node.has(ProcessRole.BROKER) ? HeapBudget.CONTROLLER_CLIENTS.of(heapBytes)
                : HeapBudget.maxClientBytes(heapBytes), env.timers(), env.probes());
    }

}
