package dev.seedlog.base.config.node;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.ListenerConfig;
import dev.seedlog.base.config.SaslMechanism;
import dev.seedlog.base.config.security.BuiltInClasses;
import dev.seedlog.base.config.security.JaasFile;
import dev.seedlog.base.config.security.PluginConfig;
import dev.seedlog.base.config.security.SaslClientConfig;
import dev.seedlog.base.config.security.SaslConfig;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A node's complete SASL configuration: how clients authenticate on its listeners, and how the node authenticates to
 * other nodes. Controller listeners and connections to controllers always use the static configuration, because the
 * dynamic configuration is itself fetched over those connections.
 */
public final class NodeSaslConfig {

    private final Map<String, SaslConfig> listeners = new LinkedHashMap<>();
    private final @Nullable SaslClientConfig controllerAuthentication;
    private final @Nullable SaslClientConfig brokerAuthentication;
    /** The listener for other brokers; null without SASL. */
    private final @Nullable SaslConfig ofBrokers;

    /**
     * Reads the configuration.
     *
     * @param dynamic the node's configuration, perhaps with dynamic changes
     * @throws ConfigException if clients or this node could not authenticate
     */
    NodeSaslConfig(NodeConfig node, Config dynamic, JaasFile file) {
        Config current = withStaticClasses(node.config(), dynamic);
        for (ListenerConfig listener : node.listeners()) {
            if (listener.protocol().hasSasl()) {
                listeners.put(listener.name(),
                        SaslConfig.of(listener.controller() ? node.config() : current, file, listener.name()));
            }
        }
        controllerAuthentication = node.controllerProtocol().hasSasl() ? controllerCredentials(node, file) : null;
        if (node.interBrokerProtocol().hasSasl()) {
            String listener = node.interBrokerListenerName().orElseThrow();
            ConfigKey key = BrokerConfigKeys.SASL_MECHANISM_INTER_BROKER_PROTOCOL;
            ofBrokers = requireNonNull(listeners.get(listener));
            brokerAuthentication = SaslClientConfig.of(current, file, listener, key);
            if (!ofBrokers.mechanisms().contains(brokerAuthentication.mechanism())) {
                throw current.forListener(listener).invalid(key, "listener " + listener + " does not enable "
                        + brokerAuthentication.mechanism().mechanismName() + " in "
                        + BrokerConfigKeys.SASL_ENABLED_MECHANISMS);
            }
        } else {
            ofBrokers = null;
            brokerAuthentication = null;
        }
    }

    /** Dynamic settings can never replace a plugin, not even with one of Kafka's standard classes. */
    private static Config withStaticClasses(Config fixed, Config dynamic) {
        return fixed == dynamic ? fixed
                : dynamic.with(fixed.entries().stream().filter(BuiltInClasses::isPlugin).toList());
    }

    /** As in Kafka, controllers cannot authenticate to each other with SCRAM (KAFKA-15513). */
    private static SaslClientConfig controllerCredentials(NodeConfig node, JaasFile file) {
        String listener = node.controllerListenerNames().get(0);
        ConfigKey key = BrokerConfigKeys.SASL_MECHANISM_CONTROLLER_PROTOCOL;
        SaslClientConfig authentication = SaslClientConfig.of(node.config(), file, listener, key);
        if (authentication.mechanism().isScram() && node.has(ProcessRole.CONTROLLER)
                && Math.max(node.voters().size(), node.bootstrapControllers().size()) > 1) {
            throw node.config().forListener(listener).invalid(key, "SCRAM credentials are stored in the metadata log,"
                    + " which controllers cannot commit until they have authenticated to each other; use GSSAPI,"
                    + " PLAIN or OAUTHBEARER");
        }
        return authentication;
    }

    /** The SASL configuration of a listener; null if the listener does not use SASL. */
    public @Nullable SaslConfig listener(String name) {
        return listeners.get(name);
    }

    /** This node's credentials for connections to other brokers; null without SASL. */
    public @Nullable SaslClientConfig brokerAuthentication() {
        return brokerAuthentication;
    }

    /** This node's credentials for connections to controllers; null without SASL. */
    public @Nullable SaslClientConfig controllerAuthentication() {
        return controllerAuthentication;
    }

    /** Whether this broker authenticates to other brokers with PLAIN credentials that its own listener would reject. */
    public boolean rejectsOwnAuthentication() {
        return brokerAuthentication != null && brokerAuthentication.mechanism() == SaslMechanism.PLAIN
                && brokerAuthentication.plugin() == null
                && !requireNonNull(ofBrokers).plugins().containsKey(SaslMechanism.PLAIN)
                && !requireNonNull(brokerAuthentication.password())
                        .equals(requireNonNull(ofBrokers).users().get(brokerAuthentication.username()));
    }

    /** The plugins that run SASL mechanisms for incoming and outgoing connections. */
    List<PluginConfig> plugins() {
        List<PluginConfig> all = new ArrayList<>();
        for (SaslConfig listener : listeners.values()) {
            all.addAll(listener.plugins().values());
        }
        for (SaslClientConfig client : Arrays.asList(controllerAuthentication, brokerAuthentication)) {
            if (client != null && client.plugin() != null) {
                all.add(client.plugin());
            }
        }
        return all;
    }

    /** The first plugin that would have to be loaded or reloaded to apply {@code changed}, if there is any. */
    public Optional<PluginConfig> pluginToReloadFor(NodeSaslConfig changed) {
        List<PluginConfig> loaded = plugins();
        return changed.plugins().stream().filter(wanted -> loaded.stream().noneMatch(each -> each.satisfies(wanted)))
                .findFirst();
    }
}
