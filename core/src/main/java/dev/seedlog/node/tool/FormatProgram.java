package dev.seedlog.node.tool;

import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.node.ProcessRole;
import dev.seedlog.env.NodeControl;
import dev.seedlog.env.NodeProgram;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.ShardProgram;
import dev.seedlog.quorum.storage.QuorumSettings;
import dev.seedlog.record.CodecInstances;

/**
 * Implements {@code seedlog format}, which prepares a node's directories before its first startup. Only static voters
 * and the initial dynamic voters need explicit formatting.
 */
public final class FormatProgram implements NodeProgram {

    private final NodeConfig config;
    private final CodecInstances codecs;
    private final FormatOptions options;

    /**
     * @throws ConfigException if the options contradict the configuration
     */
    public FormatProgram(NodeConfig config, CodecInstances codecs, FormatOptions options) {
        this.config = config;
        this.codecs = codecs;
        this.options = options;
        if (!options.voters().equals(InitialVoters.NONE)) {
            checkVoters(config, options.voters());
        }
    }

    private static void checkVoters(NodeConfig config, InitialVoters voters) {
        String option = voters.isStandalone() ? "--standalone" : "--initial-controllers";
        boolean isVoter = voters.isStandalone() || voters.directoryId(config.nodeId()) != null;
        if (isVoter && !config.has(ProcessRole.CONTROLLER)) {
            throw new ConfigException(option + ": node " + config.nodeId() + " needs the controller role");
        }
        if (!config.voters().isEmpty()) {
            throw new ConfigException(option + " and controller.quorum.voters are mutually exclusive; for dynamic"
                    + " voters, set controller.quorum.bootstrap.servers instead");
        }
        if (!voters.isStandalone() && QuorumSettings.isStandalone(config)) {
            throw new ConfigException(option + ": set controller.quorum.bootstrap.servers to these controllers");
        }
    }

    @Override
    public ShardProgram createShard(ShardEnv env, NodeControl control) {
        return env.shards().self() == 0
                ? new FormatShard(config, codecs, options, env, control)
                : new ToolShard(control::stopped);
    }
}
