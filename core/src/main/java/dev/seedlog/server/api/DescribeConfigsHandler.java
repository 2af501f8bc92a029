package dev.seedlog.server.api;

import dev.seedlog.controller.TopicNames;
import dev.seedlog.machine.RefusedException;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.ConfigsImage;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.request.RequestContext;
import dev.seedlog.server.config.BrokerLoggers;
import dev.seedlog.server.config.ConfigDescriber;
import dev.seedlog.server.config.ConfigSource;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.DescribeConfigsRequest;
import dev.seedlog.wire.message.DescribeConfigsResponse;
import java.util.ArrayList;
import java.util.List;

/**
 * Handles DescribeConfigs, versions 1 to 4, for topics, brokers, groups, client metrics and loggers.
 * Version 1 has sources and synonyms (KIP-226), version 3 types and documentation (KIP-569). Without keys, all
 * configurations are returned.
 */
final class DescribeConfigsHandler {

    private final ConfigDescriber describer;
    private final MetadataView metadata;
    private final int brokerId;
    private final BrokerLoggers loggers;

    DescribeConfigsHandler(AdminTools tools) {
        this.describer = new ConfigDescriber(tools.node());
        this.metadata = tools.quorum()::image;
        this.brokerId = tools.node().nodeId();
        this.loggers = tools.loggers();
    }

    void handle(RequestContext context, DescribeConfigsRequest request) {
        List<DescribeConfigsResponse.DescribeConfigsResult> results = new ArrayList<>(request.resources().size());
        for (DescribeConfigsRequest.DescribeConfigsResource resource : request.resources()) {
            results.add(context.holdsTooMuch()
                    ? refused(resource, ErrorCode.MESSAGE_TOO_LARGE, ResultCollector.RESPONSE_FULL)
                    : context.holdPart(describe(resource, request)));
        }
        context.respond(DescribeConfigsResponse.builder().results(results).build());
    }

    private DescribeConfigsResponse.DescribeConfigsResult describe(
            DescribeConfigsRequest.DescribeConfigsResource resource, DescribeConfigsRequest request) {
        ConfigsImage configs = metadata.image().configs();
        String name = resource.resourceName();
        switch (resource.resourceType()) {
            case ConfigResource.TOPIC:
                String problem = TopicNames.problem(name);
                if (problem != null) {
                    return refused(resource, ErrorCode.INVALID_TOPIC_EXCEPTION, problem);
                }
                return metadata.image().topics().topic(name) == null
                        ? refused(resource, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "")
                        : described(resource, describer.topic(configs, name), request);
            case ConfigResource.BROKER:
                if (name.isEmpty()) {
                    return described(resource, describer.allBrokers(configs), request);
                }
                return name.equals(String.valueOf(brokerId)) ? described(resource, describer.broker(configs), request)
                        : refused(resource, ErrorCode.INVALID_REQUEST, "Unexpected broker id, expected " + brokerId
                                + " or empty string, but received " + name);
            case ConfigResource.GROUP:
                return name.isEmpty() ? refused(resource, ErrorCode.INVALID_REQUEST, "Group name must not be empty")
                        : described(resource, describer.group(configs, name), request);
            case ConfigResource.CLIENT_METRICS:
                return name.isEmpty() ? refused(resource, ErrorCode.INVALID_REQUEST,
                        "Client metrics subscription name must not be empty")
                        : described(resource, describer.clientMetrics(configs, name), request);
            case ConfigResource.BROKER_LOGGER:
                return levels(resource);
            default:
                return refused(resource, ErrorCode.INVALID_REQUEST,
                        "Configurations of resources of type " + resource.resourceType() + " are not served");
        }
    }

    private DescribeConfigsResponse.DescribeConfigsResult levels(
            DescribeConfigsRequest.DescribeConfigsResource resource) {
        List<DescribeConfigsResponse.DescribeConfigsResourceResult> configs = new ArrayList<>();
        List<String> wanted = resource.configurationKeys();
        try {
            loggers.describe(resource.resourceName()).forEach((logger, level) -> {
                if (wanted == null || wanted.isEmpty() || wanted.contains(logger)) {
                    configs.add(DescribeConfigsResponse.DescribeConfigsResourceResult.builder().name(logger)
                            .value(level).configSource(ConfigSource.DYNAMIC_BROKER_LOGGER.id()).build());
                }
            });
        } catch (RefusedException e) {
            return refused(resource, e.refusal().error(), e.refusal().message());
        }
        return DescribeConfigsResponse.DescribeConfigsResult.builder().resourceType(resource.resourceType())
                .resourceName(resource.resourceName()).configs(configs).build();
    }

    private static DescribeConfigsResponse.DescribeConfigsResult described(
            DescribeConfigsRequest.DescribeConfigsResource resource, List<ConfigDescriber.Described> all,
            DescribeConfigsRequest request) {
        List<DescribeConfigsResponse.DescribeConfigsResourceResult> configs = new ArrayList<>();
        List<String> wanted = resource.configurationKeys();
        for (ConfigDescriber.Described each : all) {
            if (wanted == null || wanted.isEmpty() || wanted.contains(each.name())) {
                configs.add(describe(each, request));
            }
        }
        return DescribeConfigsResponse.DescribeConfigsResult.builder().resourceType(resource.resourceType())
                .resourceName(resource.resourceName()).configs(configs).build();
    }

    private static DescribeConfigsResponse.DescribeConfigsResourceResult describe(ConfigDescriber.Described each,
                                                                                  DescribeConfigsRequest request) {
        List<DescribeConfigsResponse.DescribeConfigsSynonym> synonyms = new ArrayList<>();
        if (request.includeSynonyms()) {
            for (ConfigDescriber.Value value : each.values()) {
                synonyms.add(DescribeConfigsResponse.DescribeConfigsSynonym.builder().name(value.name())
                        .value(each.sensitive() ? null : value.text()).source(value.source().id()).build());
            }
        }
        return DescribeConfigsResponse.DescribeConfigsResourceResult.builder().name(each.name())
                .value(each.value()).readOnly(each.readOnly()).configSource(each.source().id())
                .isSensitive(each.sensitive()).synonyms(synonyms).configType(each.key().type().id())
                .documentation(request.includeDocumentation() ? each.key().documentation() : null).build();
    }

    private static DescribeConfigsResponse.DescribeConfigsResult refused(
            DescribeConfigsRequest.DescribeConfigsResource resource, ErrorCode error, String message) {
        return DescribeConfigsResponse.DescribeConfigsResult.builder().resourceType(resource.resourceType())
                .resourceName(resource.resourceName()).errorCode(error.code()).errorMessage(message).build();
    }

    /** The response if the whole request fails. */
    static WireMessage failed(DescribeConfigsRequest request, short version, ErrorCode error) {
        return DescribeConfigsResponse.builder().results(request.resources().stream().map(resource ->
                DescribeConfigsResponse.DescribeConfigsResult.builder().resourceType(resource.resourceType())
                        .resourceName(resource.resourceName()).errorCode(error.code()).errorMessage(error.message())
                        .build()).toList()).build();
    }
}
