package dev.seedlog.server.admin;

import dev.seedlog.base.config.NodeConfig;
import dev.seedlog.base.config.ProcessRole;
import dev.seedlog.forwarding.ControllerGateway;
import dev.seedlog.quorum.MetadataQuorum;
import dev.seedlog.replica.leader.TurnBudget;
import dev.seedlog.server.config.BrokerLoggers;

/**
 * The objects that the handlers of the administrative APIs share.
 *
 * @param role the role whose listeners have the APIs
 * @param node the configuration of this node
 * @param cluster the cluster in responses
 * @param quorum the committed metadata and the state of the quorum
 * @param controller decides on changes of the metadata
 * @param loggers the log levels of this node
 * @param budget limits the work of a turn
 */
public record AdminTools(ProcessRole role, NodeConfig node, ClusterIdentity cluster, MetadataQuorum quorum,
        ControllerGateway controller, BrokerLoggers loggers, TurnBudget budget) {

    /** Whether the APIs are on controller listeners. */
    boolean isOfController() {
        return role == ProcessRole.CONTROLLER;
    }
}
