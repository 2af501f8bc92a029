package dev.seedlog.server.admin;

import dev.seedlog.base.config.node.ProcessRole;
import dev.seedlog.metadata.ClusterImage;
import dev.seedlog.metadata.ControllerImage;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.feature.SupportedFeatures;
import dev.seedlog.metadata.feature.VersionRange;
import dev.seedlog.quorum.MetadataQuorum;
import dev.seedlog.request.RequestContext;
import dev.seedlog.server.service.AuthorizedOperations;
import dev.seedlog.server.service.ClusterIdentity;
import dev.seedlog.server.service.ClusterNodes;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.extension.Extension;
import dev.seedlog.wire.extension.SoftwareField;
import dev.seedlog.wire.message.DescribeClusterRequest;
import dev.seedlog.wire.message.DescribeClusterResponse;
import dev.seedlog.wire.metadata.RegisterControllerRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Handles DescribeCluster, versions 0 to 2: returns the brokers, or on a controller listener the registered controllers
 * (KIP-919). Version 1 adds the endpoint type; version 2 can include fenced brokers (KIP-1073).
 */
final class DescribeClusterHandler {

    private static final short FIRST_VERSION_WITH_ENDPOINT_TYPE = 1;
    private static final byte BROKERS = 1;
    private static final byte CONTROLLERS = 2;

    private final ProcessRole role;
    private final ClusterIdentity cluster;
    private final MetadataQuorum quorum;

    DescribeClusterHandler(ProcessRole role, ClusterIdentity cluster, MetadataQuorum quorum) {
        this.role = role;
        this.cluster = cluster;
        this.quorum = quorum;
    }

    void handle(RequestContext context, DescribeClusterRequest request) {
        boolean ofController = role == ProcessRole.CONTROLLER;
        byte own = ofController ? CONTROLLERS : BROKERS;
        if (request.endpointType() != own) {
            context.respond(DescribeClusterResponse.builder()
                    .errorCode(mismatch(request.endpointType(), context.version()).code())
                    .errorMessage("This endpoint is a " + (ofController ? "controller" : "broker")
                            + " endpoint, but the request specified endpoint type " + request.endpointType() + ".")
                    .build());
            return;
        }
        MetadataImage image = quorum.image();
        String listener = context.connection().listenerName();
        context.respond(DescribeClusterResponse.builder().clusterId(cluster.clusterId())
                .controllerId(ofController ? quorum.leaderId() : cluster.controllerFor(image))
                .brokers(ofController ? controllers(image, listener)
                        : brokers(image, listener, request.includeFencedBrokers()))
                .endpointType(own)
                .unknownTaggedFields(Extension.fields(SoftwareField.isIn(request) ? software(image.cluster()) : null))
                .clusterAuthorizedOperations(
                        AuthorizedOperations.onCluster(request.includeClusterAuthorizedOperations()))
                .build());
    }

    private static SoftwareField software(ClusterImage nodes) {
        Map<Integer, VersionRange> announced = new TreeMap<>();
        nodes.controllers().forEach((id, node) -> announced.put(id, node.supported(SupportedFeatures.SEEDLOG)));
        nodes.brokers().forEach((id, node) -> announced.put(id, node.supported(SupportedFeatures.SEEDLOG)));
        return new SoftwareField(announced.entrySet().stream()
                .map(each -> new SoftwareField.Entry(each.getKey(), each.getValue().max())).toList());
    }

    private static ErrorCode mismatch(byte asked, short version) {
        if (version < FIRST_VERSION_WITH_ENDPOINT_TYPE) {
            return ErrorCode.INVALID_REQUEST;
        }
        return asked == BROKERS || asked == CONTROLLERS
                ? ErrorCode.MISMATCHED_ENDPOINT_TYPE : ErrorCode.UNSUPPORTED_ENDPOINT_TYPE;
    }

    private static List<DescribeClusterResponse.DescribeClusterBroker> brokers(MetadataImage image, String listener,
            boolean fencedToo) {
        List<DescribeClusterResponse.DescribeClusterBroker> brokers = new ArrayList<>();
        for (ClusterNodes.Node node : ClusterNodes.all(image, listener, fencedToo)) {
            brokers.add(DescribeClusterResponse.DescribeClusterBroker.builder().brokerId(node.id()).host(node.host())
                    .port(node.port()).rack(node.broker().rack()).isFenced(node.broker().fenced()).build());
        }
        return brokers;
    }

    private static List<DescribeClusterResponse.DescribeClusterBroker> controllers(MetadataImage image,
            String listener) {
        List<DescribeClusterResponse.DescribeClusterBroker> controllers = new ArrayList<>();
        for (ControllerImage controller : image.cluster().controllers().values()) {
            for (RegisterControllerRecord.ControllerEndpoint endpoint : controller.endpoints()) {
                if (endpoint.name().equals(listener)) {
                    controllers.add(DescribeClusterResponse.DescribeClusterBroker.builder().brokerId(controller.id())
                            .host(endpoint.host()).port(endpoint.port()).build());
                }
            }
        }
        return controllers;
    }

    /** The response if the request fails. */
    static WireMessage failed(DescribeClusterRequest request, short version, ErrorCode error) {
        return DescribeClusterResponse.builder().errorCode(error.code()).errorMessage(error.message()).build();
    }
}
