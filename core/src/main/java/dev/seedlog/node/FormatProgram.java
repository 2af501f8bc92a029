package dev.seedlog.node;

import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.NodeConfig;
import dev.seedlog.base.config.ProcessRole;
import dev.seedlog.env.NodeControl;
import dev.seedlog.env.NodeProgram;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.ShardProgram;
import dev.seedlog.quorum.Formatting;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.server.shard.ApiRouting;

/**
 * Formats the directories of a node before its first start. This is only necessary for static voters, and for the first
 * controller with dynamic voters.
 */
public final class FormatProgram implements NodeProgram {

    private final NodeConfig config;
    private final CodecInstances codecs;
    private final FormatOptions options;

    /**
     * Creates the program.
     *
     * @throws ConfigException if the options contradict the configuration
     */
    public FormatProgram(NodeConfig config, CodecInstances codecs, FormatOptions options) {
        this.config = config;
        this.codecs = codecs;
        this.options = options;
        if (options.clusterId().isBlank() || options.clusterId().chars().anyMatch(Character::isWhitespace)) {
            throw new ConfigException("--cluster-id '" + options.clusterId() + "' is empty or contains blanks");
        }
        if (options.standalone() && !config.has(ProcessRole.CONTROLLER)) {
            throw new ConfigException("--standalone: the node needs the controller role");
        }
        if (options.standalone() && !config.voters().isEmpty()) {
            throw new ConfigException("--standalone and controller.quorum.voters exclude each other");
        }
    }

    @Override
    public ShardProgram createShard(ShardEnv env, NodeControl control) {
        return env.shards().self() == ApiRouting.FIRST_SHARD
                ? new FormatShard(config, codecs, options, formatting(), env, control)
                : new ToolShard(control::stopped);
    }

    private Formatting formatting() {
        if (!config.has(ProcessRole.CONTROLLER)) {
            return Formatting.NONE;
        }
        return options.standalone() || !config.voters().isEmpty() ? Formatting.VOTER : Formatting.OBSERVER;
    }
}
