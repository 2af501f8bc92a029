package dev.seedlog.controller.node;

import dev.seedlog.controller.call.ControllerCall;
import dev.seedlog.controller.call.ControllerState;
import dev.seedlog.controller.call.RecordList;
import dev.seedlog.controller.call.SimpleControllerCall;
import dev.seedlog.controller.partition.LeadershipChanges;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.metadata.BalancerImage;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.feature.MetadataVersion;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.extension.Extension;
import dev.seedlog.wire.extension.MinIsrField;
import dev.seedlog.wire.message.ControllerRegistrationRequest;
import dev.seedlog.wire.message.ControllerRegistrationResponse;
import dev.seedlog.wire.message.UnregisterBrokerRequest;
import dev.seedlog.wire.message.UnregisterBrokerResponse;
import dev.seedlog.wire.message.UnregisterControllerRequest;
import dev.seedlog.wire.message.UnregisterControllerResponse;
import dev.seedlog.wire.metadata.RegisterControllerRecord;
import dev.seedlog.wire.metadata.RegisterControllerRecord.ControllerEndpoint;
import dev.seedlog.wire.metadata.RegisterControllerRecord.ControllerFeature;
import dev.seedlog.wire.metadata.UnregisterBrokerRecord;
import dev.seedlog.wire.metadata.UnregisterControllerRecord;
import java.util.ArrayList;
import java.util.List;

/**
 * Handles ControllerRegistration (KIP-919), UnregisterBroker (KIP-631) and UnregisterController (KIP-1312), each in
 * version 0.
 */
public final class NodeRegistrationHandler {

    /** ControllerRegistration as nodes send it to the active controller. */
    public static final ControllerCall<ControllerRegistrationRequest, ControllerRegistrationResponse> REGISTER_CALL =
            new SimpleControllerCall<>(Api.CONTROLLER_REGISTRATION, ControllerRegistrationRequest::read,
                    ControllerRegistrationResponse::read,
                    (call, request) -> register(call.controller().image(), request),
                    rejection -> ControllerRegistrationResponse.builder().errorCode(rejection.error().code())
                            .errorMessage(rejection.message()).build(),
                    ControllerRegistrationResponse::errorCode);
    /** UnregisterBroker as nodes send it to the active controller. */
    public static final ControllerCall<UnregisterBrokerRequest, UnregisterBrokerResponse> UNREGISTER_CALL =
            new SimpleControllerCall<>(Api.UNREGISTER_BROKER, UnregisterBrokerRequest::read,
                    UnregisterBrokerResponse::read,
                    (call, request) -> unregister(call.controller(), request),
                    rejection -> UnregisterBrokerResponse.builder().errorCode(rejection.error().code())
                            .errorMessage(rejection.message()).build(),
                    UnregisterBrokerResponse::errorCode);

    /** UnregisterController as nodes send it to the active controller. */
    public static final ControllerCall<UnregisterControllerRequest,
            UnregisterControllerResponse> UNREGISTER_CONTROLLER_CALL =
                    new SimpleControllerCall<>(Api.UNREGISTER_CONTROLLER, UnregisterControllerRequest::read,
                            UnregisterControllerResponse::read,
                            (call, request) -> unregisterController(call.controller(), request.controllerId()),
                            rejection -> UnregisterControllerResponse.builder().errorCode(rejection.error().code())
                                    .errorMessage(rejection.message()).build(),
                            UnregisterControllerResponse::errorCode);

    private NodeRegistrationHandler() {
    }

    static Decision<MetadataRecord, ControllerRegistrationResponse> register(MetadataImage image,
            ControllerRegistrationRequest request) {
        if (!image.metadataVersion().hasControllerRegistration()) {
            throw new RejectedException(ErrorCode.UNSUPPORTED_VERSION,
                    "Controllers do not register at metadata version " + image.metadataVersion() + ".");
        }
        List<ControllerEndpoint> endpoints = new ArrayList<>();
        for (ControllerRegistrationRequest.Listener listener : request.listeners()) {
            endpoints.add(ControllerEndpoint.builder().name(listener.name()).host(listener.host())
                    .port(listener.port()).securityProtocol(listener.securityProtocol()).build());
        }
        List<ControllerFeature> features = new ArrayList<>();
        for (ControllerRegistrationRequest.Feature feature : request.features()) {
            features.add(ControllerFeature.builder().name(feature.name())
                    .minSupportedVersion(feature.minSupportedVersion())
                    .maxSupportedVersion(feature.maxSupportedVersion()).build());
        }
        RegisterControllerRecord record = RegisterControllerRecord.builder().controllerId(request.controllerId())
                .incarnationId(request.incarnationId()).zkMigrationReady(false).endPoints(endpoints).features(features)
                .unknownTaggedFields(Extension.fields(MinIsrField.in(request))).build();
        return Decision.atomic(List.of(MetadataRecord.of(record)), ControllerRegistrationResponse.builder().build());
    }

    static Decision<MetadataRecord, UnregisterBrokerResponse> unregister(ControllerState controller,
            UnregisterBrokerRequest request) {
        MetadataImage image = controller.image();
        BrokerImage broker = image.cluster().broker(request.brokerId());
        if (broker == null) {
            throw new RejectedException(ErrorCode.BROKER_ID_NOT_REGISTERED,
                    "Broker " + request.brokerId() + " is not registered.");
        }
        RecordList records = new RecordList();
        new LeadershipChanges(controller).brokerUnregistered(broker.id()).forEach(records::add);
        BalancerImage balancer = BalancerImage.of(image);
        balancer.recordsTo(balancer.withMaintenance(broker.id(), false)).forEach(records::add);
        records.add(UnregisterBrokerRecord.builder().brokerId(broker.id()).brokerEpoch(broker.epoch()).build());
        return Decision.splittable(records.list(), UnregisterBrokerResponse.builder().build());
    }

    /** Removes a controller's registration without changing the voter set. A running controller registers again. */
    private static Decision<MetadataRecord, UnregisterControllerResponse> unregisterController(ControllerState active,
            int id) {
        MetadataImage image = active.image();
        if (id == active.settings().nodeId()) {
            throw new RejectedException(ErrorCode.INVALID_REQUEST,
                    "Controller " + id + " is the active controller. Stop it before you unregister it.");
        }
        if (!image.metadataVersion().hasControllerUnregistration()) {
            throw new RejectedException(ErrorCode.UNSUPPORTED_VERSION, "Unregistering a controller needs "
                    + MetadataVersion.FEATURE + " " + MetadataVersion.V4_4_IV2 + " or later.");
        }
        if (!image.cluster().controllers().containsKey(id)) {
            throw new RejectedException(ErrorCode.CONTROLLER_ID_NOT_REGISTERED,
                    "Controller " + id + " is not registered.");
        }
        return Decision.atomic(
                List.of(MetadataRecord.of(UnregisterControllerRecord.builder().controllerId(id).build())),
                UnregisterControllerResponse.builder().build());
    }
}
