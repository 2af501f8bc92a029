package dev.seedlog.node;

import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.TlsNetwork;
import dev.seedlog.wire.connect.ResolvingNetwork;
import dev.seedlog.wire.sasl.SaslNetwork;

/** Adds TLS and SASL authentication to a node's controller connections, if the controller listener requires them. */
final class PeerNetwork {

    private PeerNetwork() {
    }

    /** The environment for connections to other nodes without TLS or authentication. */
    static ShardEnv plain(ShardEnv env, NodeConfig config) {
        return ResolvingNetwork.of(env, config.config());
    }

    /** The environment for connections to controllers. */
    static ShardEnv toControllers(ShardEnv env, NodeConfig config) {
        ShardEnv resolving = plain(env, config);
        ShardEnv transport = config.controllerProtocol().hasTls()
                ? TlsNetwork.of(resolving, config.controllerListenerNames().get(0)) : resolving;
        // Authentication uses sasl.mechanism.controller.protocol.
        return SaslNetwork.of(transport, config.sasl().controllerAuthentication());
    }
}
