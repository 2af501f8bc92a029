package dev.seedlog.node.startup;

import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.SslConfigKeys;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.security.TlsConfig;
import dev.seedlog.env.NetworkException;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.metadata.ConfigsImage;
import dev.seedlog.server.config.EffectiveBrokerConfigs;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Configures TLS for a node's listeners and connections, and applies dynamic configuration changes (KIP-226). */
public final class NodeTls {

    private static final Logger LOG = LoggerFactory.getLogger(NodeTls.class);

    private final NodeConfig node;
    private final ShardEnv env;
    private final EffectiveBrokerConfigs configs;
    private final Map<String, TlsConfig> current = new TreeMap<>();
    private @Nullable ConfigsImage newest;

    public NodeTls(NodeConfig node, ShardEnv env) {
        this.node = node;
        this.env = env;
        this.configs = new EffectiveBrokerConfigs(node);
    }

    /**
     * Loads the keys and certificates of controller listeners, which are used before the metadata is loaded.
     *
     * @throws NetworkException if a key or certificate cannot be loaded
     */
    public void start() {
        for (String listener : node.tlsListeners()) {
            TlsConfig config = node.tls(node.config(), listener);
            if (node.controllerListenerNames().contains(listener)) {
                use(listener, config);
            }
            String clients = node.config().forListener(listener).getRequiredString(SslConfigKeys.CLIENT_AUTH);
            if (!clients.equalsIgnoreCase(config.clientAuthentication().name())) {
                LOG.warn("ssl.client.auth={} does not apply to listener {}, whose clients authenticate with SASL,"
                        + " unless it is set with the prefix of that listener", clients, listener);
            }
        }
    }

    /**
     * Loads the static TLS configuration for each broker listener that has no working dynamic configuration.
     *
     * @throws ConfigException if a listener has no certificate
     * @throws NetworkException if keys or certificates cannot be loaded
     */
    public void startBroker() {
        for (String listener : node.tlsListeners()) {
            if (!current.containsKey(listener)) {
                use(listener, node.tls(node.config(), listener));
            }
        }
    }

    /** Applies dynamic configuration changes. Invalid changes are logged and ignored. */
    public void onMetadata(ConfigsImage configuration) {
        if (configuration == newest || node.tlsListeners().isEmpty()) {
            return;
        }
        newest = configuration;
        Config config = configs.of(configuration);
        for (String listener : node.tlsListeners()) {
            try {
                TlsConfig changed = node.tls(config, listener);
                if (!changed.equals(current.get(listener))) {
                    use(listener, changed);
                    LOG.info("Listener {} uses the key store {} and the trust store {}", listener, changed.keyStore(),
                            changed.trustStore());
                }
            } catch (ConfigException | NetworkException e) {
                LOG.error("Listener {}: failed to apply the new TLS configuration: {}", listener,
                        e.getMessage());
            }
        }
    }

    private void use(String listener, TlsConfig config) {
        node.requireKeyStore(listener, config);
        env.network().useTls(listener, config);
        current.put(listener, config);
    }
}
