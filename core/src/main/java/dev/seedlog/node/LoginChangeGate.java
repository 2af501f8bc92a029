package dev.seedlog.node;

import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.controller.call.ControllerCall;
import dev.seedlog.controller.config.ConfigOperation;
import dev.seedlog.forwarding.ControllerGateway;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.server.config.DynamicBrokerKeys;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.AlterConfigsRequest;
import dev.seedlog.wire.message.IncrementalAlterConfigsRequest;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Rejects new SASL settings for a broker that has not received them itself, because only its {@link ListenerChangeGate}
 * can check them. Deletions pass, so that an administrator can restore the static settings of a broker that accepts no
 * login.
 */
final class LoginChangeGate implements ControllerGateway {

    private final ControllerGateway controller;
    private final @Nullable ConfigResource receiver;

    /**
     * Creates the gate.
     *
     * @param receiver the broker that receives the requests; null on a controller listener
     */
    LoginChangeGate(ControllerGateway controller, @Nullable ConfigResource receiver) {
        this.controller = controller;
        this.receiver = receiver;
    }

    @Override
    public <Q extends WireMessage, A extends WireMessage> void submit(ControllerCall<Q, A> call, short version,
            Q request, long timeoutMs, Reply<A> reply) {
        Optional<String> unchecked = keysOfOtherBrokers(request)
                .filter(name -> DynamicBrokerKeys.keyOf(name).filter(ConfigKey::isOfLogins)
                        .filter(ConfigKey::implemented).isPresent())
                .findFirst();
        if (unchecked.isPresent()) {
            reply.reject(new Rejection(ErrorCode.INVALID_REQUEST, "Cannot update " + unchecked.get()
                    + " through another node; send the request to the broker itself, which checks it"));
        } else {
            controller.submit(call, version, request, timeoutMs, reply);
        }
    }

    private Stream<String> keysOfOtherBrokers(WireMessage request) {
        if (request instanceof IncrementalAlterConfigsRequest alter) {
            return alter.resources().stream().filter(each -> isOtherBroker(each.resourceType(), each.resourceName()))
                    .flatMap(each -> each.configs().stream())
                    .filter(change -> ConfigOperation.ofCode(change.configOperation()) != ConfigOperation.DELETE)
                    .map(IncrementalAlterConfigsRequest.AlterableConfig::name);
        }
        if (request instanceof AlterConfigsRequest replace) {
            return replace.resources().stream().filter(each -> isOtherBroker(each.resourceType(), each.resourceName()))
                    .flatMap(each -> each.configs().stream()).map(AlterConfigsRequest.AlterableConfig::name);
        }
        return Stream.empty();
    }

    /** The controller rejects settings of SASL for all brokers, whose resource has no name. */
    private boolean isOtherBroker(byte type, String name) {
        return type == ConfigResource.BROKER && !name.isEmpty() && !new ConfigResource(type, name).equals(receiver);
    }
}
