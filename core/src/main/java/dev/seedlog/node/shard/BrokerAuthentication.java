package dev.seedlog.node.shard;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.node.NodeSaslConfig;
import dev.seedlog.base.config.security.SaslClientConfig;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.TlsNetwork;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.server.config.DynamicReferences;
import dev.seedlog.server.sasl.SaslListeners;
import dev.seedlog.wire.connect.ResolvingNetwork;
import dev.seedlog.wire.sasl.SaslCredentials;
import dev.seedlog.wire.sasl.SaslNetwork;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages SASL authentication on one broker shard, for both incoming client connections and outgoing inter-broker
 * connections. Dynamic configuration changes (KIP-226) take effect at the next authentication.
 */
final class BrokerAuthentication {

    private static final Logger LOG = LoggerFactory.getLogger(BrokerAuthentication.class);

    private final NodeConfig node;
    private final SaslListeners listeners;
    /** The environment for inter-broker connections, with TLS if configured but without SASL. */
    private final ShardEnv transport;
    private final AuthenticationFailures rejected;
    private @Nullable SaslClientConfig authentication;
    private @Nullable SaslCredentials credentials;

    BrokerAuthentication(ShardEnv env, NodeConfig node, MetadataView metadata, AuthenticationFailures rejected) {
        this.node = node;
        this.rejected = rejected;
        this.listeners = SaslListeners.of(node, env, metadata);
        ShardEnv resolving = ResolvingNetwork.of(env, node.config());
        this.transport = node.interBrokerProtocol().hasTls()
                ? TlsNetwork.of(resolving, node.interBrokerListenerName().orElseThrow()) : resolving;
        authenticateWith(node.sasl().brokerAuthentication());
    }

    /** The listeners that require SASL authentication. */
    SaslListeners listeners() {
        return listeners;
    }

    /** The environment for connections to other brokers. */
    ShardEnv toBrokers() {
        return rejected
                .observe(authentication == null ? transport
                        : SaslNetwork.of(transport, () -> requireNonNull(credentials)));
    }

    /** The authentication failures on this shard's outgoing connections. */
    AuthenticationFailures rejected() {
        return rejected;
    }

    /** Applies the dynamic configuration. An invalid configuration is logged and ignored. */
    void configure(Config current) {
        try {
            DynamicReferences.find(node, current).stream()
                    .filter(entry -> Config.keyOf(entry).orElseThrow().isSaslKey()).forEach(DynamicReferences::reject);
            NodeSaslConfig sasl = node.sasl(current);
            node.sasl().pluginToReloadFor(sasl).ifPresent(plugin -> LOG.warn("Broker {}: ignoring the dynamic"
                    + " configuration of the {}; move it to the configuration file", node.nodeId(), plugin));
            listeners.configure(sasl);
            authenticateWith(sasl.brokerAuthentication());
        } catch (ConfigException e) {
            LOG.error("Broker {}: keeping the previous SASL configuration, because the new configuration is invalid:"
                    + " {}", node.nodeId(),
                    e.getMessage());
        }
    }

    /** Updates the inter-broker credentials. Authentication uses {@code sasl.mechanism.inter.broker.protocol}. */
    private void authenticateWith(@Nullable SaslClientConfig next) {
        if (next != null && !next.equals(authentication)) {
            if (credentials != null) {
                credentials.close();
            }
            authentication = next;
            credentials = SaslCredentials.of(transport, next);
        }
    }
}
