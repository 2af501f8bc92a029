package dev.seedlog.server.admin;

import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.controller.call.TopicNames;
import dev.seedlog.controller.placement.DefaultReplicationFactor;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.ConfigSource;
import dev.seedlog.metadata.ConfigsImage;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.request.RequestContext;
import dev.seedlog.request.TurnBudget;
import dev.seedlog.request.TurnBudget.Progress;
import dev.seedlog.server.config.BrokerLoggers;
import dev.seedlog.server.config.ConfigDescriber;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.DescribeConfigsRequest;
import dev.seedlog.wire.message.DescribeConfigsResponse;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Handles DescribeConfigs, versions 1 to 4, for topics, brokers, groups, client metrics and loggers. If the request
 * lists no keys, all configs are returned. Version 1 includes sources and synonyms (KIP-226), and version 3 adds types
 * and documentation (KIP-569).
 */
final class DescribeConfigsHandler {

    /** The work to find the sources of one configuration, in the units of the {@link TurnBudget}. */
    private static final long WORK_PER_CONFIG = 2_000;
    /** The work to parse and format a value. A list of throttled replicas can have 32,767 characters. */
    private static final long WORK_PER_CHARACTER = 30;

    private final ConfigDescriber describer;
    private final TurnBudget budget;
    private final MetadataView metadata;
    private final int brokerId;
    private final BrokerLoggers loggers;

    DescribeConfigsHandler(NodeConfig node, MetadataView metadata, BrokerLoggers loggers, TurnBudget budget) {
        this.describer = new ConfigDescriber(node);
        this.metadata = metadata;
        this.brokerId = node.nodeId();
        this.loggers = loggers;
        this.budget = budget;
    }

    void handle(RequestContext context, DescribeConfigsRequest request) {
        PendingDescription pending = new PendingDescription(context, request);
        budget.deferRequest(context, pending, pending.attempt());
    }

    /**
     * Describes a request's resources one at a time, spreading the work over several event loop iterations if needed.
     */
    private final class PendingDescription implements TurnBudget.Task {
        private final RequestContext context;
        private final DescribeConfigsRequest request;
        /** The metadata whose ACLs have allowed the request. Later changes are not shown. */
        private final MetadataImage image = metadata.image();
        private final List<DescribeConfigsResponse.DescribeConfigsResult> results = new ArrayList<>();

        private PendingDescription(RequestContext context, DescribeConfigsRequest request) {
            this.context = context;
            this.request = request;
        }

        @Override
        public Progress attempt() {
            context.resume(this::describeNext);
            return context.responded() ? Progress.COMPLETE : Progress.NEXT_STEP;
        }

        @Override
        public Progress slice() {
            return attempt();
        }

        private void describeNext() {
            while (results.size() < request.resources().size()) {
                if (budget.isSpent()) {
                    return;
                }
                DescribeConfigsRequest.DescribeConfigsResource resource = request.resources().get(results.size());
                budget.spend(WORK_PER_CONFIG);
                results.add(context.holdsTooMuch()
                        ? rejected(resource, ErrorCode.MESSAGE_TOO_LARGE, RequestContext.RESPONSE_FULL)
                        : context.holdPart(describe(image, resource, request)));
            }
            context.respond(DescribeConfigsResponse.builder().results(results).build());
        }
    }

    private DescribeConfigsResponse.DescribeConfigsResult describe(MetadataImage image,
            DescribeConfigsRequest.DescribeConfigsResource resource, DescribeConfigsRequest request) {
        ConfigsImage configs = image.configs();
        String name = resource.resourceName();
        switch (resource.resourceType()) {
            case ConfigResource.TOPIC:
                String problem = TopicNames.problem(name);
                if (problem != null) {
                    return rejected(resource, ErrorCode.INVALID_TOPIC_EXCEPTION, problem);
                }
                TopicImage topic = image.topics().topic(name);
                return topic == null ? rejected(resource, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "")
                        : described(resource, describer.topic(configs, name, topic.replicationFactor()), request);
            case ConfigResource.BROKER:
                if (name.isEmpty()) {
                    return described(resource, describer.allBrokers(configs), request);
                }
                return name.equals(String.valueOf(brokerId))
                        ? described(resource, describer.broker(configs, DefaultReplicationFactor.of(image)), request)
                        : rejected(resource, ErrorCode.INVALID_REQUEST, "Unexpected broker id, expected " + brokerId
                                + " or empty string, but received " + name);
            case ConfigResource.GROUP:
                return name.isEmpty() ? rejected(resource, ErrorCode.INVALID_REQUEST, "Group name must not be empty")
                        : described(resource, describer.group(configs, name), request);
            case ConfigResource.CLIENT_METRICS:
                return name.isEmpty() ? rejected(resource, ErrorCode.INVALID_REQUEST,
                        "Client metrics subscription name must not be empty")
                        : described(resource, describer.clientMetrics(configs, name), request);
            case ConfigResource.BROKER_LOGGER:
                return levels(resource);
            default:
                return rejected(resource, ErrorCode.INVALID_REQUEST,
                        "Configuration resource type " + resource.resourceType() + " is not supported");
        }
    }

    private DescribeConfigsResponse.DescribeConfigsResult levels(
            DescribeConfigsRequest.DescribeConfigsResource resource) {
        List<DescribeConfigsResponse.DescribeConfigsResourceResult> configs = new ArrayList<>();
        Set<String> wanted = wantedKeys(resource);
        try {
            loggers.describe(resource.resourceName()).forEach((logger, level) -> {
                budget.spend(WORK_PER_CONFIG);
                if (wanted.isEmpty() || wanted.contains(logger)) {
                    configs.add(DescribeConfigsResponse.DescribeConfigsResourceResult.builder().name(logger)
                            .value(level).configSource(ConfigSource.DYNAMIC_BROKER_LOGGER.id()).build());
                }
            });
        } catch (RejectedException e) {
            return rejected(resource, e.rejection().error(), e.rejection().message());
        }
        return DescribeConfigsResponse.DescribeConfigsResult.builder().resourceType(resource.resourceType())
                .resourceName(resource.resourceName()).configs(configs).build();
    }

    /** Empty if all keys are wanted. */
    private static Set<String> wantedKeys(DescribeConfigsRequest.DescribeConfigsResource resource) {
        return new LinkedHashSet<>(resource.configurationKeys() == null ? List.of() : resource.configurationKeys());
    }

    private DescribeConfigsResponse.DescribeConfigsResult described(
            DescribeConfigsRequest.DescribeConfigsResource resource, List<ConfigDescriber.Described> all,
            DescribeConfigsRequest request) {
        List<DescribeConfigsResponse.DescribeConfigsResourceResult> configs = new ArrayList<>();
        Set<String> wanted = wantedKeys(resource);
        for (ConfigDescriber.Described each : all) {
            String stored = each.values().isEmpty() ? null : each.values().get(0).text();
            budget.spend(WORK_PER_CONFIG + (stored == null ? 0 : WORK_PER_CHARACTER * stored.length()));
            if (wanted.isEmpty() || wanted.contains(each.name())) {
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

    private static DescribeConfigsResponse.DescribeConfigsResult rejected(
            DescribeConfigsRequest.DescribeConfigsResource resource, ErrorCode error, @Nullable String message) {
        return DescribeConfigsResponse.DescribeConfigsResult.builder().resourceType(resource.resourceType())
                .resourceName(resource.resourceName()).errorCode(error.code()).errorMessage(message).build();
    }

    /** The response if the entire request fails. */
    static WireMessage failed(DescribeConfigsRequest request, short version, ErrorCode error) {
        return DescribeConfigsResponse.builder()
                .results(request.resources().stream().map(resource -> DescribeConfigsResponse.DescribeConfigsResult
                        .builder().resourceType(resource.resourceType())
                        .resourceName(resource.resourceName()).errorCode(error.code()).errorMessage(error.message())
                        .build()).toList())
                .build();
    }
}
