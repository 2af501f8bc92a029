package dev.seedlog.node;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.config.NodeConfig;
import dev.seedlog.base.config.NodeLogin;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.TlsNetwork;
import dev.seedlog.wire.sasl.SaslCredentials;
import dev.seedlog.wire.sasl.SaslNetwork;
import org.jspecify.annotations.Nullable;

/** Connects a node to others, with TLS and a login if their listener requires them. */
final class PeerNetwork {

    private PeerNetwork() {
    }

    /** The environment for connections to other brokers. */
    static ShardEnv toBrokers(ShardEnv env, NodeConfig config) {
        // The login uses sasl.mechanism.inter.broker.protocol.
        return withLogin(config.interBrokerProtocol().hasTls()
                ? TlsNetwork.of(env, config.interBrokerListenerName().orElseThrow()) : env, config.brokerLogin());
    }

    /** The environment for connections to controllers. */
    static ShardEnv toControllers(ShardEnv env, NodeConfig config) {
        // The login uses sasl.mechanism.controller.protocol.
        return withLogin(config.controllerProtocol().hasTls()
                ? TlsNetwork.of(env, config.controllerListenerNames().get(0)) : env, config.controllerLogin());
    }

    private static ShardEnv withLogin(ShardEnv env, @Nullable NodeLogin login) {
        if (login == null) {
            return env;
        }
        return SaslNetwork.of(env, login.tokens() != null ? new SaslCredentials(env, login.tokens())
                : new SaslCredentials(login.mechanism(), requireNonNull(login.username()),
                        requireNonNull(login.password()),
                        env.random().fork("login")));
    }
}
