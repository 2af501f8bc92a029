package dev.seedlog.node;

import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.controller.Controller;
import dev.seedlog.controller.budget.MetadataBudget;
import dev.seedlog.controller.call.ControllerSettings;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.node.startup.NodeLimits;
import dev.seedlog.server.config.BrokerConfigSchema;
import java.util.List;

/** Creates the controller state machine with a node's settings and metadata limits. */
final class ControllerFactory {
    private ControllerFactory() {
    }

    static Controller create(ShardEnv env, NodeConfig config, String clusterId, List<MetadataRecord> firstRecords) {
        NodeLimits limits = NodeLimits.of(env, config);
        return new Controller(ControllerSettings.of(clusterId, config.nodeId(), config.config()),
                new BrokerConfigSchema(config), env.random().fork("controller"), firstRecords,
                ControllerRegistration.featuresOf(env),
                new MetadataBudget(limits.metadataLimit()::bytes, limits.replicasOfUnknownBrokers(), env.clock()));
    }
}
