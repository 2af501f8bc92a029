package dev.seedlog.node;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.node.CordonedLogDirs;
import dev.seedlog.controller.call.ControllerCall;
import dev.seedlog.controller.config.ConfigOperation;
import dev.seedlog.forwarding.ControllerGateway;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.server.config.DynamicBrokerKeys;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.AlterConfigsRequest;
import dev.seedlog.wire.message.IncrementalAlterConfigsRequest;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Rejects two kinds of dynamic configuration change unless the request was sent to the affected broker: changing SASL
 * settings, and cordoning log directories (KIP-1066). Only the target broker can validate these changes
 * ({@link ListenerChangeGate}). Deleting a setting is allowed, so that an administrator can restore the static
 * configuration of a broker to which nobody can authenticate.
 */
final class OtherBrokerChangeGate implements ControllerGateway {

    private final ControllerGateway controller;
    private final MetadataView metadata;
    private final @Nullable ConfigResource receiver;

    /** A value that a request sets or appends. */
    private record Setting(ConfigResource resource, String name, @Nullable String value) {

        boolean isCordon() {
            return name.equals(BrokerConfigKeys.CORDONED_LOG_DIRS.name());
        }
    }

    /**
     * @param receiver the broker that receives the requests; null on a controller listener
     */
    OtherBrokerChangeGate(ControllerGateway controller, MetadataView metadata, @Nullable ConfigResource receiver) {
        this.controller = controller;
        this.metadata = metadata;
        this.receiver = receiver;
    }

    @Override
    public <Q extends WireMessage, A extends WireMessage> void submit(ControllerCall<Q, A> call, short version,
            Q request, long timeoutMs, Reply<A> reply) {
        Setting unchecked = settingsOf(request).filter(setting -> isOtherBroker(setting.resource()))
                .filter(this::needsCheck).findFirst().orElse(null);
        if (unchecked == null) {
            controller.submit(call, version, request, timeoutMs, reply);
            return;
        }
        ErrorCode error =
                receiver == null && unchecked.isCordon() ? ErrorCode.INVALID_CONFIG : ErrorCode.INVALID_REQUEST;
        reply.reject(new Rejection(error, "Cannot update " + unchecked.name()
                + " through another node; send the request to the broker itself, which checks it"));
    }

    private boolean needsCheck(Setting setting) {
        if (setting.isCordon()) {
            String current = metadata.image().configs().of(setting.resource()).getOrDefault(setting.name(), "");
            return setting.value() != null && CordonedLogDirs.addsPath(current, setting.value());
        }
        return DynamicBrokerKeys.keyOf(setting.name()).filter(ConfigKey::isSaslKey).filter(ConfigKey::implemented)
                .isPresent();
    }

    private static Stream<Setting> settingsOf(WireMessage request) {
        if (request instanceof IncrementalAlterConfigsRequest alter) {
            return alter.resources().stream().flatMap(each -> each.configs().stream()
                    .filter(change -> ConfigOperation.ofCode(change.configOperation()) != ConfigOperation.DELETE)
                    .map(change -> new Setting(new ConfigResource(each.resourceType(), each.resourceName()),
                            change.name(), change.value())));
        }
        if (request instanceof AlterConfigsRequest replace) {
            return replace.resources().stream().flatMap(each -> each.configs().stream()
                    .map(change -> new Setting(new ConfigResource(each.resourceType(), each.resourceName()),
                            change.name(), change.value())));
        }
        return Stream.empty();
    }

    /**
     * Returns whether the resource names a different broker. The cluster-wide default, whose name is empty, is excluded
     * because the controller itself rejects these settings at that level.
     */
    private boolean isOtherBroker(ConfigResource resource) {
        return resource.type() == ConfigResource.BROKER && !resource.name().isEmpty() && !resource.equals(receiver);
    }
}
