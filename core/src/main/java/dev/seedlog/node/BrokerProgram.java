package dev.seedlog.node;

import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.env.NodeControl;
import dev.seedlog.env.NodeProgram;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.ShardProgram;
import dev.seedlog.log.file.ReclaimingDisk;
import dev.seedlog.node.clock.ClusterClock;
import dev.seedlog.node.clock.ExpiryClock;
import dev.seedlog.node.shard.WorkerShard;
import dev.seedlog.node.startup.NodeLimits;
import dev.seedlog.quorum.storage.QuorumObserver;
import dev.seedlog.record.CodecInstances;

/**
 * The entry point of a node that runs as a broker, a controller or both. Creates the {@link ControlLoop}, and a
 * {@link WorkerShard} for each shard.
 */
public final class BrokerProgram implements NodeProgram {

    private final NodeConfig config;
    private final CodecInstances codecs;
    private final QuorumObserver observer;

    /**
     * @param config the configuration
     * @param codecs the implementations of compression codecs
     */
    public BrokerProgram(NodeConfig config, CodecInstances codecs) {
        this(config, codecs, QuorumObserver.NONE);
    }

    /** Creates a node that reports metadata quorum events to the given observer. */
    public BrokerProgram(NodeConfig config, CodecInstances codecs, QuorumObserver observer) {
        this.observer = observer;
        this.config = config;
        this.codecs = codecs;
    }

    @Override
    public ShardProgram createShard(ShardEnv given, NodeControl control) {
        ClusterClock clock = new ClusterClock(ExpiryClock.of(given));
        ShardEnv env = ReclaimingDisk.addTo(clock.addTo(given), NodeLimits.of(given, config).descriptors());
        return env.shards().self() == env.shards().controlLoop()
                ? new ControlLoop(config, codecs, observer, env, clock, control)
                : new WorkerShard(config, codecs, env, clock, control);
    }

    @Override
    public boolean hasControlLoop() {
        return true;
    }
}
