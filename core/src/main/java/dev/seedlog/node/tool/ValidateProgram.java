package dev.seedlog.node.tool;

import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.node.ProcessRole;
import dev.seedlog.env.NetworkException;
import dev.seedlog.env.NodeControl;
import dev.seedlog.env.NodeProgram;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.ShardProgram;
import dev.seedlog.node.startup.NodeListeners;
import dev.seedlog.node.startup.NodeTls;
import dev.seedlog.quorum.storage.InitialMetadata;
import dev.seedlog.server.security.ListenerPrincipals;

/** Runs the startup checks of a configuration that need neither log directories, listeners nor other nodes. */
public record ValidateProgram(NodeConfig config) implements NodeProgram {

    private static final int INVALID_CONFIGURATION = 2;

    @Override
    public ShardProgram createShard(ShardEnv env, NodeControl control) {
        return new ToolShard(() -> {
            try {
                validate(env);
                control.stopped();
            } catch (ConfigException | NetworkException e) {
                control.fatal(INVALID_CONFIGURATION, String.valueOf(e.getMessage()));
            }
        });
    }

    private void validate(ShardEnv env) {
        NodeListeners.limits(config, config.config());
        InitialMetadata.credentials(config, env.random());
        ListenerPrincipals.of(config);
        NodeTls tls = new NodeTls(config, env);
        tls.start();
        if (config.has(ProcessRole.BROKER)) {
            tls.startBroker();
        }
        config.plugins().forEach(plugin -> env.network().plugins().load(plugin));
    }
}
