package dev.seedlog.node;

import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.NodeConfig;
import dev.seedlog.base.config.TlsConfig;
import dev.seedlog.controller.ControllerCall;
import dev.seedlog.env.Network;
import dev.seedlog.env.NetworkException;
import dev.seedlog.forwarding.ControllerGateway;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.ConfigsImage;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.server.config.EffectiveBrokerConfigs;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.AlterConfigsRequest;
import dev.seedlog.wire.message.IncrementalAlterConfigsRequest;
import java.util.List;
import org.pcollections.TreePMap;

/**
 * Checks changes of this broker's listeners before the controller commits them, because only this broker knows their
 * names and can read its files. Clients send such changes to the broker itself.
 */
final class ListenerChangeGate implements ControllerGateway {

    private static final byte SET = 0;
    private static final byte DELETE = 1;

    private final ControllerGateway controller;
    private final NodeConfig node;
    private final Network network;
    private final MetadataView metadata;
    private final ConfigResource thisBroker;

    ListenerChangeGate(ControllerGateway controller, NodeConfig node, Network network, MetadataView metadata) {
        this.controller = controller;
        this.node = node;
        this.network = network;
        this.metadata = metadata;
        this.thisBroker = ConfigResource.broker(node.nodeId());
    }

    @Override
    public <Q extends WireMessage, A extends WireMessage> void submit(ControllerCall<Q, A> call, short version,
            Q request, long timeoutMs, Reply<A> reply) {
        try {
            if (request instanceof IncrementalAlterConfigsRequest alter) {
                alter.resources().stream().filter(each -> isThisBroker(each.resourceType(), each.resourceName()))
                        .forEach(each -> check(changed(each.configs())));
            } else if (request instanceof AlterConfigsRequest replace) {
                replace.resources().stream().filter(each -> isThisBroker(each.resourceType(), each.resourceName()))
                        .forEach(each -> check(replaced(each.configs())));
            }
        } catch (ConfigException | NetworkException e) {
            reply.reject(new Rejection(ErrorCode.INVALID_CONFIG, e.getMessage()));
            return;
        }
        controller.submit(call, version, request, timeoutMs, reply);
    }

    private boolean isThisBroker(byte type, String name) {
        return type == ConfigResource.BROKER && name.equals(thisBroker.name());
    }

    private TreePMap<String, String> changed(List<IncrementalAlterConfigsRequest.AlterableConfig> changes) {
        TreePMap<String, String> after = metadata.image().configs().of(thisBroker);
        for (IncrementalAlterConfigsRequest.AlterableConfig change : changes) {
            if (change.configOperation() == DELETE) {
                after = after.minus(change.name());
            } else if (change.value() != null) {
                requireEffect(change.name(), change.value());
                after = change.configOperation() == SET ? after.plus(change.name(), change.value()) : after;
            }
        }
        return after;
    }

    private TreePMap<String, String> replaced(List<AlterConfigsRequest.AlterableConfig> settings) {
        TreePMap<String, String> after = TreePMap.empty();
        for (AlterConfigsRequest.AlterableConfig setting : settings) {
            if (setting.value() != null) {
                requireEffect(setting.name(), setting.value());
                after = after.plus(setting.name(), setting.value());
            }
        }
        return after;
    }

    private void requireEffect(String name, String value) {
        node.requireEffect(new ConfigEntry(name, value, "this request"));
    }

    private void check(TreePMap<String, String> after) {
        ConfigsImage configs = metadata.image().configs();
        EffectiveBrokerConfigs effective = new EffectiveBrokerConfigs(node);
        Config now = effective.of(configs);
        Config next = effective.of(configs.of(ConfigResource.ALL_BROKERS), after);
        for (String listener : node.tlsListeners()) {
            TlsConfig changed = node.tls(next, listener);
            if (!changed.equals(node.tls(now, listener))) {
                network.checkTls(listener, changed);
            }
        }
    }
}
