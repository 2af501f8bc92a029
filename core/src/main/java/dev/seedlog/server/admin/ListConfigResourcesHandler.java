package dev.seedlog.server.admin;

import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.request.RequestContext;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.ListConfigResourcesRequest;
import dev.seedlog.wire.message.ListConfigResourcesResponse;
import java.util.ArrayList;
import java.util.List;

/**
 * Handles ListConfigResources, versions 0 and 1, which lists the resources that have configs. Version 0 lists only
 * client metrics subscriptions. Version 1 can filter by resource type, where an empty list means all types (KIP-1142).
 */
final class ListConfigResourcesHandler {

    private static final List<Byte> ALL = List.of(ConfigResource.TOPIC, ConfigResource.BROKER,
            ConfigResource.BROKER_LOGGER, ConfigResource.CLIENT_METRICS, ConfigResource.GROUP);

    private final MetadataView metadata;

    ListConfigResourcesHandler(MetadataView metadata) {
        this.metadata = metadata;
    }

    void handle(RequestContext context, ListConfigResourcesRequest request) {
        List<Byte> types = new ArrayList<>();
        if (context.version() == 0) {
            types.add(ConfigResource.CLIENT_METRICS);
        } else if (request.resourceTypes().isEmpty()) {
            types.addAll(ALL);
        } else {
            types.addAll(request.resourceTypes());
        }
        if (!ALL.containsAll(types)) {
            context.respond(ListConfigResourcesResponse.builder()
                    .errorCode(ErrorCode.UNSUPPORTED_VERSION.code()).build());
            return;
        }
        List<ListConfigResourcesResponse.ConfigResource> resources = new ArrayList<>();
        for (byte type : ALL) {
            if (types.contains(type)) {
                names(type).forEach(name -> resources.add(ListConfigResourcesResponse.ConfigResource.builder()
                        .resourceName(name).resourceType(type).build()));
            }
        }
        context.respond(ListConfigResourcesResponse.builder().configResources(resources).build());
    }

    private List<String> names(byte type) {
        MetadataImage image = metadata.image();
        List<String> names = new ArrayList<>();
        if (type == ConfigResource.TOPIC) {
            image.topics().idByName().keySet().forEach(names::add);
        } else if (type == ConfigResource.BROKER || type == ConfigResource.BROKER_LOGGER) {
            image.cluster().brokers().keySet().forEach(id -> names.add(String.valueOf(id)));
        } else {
            image.configs().byResource().keySet().forEach(resource -> {
                if (resource.type() == type) {
                    names.add(resource.name());
                }
            });
        }
        return names;
    }
}
