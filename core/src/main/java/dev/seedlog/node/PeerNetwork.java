package dev.seedlog.node;

import dev.seedlog.base.config.NodeConfig;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.TlsNetwork;
import dev.seedlog.wire.sasl.SaslNetwork;

/** Connects a node to others, with TLS and a login if their listener requires them. */
final class PeerNetwork {

    private PeerNetwork() {
    }

    /** The environment for connections to other brokers. */
    static ShardEnv toBrokers(ShardEnv env, NodeConfig config) {
        // The login uses sasl.mechanism.inter.broker.protocol.
        return SaslNetwork.of(config.interBrokerProtocol().hasTls()
                ? TlsNetwork.of(env, config.interBrokerListenerName().orElseThrow()) : env, config.brokerLogin());
    }

    /** The environment for connections to controllers. */
    static ShardEnv toControllers(ShardEnv env, NodeConfig config) {
        // The login uses sasl.mechanism.controller.protocol.
        return SaslNetwork.of(config.controllerProtocol().hasTls()
                ? TlsNetwork.of(env, config.controllerListenerNames().get(0)) : env, config.controllerLogin());
    }
}
