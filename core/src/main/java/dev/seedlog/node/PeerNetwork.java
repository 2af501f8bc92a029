package dev.seedlog.node;

import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.TlsNetwork;
import dev.seedlog.wire.sasl.SaslNetwork;

/** Adds TLS and SASL authentication to a node's controller connections, if the controller listener requires them. */
final class PeerNetwork {

    private PeerNetwork() {
    }

    /** The environment for connections to controllers. */
    static ShardEnv toControllers(ShardEnv env, NodeConfig config) {
        ShardEnv transport = config.controllerProtocol().hasTls()
                ? TlsNetwork.of(env, config.controllerListenerNames().get(0)) : env;
        // Authentication uses sasl.mechanism.controller.protocol.
        return SaslNetwork.of(transport, config.sasl().controllerAuthentication());
    }
}
