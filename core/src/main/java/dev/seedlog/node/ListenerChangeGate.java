package dev.seedlog.node;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigDefinition;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.ConfigType;
import dev.seedlog.base.config.node.ConfigLimits;
import dev.seedlog.base.config.node.CordonedLogDirs;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.security.PluginConfig;
import dev.seedlog.base.config.security.TlsConfig;
import dev.seedlog.controller.call.ControllerCall;
import dev.seedlog.controller.config.ConfigOperation;
import dev.seedlog.env.NetworkException;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.forwarding.ControllerGateway;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.ConfigsImage;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.server.config.DynamicBrokerKeys;
import dev.seedlog.server.config.DynamicReferences;
import dev.seedlog.server.config.EffectiveBrokerConfigs;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.AlterConfigsRequest;
import dev.seedlog.wire.message.IncrementalAlterConfigsRequest;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * Validates dynamic changes to this broker's listener and log directory settings before forwarding them to the
 * controller. Only this broker knows its listener names and directory paths and can read files such as its key stores,
 * so clients send these changes directly to the broker. As in Kafka, a cluster-wide change must be valid for the broker
 * that receives the request.
 */
final class ListenerChangeGate implements ControllerGateway {

    private final ControllerGateway controller;
    private final NodeConfig node;
    private final ShardEnv env;
    private final MetadataView metadata;
    private final ConfigResource thisBroker;

    ListenerChangeGate(ControllerGateway controller, NodeConfig node, ShardEnv env, MetadataView metadata) {
        this.node = node;
        this.env = env;
        this.metadata = metadata;
        this.thisBroker = ConfigResource.broker(node.nodeId());
        this.controller = new OtherBrokerChangeGate(controller, metadata, thisBroker);
    }

    @Override
    public <Q extends WireMessage, A extends WireMessage> void submit(ControllerCall<Q, A> call, short version,
            Q request, long timeoutMs, Reply<A> reply) {
        try {
            if (request instanceof IncrementalAlterConfigsRequest alter) {
                alter.resources().forEach(each -> inEffectHere(each.resourceType(), each.resourceName())
                        .ifPresent(resource -> check(resource, changed(resource, each.configs()))));
            } else if (request instanceof AlterConfigsRequest replace) {
                replace.resources().forEach(each -> inEffectHere(each.resourceType(), each.resourceName())
                        .ifPresent(resource -> check(resource, replaced(resource, each.configs()))));
            }
        } catch (ConfigException | NetworkException e) {
            reply.reject(new Rejection(ErrorCode.INVALID_REQUEST, e.getMessage()));
            return;
        }
        controller.submit(call, version, request, timeoutMs, reply);
    }

    private Optional<ConfigResource> inEffectHere(byte type, String name) {
        return Stream.of(thisBroker, ConfigResource.ALL_BROKERS)
                .filter(resource -> type == resource.type() && name.equals(resource.name())).findFirst();
    }

    private TreePMap<String, String> changed(ConfigResource resource,
            List<IncrementalAlterConfigsRequest.AlterableConfig> changes) {
        TreePMap<String, String> after = metadata.image().configs().of(resource);
        for (IncrementalAlterConfigsRequest.AlterableConfig change : changes) {
            ConfigOperation operation = ConfigOperation.ofCode(change.configOperation());
            if (operation == ConfigOperation.DELETE) {
                after = after.minus(change.name());
            } else if (operation == ConfigOperation.SET && change.value() != null) {
                requireEffect(resource, change.name(), change.value());
                after = after.plus(change.name(), change.value());
            } else if (operation != null && change.value() != null) {
                // APPEND and SUBTRACT apply only to list settings. The controller rejects them for other types.
                ConfigKey list = ConfigDefinition.BROKER.find(change.name())
                        .filter(key -> key.type() == ConfigType.LIST).orElse(null);
                after = list == null ? after : after.plus(list.name(),
                        operation.applyToList(after.getOrDefault(list.name(), list.defaultText()), change.value()));
            }
        }
        return after;
    }

    private TreePMap<String, String> replaced(ConfigResource resource,
            List<AlterConfigsRequest.AlterableConfig> settings) {
        TreePMap<String, String> after = TreePMap.empty();
        for (AlterConfigsRequest.AlterableConfig setting : settings) {
            if (setting.value() != null) {
                requireEffect(resource, setting.name(), setting.value());
                after = after.plus(setting.name(), setting.value());
            }
        }
        return after;
    }

    private void requireEffect(ConfigResource resource, String name, String value) {
        if (!resource.equals(thisBroker)) {
            // Skip cluster-wide settings, which may refer to listeners that only other brokers have.
            return;
        }
        node.requireEffect(new ConfigEntry(name, value, "this request"));
        Optional<ConfigKey> key = DynamicBrokerKeys.keyOf(name).filter(PluginConfig::isSupported);
        if (key.isPresent() && node.plugins().stream().anyMatch(each -> each.customClassKeys().contains(key.get()))) {
            throw new ConfigException("Cannot update " + name + " dynamically, because this broker uses a plugin;"
                    + " change the broker's configuration file instead");
        }
        DynamicBrokerKeys.ofAuthentications(name).flatMap(node::whyIgnored).ifPresent(why -> {
            throw new ConfigException("Cannot update " + name + " dynamically: " + why);
        });
    }

    private void requireNoNewReference(Config now, Config next) {
        List<ConfigEntry> stored = DynamicReferences.find(node, now);
        DynamicReferences.find(node, next).stream().filter(entry -> !stored.contains(entry))
                .forEach(DynamicReferences::reject);
    }

    private void checkAuthentications(Config config) {
        if (node.sasl(config).rejectsOwnAuthentication()) {
            throw new ConfigException("Listener " + node.interBrokerListenerName().orElseThrow() + " would fail to"
                    + " authenticate this broker, which would stop replication; keep user_NAME=\"PASSWORD\" for its"
                    + " username and password in " + BrokerConfigKeys.SASL_JAAS_CONFIG);
        }
    }

    private void checkPlugins(Config config) {
        node.sasl().pluginToReloadFor(node.sasl(config)).ifPresent(plugin -> {
            throw new ConfigException("Cannot update the " + plugin + " dynamically; change the broker's configuration"
                    + " file and restart the broker");
        });
    }

    /** Rejects a change only if it introduces a new error, so that an existing error does not block other changes. */
    private static void requireNoNewProblem(Config now, Config next, Consumer<Config> check) {
        String problem = problemOf(next, check);
        if (problem != null && !problem.equals(problemOf(now, check))) {
            throw new ConfigException(problem);
        }
    }

    private static @Nullable String problemOf(Config config, Consumer<Config> check) {
        try {
            check.accept(config);
            return null;
        } catch (ConfigException e) {
            return e.getMessage();
        }
    }

    private void check(ConfigResource resource, TreePMap<String, String> after) {
        ConfigsImage configs = metadata.image().configs();
        EffectiveBrokerConfigs effective = new EffectiveBrokerConfigs(node);
        Config now = effective.of(configs);
        boolean isClusterWide = !resource.equals(thisBroker);
        Config next = isClusterWide ? effective.of(after, configs.of(thisBroker))
                : effective.of(configs.of(ConfigResource.ALL_BROKERS), after);
        requireNoNewReference(now, next);
        requireNoNewProblem(now, next, ConfigLimits::check);
        if (isClusterWide) {
            // No need to check SASL and TLS settings here: the controller rejects them as cluster-wide defaults.
            return;
        }
        requireNoNewProblem(now, next, this::checkAuthentications);
        requireNoNewProblem(now, next, this::checkPlugins);
        requireNoNewProblem(now, next,
                config -> CordonedLogDirs.check(config, node.logDirs(), env.disk()::absolutePath));
        for (String listener : node.tlsListeners()) {
            TlsConfig changed = node.tls(next, listener);
            if (!changed.equals(node.tls(now, listener))) {
                env.network().checkTls(listener, changed);
            }
        }
    }
}
